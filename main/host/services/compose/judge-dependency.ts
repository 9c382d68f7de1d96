// Decides whether a dependency meets the condition of its `depends_on`, as Compose does. This module does no I/O.

import type { Container } from './docker.ts';

/** `reason` is a predicate, such as "is unhealthy". */
export type DependencyState =
  | { readonly kind: 'met' | 'waiting' }
  | { readonly kind: 'failed'; readonly reason: string };

const goals: Readonly<Record<string, string>> = {
  service_healthy: 'is healthy',
  service_completed_successfully: 'has finished',
};
export const describeCondition = (condition: string): string => goals[condition] ?? 'has started';

/** `isStarting` means that a stopped container is about to be started, so that its state is that of an earlier run. */
export function judgeDependency(
  condition: string,
  containers: readonly Container[],
  isStarting: boolean,
): DependencyState {
  const states = containers.map(({ State }): DependencyState => {
    const { Running: isRunning, ExitCode: code, Health: health } = State;
    if (!isRunning && isStarting) return { kind: 'waiting' };
    const exited = { kind: 'failed', reason: `has exited with code ${code}` } as const;
    if (condition === 'service_completed_successfully')
      return isRunning ? { kind: 'waiting' } : code === 0 ? { kind: 'met' } : exited;
    if (condition !== 'service_healthy') return { kind: 'met' };
    if (!isRunning) return exited;
    if (!health?.Status) return { kind: 'failed', reason: 'has no health check' };
    if (health.Status === 'unhealthy') return { kind: 'failed', reason: 'is unhealthy' };
    return { kind: health.Status === 'healthy' ? 'met' : 'waiting' };
  });
  const find = (kind: DependencyState['kind']) => states.find((each) => each.kind === kind);
  return find('failed') ?? find('waiting') ?? { kind: 'met' };
}

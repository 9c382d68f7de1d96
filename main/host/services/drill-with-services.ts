// Starts the accepted services that a drill needs, and stops them again when it has ended.

import type { InputOf, OutputOf } from '../../contract/contract.ts';
import { isServiceActive, type DeclaredService } from '../../contract/declared-services.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import type { PushDispatcher } from '../../contract/pushes.ts';
import type { ServiceDrillPlan } from '../../contract/service-drill.ts';
import type { ServiceManager } from './service-manager.ts';

export type DrillHandlers = Pick<EndpointHandlers, 'serviceDrill.plan' | 'serviceDrill.start'>;

/**
 * Returns the traffic and the named services, as far as they are not running. Without names, the other services are
 * included only if none of them runs, because the user has otherwise chosen which ones to drill.
 */
function selectForDrill(services: readonly DeclaredService[], names: readonly string[]): string[] {
  const startsAll = names.length === 0 && !services.some((each) => !each.isTraffic && isServiceActive(each));
  return services
    .filter((each) => !isServiceActive(each) && (each.isTraffic || startsAll || names.includes(each.name)))
    .map(({ name }) => name);
}

/** Adds to a plan what the drill would start, because its confirmation must list that. */
export function planWithServices(manager: ServiceManager, plan: ServiceDrillPlan): ServiceDrillPlan {
  const needed = selectForDrill(manager.list(), plan.drill.criteria.names);
  const accepted = needed.filter((name) => manager.isAccepted(name));
  return { ...plan, stopped: { accepted, unaccepted: needed.filter((name) => !accepted.includes(name)) } };
}

export async function runDrillWithServices(
  manager: ServiceManager,
  pushes: PushDispatcher,
  input: InputOf<'serviceDrill.start'>,
  { 'serviceDrill.plan': plan, 'serviceDrill.start': start }: DrillHandlers,
): Promise<OutputOf<'serviceDrill.start'>> {
  const { drill: planned, obstacles } = await plan(input);
  // A drill that is refused must not start anything.
  if (obstacles.length > 0) return start(input);
  const started = await manager.startAccepted(selectForDrill(manager.list(), planned.criteria.names));
  if (started.length === 0) return start(input);
  const end = (): Promise<void> => {
    unsubscribe();
    // Applying the project file may have removed a service in the meantime.
    return manager.stop(manager.list().flatMap(({ name }) => (started.includes(name) ? name : [])));
  };
  // Only one drill of services runs at a time, and the start of a second one is refused.
  const unsubscribe = pushes.subscribe('serviceDrill.progress', ({ drill }) => drill.phase === 'over' && void end());
  try {
    return await start(input);
  } catch (error) {
    await end();
    throw error;
  }
}

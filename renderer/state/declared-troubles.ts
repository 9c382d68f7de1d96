// Words the state of a service that Highwater runs. For its exits, this replaces what the brokers can only infer.

import type { DeclaredService, DeclaredServiceExit } from '../../main/contract/declared-services.ts';
import type { GroupView } from '../../main/contract/views.ts';
import { plural } from '../../main/core/text/format.ts';
import { listServiceTroubles, type ServiceTrouble } from '../../main/results/history/service-trouble.ts';
import type { ClusterModel } from './cluster-model.ts';

/** A restarted service still counts as crashing for this long, so that its state does not flicker between attempts. */
const provingMs = 10_000;

export const describeExit = ({ code, signal }: DeclaredServiceExit): string =>
  code === null ? `was ended by ${signal ?? 'a signal'}` : `exited with code ${code}`;

export function isCrashing(
  { state, lastExit, restartWallMs, startedWallMs }: DeclaredService,
  wallMs: number,
): boolean {
  if (state === 'crash-loop' || state === 'restarting') return true;
  if ((state !== 'running' && state !== 'starting') || lastExit === null || lastExit.code === 0) return false;
  return restartWallMs !== null || wallMs - (startedWallMs ?? wallMs) < provingMs;
}

/** Whether an instance has failed and stays down, while another still runs. */
export const hasLostInstance = ({ state, problem }: DeclaredService): boolean =>
  state === 'running' && problem !== null;

export const countInstances = ({ processIds, instances }: DeclaredService): string =>
  `${processIds.length} of ${plural(instances, 'instance')}`;

/** Whether the offsets of the service's group were reset after its last exit, for example to skip a record. */
export function isResetSinceExit({ name, lastExit }: DeclaredService, { facts, events }: ClusterModel): boolean {
  const groupIds = facts.declaredServices?.find((each) => each.name === name)?.groupIds ?? [];
  return (
    lastExit !== null &&
    events.some(
      ({ entry, wallMs }) =>
        entry.kind === 'group.offsetsReset' && groupIds.includes(entry.groupId) && wallMs > lastExit.wallMs,
    )
  );
}

/** Whether the service is down, and the user has since changed the offsets from which it would read. */
export const awaitsStart = (service: DeclaredService, model: ClusterModel): boolean =>
  (service.state === 'crash-loop' || service.state === 'failed') && isResetSinceExit(service, model);

/** Traffic is stopped by design. A service also runs if the user has started it elsewhere, as in a debugger. */
export function areAllStopped(declared: readonly DeclaredService[], { facts }: ClusterModel): boolean {
  const own = declared.filter(({ isTraffic }) => !isTraffic);
  const runsElsewhere = (name: string): boolean =>
    facts.services?.some((each) => each.name === name && each.exitedMs === null) === true;
  return own.length > 0 && own.every(({ name, state }) => state === 'stopped' && !runsElsewhere(name));
}

/** Returns the service's group with the most lag. */
export function findMainGroup(name: string, { facts, groups }: ClusterModel): GroupView | undefined {
  const groupIds = facts.declaredServices?.find((each) => each.name === name)?.groupIds ?? [];
  const own = groups.filter(({ groupId }) => groupIds.includes(groupId));
  return own.sort((one, other) => (other.totalLag ?? 0) - (one.totalLag ?? 0))[0];
}

function describeFailure(service: DeclaredService, wallMs: number): string | null {
  const { state, crashes, lastExit } = service;
  if (state === 'failed') return lastExit === null ? 'cannot start' : 'has failed';
  if (state === 'crash-loop') return 'is in a crash loop';
  if (hasLostInstance(service)) return `runs only ${countInstances(service)}`;
  if (!isCrashing(service, wallMs)) return null;
  return crashes > 1 || lastExit === null ? 'keeps exiting' : describeExit(lastExit);
}

/** Returns the troubles of all services. Declared services that have failed or are crashing come first. */
export function listTroubles(model: ClusterModel, declared: readonly DeclaredService[]): ServiceTrouble[] {
  const failures = declared.flatMap((service): ServiceTrouble[] => {
    const { name, state, problem } = service;
    const isWaiting = awaitsStart(service, model);
    const predicate = isWaiting ? 'has not been started again' : describeFailure(service, model.facts.wallMs);
    if (predicate === null) return [];
    const group = findMainGroup(name, model);
    // The instances that still run may be reading everything, and merely commit later.
    const lag = hasLostInstance(service) ? 0 : (group?.totalLag ?? 0);
    const amount = `${group?.uncommittedPartitions ? 'at least ' : ''}${plural(lag, 'record waits', 'records wait')}`;
    const trouble: ServiceTrouble = {
      name,
      client: group === undefined ? { role: 'producer', name } : { role: 'group', name: group.groupId },
      state: 'exited',
      key: `declared ${name} ${state === 'failed' || state === 'crash-loop' || hasLostInstance(service) ? state : 'crashing'}`,
      sentence: `${name} ${predicate}${lag > 0 ? `, and ${amount} for it` : ''}.`,
      detail: isWaiting ? 'Its offsets were reset after its last exit.' : (problem ?? undefined),
      sinceMs: null,
      isAlarming: true,
    };
    return [trouble];
  });
  // A service that the user has stopped, or that has finished, is not in trouble.
  const explained = new Set(
    [...failures, ...declared.filter(({ state }) => state !== 'running')].map(({ name }) => name),
  );
  return [...failures, ...listServiceTroubles(model).filter(({ name }) => !explained.has(name))];
}

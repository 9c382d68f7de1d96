// Finds the services whose present trouble belongs in a headline.

import type { ClientHistory, ClientStateName } from '../../contract/client-history.ts';
import { isExperimentGroup } from '../../contract/ownership.ts';
import { rank } from '../../contract/ranking.ts';
import { listGroupServices, type ServiceView } from '../../contract/service-views.ts';
import { formatList, plural } from '../../core/text/format.ts';
import { type ClientKey, findStateAt } from './client-history.ts';
import { listLiveHistories } from './live-history.ts';
import type { ObservedState } from './observe-services.ts';
import { rankPeriod, stateStyles } from './state-table.ts';

export type ServiceTrouble = {
  readonly name: string;
  readonly client: ClientKey;
  readonly state: ClientStateName;
  /** Stays the same while the cause does, so that a dismissed trouble stays dismissed. */
  readonly key: string;
  readonly sentence: string;
  /** A second sentence with the cause, if that is known. */
  readonly detail?: string | undefined;
  /** Null if its start was not observed. */
  readonly sinceMs: number | null;
  /** False for a group that has left cleanly. */
  readonly isAlarming: boolean;
};

const namesMax = 3;

/** A group has the name of its service, unless several services share it. */
export function nameService({ role, name }: ClientKey, services: readonly ServiceView[] = []): string {
  if (role === 'workload') return 'Demo';
  const [owner, other] = role === 'group' ? listGroupServices(name, services) : [];
  return owner !== undefined && other === undefined ? owner.name : name || 'No client id';
}

/** Returns one trouble for each service, with the most serious first. */
export function listServiceTroubles(state: ObservedState): ServiceTrouble[] {
  const { facts } = state;
  const findGroup = ({ role, name }: ClientHistory) =>
    role === 'group' ? state.groups.find(({ groupId }) => groupId === name) : undefined;
  const found = listLiveHistories(state).flatMap((history) => {
    const moment = findStateAt(history, facts.monotonicMs, ({ words }) => words?.predicate !== undefined);
    if (moment === null || (history.role === 'group' && isExperimentGroup(facts, history.name))) return [];
    const group = findGroup(history);
    // A consumer that is gone harms nothing while no record waits for it.
    return moment.state === 'exited' && group?.totalLag === 0 ? [] : { history, moment, group };
  });
  const byTraffic = rank(
    found,
    ({ group }) => ({ concern: 'troubled', topics: group?.partitions.map(({ topic }) => topic) ?? [] }),
    facts,
  );
  const troubles = byTraffic
    .sort((one, other) => rankPeriod(one.moment) - rankPeriod(other.moment))
    .map(({ history: { role, name: own }, moment, group }): ServiceTrouble => {
      const name = nameService({ role, name: own }, facts.services);
      const isAlarming = stateStyles[moment.state].tone !== 'plain';
      const lag = isAlarming ? (group?.totalLag ?? 0) : 0;
      const amount = `${group?.uncommittedPartitions ? 'At least ' : ''}${plural(lag, 'record waits', 'records wait')}`;
      return {
        name,
        client: { role, name: own },
        state: moment.state,
        key: `${role} ${own} ${moment.state}`,
        sentence: `${name} ${moment.words?.predicate}.${lag > 0 ? ` ${amount} for it.` : ''}`,
        sinceMs: moment.fromMs < facts.monotonicMs ? moment.fromMs : null,
        isAlarming,
      };
    });
  return [...Map.groupBy(troubles, ({ name }) => name).values()].flatMap(([worst]) => worst ?? []);
}

/**
 * Whether a service got into trouble after a time, such as the end of the failure whose result is shown. A slow one does
 * not count, because a failure interrupts the measurement of its trend, so it may have been slow all along.
 */
export const hasTroubleAfter = (troubles: readonly ServiceTrouble[], atMs: number): boolean =>
  troubles.some(
    ({ isAlarming, state, sinceMs }) => isAlarming && state !== 'slow' && sinceMs !== null && sinceMs > atMs,
  );

/** Names the services that a headline's first line leaves out, or returns '' if there are none. */
export function describeOtherTroubles(others: readonly ServiceTrouble[]): string {
  const names = others.flatMap(({ name, isAlarming }) => (isAlarming ? name : []));
  if (names.length === 0) return '';
  const subject = names.length > namesMax ? plural(names.length, 'other service') : formatList(names);
  return `${subject} ${names.length === 1 ? 'has a problem' : 'have problems'} too.`;
}

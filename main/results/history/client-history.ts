// The two questions that a screen asks of a client's history: its state at a moment, and its longest wait.

import type { ClientHistory, HistoryPeriod } from '../../contract/client-history.ts';
import { atLeast, isUnknown, type Interval } from '../../core/interval.ts';
import { toStatedDuration } from '../claims/claim-words.ts';
import { isWithin, mergePeriods } from '../episodes/periods.ts';
import { rankPeriod } from './state-table.ts';

export type ClientKey = Pick<ClientHistory, 'role' | 'name'>;

/** The most serious period at a moment, and the time for which the client has been in its state. */
export type ClientMoment = HistoryPeriod & { readonly durationMs: number };

/** A client can have the same name as the demo, whose name differs between a result and a screen. */
const toKey = ({ role, name }: ClientKey): string => (role === 'workload' ? role : `${role} ${name}`);

const indexes = new WeakMap<readonly ClientHistory[], ReadonlyMap<string, ClientHistory>>();

/** Returns an empty history for a client about which nothing was observed. */
export function selectHistory(histories: readonly ClientHistory[], client: ClientKey): ClientHistory {
  const index = indexes.get(histories) ?? new Map(histories.map((each) => [toKey(each), each]));
  indexes.set(histories, index);
  return index.get(toKey(client)) ?? { role: client.role, name: client.name, periods: [] };
}

/** Combines the accounts of several observers into one history for each client. */
export function mergeHistories(accounts: readonly ClientHistory[]): ClientHistory[] {
  return [...Map.groupBy(accounts, toKey).values()].flatMap((all) => {
    const measured = all.filter(({ isSelfMeasured }) => isSelfMeasured);
    const own = measured.length > 0 ? measured : all;
    const [first] = own;
    if (first === undefined || own.length === 1) return own;
    const startsMs = own.flatMap(({ waitingSinceMs }) => waitingSinceMs ?? []);
    return {
      ...first,
      periods: own.flatMap(({ periods }) => periods),
      waitedMs: own.find(({ waitedMs }) => waitedMs !== undefined)?.waitedMs,
      waitingSinceMs: startsMs.length === 0 ? undefined : Math.min(...startsMs),
    };
  });
}

/** Moves the histories to another clock. */
export function shiftHistories(histories: readonly ClientHistory[], byMs: number): ClientHistory[] {
  return histories.map((history) => ({
    ...history,
    waitingSinceMs: history.waitingSinceMs === undefined ? undefined : history.waitingSinceMs + byMs,
    periods: history.periods.map((each) => ({
      ...each,
      fromMs: each.fromMs + byMs,
      toMs: each.toMs === null ? null : each.toMs + byMs,
    })),
  }));
}

/** The most serious period comes first. A client that has stopped does not wait, whatever the brokers last saw of it. */
export function listPeriodsAt({ periods }: Pick<ClientHistory, 'periods'>, atMs: number): HistoryPeriod[] {
  const current = periods.filter((each) => isWithin(atMs, each));
  const hasStopped = current.some(({ state }) => state === 'stopped');
  return current.filter((each) => !hasStopped || !isWait(each)).sort((a, b) => rankPeriod(a) - rankPeriod(b));
}

/** Returns null if the client was working or idle. `accepts` limits the search to some of the periods. */
export function findStateAt(
  history: Omit<ClientHistory, keyof ClientKey>,
  atMs: number,
  accepts: (period: HistoryPeriod) => boolean = () => true,
): ClientMoment | null {
  const periods = history.periods.filter(accepts);
  const current = listPeriodsAt({ periods }, atMs);
  const [top] = current;
  if (top === undefined) return null;
  const stretch = mergePeriods(periods.filter(({ state }) => state === top.state)).find((each) => isWithin(atMs, each));
  const elapsedMs = atMs - (stretch ?? top).fromMs;
  if (top.state !== 'paused') return { ...top, durationMs: elapsedMs };
  // One observer may know that records wait, and another one why.
  const { cause, brokerId } = [...current.filter((each) => each.cause && each.cause !== 'notBack'), top][0] ?? top;
  // Waits on several partitions can follow each other without a break, and then exceed the longest of them.
  const longest = findLongestWait(history, atMs);
  const limitMs = longest === undefined || isUnknown(longest) ? Infinity : toStatedDuration(longest).valueMs;
  return { ...top, cause, brokerId, durationMs: Math.min(elapsedMs, limitMs) };
}

/** Returns undefined if no observer measured a wait. A wait that continues has no upper bound. */
export function findLongestWait(
  { waitedMs, waitingSinceMs }: Pick<ClientHistory, 'waitedMs' | 'waitingSinceMs'>,
  nowMs: number,
): Interval | undefined {
  if (waitingSinceMs === undefined || waitingSinceMs > nowMs) return waitedMs;
  return atLeast(Math.max(waitedMs?.least ?? 0, nowMs - waitingSinceMs));
}

/** Whether a client's records wait, or would wait if it had any. */
export const isWait = ({ state }: Pick<HistoryPeriod, 'state'>): boolean =>
  state === 'paused' || state === 'obstructed' || state === 'slow';

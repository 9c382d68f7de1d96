// The promise that a service comes back: after each failure, it passes the mark in every partition, and writes again.

import type { Absence } from '../../contract/service-drill.ts';
import { recentMs, resumeMsMax } from '../../core/clients/pauses.ts';
import type { Mark, ServiceHistory, Timeline } from './history.ts';
import {
  commitsRegularly,
  findFailureAt,
  findFirstPosition,
  findStepAt,
  largestOf,
  listUnpassed,
  selectSteps,
  strikes,
} from './progress.ts';

/** A service must write again if it wrote in this many of the seconds before a failure. A rarer one may have nothing to send. */
const steadyWrites = { seconds: 5, withinMs: 10_000 };
/** The view shows a write up to this much later than it was made. */
export const viewLagMs = 2000;

export type FoundAbsence = {
  readonly kind: Absence;
  /** Set if it still reads other partitions. */
  readonly abandonedPartitions?: readonly string[];
};

/** An absence is certain once the service has made no progress towards the mark for two minutes. */
export type Shortfall = FoundAbsence & { readonly isCertain: boolean };

const isWithin = (atMs: number, fromMs: number, untilMs: number): boolean => atMs >= fromMs && atMs <= untilMs;

/** Whether the service fetched, committed or wrote between two times. */
export function wasActive({ partitions, writesMs }: ServiceHistory, fromMs: number, untilMs: number): boolean {
  const steps = Object.values(partitions).flatMap(({ fetches, commits }) => [fetches, commits.slice(1)]);
  return (
    steps.some((each) => (findStepAt(each, untilMs)?.[0] ?? -Infinity) >= fromMs) ||
    writesMs.some((atMs) => isWithin(atMs, fromMs, untilMs))
  );
}

/** Work on an older backlog counts in any partition, because a consumer may finish one partition before it begins the next. */
function findLastProgressMs(timeline: Timeline, service: ServiceHistory, mark: Mark, atMs: number): number {
  const usesCommits = commitsRegularly(timeline, service);
  const timesMs = Object.entries(service.partitions).map(([name, partition]) => {
    const steps = selectSteps(partition, usesCommits);
    const latest = steps.findLast(([stepMs, offset], index) => {
      const before = steps[index - 1]?.[1] ?? findFirstPosition(partition);
      return stepMs <= atMs && offset > before && before < (mark.offsets[name] ?? 0);
    });
    return latest?.[0] ?? -Infinity;
  });
  return largestOf(timesMs);
}

function owesWrite(service: ServiceHistory, startMs: number, mark: Mark, atMs: number): boolean {
  const earlier = service.writesMs.filter((each) => isWithin(each, startMs - steadyWrites.withinMs, startMs));
  const wasSteady = new Set(earlier.map((each) => Math.floor(each / 1000))).size >= steadyWrites.seconds;
  // A service that also reads has nothing to write if its own input has stopped.
  const partitions = Object.values(service.partitions);
  const hasWork = partitions.length === 0 || wasActive(service, mark.atMs + viewLagMs, atMs);
  return wasSteady && hasWork && !service.writesMs.some((each) => isWithin(each, mark.atMs + viewLagMs, atMs));
}

/** Returns the way in which a service had not passed a mark at a time, or null if it had. */
export function findShortfall(timeline: Timeline, service: ServiceHistory, mark: Mark, atMs: number): Shortfall | null {
  const startMs = timeline.failures[mark.failure ?? -1]?.startMs ?? mark.atMs;
  const downSinceMs = service.downtimes.find(([from, until]) => isWithin(atMs, from, until ?? Infinity))?.[0];
  if (service.isCommand || (downSinceMs ?? Infinity) < startMs) return null;
  const lastProgressMs = findLastProgressMs(timeline, service, mark, atMs);
  const isCertain = atMs - Math.max(mark.atMs, lastProgressMs) >= resumeMsMax;
  const unpassed = listUnpassed(timeline, service, mark, atMs);
  if (downSinceMs !== undefined) {
    const hadPassed = unpassed.length === 0 && wasActive(service, mark.atMs + viewLagMs, atMs);
    return hadPassed || !wasActive(service, -Infinity, startMs) ? null : { kind: 'ended', isCertain };
  }
  if (unpassed.length > 0) {
    const readsOthers = Object.entries(service.partitions).some(([name, partition]) => {
      const [lastMs = 0] = findStepAt(selectSteps(partition, commitsRegularly(timeline, service)), atMs) ?? [];
      return !unpassed.includes(name) && lastMs > atMs - resumeMsMax / 2;
    });
    return { kind: 'reads', isCertain, ...(readsOthers && { abandonedPartitions: unpassed }) };
  }
  return mark.failure !== null && owesWrite(service, startMs, mark, atMs) ? { kind: 'writes', isCertain } : null;
}

/** A stall that begins late in one failure is found only at the next mark. Records were then already waiting for it. */
function findCause(timeline: Timeline, service: ServiceHistory, mark: Mark): number {
  const latest = findFailureAt(timeline, service, mark.atMs);
  const { startMs = 0, offsets = {} } = timeline.failures[latest] ?? {};
  const stopsMs = listUnpassed(timeline, service, mark, mark.untilMs).flatMap((name) => {
    const [lastMs = startMs, until = Infinity] =
      findStepAt(service.partitions[name]?.fetches ?? [], mark.untilMs) ?? [];
    return lastMs < startMs - recentMs && until < (offsets[name] ?? 0) ? lastMs : [];
  });
  if (stopsMs.length === 0) return latest;
  return findFailureAt(timeline, service, startMs - 1);
}

const listOwnMarks = (timeline: Timeline, service: ServiceHistory): Mark[] =>
  timeline.marks.filter(
    ({ failure }) =>
      failure === null || (strikes(timeline, failure, service) && timeline.failures[failure]?.state === 'finished'),
  );

export type Comeback = {
  /** The first failure from which it did not come back. */
  readonly absence: (FoundAbsence & { readonly failure: number }) | null;
  /** Whether records were still waiting for it at the latest mark, for no reason that a failure gave. */
  readonly isBehind: boolean;
};

export function checkComesBack(timeline: Timeline, service: ServiceHistory): Comeback {
  let isBehind = false;
  for (const mark of listOwnMarks(timeline, service)) {
    const shortfall = findShortfall(timeline, service, mark, mark.untilMs);
    isBehind = shortfall?.kind === 'reads';
    if (shortfall?.isCertain !== true) continue;
    const { isCertain: _, ...absence } = shortfall;
    const failure = findCause(timeline, service, mark);
    return failure < 0 ? { absence: null, isBehind: true } : { absence: { ...absence, failure }, isBehind: false };
  }
  return { absence: null, isBehind };
}

/** Whether a service had traffic around a failure of brokers, and continued after its repair. */
export function hasMetFailure(timeline: Timeline, service: ServiceHistory, failure: number): boolean {
  const { state, startMs = 0 } = timeline.failures[failure] ?? {};
  const mark = timeline.marks.find((each) => each.failure === failure);
  if (state !== 'finished' || mark === undefined) return false;
  const isReader = Object.keys(service.partitions).length > 0;
  const hasContinued = isReader
    ? listUnpassed(timeline, service, mark, Infinity).length === 0
    : wasActive(service, mark.atMs, Infinity);
  return hasContinued && wasActive(service, startMs - recentMs, isReader ? mark.untilMs : mark.atMs);
}

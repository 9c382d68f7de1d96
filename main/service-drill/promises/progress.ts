// Derives from a history how far a service had worked through its inputs at each time.

import { isRestart } from '../../contract/service-drill.ts';
import type { Fetch, Mark, PartitionHistory, ServiceHistory, Step, Timeline } from './history.ts';

/** Returns the number of leading entries that satisfy a condition. Those entries must precede all others. */
export function countLeading<Entry>(entries: readonly Entry[], isLeading: (entry: Entry) => boolean): number {
  let [low, high] = [0, entries.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isLeading(entries[middle] as Entry)) low = middle + 1;
    else high = middle;
  }
  return low;
}

export const largestOf = (values: Iterable<number>, least = -Infinity): number =>
  Iterator.from(values).reduce((most, value) => Math.max(most, value), least);

export const findStepAt = (steps: readonly (Step | Fetch)[], atMs: number): Step | Fetch | undefined =>
  steps[countLeading(steps, ([stepMs]) => stepMs <= atMs) - 1];

/** Whether the service committed before the first failure. One that commits only when it closes is followed by its fetches. */
export const commitsRegularly = ({ failures }: Timeline, { partitions }: ServiceHistory): boolean =>
  Object.values(partitions).some(({ commits }) => (commits[1]?.[0] ?? Infinity) < (failures[0]?.startMs ?? Infinity));

/** A client can keep fetching while its handler hangs, so commits are the better evidence of progress. */
export const selectSteps = ({ commits, fetches }: PartitionHistory, usesCommits: boolean): readonly (Step | Fetch)[] =>
  usesCommits && commits.length > 0 ? commits : fetches;

/** The offset from which the drill follows the service. */
export const findFirstPosition = ({ fetches, commits, firstEnd }: PartitionHistory): number =>
  fetches[0]?.[2] ?? commits[0]?.[1] ?? firstEnd;

export const findPosition = (partition: PartitionHistory, usesCommits: boolean, atMs: number): number =>
  findStepAt(selectSteps(partition, usesCommits), atMs)?.[1] ?? findFirstPosition(partition);

/** Returns the partitions in which readable records before the mark were still waiting at a time. */
export function listUnpassed(timeline: Timeline, service: ServiceHistory, { offsets }: Mark, atMs: number): string[] {
  const usesCommits = commitsRegularly(timeline, service);
  return Object.entries(service.partitions).flatMap(([name, partition]) =>
    findPosition(partition, usesCommits, atMs) < (offsets[name] ?? 0) ? name : [],
  );
}

/** Whether a failure can affect a service. The restart of another service is a calm time for this one. */
export function strikes({ failures }: Timeline, failure: number, { name }: ServiceHistory): boolean {
  const planned = failures[failure];
  return planned !== undefined && (!isRestart(planned) || planned.serviceNames.includes(name));
}

/** Returns the latest failure of a service that had begun at a time, or −1 if none had. */
export const findFailureAt = (timeline: Timeline, service: ServiceHistory, atMs: number): number =>
  timeline.failures.findLastIndex(({ startMs }, index) => startMs <= atMs && strikes(timeline, index, service));

/** The usual time between two commits that advance, or null until two have been seen. */
export function measureCommitIntervalMs({ partitions }: ServiceHistory): number | null {
  const stepsMs = Object.values(partitions).flatMap(({ commits }) => commits.slice(1).map(([atMs]) => atMs));
  const timesMs = [...new Set(stepsMs)].sort((one, other) => one - other);
  const gapsMs = timesMs.slice(1).map((atMs, index) => atMs - (timesMs[index] ?? atMs));
  return gapsMs.sort((one, other) => one - other)[Math.floor(gapsMs.length / 2)] ?? null;
}

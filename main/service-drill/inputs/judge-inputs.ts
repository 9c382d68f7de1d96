// Decides which inputs a service left without a result in each failure, and whether that is certain. The module does
// no I/O.

import { inputPlacesMax, type InputComparison, type UnansweredInputs } from '../../contract/unanswered-inputs.ts';
import { partitionName } from '../../core/ids.ts';
import { createBacklogTest } from './backlog.ts';
import { estimateChance } from './chance.ts';
import { countAtMost, largestOf, latencyOf, timeInputs, type MatchedInput, type TimedInput } from './input-timing.ts';

/** An exit that the drill caused, with the offsets that were committed then, by the partition's name. */
export type ServiceExit = { readonly wallMs: number; readonly commits: ReadonlyMap<string, number> };

/** The wall-clock times of a failure, from its start until the recovery. */
export type FailurePeriod = {
  readonly failure: number;
  readonly fromMs: number;
  readonly untilMs: number;
  readonly exits?: readonly ServiceExit[];
};

/** A filter can skip the last input before one exit by chance, but not before two, and nowhere else. */
export const isProvenByExits = (failures: readonly UnansweredInputs[]): boolean =>
  failures.filter(({ isAtExit }) => isAtExit).length >= 2;

export type LostResults = { readonly failure: number; readonly least: number; readonly most: number | null };

export type InputEvidence = {
  /** The inputs that the service has committed, by partition and in the order of their offsets. */
  readonly partitions: readonly (readonly MatchedInput[])[];
  /** The timestamps of the results that name no input, by output topic. */
  readonly unmatchedResults: readonly (readonly number[])[];
  /** Whether the service also read records that were not compared, with which it may join its inputs. */
  readonly hasOtherInputs: boolean;
  readonly periods: readonly FailurePeriod[];
  readonly lostRecords: readonly LostResults[];
  /** When the outputs were read. */
  readonly readMs: number;
  /** A result may have been written this much later than its recorded time. */
  readonly timeErrorMs?: number;
};

export type InputJudgement = Pick<InputComparison, 'isCertain' | 'failures'> & {
  /** The number of committed inputs whose results were overtaken by later ones, including those that may still arrive. */
  readonly overtaken: number;
};

type PlacedInput = TimedInput & { readonly period: FailurePeriod | null; readonly distanceMs: number };

/** The distances from a failure's start to its first missing input, and to each that nothing else explains. */
type Burst = { readonly startMs: number; readonly distances: readonly number[] };

/** A result that was written this long before a failure can still be in its producer's buffer. */
const inFlightMs = 1000;
/** An input that is even closer to a failure's start is no stronger evidence, because the times are only bounds. */
const resolutionMs = 500;
/** The least time for which a result must be overdue. */
const overdueMsMin = 5000;
/** With fewer results outside the failures, nothing shows that the service gives every input one. */
export const healthyInputsMin = 10;
/** The chance that is accepted if a filter decides about each input separately. */
const chanceOfInputsMax = 0.0001;
/** The chance that is accepted if a filter skips inputs in bursts, so that each failure is only one observation. */
const chanceOfBurstsMax = 0.002;

/** Returns null if the service cannot be compared. */
export function judgeInputs(evidence: InputEvidence): InputJudgement | null {
  const { periods, lostRecords, readMs } = evidence;
  const timed = evidence.partitions.flatMap((own) => timeInputs(skipUnread(own, periods)));
  const atExits = new Map(evidence.partitions.flatMap((own) => listMissingAtExits(own, periods)));
  // An input counts only after a later one has a result. Until then, the service may merely be slow.
  const inputs = timed
    .filter(({ handledByMs }) => handledByMs < Infinity)
    .map((each) => place(each, periods, atExits.get(each.input)));
  const overtaken = inputs.filter(({ input }) => input.resultMs === null);
  const longestOvertakenMs = largestOf(inputs.map(({ input, handledByMs }) => (input.resultMs ?? 0) - handledByMs));
  const missing = overtaken.filter(({ handledByMs }) => readMs - handledByMs >= overdueMsMin + 2 * longestOvertakenMs);
  const healthy = inputs.filter(({ period }) => period === null);
  if (healthy.length < healthyInputsMin || missing.some(({ period }) => period === null)) return null;
  // If a partition's results ended long ago, or never began, a figure would leave out the rest of its inputs.
  const slowestMs = overdueMsMin + 2 * largestOf(timed.map(({ input }) => latencyOf(input) ?? 0));
  const isAbandoned = ({ input, handledFromMs, handledByMs }: TimedInput): boolean =>
    input.resultMs === null && handledByMs === Infinity && readMs - handledFromMs > slowestMs;
  if (timed.some(isAbandoned)) return null;

  const mayBeSkipped = createBacklogTest(inputs, healthy, evidence.timeErrorMs);
  const byPeriod = Map.groupBy(missing, ({ period }) => period);
  const overtakenByPeriod = Map.groupBy(overtaken, ({ period }) => period);
  const judged = periods.map((period) => {
    const { failure } = period;
    const own = byPeriod.get(period) ?? [];
    const { least, most } = lostRecords.find((each) => each.failure === failure) ?? { least: 0, most: 0 };
    const count = Math.max(0, own.length - (most ?? least));
    const awaited = Math.max(0, (overtakenByPeriod.get(period)?.length ?? 0) - (most ?? least)) - count;
    const listed = count === 0 ? [] : own.slice(0, inputPlacesMax);
    const places = listed.map(({ input: { topic, partition, offset, key } }) => ({ topic, partition, offset, key }));
    const distances = own.flatMap((each) => (mayBeSkipped(each) ? [] : each.distanceMs)).sort((a, b) => a - b);
    const burst = { startMs: findStartDistance(own), distances: distances.slice(most ?? Infinity) };
    const isAtExit = overtakenByPeriod.get(period)?.some(({ input }) => atExits.has(input)) === true;
    const entry: UnansweredInputs = { failure, count, awaited, places, ...(isAtExit && { isAtExit }) };
    return { entry, burst };
  });
  const failures = judged.map(({ entry }) => entry);
  const bursts = judged.flatMap(({ burst }) => (burst.distances.length > 0 ? burst : []));
  const isCertain =
    !evidence.hasOtherInputs &&
    !evidence.unmatchedResults.some((times) => isOnlyInFailures(times, periods)) &&
    (isProvenByExits(failures.filter(({ awaited }) => awaited === 0)) || isBeyondChance(inputs, bursts));
  return { isCertain, failures, overtaken: overtaken.length };
}

/** Returns the last committed inputs before each exit, as far as they have no result. Takes one partition. */
function listMissingAtExits(inputs: readonly MatchedInput[], periods: readonly FailurePeriod[]) {
  const name = inputs[0] === undefined ? '' : partitionName(inputs[0].topic, inputs[0].partition);
  // If two exits have the same inputs, the earlier one must be the last entry.
  return periods.toReversed().flatMap((period) =>
    (period.exits ?? []).flatMap(({ commits }) => {
      const committed = inputs.filter(({ offset }) => offset < (commits.get(name) ?? 0));
      const missing = committed.slice(committed.findLastIndex(({ resultMs }) => resultMs !== null) + 1);
      return missing.map((input) => [input, period] as const);
    }),
  );
}

/** A new consumer starts at the end of its partition by default, and so commits past inputs that it has never read. */
function skipUnread(inputs: readonly MatchedInput[], periods: readonly FailurePeriod[]): readonly MatchedInput[] {
  const first = inputs.findIndex(({ resultMs }) => resultMs !== null);
  return (inputs[first]?.resultMs ?? Infinity) < (periods[0]?.fromMs ?? Infinity) ? inputs.slice(first) : inputs;
}

function place(timed: TimedInput, periods: readonly FailurePeriod[], periodOfExit?: FailurePeriod): PlacedInput {
  const { handledFromMs, handledByMs } = timed;
  const period =
    periodOfExit ??
    periods.find(({ fromMs, untilMs }) => handledFromMs <= untilMs && handledByMs >= fromMs - inFlightMs);
  if (period === undefined) return { ...timed, period: null, distanceMs: Infinity };
  // A failure first hits the inputs that are written as it begins, or if the service lags, those that it handles then.
  const distanceMs = Math.min(...[timed.input.writtenMs, handledFromMs].map((atMs) => Math.abs(atMs - period.fromMs)));
  return { ...timed, period, distanceMs };
}

/**
 * Returns the distance of the missing input that was handled first. An input that waited in a backlog looks early
 * although it was handled late. So if the first of another partition may have preceded it, the larger distance counts.
 */
function findStartDistance(missing: readonly PlacedInput[]): number {
  const byStart = missing.toSorted((one, other) => one.handledFromMs - other.handledFromMs);
  const [first] = byStart;
  if (first === undefined) return Infinity;
  const overlapping = byStart.find(
    ({ input }) => input.partition !== first.input.partition || input.topic !== first.input.topic,
  );
  const mayBeEarlier = overlapping !== undefined && overlapping.handledFromMs < first.handledByMs;
  return Math.max(first.distanceMs, mayBeEarlier ? overlapping.distanceMs : 0);
}

/** Results that appear only during failures and name no input may be dead letters or fallbacks with other keys. */
export function isOnlyInFailures(times: readonly number[], periods: readonly FailurePeriod[]): boolean {
  const isInFailure = (atMs: number): boolean =>
    periods.some(({ fromMs, untilMs }) => atMs >= fromMs && atMs <= untilMs + overdueMsMin);
  return times.length > 0 && times.every(isInFailure);
}

function isBeyondChance(inputs: readonly PlacedInput[], bursts: readonly Burst[]): boolean {
  const exposed = inputs.flatMap(({ period, distanceMs }) => (period === null ? [] : distanceMs)).sort((a, b) => a - b);
  const chanceOf = (list: readonly number[]): number =>
    estimateChance(
      list.map((distanceMs) => countAtMost(exposed, Math.max(distanceMs, resolutionMs)) / inputs.length),
      exposed.length / inputs.length,
    );
  return (
    bursts.length > 1 &&
    chanceOf(bursts.map(({ startMs }) => startMs)) <= chanceOfBurstsMax &&
    chanceOf(bursts.flatMap(({ distances }) => distances)) <= chanceOfInputsMax
  );
}

// Finds the periods in which a program had input and produced no new result.

import type { ClientPause } from '../../contract/episode-views.ts';
import { stallMsMin } from '../../core/clients/pauses.ts';

export type ProgramInput = {
  /** The input partition, such as `orders-0`. Absent if the program has no input topic. */
  readonly partition?: string;
  /** When the record was sent to the program's input. A record that the cluster could not accept yet counts too. */
  readonly sentMs: number;
  /** When each of the record's results appeared. */
  readonly resultsAtMs: readonly number[];
  /** True if the record has no result, and the program has not moved past it. */
  readonly isWaiting: boolean;
  /**
   * True if the program moved past the record without a result and does so again for a copy, although it filtered out
   * nothing before the faults. One such record may be a rare case of a filter, but a long series is a pause.
   */
  readonly isDiscarded?: boolean;
};

export type FinishedPause = ClientPause & { readonly toMs: number };

/**
 * Returns the pauses in time order. If the program never resumed, the last one ends at `endMs`. Leave out the records
 * that the program filters out, because no result is expected for them.
 *
 * Each input partition is measured separately, so that results for the others cannot hide a partition on which the
 * program is stuck. A pause names its partition unless the whole program paused for about the same time.
 */
export function findResultPauses(inputs: readonly ProgramInput[], endMs: number): readonly FinishedPause[] {
  const byPartition = [...Map.groupBy(inputs, ({ partition = '' }) => partition)].map(
    ([partition, own]) => [partition, withoutRareDiscards(own)] as const,
  );
  const all = byPartition.flatMap(([, own]) => own);
  const lengthOf = ({ fromMs, toMs }: FinishedPause): number => toMs - fromMs;
  const ofProgram = findPausesOf('', all, endMs).map((pause) => ({ pause, longest: pause }));
  const ofPartitions: FinishedPause[] = [];
  for (const pause of byPartition.flatMap(([partition, own]) => findPausesOf(partition, own, endMs))) {
    const same = ofProgram.find(
      ({ pause: whole }) =>
        pause.fromMs <= whole.fromMs && pause.toMs >= whole.toMs && lengthOf(pause) - lengthOf(whole) < stallMsMin,
    );
    if (same === undefined) ofPartitions.push(pause);
    else if (lengthOf(pause) > lengthOf(same.longest)) same.longest = { ...pause, partition: '' };
  }
  return [...ofProgram.map(({ longest }) => longest), ...ofPartitions].sort((one, other) => one.fromMs - other.fromMs);
}

/** Removes the discarded records of one partition, except series of them that lasted as long as a pause. */
function withoutRareDiscards(inputs: readonly ProgramInput[]): readonly ProgramInput[] {
  const series: ProgramInput[][] = [];
  for (const input of inputs.toSorted((one, other) => one.sentMs - other.sentMs)) {
    const last = series.at(-1);
    if (input.isDiscarded && last?.[0]?.isDiscarded) last.push(input);
    else series.push([input]);
  }
  const spanOf = (each: readonly ProgramInput[]): number => (each.at(-1)?.sentMs ?? 0) - (each[0]?.sentMs ?? 0);
  return series.filter((each) => !each[0]?.isDiscarded || spanOf(each) >= stallMsMin).flat();
}

function findPausesOf(partition: string, inputs: readonly ProgramInput[], endMs: number): readonly FinishedPause[] {
  // Only a record's first result is progress. A program that keeps repeating the same records is stuck too.
  const resultTimes = inputs
    .flatMap(({ resultsAtMs }) => (resultsAtMs.length === 0 ? [] : Math.min(...resultsAtMs)))
    .sort((one, other) => one - other);
  const pending = inputs
    .map(({ sentMs, resultsAtMs, isWaiting }) => ({
      sentMs,
      isWaiting,
      // A lost record keeps the program busy only until the program's next result.
      untilMs: resultsAtMs.length > 0 ? Math.min(...resultsAtMs) : isWaiting ? Infinity : sentMs,
    }))
    .sort((one, other) => one.sentMs - other.sentMs);
  const pauses: FinishedPause[] = [];
  let oldest = 0;
  let previousMs = -Infinity;
  const add = (input: { readonly sentMs: number } | undefined, toMs: number): void => {
    const fromMs = Math.max(previousMs, input?.sentMs ?? Infinity);
    if (toMs - fromMs >= stallMsMin) pauses.push({ partition, fromMs: Math.round(fromMs), toMs: Math.round(toMs) });
  };
  for (const resultMs of resultTimes) {
    while ((pending[oldest]?.untilMs ?? Infinity) <= previousMs) oldest += 1;
    add(pending[oldest], resultMs);
    previousMs = resultMs;
  }
  // The program may also have moved past all its later input without a result. That pause lasts while the input did.
  const unanswered = pending.filter(({ untilMs }) => untilMs > previousMs);
  add(unanswered[0], unanswered.some(({ isWaiting }) => isWaiting) ? endMs : (unanswered.at(-1)?.sentMs ?? previousMs));
  return pauses;
}

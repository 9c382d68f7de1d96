// Finds behavior that breaks no delivery guarantee, but that a program should not show after a fault.

import { citeChoice, nameSetting, type LibrarySettings } from '../cluster/common/client-settings.ts';
import { hasTrait } from '../contract/moment-kinds.ts';
import type { ProbeFaultResult, ProbeFinding, ProbeMoment, ProbeWarning } from '../contract/probe-views.ts';
import { formatDuration, plural } from '../core/text/format.ts';
import type { FaultTrialResult } from '../drills/program-under-test/trial-result.ts';
import { describeInjectedFault } from '../results/words/probe-words.ts';
import { findProgramSettings, type TestedProgramTraits } from './common/program-library.ts';
import { compareByLength, explainWait } from './diagnose-cause.ts';

/** The program's behavior without a fault of the cluster. A warning is only about behavior that a fault caused. */
export type ProgramHabits = {
  /** Whether it writes results out of order anyway, as a pool of workers does. */
  readonly reorders: boolean;
  /** Whether it exits from time to time anyway. */
  readonly exits: boolean;
};

export function findWarnings(
  { disturbance }: ProbeMoment,
  attempts: readonly FaultTrialResult[],
  habits: ProgramHabits,
): readonly ProbeWarning[] {
  const total = (countOf: (attempt: FaultTrialResult) => number): number =>
    attempts.reduce((sum, attempt) => sum + (attempt.injectedMs === null ? 0 : countOf(attempt)), 0);
  const isTransient = hasTrait(disturbance, 'isTransient');
  // A resumed instance finishes its old records after the other instance has committed them, which is no replay.
  const replayed = disturbance === 'freeze' ? 0 : total((attempt) => attempt.replayed);
  const mustKeepOrder = hasTrait(disturbance, 'keepsOrder') && !habits.reorders;
  const reordered = mustKeepOrder ? total((attempt) => attempt.count().outOfOrder) : 0;
  const warnings: ProbeWarning[] = [];
  if (replayed > 0) warnings.push({ kind: 'replay', text: `handled ${plural(replayed, 'committed record')} again` });
  if (reordered > 0) warnings.push({ kind: 'reordered', text: `wrote ${plural(reordered, 'result')} out of order` });
  const blockMs = Math.max(0, ...attempts.map(({ offsetBlockMs = 0 }) => offsetBlockMs));
  if (blockMs > 0) {
    warnings.push({
      kind: 'open-transaction',
      text: `could not fetch its offsets for at least ${formatDuration(blockMs)}`,
    });
  }
  const exits = total(({ ended, isExitUnrelated }) => (isExitUnrelated === true ? 0 : ended));
  if (isTransient && !habits.exits && exits > 0) warnings.push({ kind: 'exit', text: 'exited' });
  if (attempts.some(({ isRareStall }) => isRareStall)) warnings.push({ kind: 'stall', text: 'stalled' });
  return warnings;
}

type Explanation = Pick<ProbeFinding, 'title' | 'why' | 'advice'>;

const listExplanations = (library: LibrarySettings): Readonly<Record<ProbeWarning['kind'], Explanation>> => ({
  replay: {
    title: 'It replays records from below its committed offset',
    why: 'Their offsets had been committed before the fault, so no restart or rebalance should deliver them again.',
    advice: 'Check whether the program seeks or commits backwards. If it does not, update its client library.',
  },
  reordered: {
    title: 'It reorders results after a fault',
    why: 'Without faults, it keeps the order of each partition. Two records with one key can therefore swap places.',
    advice:
      'Do not resend one failed write after later ones. Wait for each write before the next, which is slower, or use an idempotent producer if the Producers screen advises that for your library. Otherwise update the client library.',
  },
  stall: {
    title: 'It stalls after a rare coincidence',
    why: 'That needs two faults in a row, or one within milliseconds of its start, but then it does not recover by itself.',
    advice:
      'Exit when the client reports an error and no records follow, so that the program is restarted. Report the case to the client library.',
  },
  'open-transaction': {
    title: 'It waits for an open transaction that holds its group’s offsets',
    why: `Its OffsetFetch requests got UNSTABLE_OFFSET_COMMIT. That lasts until a producer with the same ${nameSetting(library, 'transactionalId')} starts, or the transaction times out.`,
    advice: `Lower the producer’s ${nameSetting(library, 'transactionTimeout')}, or initialize a producer with the same ${nameSetting(library, 'transactionalId')} before the consumer starts. A transaction that outlasts the timeout is aborted.`,
  },
  exit: {
    title: 'It exits after a fault that clients should survive',
    why: 'Such faults occur in normal operation, and Apache Kafka’s Java client retries them.',
    advice:
      'Retry errors that the client marks as retriable. If it reports this one as fatal, update the client library.',
  },
  recovery: {
    title: 'It does not recover cleanly from a temporary failure',
    why: 'Such failures occur in normal operation, and Apache Kafka’s Java client retries until they are over.',
    advice: 'Retry until the client succeeds, or exit without committing, so that the program is restarted.',
  },
  'offset-gap': {
    title: 'It fails at an offset that has no record',
    why: 'Transaction markers, aborted batches and compaction all leave offsets for which a consumer gets no record.',
    advice:
      'Do not expect consecutive offsets. To detect the end of a partition, compare the consumer’s position with the end offset, not the offset of the last record.',
  },
  'null-record': {
    title: 'It fails on a record without a key or a value',
    why: 'Any producer may omit the key, and a null value is the usual way to delete a key.',
    advice:
      'Check the key and the value for null before decoding them, and then skip the record or treat it as a deletion.',
  },
  aborted: {
    title: 'It processes records of aborted transactions',
    why: 'This matters as soon as a producer of its input uses transactions. Most clients read uncommitted records by default.',
    advice: `Make the consumer read only committed records${citeChoice(library, 'readCommitted')}. An open transaction then holds back all later records of its partition.`,
  },
});

const quotingKinds = ['exit', 'stall', 'recovery', 'offset-gap', 'null-record'];

/** Returns one explanation for each kind of warning, with the shortest faults first. */
export function explainWarnings(
  results: readonly ProbeFaultResult[],
  traits: TestedProgramTraits,
  level: 'warnings' | 'notes' = 'warnings',
): readonly ProbeFinding[] {
  return Object.entries(listExplanations(findProgramSettings(traits))).flatMap(([cause, { title, why, advice }]) => {
    const cases = results
      .flatMap((result, index) =>
        (result[level] ?? []).flatMap(({ kind, text }) => (kind === cause ? [{ result, index, text }] : [])),
      )
      .sort((a, b) => compareByLength(a.result, b.result));
    const [first] = cases;
    if (first === undefined) return [];
    const { moment, lastWords } = first.result;
    const quote = quotingKinds.includes(cause) && lastWords !== null ? ` It printed: ${lastWords}` : '';
    const seen = `It ${first.text} after this: ${describeInjectedFault(moment)}.`;
    return [
      {
        cause,
        title,
        why: `${seen} ${why}${explainWait(first.result)}${quote}`,
        advice,
        moments: cases.map(({ index }) => index),
      },
    ];
  });
}

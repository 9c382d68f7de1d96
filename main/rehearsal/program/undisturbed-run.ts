// Observes a program without faults, to learn what its normal results and times are.

import {
  chooseRecordsToResend,
  hasOutOfOrderCommits,
  findCommitsBeforeOutput,
  learnOutputPatterns,
  measureProgramTimings,
  type EarlyCommit,
} from './baseline.ts';
import type { OutputCountsByTopic } from './judge.ts';
import type { ProgramUnderTestContext } from './observed-program.ts';
import type { InputRecord } from './record-feed.ts';
import { waitForFinalOutput, resendRecordsWithNewIds } from './settling.ts';

export type ProgramBaseline = {
  readonly records: readonly InputRecord[];
  readonly patterns: readonly OutputCountsByTopic[];
  /**
   * Set if two identical input records produced different output counts without any fault, in which case missing output
   * does not prove a loss. Describes the mismatch. Null otherwise.
   */
  readonly irregularity: string | null;
  readonly earlyCommits: readonly EarlyCommit[];
  readonly commitsOutOfOrder: boolean;
};

/**
 * The number of records to observe. For a slow program, two records per partition are enough once `sampleMsMax` has
 * passed.
 */
const sampleSize = 48;
const sampleMsMax = 6000;
/**
 * How long to watch a program that processes records concurrently for a commit that precedes the record's output. Such
 * commits can be rare, so the normal sample may miss them.
 */
const workerPoolMs = 15_000;
/** How long to wait for the first commit. Kafka Streams commits every 30 s by default. */
const firstCommitMsMax = 35_000;

/**
 * Measures the program's normal behavior. Returns null if the program stalls. `startMs` is the time that the program
 * took to start.
 */
export async function measureProgramBaseline(
  program: ProgramUnderTestContext,
  startMs: number,
): Promise<ProgramBaseline | null> {
  const { feed, ledger, conversation, positions, plan } = program;
  const { clock } = program.world.runtime;
  // Ignore the records written so far. A program that starts at the end of the log may legitimately have skipped them.
  ledger.exclude(feed.records.values());
  feed.flow();
  const untilMs = clock.monotonicMs() + sampleMsMax;
  const hasSample = (): boolean =>
    ledger.records.length >= (clock.monotonicMs() < untilMs ? sampleSize : 2 * feed.partitionCount);
  if (!(await program.waitFor(hasSample, () => feed.records.size))) return null;
  const direct = ledger.records.filter((record) => !ledger.wasForwarded(record));
  if (ledger.count(direct).outOfOrder > 1 || hasOutOfOrderCommits(conversation.commits)) {
    await program.pollUntil(() => findEarlyCommitsOf(program, ledger.records).length > 0, workerPoolMs);
  }
  await feed.pause();
  const { records } = ledger;
  const hasGroup = plan.inputs.some((topic) => conversation.readers.has(topic) || positions.hasCommitted(topic));
  const hasCommitted = (): boolean => plan.inputs.every((topic) => positions.hasCommitted(topic));
  ledger.usesCommits = hasGroup && (await program.waitFor(hasCommitted, () => 0, firstCommitMsMax));

  const finish = (some: readonly InputRecord[]): Promise<boolean> =>
    waitForFinalOutput(program, () => some.filter((record) => !ledger.isFinished(record)));
  const evidence = () => records.map((record) => ledger.evidence(record));
  if (!(await finish(records))) return null;
  const chosen = new Set(chooseRecordsToResend(evidence()).map(({ id }) => id));
  const controlled = records.filter(({ id }) => chosen.has(id));
  if (!(await resendRecordsWithNewIds(program, controlled))) return null;
  if (!(await finish(controlled.flatMap((record) => ledger.controlOf(record) ?? [])))) return null;

  program.times = measureProgramTimings(evidence(), conversation.commits, startMs);
  return {
    ...learnOutputPatterns(evidence()),
    records,
    earlyCommits: findEarlyCommitsOf(program, records),
    commitsOutOfOrder: hasOutOfOrderCommits(conversation.commits),
  };
}

function findEarlyCommitsOf(program: ProgramUnderTestContext, records: readonly InputRecord[]): readonly EarlyCommit[] {
  const direct = records.filter((record) => !program.ledger.wasForwarded(record));
  return findCommitsBeforeOutput(
    direct.map((record) => ({ ...record, absentUntilMs: findAbsenceEnd(program, record) })),
    program.conversation.commits,
  );
}

/** Returns a lower bound for the time at which the record's last output was written, or 0 if it has no output. */
function findAbsenceEnd({ ledger }: ProgramUnderTestContext, record: InputRecord): number {
  return Math.max(0, ...ledger.resultsOf(record).map(({ absentUntilMs }) => absentUntilMs));
}

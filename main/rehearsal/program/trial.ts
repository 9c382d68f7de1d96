// Runs one trial on a user's program: injects a fault, lets the program recover and counts its records. A probe runs
// many trials, and a drill's `disturb` step runs one or more.

import type { ProbeMoment } from '../../contract/probe-views.ts';
import { injectProgramFault } from './disturbance.ts';
import type { DeliveryOutcomeCounts } from './judge.ts';
import type { ProgramUnderTest } from './program-under-test.ts';
import type { ProgramOutputRecord } from './results.ts';

export type FaultTrialResult = {
  /** The wall-clock time at which the fault began, or null if it could not be injected. */
  readonly struckMs: number | null;
  /**
   * The wall-clock time of the kill, for a fault that kills the program. For other faults, the same as `struckMs`, or 0
   * if that is null.
   */
  readonly lastMs: number;
  /**
   * Whether the program stalled and then continued after a restart. False if it was still starting up, or if the
   * injected fault was a fatal error.
   */
  readonly stoodStill: boolean;
  /** Whether the program works at the end of the trial, so that another trial can follow. */
  readonly isHealthy: boolean;
  /** The reason why the result is inconclusive, such as "the program could not be frozen", or null. */
  readonly doubt: string | null;
  /** A remark for the report, about behavior that is notable but violates no guarantee. */
  readonly note: string | null;
  /**
   * True if the program was killed after committing a record but before writing its output, and still wrote that output
   * after the restart.
   */
  readonly hasRecoveredCommitted: boolean;
  /** The number of times that the program exited on its own. */
  readonly ended: number;
  /** The last line that the program printed before it stalled, or null. */
  readonly lastWords: string | null;
  /**
   * Returns the counts of processed, lost and duplicated input records. Each call rechecks the records reported as
   * lost, because the program may write their output late.
   */
  readonly count: () => DeliveryOutcomeCounts;
};

/**
 * How long to wait for missing output before a committed record counts as lost. The program may still be retrying the
 * write or draining an outbox.
 */
const lateRetryMs = 8000;

export async function runFaultTrial(
  program: ProgramUnderTest,
  moment: ProbeMoment,
  isAtStart: boolean,
): Promise<FaultTrialResult> {
  const { instances, feed, ledger } = program;
  const ended = instances.ended;
  feed.flow();
  const strike = await injectProgramFault(program, moment, isAtStart);
  const restartedMs = instances.startedMs;
  const struckMs = strike?.atMs ?? null;
  const lastMs = Math.max(struckMs ?? 0, ['kill', 'term'].includes(moment.disturbance) ? instances.killedMs : 0);
  // After a fatal error, a program may either recover or stop, and both are acceptable. So use a shorter timeout, and
  // do not report a stop as a stall.
  const mayStop = moment.disturbance === 'fatal';
  const hasResumed = await program.recover(mayStop ? program.patience.silenceMs : undefined);
  const lastWords = hasResumed ? null : (instances.lastLines.at(-1) ?? null);
  const wasStarting = !program.isConnected && instances.running > 0;
  let isHealthy = hasResumed;
  // Restart the program if it stalled or if the fault left a second instance running, so that the next fault starts
  // with one working instance.
  if (!hasResumed || instances.running > 1) {
    await program.restart();
    isHealthy = await program.recover();
  }
  const stoodStill = !hasResumed && isHealthy && !mayStop && !wasStarting;
  const count = ledger.endTrial(program.settledRecords);
  // Wait for late retries before counting a record as lost. After a kill there is nothing to wait for, because the new
  // process resumes from the committed offsets. A program that stores its progress elsewhere may still redo the record,
  // so wait in that case too.
  if (moment.disturbance !== 'kill' || !ledger.usesCommits) {
    await program.pollUntil(() => count().lost.length === 0, lateRetryMs);
  }
  // Output in Kafka counts as written by the new process only if it appeared after that process's first request.
  // Earlier output may come from a write that was in flight at the kill.
  const resumedMs = program.conversation.firstRequestAfter(restartedMs);
  const isFromNewProcess = ({ topic, absentUntilMs }: ProgramOutputRecord): boolean =>
    absentUntilMs > (topic === null ? lastMs : resumedMs);
  const hasRecoveredCommitted = (strike?.exposed ?? []).some(
    (record) => !ledger.wasForwarded(record) && ledger.resultsOf(record).some(isFromNewProcess),
  );
  return {
    struckMs,
    lastMs,
    stoodStill,
    isHealthy,
    doubt: isHealthy ? (strike?.doubt ?? null) : 'the program did not resume, even after a restart',
    note: strike?.note ?? (!hasResumed && mayStop ? 'it stopped until it was restarted' : null),
    hasRecoveredCommitted,
    ended: instances.ended - ended,
    lastWords,
    count,
  };
}

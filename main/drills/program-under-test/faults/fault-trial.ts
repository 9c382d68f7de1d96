// Runs one trial on a user's program: injects a fault, lets the program recover and counts its lost and duplicated
// records. Probes and the `disturb` step of drills both use it.

import { hasTrait, isLogMomentKind } from '../../../contract/moment-kinds.ts';
import type { ProbeMoment } from '../../../contract/probe-views.ts';
import { captureRequestTrace, findFaultMs } from '../requests/capture-request-trace.ts';
import { findErrorLine } from '../error-line.ts';
import { isExitConnectedToFault } from '../requests/exit-cause.ts';
import { isBelow } from '../requests/fetch-positions.ts';
import { injectFaultIntoProgram } from './inject-fault.ts';
import { runLogTrial } from './log-trial.ts';
import { judgeDeadLetter } from './odd-record.ts';
import type { ProgramUnderTest } from '../program-under-test.ts';
import type { FaultTrialResult, Resumption } from '../trial-result.ts';
import { SecondFault } from './second-fault.ts';
import type { ProgramOutputRecord } from '../output-collector.ts';

/**
 * How long to wait for late output before counting an input record as lost. The program under test may still be
 * retrying the write or draining an outbox.
 */
const lateRetryMs = 8000;
/** Longer than the usual heartbeat interval of 3 s. */
const secondFaultWaitMs = 4000;

/** `stallMs` shortens the wait for the program's recovery. */
export async function runFaultTrial(
  program: ProgramUnderTest,
  moment: ProbeMoment,
  isAtStart: boolean,
  stallMs?: number,
): Promise<FaultTrialResult> {
  if (isLogMomentKind(moment.disturbance)) return runLogTrial(program, moment, moment.disturbance);
  const { instances, feed, ledger } = program;
  const ended = instances.ended;
  const startMs = program.world.runtime.clock.wallMs();
  program.markCommitted();
  feed.startProducing();
  const second = moment.followedBy === undefined ? null : new SecondFault(program, moment, moment.followedBy);
  const endSecondAndThrow = async (error: unknown): Promise<never> => {
    await second?.end();
    throw error;
  };
  const injectedFault = await injectFaultIntoProgram(program, moment, isAtStart, second, stallMs).catch(
    endSecondAndThrow,
  );
  const restartedMs = instances.startedMs;
  const isKill = hasTrait(moment.disturbance, 'endsProcess');
  const lastMs = Math.max(injectedFault?.atMs ?? 0, isKill ? instances.killedMs : 0);
  // A program is allowed to stop after a fatal error. Do not report that as a stall, and do not wait the full timeout
  // for a recovery that may never come.
  const mayStop = moment.disturbance === 'fatal';
  const hasResumed = await recover(program, second, mayStop ? program.timeouts.silenceMs : stallMs).catch(
    endSecondAndThrow,
  );
  await second?.end();
  const hasContinued = !hasResumed && mayStop && (await isStillWorking(program, moment.api));
  const missedFailover = injectedFault?.missedFailover === true;
  const hasExited = instances.ended > ended;
  const isUneventful = hasResumed && !hasExited && !missedFailover;
  const injectedMs = second?.hasHit === false && isUneventful ? null : (injectedFault?.atMs ?? null);
  const lastOutputLine = findErrorLine(hasResumed ? (hasExited ? instances.lastExitLines : []) : instances.lastLines);
  const resumption = isKill && program.keepsOwnPositions ? findResumption(program, restartedMs, lastMs) : null;
  const nowMs = program.world.runtime.clock.wallMs();
  const stalledUntilMs =
    (missedFailover ? injectedFault.brokerStartedMs : undefined) ?? (hasResumed || hasContinued ? null : nowMs);
  const traced = { moment, trialStartMs: startMs, stalledUntilMs, isKill };
  const trace = injectedMs === null ? null : captureRequestTrace(program, { ...traced, injectedMs });
  const wasStarting = !program.isConnected && instances.running > 0;
  const hasOpenTransaction =
    !hasResumed && (program.requestLog.lastOffsetBlockMs > startMs || !(await program.outputCollector.readToEnd()));
  let isHealthy = hasResumed;
  // Restart the program if it stalled or if the fault left a second instance running, so that the next fault starts
  // with one working instance.
  if (!hasResumed || instances.running > 1) {
    await program.restart();
    isHealthy = await program.recover();
  }
  const isStalled = isHealthy && (missedFailover || (!hasResumed && !mayStop && !wasStarting));
  const longestPauseMs = injectedMs === null ? null : findLongestPauseMs(program, injectedMs);
  if (injectedFault?.passedRecord) await judgeDeadLetter(program, injectedFault.passedRecord, 'the malformed record');
  const count = ledger.endTrial(program.settledRecords);
  // Wait for late retries before counting a record as lost. Skip the wait only if the program under test was killed and
  // resumes from committed offsets, because its pending retries died with the old process.
  if (moment.disturbance !== 'kill' || !ledger.usesCommits) {
    await program.pollUntil(() => count().lost.every(({ refusal }) => refusal !== undefined), lateRetryMs);
  }
  // After the program under test is killed and restarted, a write from the old process may still be in flight. A record
  // in an output topic therefore counts as coming from the new process only if it appeared after the new process's
  // first request.
  const resumedMs = program.requestLog.firstRequestAfter(restartedMs);
  const isFromNewProcess = ({ topic, absentUntilMs }: ProgramOutputRecord): boolean =>
    absentUntilMs > (topic === null ? lastMs : resumedMs);
  const hasRecoveredCommitted = (injectedFault?.exposed ?? []).some(
    (record) => !ledger.wasForwarded(record) && ledger.resultsOf(record).some(isFromNewProcess),
  );
  const offsetBlockMs = program.requestLog.takeOffsetBlockMs(injectedMs ?? Infinity);
  const fatalNote = hasContinued ? 'it continued after the error' : 'it stopped until it was restarted';
  const verifyFailure = program.verifier?.failure ?? null;
  return {
    injectedMs,
    lastMs,
    hasStalled: isStalled,
    isRareStall: isStalled && stallMs === undefined && isRareFault(moment, isAtStart),
    missedFailover: missedFailover && isHealthy && stallMs === undefined,
    replayed: ledger.countReplayed(startMs),
    isHealthy,
    inconclusiveReason: isHealthy
      ? (injectedFault?.inconclusiveReason ?? null)
      : 'the program did not resume, even after a restart',
    note: injectedFault?.note ?? (!hasResumed && mayStop ? fatalNote : null),
    hasRecoveredCommitted,
    longestPauseMs,
    ended: instances.ended - ended,
    lastOutputLine,
    hasOpenTransaction,
    isExitUnrelated: injectedMs !== null && hasUnrelatedExit(program, { moment, trialStartMs: startMs, injectedMs }),
    ...(offsetBlockMs === null ? {} : { offsetBlockMs }),
    ...(verifyFailure === null ? {} : { verifyFailure }),
    ...(resumption === null ? {} : { resumption }),
    ...(trace === null ? {} : { trace }),
    count,
  };
}

/**
 * Whether a broker accepts another `api` request when the input resumes. While a `verify` command fails, the input is
 * paused, so a program that has dropped records looks like one that has stopped.
 */
async function isStillWorking(program: ProgramUnderTest, api: string): Promise<boolean> {
  if (program.verifier === null || !program.verifier.isFailing) return false;
  const sinceMs = program.world.runtime.clock.wallMs();
  program.feed.startProducing();
  return program.pollUntil(() => program.requestLog.hasAccepted(api, sinceMs), program.timeouts.reachMs);
}

function findResumption({ requestLog, feed }: ProgramUnderTest, restartedMs: number, killedMs: number): Resumption {
  const offsets = requestLog.fetchPositions.lowestSince(restartedMs);
  const isAtLogEnd = [...feed.records.values()].some((record) => record.sentMs >= killedMs && isBelow(record, offsets));
  return { offsets, isAtLogEnd };
}

function hasUnrelatedExit(
  { instances, requestLog }: ProgramUnderTest,
  fault: Parameters<typeof findFaultMs>[1],
): boolean {
  const exitsMs = instances.processes.flatMap(({ hasExitedOnItsOwn, endedWallMs }) =>
    hasExitedOnItsOwn && endedWallMs !== null && endedWallMs >= fault.trialStartMs ? [endedWallMs] : [],
  );
  if (exitsMs.length === 0) return false;
  const requests = [...requestLog.requests.values()];
  const faultMs = findFaultMs(requests, fault);
  return !exitsMs.some((exitMs) => isExitConnectedToFault(requests, { api: fault.moment.api, faultMs, exitMs }));
}

function isRareFault({ disturbance, followedBy }: ProbeMoment, isAtStart: boolean): boolean {
  return followedBy !== undefined || (isAtStart && hasTrait(disturbance, 'isRareAtStart'));
}

/** A program can look recovered before the second fault hits, for example if that waits for the next heartbeat. */
async function recover(program: ProgramUnderTest, second: SecondFault | null, limitMs?: number): Promise<boolean> {
  if (second !== null) await program.pollUntil(() => second.hasHit, secondFaultWaitMs + program.timings.commitDelayMs);
  return program.recover(limitMs);
}

function findLongestPauseMs({ resultTimer }: ProgramUnderTest, sinceMs: number): number | null {
  const durations = resultTimer.pauses()?.map(({ fromMs, toMs }) => toMs - Math.max(fromMs, sinceMs));
  return durations === undefined ? null : Math.round(Math.max(0, ...durations));
}

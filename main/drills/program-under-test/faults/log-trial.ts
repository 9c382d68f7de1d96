// Gives the program under test a stretch of log that production topics have and test topics lack: a transaction marker,
// an aborted batch, a compaction gap, or a record without a key or a value. Probes and drills both use it.

import type { LogMomentKind } from '../../../contract/moment-kinds.ts';
import type { ProbeMoment } from '../../../contract/probe-views.ts';
import { captureRequestTrace } from '../requests/capture-request-trace.ts';
import { compactPartition } from './compact-partition.ts';
import { findErrorLine } from '../error-line.ts';
import type { FaultTrialResult } from '../trial-result.ts';
import { inputPartitionName, type InputPartition, type InputRecord } from '../input/input-record-feed.ts';
import { LogWriter } from './log-writer.ts';
import { judgeDeadLetter, restartAfterPosition, writeAmongValidRecords } from './odd-record.ts';
import { hasUniqueKeys } from '../program-plan.ts';
import type { ProgramUnderTest } from '../program-under-test.ts';
import { verifySettled } from '../verify-results.ts';

type Stretch = {
  /** The last offset of the unusual part of the log. */
  readonly lastOffset: number;
  readonly abortedIds?: readonly string[];
  /** Whether the program left a record unprocessed for as long as no other record followed it. */
  readonly hasWaitedForInput?: boolean;
  readonly note?: string;
};

/** A program counts as blocked once it has exited this many times since the stretch was written. */
const exitsMax = 2;
const abortedRecords = 3;

/** Throws if the stretch cannot be written. The result is unhealthy if the program stays blocked by it. */
export async function runLogTrial(
  program: ProgramUnderTest,
  moment: ProbeMoment,
  kind: LogMomentKind,
): Promise<FaultTrialResult> {
  const { feed, ledger, instances, verifier, world } = program;
  const [target] = feed.partitions;
  if (target === undefined || program.plan.send !== null) throw new Error('the program has no input topic');
  // The stretch may have to be skipped by a commit, which would also skip unprocessed records before it.
  if (!(await program.drain())) throw new Error('the program did not finish its earlier records');
  ledger.endTrial(program.settledRecords);
  // The command's file has no form for these records, and only the program's author knows what they should change.
  const hasNull = kind === 'null-key' || kind === 'null-value';
  if (hasNull) verifier?.stop();
  const [{ ended }, injectedMs] = [instances, world.runtime.clock.wallMs()];
  const hasCrashed = (): boolean => instances.ended - ended >= exitsMax;
  const stretch = await writeStretch(program, target, kind, hasCrashed);
  const position = { ...target, offset: stretch.lastOffset };
  const hasPassed = await awaitPassage(program, position, hasCrashed);
  const hasStalled = !hasPassed || stretch.hasWaitedForInput === true;
  const hasExited = instances.ended > ended;
  const lastOutputLine = findErrorLine(hasExited ? instances.lastExitLines : hasStalled ? instances.lastLines : []);
  const stalledUntilMs = hasPassed || hasExited ? null : world.runtime.clock.wallMs();
  const traced = {
    moment,
    trialStartMs: injectedMs,
    injectedMs,
    stalledUntilMs,
    isKill: false,
    keepsConnections: true,
  };
  const trace = captureRequestTrace(program, traced);
  const isSkipped = !hasPassed && (await skip(program, position));
  const countAborted = () => stretch.abortedIds?.filter((id) => program.outputCollector.copies.has(id)).length ?? 0;
  if (!hasPassed || countAborted() > 0) verifier?.stop();
  const verifyFailure = await verifyBriefly(program);
  const isHealthy = hasPassed ? await program.drain() : isSkipped && (await program.recover());
  if (hasNull && hasPassed) await judgeDeadLetter(program, position, 'the null record');
  program.abortedHandled += countAborted();
  const skipNote = isSkipped ? 'the probe moved its committed offset past this part of the log' : undefined;
  return {
    injectedMs,
    lastMs: injectedMs,
    hasStalled: hasStalled || !isHealthy,
    isRareStall: false,
    missedFailover: false,
    replayed: 0,
    isHealthy,
    inconclusiveReason: null,
    note: skipNote ?? stretch.note ?? (verifier?.isStopped === true ? 'the verify command was not run' : null),
    hasRecoveredCommitted: false,
    longestPauseMs: null,
    ended: instances.ended - ended,
    lastOutputLine,
    abortedHandled: countAborted(),
    ...(verifyFailure === null ? {} : { verifyFailure }),
    trace,
    count: ledger.endTrial(program.settledRecords),
  };
}

async function writeStretch(
  program: ProgramUnderTest,
  target: InputPartition,
  kind: LogMomentKind,
  hasCrashed: () => boolean,
): Promise<Stretch> {
  const writer = new LogWriter(program, target);
  const prepare = () => program.feed.prepare(target, findUnfilteredNumber(program, target));
  switch (kind) {
    case 'null-key':
      return { lastOffset: await writeAmongValidRecords(program, target, { ...prepare().content, key: null }) };
    case 'null-value':
      return { lastOffset: await writeAmongValidRecords(program, target, { ...prepare().content, value: null }) };
    case 'aborted': {
      const prepared = Array.from({ length: abortedRecords }, prepare);
      const contents = prepared.map(({ content }) => content);
      const lastOffset = (await writer.writeTransaction(contents, 'abort')) + abortedRecords;
      return { lastOffset, abortedIds: prepared.map(({ record }) => record.id) };
    }
    case 'marker':
      return endLogWithMarker(program, writer, prepare, hasCrashed);
    case 'gap':
      return leaveGap(program, writer, target);
  }
}

/** Returns the number of a record that had results. A copy of that record passes the program's filters too. */
function findUnfilteredNumber({ ledger, verifier }: ProgramUnderTest, target: InputPartition): number | null {
  // A `verify` command may rely on unique numbers.
  if (verifier !== null) return null;
  const isModel = (record: InputRecord): boolean =>
    inputPartitionName(record) === inputPartitionName(target) && ledger.resultsOf(record).length > 0;
  return ledger.records.findLast(isModel)?.number ?? null;
}

/**
 * Leaves a commit marker as the last entry of the log. A program may also wait for more input because it collects full
 * batches, so it must first finish an ordinary record at the end of the log.
 */
async function endLogWithMarker(
  program: ProgramUnderTest,
  writer: LogWriter,
  prepare: () => ReturnType<ProgramUnderTest['feed']['prepare']>,
  hasCrashed: () => boolean,
): Promise<Stretch> {
  const { feed, timeouts } = program;
  const awaitResult = (record: InputRecord, limitMs: number): Promise<boolean> =>
    program.pollUntil(() => isProcessed(program, record) || hasCrashed(), limitMs);
  const [plain, committed] = [prepare(), prepare()];
  feed.add(plain.record, await writer.writeBatch([plain.content]));
  const isPrompt = await awaitResult(plain.record, timeouts.reachMs);
  const offset = await writer.writeTransaction([committed.content], 'commit');
  feed.add(committed.record, offset);
  const lastOffset = offset + 1;
  if (!isPrompt) return { lastOffset, note: 'it also waits for more input without a marker, which was not judged' };
  return {
    lastOffset,
    hasWaitedForInput: !(await awaitResult(committed.record, timeouts.silenceMs + timeouts.reachMs)),
  };
}

/** Compacts the log while the program is down, so that its position and the end of a batch both lie in a gap. */
async function leaveGap(program: ProgramUnderTest, writer: LogWriter, target: InputPartition): Promise<Stretch> {
  const { feed, ledger, plan, timeouts } = program;
  const isCommitted = (): boolean => program.settledRecords.every((record) => ledger.isPassed(record));
  const hasCommitted = !program.keepsOwnPositions && (await program.pollUntil(isCommitted, timeouts.reachMs));
  if (!hasCommitted && !hasUniqueKeys(plan)) {
    throw new Error('compaction would remove records with repeated keys that the program may read again');
  }
  await program.kill();
  try {
    const [between, latest] = [feed.prepare(target, null), feed.prepare(target, null)];
    const old = latest.content;
    const offset = await writer.writeBatch([old, hasUniqueKeys(plan) ? between.content : old, old, old]);
    if (hasUniqueKeys(plan)) feed.add(between.record, offset + 1);
    feed.add(latest.record, await writer.writeBatch([latest.content]));
    if (await compactPartition(program, { ...target, offset })) return { lastOffset: offset + 3 };
    throw new Error('the log cleaner did not remove the superseded records in time');
  } finally {
    program.instances.start();
  }
}

function isProcessed(program: ProgramUnderTest, record: InputRecord): boolean {
  const { ledger, outputCollector, ignoresIds } = program;
  if (record.offset === null) return false;
  if (outputCollector.copies.has(record.id)) return true;
  // A client prefetches, so Fetch offsets count only if nothing else shows the program's progress.
  return ledger.usesCommits ? ledger.isPassed(record) : ignoresIds && program.hasRead(record);
}

/** Resumes the input, and waits until the program has processed a record that follows `position`. */
async function awaitPassage(
  program: ProgramUnderTest,
  position: InputPartition & { readonly offset: number },
  hasCrashed: () => boolean,
): Promise<boolean> {
  const { feed, timeouts } = program;
  const firstNew = feed.records.size;
  const isLater = (record: InputRecord): boolean => inputPartitionName(record) === inputPartitionName(position);
  const hasPassed = (): boolean =>
    [...feed.records.values()].slice(firstNew).some((record) => isLater(record) && isProcessed(program, record));
  feed.startProducing();
  await program.pollUntil(() => hasPassed() || hasCrashed(), timeouts.silenceMs + timeouts.reachMs);
  return hasPassed();
}

/** Restarts the program after `position`, as an operator would. Returns false if a commit cannot move the program. */
async function skip(
  program: ProgramUnderTest,
  position: InputPartition & { readonly offset: number },
): Promise<boolean> {
  const { requestLog } = program;
  if (program.keepsOwnPositions || [...requestLog.groups.values()].includes('share')) return false;
  await restartAfterPosition(program, position);
  return true;
}

/** Runs the `verify` command with less patience than a verdict needs, and returns how it failed. */
async function verifyBriefly(program: ProgramUnderTest): Promise<string | null> {
  const { verifier, feed, timeouts } = program;
  if (verifier === null || verifier.isStopped) return null;
  await feed.pause();
  if (!(await verifySettled(program, verifier, timeouts.reachMs))) verifier.failure = await verifier.run();
  return verifier.failure;
}

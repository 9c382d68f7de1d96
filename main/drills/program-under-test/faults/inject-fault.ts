// Injects one fault into a user's program. For example, it waits for a chosen request and then kills the program or
// drops the request. A process that the fault kills or freezes is restarted or resumed afterwards.

import { isLogMomentKind } from '../../../contract/moment-kinds.ts';
import { isKillBeforeWrite, type ProbeMoment } from '../../../contract/probe-views.ts';
import type { ActiveFault } from '../../../core/faults/faults.ts';
import { BrokerFaultSet } from './broker-fault-set.ts';
import { addRequestFaults, awaitRequest, buildErrorFault, holdNextMessage } from './held-requests.ts';
import { killAfterCheckpoint, restartAfterKill } from './kill-after-checkpoint.ts';
import { moveRoleAway } from './move-leaders.ts';
import { malformedRecord, restartAfterPosition, writeAmongValidRecords } from './odd-record.ts';
import { letCommitOvertakeWrite, mayCommitAhead } from './overtake-write.ts';
import { formatProgramExit } from '../program-instances.ts';
import type { ProgramUnderTest } from '../program-under-test.ts';
import { removeLeader } from './remove-leader.ts';
import { restartBrokersInTurn } from './rolling-restart.ts';
import type { SecondFault } from './second-fault.ts';
import { chooseDefaultError, followsRemoval } from './survivable-errors.ts';
import type { InputPartition, InputRecord } from '../input/input-record-feed.ts';

export type InjectedFault = {
  /** The wall-clock time at which the fault began. */
  readonly atMs: number;
  /** The reason why the fault did not have its intended effect. Absent if the fault worked as intended. */
  readonly inconclusiveReason?: string;
  /** A remark for the report, about behavior that is notable but violates no guarantee. */
  readonly note?: string;
  /**
   * The input records that the kill put at risk. The program had already moved past them, normally by committing their
   * offsets. Their outcome was still unknown, usually because their output was missing.
   */
  readonly exposed?: readonly InputRecord[];
  /** Whether the program processed nothing for as long as a broker was down, although others had taken over. */
  readonly missedFailover?: boolean;
  /** The wall-clock time at which the dead broker was started again. */
  readonly brokerStartedMs?: number;
  /** The position of the malformed record, if the program committed past it by itself. */
  readonly passedRecord?: InputPartition & { readonly offset: number };
};

type Effect = Omit<InjectedFault, 'atMs'>;

const deliveryDelayMs = 3000;
/**
 * How long Produce requests are dropped. With its default retry settings, kafkajs abandons a write after roughly 10 s.
 */
const produceDropMs = 12_000;
/**
 * The longest time to keep holding the tested program's request after sending it SIGTERM. The hold lets the shutdown
 * begin while the request is in flight.
 */
const sigtermHoldMs = 300;
/** Kubernetes' default time between SIGTERM and SIGKILL. */
const gracePeriodMs = 30_000;
/**
 * After cutting a leader off from its followers, wait up to this long for it to acknowledge a write, then kill it. With
 * acks=all, the wait normally times out.
 */
const isolatedMs = 1200;
const failoverMsMax = 30_000;
/** How long a broker stays down if the program cannot be expected to work without it. */
const brokerDownMs = 5000;
/** Added to the limit for a stall while a broker is down, because a client may first wait for a request to time out. */
const failoverAllowanceMs = 15_000;
/** How long a request is held before a pair of faults, so that a client that pipelines has several in flight. */
const pipelineMs = 1500;
/**
 * A program counts as blocked by a malformed record once it has exited this many times since the record was written.
 */
const poisonExitsMax = 2;
const rejectedKillRetriesMax = 5;
/** The brokers report requests five times per second. */
const requestReportMs = 600;

/**
 * Injects a fault into the program under test, for example killing it after its next OffsetCommit request. Returns null
 * if no fault was injected, usually because the request never came. Set `isAtStart` for a request that is sent only at
 * startup. `second` is armed just before the fault takes effect. `failoverMs` limits the wait for a program whose
 * broker has died.
 */
export async function injectFaultIntoProgram(
  program: ProgramUnderTest,
  moment: ProbeMoment,
  isAtStart: boolean,
  second: SecondFault | null = null,
  failoverMs = program.timeouts.stallMs + failoverAllowanceMs,
  retries = rejectedKillRetriesMax,
): Promise<InjectedFault | null> {
  const { disturbance, api } = moment;
  if (disturbance === 'poison') return poison(program);
  if (isLogMomentKind(disturbance)) return null;
  if (disturbance === 'rolling' || disturbance === 'leaderless') {
    const atMs = program.world.runtime.clock.wallMs();
    const inconclusiveReason = await (disturbance === 'rolling' ? restartBrokersInTurn : removeLeader)(program);
    return inconclusiveReason === null ? { atMs } : { atMs, inconclusiveReason };
  }
  if (isKillBeforeWrite(moment) && program.keepsOwnPositions) return killAfterCheckpoint(program);
  const isAfterCommit = moment.when === 'after' && (api === 'OffsetCommit' || api === 'ShareAcknowledge');
  if (disturbance === 'kill' && isAfterCommit && !isAtStart && mayCommitAhead(program)) {
    const aimed = await killAfterEarlyCommit(program);
    if (aimed !== null) return aimed;
  }
  const code = moment.code ?? chooseDefaultError(disturbance === 'fatal' ? 'fatal' : 'error', api);
  if (disturbance === 'fatal' || (disturbance === 'error' && second === null)) {
    return failRequest(program, api, code, isAtStart);
  }
  const holds = new BrokerFaultSet(program);
  const caught = await holdNextMessage(
    program,
    holds,
    disturbance === 'error' ? { ...moment, when: 'before' } : moment,
    isAtStart,
  );
  if (caught?.held === undefined) {
    await holds.end('deliver');
    return null;
  }
  const atMs = caught.held.sinceWallMs;
  if (disturbance === 'kill') {
    if (isKillBeforeWrite(moment)) await letCommitOvertakeWrite(program, holds, caught, program.timeouts.writeHoldMs);
    const killed = { atMs, exposed: await kill(program, moment, holds) };
    if (isAtStart || retries <= 0 || !(await wasRejected(program, moment, atMs))) return killed;
    if (!(await program.awaitNewResults())) return killed;
    return (await injectFaultIntoProgram(program, moment, false, second, failoverMs, retries - 1)) ?? killed;
  }
  if (disturbance === 'refuse') {
    await dropProduceRequests(program, holds);
    return { atMs };
  }
  await holds.end('deliver', caught.id);
  const { control } = program.world;
  const { brokerId } = caught.fault;
  if (second !== null && disturbance === 'drop') await program.pollUntil(() => false, pipelineMs);
  // Error faults apply in the order in which they were added, so the first one must exist before the second is armed.
  const errors = new BrokerFaultSet(program);
  if (disturbance === 'error') await errors.add(buildErrorFault(brokerId, api, code));
  await second?.arm(brokerId);
  switch (disturbance) {
    case 'error':
      await holds.end('deliver');
      return awaitError(program, errors, code, false);
    case 'move': {
      const hasMoved = await moveRoleAway(program, brokerId, api);
      await holds.end('deliver');
      if (hasMoved === null) return null;
      return hasMoved ? { atMs } : { atMs, inconclusiveReason: `no other broker took over from broker ${brokerId}` };
    }
    case 'drop':
      await control.dropMessage(caught.id);
      return { atMs };
    case 'late':
      await program.pollUntil(() => false, deliveryDelayMs);
      await holds.end('deliver');
      return { atMs };
    case 'broker':
      return { atMs, ...(await crashBroker(program, brokerId, holds, failoverMs)) };
    case 'unreplicated':
      await loseUnreplicatedWrite(program, caught, holds);
      return { atMs };
    case 'term':
      return { atMs, ...(await terminate(program, holds)) };
    case 'freeze':
      return { atMs, ...(await freeze(program, holds)) };
    case 'join': {
      const effect = await startSecondInstance(program);
      await holds.end('deliver');
      return { atMs, ...effect };
    }
  }
}

/** Kills the program after a commit that is ahead of a held write. Returns null if it made no such commit. */
async function killAfterEarlyCommit(program: ProgramUnderTest): Promise<InjectedFault | null> {
  const holds = new BrokerFaultSet(program);
  const startMs = program.world.runtime.clock.wallMs();
  const beforeWrite = { disturbance: 'kill', api: 'Produce', when: 'before' } as const;
  const caught = await holdNextMessage(program, holds, beforeWrite, false);
  if (caught !== null && (await letCommitOvertakeWrite(program, holds, caught, program.timeouts.overtakeMs))) {
    const exposed = await kill(program, beforeWrite, holds);
    // The fault is dated to the last commit, so that the request trace shows it.
    const last = program.requestLog.commits.findLast(({ atMs }) => atMs <= program.instances.killedMs);
    return { atMs: Math.max(startMs, last?.atMs ?? 0), exposed };
  }
  await holds.end('deliver');
  return null;
}

async function kill(
  program: ProgramUnderTest,
  { when }: ProbeMoment,
  holds: BrokerFaultSet,
): Promise<readonly InputRecord[]> {
  const { ledger, committedOffsets } = program;
  await program.instances.kill();
  // The broker is holding the program's request or the response to it. If `when` is 'before', drop the request, so that
  // the program appears to have died before sending it.
  await holds.end(when === 'before' ? 'drop' : 'deliver');
  await committedOffsets.refresh();
  const exposed = ledger.findExposed();
  await restartAfterKill(program);
  return exposed;
}

/**
 * Whether a kill after a transactional request came after one that the broker had rejected, and so missed its moment.
 * That is common, because a transaction's first request gets CONCURRENT_TRANSACTIONS while the previous one completes.
 */
async function wasRejected(program: ProgramUnderTest, { api, when }: ProbeMoment, heldMs: number): Promise<boolean> {
  if (when !== 'after' || !api.includes('Txn')) return false;
  await program.pollUntil(() => false, requestReportMs);
  const held = [...program.requestLog.requests.values()].findLast(
    (each) => each.api === api && each.wallMs <= heldMs + 1,
  );
  return held !== undefined && held.errors.length > 0;
}

async function terminate(program: ProgramUnderTest, holds: BrokerFaultSet): Promise<Effect> {
  const { instances } = program;
  instances.terminate();
  const hasExited = (): boolean => instances.running === 0;
  await program.pollUntil(hasExited, sigtermHoldMs);
  await holds.end(hasExited() ? 'drop' : 'deliver');
  const isGraceful = await program.pollUntil(hasExited, gracePeriodMs);
  await program.restart();
  return isGraceful ? {} : { note: `it was killed ${gracePeriodMs / 1000} s after SIGTERM` };
}

async function freeze(program: ProgramUnderTest, holds: BrokerFaultSet): Promise<Effect> {
  const isFrozen = program.instances.freeze();
  await holds.end('deliver');
  if (!isFrozen) return { inconclusiveReason: 'the program could not be frozen' };
  await program.endSessions();
  const effect = await startSecondInstance(program);
  const hasTakenOver = effect.inconclusiveReason === undefined && (await program.awaitNewResults());
  program.instances.thaw();
  return hasTakenOver
    ? {}
    : { inconclusiveReason: effect.inconclusiveReason ?? 'the second instance processed no records' };
}

/**
 * Starts a second instance of the program and waits until it has joined a group. If the program uses no group, waits
 * for twice the usual startup time instead. The start then counts as successful unless an instance exits in that time.
 */
async function startSecondInstance(program: ProgramUnderTest): Promise<Effect> {
  const { instances, requestLog, timeouts, timings } = program;
  const earlier = await program.listMembers();
  const { ended } = instances;
  program.instances.start();
  const hasExited = (): boolean => instances.ended > ended;
  let hasJoined = false;
  if (earlier.length === 0 && !requestLog.hasJoinedGroup) {
    hasJoined = !(await program.pollUntil(hasExited, 2 * timings.startMs));
  } else {
    await program.pollUntil(async () => {
      hasJoined = (await program.listMembers()).some((member) => !earlier.includes(member));
      return hasJoined || hasExited();
    }, timeouts.startMs);
  }
  if (hasJoined) return {};
  if (!hasExited() || instances.lastExit === null)
    return { inconclusiveReason: 'the second instance did not join the group' };
  return {
    inconclusiveReason: `an instance exited (${formatProgramExit(instances.lastExit)}) before the second one had started`,
  };
}

/**
 * Makes the tested program's writes fail for `produceDropMs`, by dropping each of its Produce requests, including
 * retries.
 */
async function dropProduceRequests(program: ProgramUnderTest, holds: BrokerFaultSet): Promise<void> {
  await program.pollUntil(async () => {
    for (const { id, fault, held } of holds.active) {
      if (held === undefined) continue;
      // Add the next `hold` fault before ending the current one, so that no retry gets through in between.
      await holds.add(fault);
      await program.world.control.dropMessage(id);
    }
    return false;
  }, produceDropMs);
  await holds.end('drop');
}

async function failRequest(
  program: ProgramUnderTest,
  api: string,
  code: string,
  isAtStart: boolean,
): Promise<InjectedFault | null> {
  const faults = new BrokerFaultSet(program);
  await addRequestFaults(program, faults, isAtStart, (brokerId) => buildErrorFault(brokerId, api, code));
  return awaitError(program, faults, code, isAtStart);
}

async function awaitError(
  program: ProgramUnderTest,
  faults: BrokerFaultSet,
  code: string,
  isAtStart: boolean,
): Promise<InjectedFault | null> {
  const hasFailed = await awaitRequest(program, () => faults.hasEnded, isAtStart);
  const atMs = program.world.runtime.clock.wallMs();
  await faults.end('deliver');
  // Remove the member, as a real coordinator would have. Otherwise the next rebalance would wait for it.
  if (hasFailed && followsRemoval(code)) await program.endSessions();
  return hasFailed ? { atMs } : null;
}

/**
 * Cuts the leader off from its followers, delivers the intercepted Produce request to it, and then kills it. `holds`
 * contains the faults that intercept the request.
 */
async function loseUnreplicatedWrite(
  program: ProgramUnderTest,
  { fault: { brokerId } }: ActiveFault,
  holds: BrokerFaultSet,
): Promise<void> {
  const cut = new BrokerFaultSet(program);
  await cut.add({ kind: 'cut', brokerId, peer: 'brokers', direction: 'both' });
  const cutMs = program.world.runtime.clock.wallMs();
  await holds.end('deliver');
  // Use `sleepUntil` instead of `pollUntil`. The latter sends requests to the cluster, and a slow response would delay
  // the kill.
  await program.sleepUntil(() => program.requestLog.hasAccepted('Produce', cutMs, brokerId), isolatedMs);
  await crashBroker(program, brokerId, cut, null);
}

/**
 * Kills the broker, restarts it after the failover, and waits until it is in sync, so that the next fault is injected
 * into a healthy cluster. The broker stays down until the program works without it, for up to `failoverMs`. If that is
 * null, the program need not work without it.
 */
async function crashBroker(
  program: ProgramUnderTest,
  brokerId: number,
  faults: BrokerFaultSet,
  failoverMs: number | null,
): Promise<Effect> {
  const { control, view } = program.world;
  await control.kill(brokerId);
  await program.pollUntil(() => view().partitions.every(({ leader }) => leader !== brokerId), failoverMsMax);
  // A topic with too few replicas is unavailable without this broker, which is not the program's failure to fail over.
  const isAvailable = view().partitions.every(
    ({ leader, inSyncReplicas, inSyncMin = 1 }) =>
      leader >= 0 && inSyncReplicas.filter((id) => id !== brokerId).length >= inSyncMin,
  );
  const mustWork = failoverMs !== null && isAvailable;
  const hasWorked = await program.awaitNewResults(mustWork ? failoverMs : brokerDownMs, { allowsSilence: mustWork });
  const missedFailover = mustWork && !hasWorked && program.instances.running > 0;
  const brokerStartedMs = program.world.runtime.clock.wallMs();
  await faults.end('deliver');
  await control.start(brokerId);
  const isInSync = (): boolean =>
    view().partitions.every(({ replicas, inSyncReplicas }) => inSyncReplicas.length === replicas.length);
  await program.pollUntil(isInSync, failoverMsMax);
  return { missedFailover, brokerStartedMs };
}

/**
 * Writes a malformed record among ordinary records. If the program gets stuck, the malformed record is skipped
 * by committing the next offset for the program's group. Being stuck loses no data, so it is not reported as a failure.
 */
async function poison(program: ProgramUnderTest): Promise<InjectedFault | null> {
  const { feed, ledger, instances, committedOffsets, timeouts, timings } = program;
  const [inputPartition] = feed.partitions;
  // Wait until all earlier records are processed. The malformed record written below may have to be skipped with an
  // offset commit, which would also skip any unprocessed records before it.
  if (inputPartition === undefined || program.plan.send !== null || !(await program.drain())) return null;
  const settled = new Set(program.settledRecords);
  ledger.exclude(ledger.records.filter((record) => !settled.has(record)));
  const { ended } = instances;
  const atMs = program.world.runtime.clock.wallMs();
  const offset = await writeAmongValidRecords(program, inputPartition, malformedRecord);
  const position = { ...inputPartition, offset };
  feed.startProducing();
  const isBlocked = (): boolean => instances.ended - ended >= poisonExitsMax;
  await program.pollUntil(
    () => committedOffsets.isPast(position) || isBlocked(),
    timeouts.reachMs + 2 * timings.startMs,
  );
  if (committedOffsets.isPast(position)) return { atMs, passedRecord: position };
  await restartAfterPosition(program, position);
  return { atMs, note: 'the record blocked its partition until the probe skipped it' };
}

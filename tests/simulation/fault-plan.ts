// Generates the plan of faults for a simulated run from its seed. A plan is plain data, so it can be printed, shrunk
// and run again.

import type { JournalKind } from '../../main/core/journal.ts';
import type { Random } from '../../main/runtime/runtime.ts';
import { seededRandom } from '../../main/runtime/simulated/seeded-random.ts';
import { ledgerTopicName, deleteRecordsTopicName } from './side-topics.ts';

export type FaultKind =
  | 'kill' // Kills the process. Everything that it wrote survives.
  | 'power-loss' // Unsynced data is lost, torn or corrupted.
  | 'new-disk' // The node restarts with an empty disk, as a different voter (KIP-853).
  | 'blackout' // All nodes lose power at once.
  | 'quorum-loss' // Kills enough nodes that the rest have no majority.
  | 'away' // Keeps a node down so long that it may need a metadata snapshot to catch up.
  | 'freeze'
  | 'stop' // A controlled shutdown.
  | 'stop-all' // A controlled shutdown of all brokers at once.
  | 'isolate' // Cuts a broker off from all other brokers, in both directions.
  | 'lone-controller' // Cuts the active controller off from the other brokers, but not from clients.
  | 'lone-leader' // Isolates the leader of the topic named `ledger`.
  | 'cut' // Cuts one direction of the link to one other broker.
  | 'cut-clients' // Cuts a broker off from all clients, in both directions.
  | 'lose-answers' // Drops a broker's responses to clients, and then breaks those connections.
  | 'slow-network'
  | 'drop-connections'
  | 'disk-full'
  | 'disk-error'
  | 'slow-disk'
  | 'no-descriptors' // No more files can be opened.
  | 'directory-fails' // One of two log directories fails. When the fault ends, the broker is restarted.
  | 'skew-clock'
  | 'split-decision'; // Cuts a transaction coordinator's link to one other broker during EndTxn, then kills the coordinator.

/**
 * Events that can trigger a fault, in addition to the events in the brokers' journals:
 * - `broker.running`: a broker has started.
 * - `transaction.ending`: a client sends EndTxn.
 * - `records.deleted`: a client has received a successful DeleteRecords response.
 * - `voter.leaving`: a client sends RemoveRaftVoter to the quorum leader.
 * - `InterBrokerFaultTrigger`: a broker has sent one of the requests in `interBrokerFaultTriggers`.
 */
export type FaultTriggerEvent =
  | 'broker.running'
  | 'transaction.ending'
  | 'records.deleted'
  | 'voter.leaving'
  | InterBrokerFaultTrigger;
export type InterBrokerFaultTrigger = (typeof interBrokerFaultTriggers)[number];

/**
 * The simulation can inject a fault at the moment a broker sends one of these inter-broker requests. They are so rare
 * and brief that a randomly timed fault would seldom hit one.
 */
export const interBrokerFaultTriggers = [
  'WriteTxnMarkers.sent',
  'AlterPartition.sent',
  'AddPartitionsToTxn.sent',
  'AssignReplicasToDirs.sent',
] as const;

export type PlannedFault = {
  /**
   * The fault's start time, relative to the start of its episode. An episode is a group of faults followed by a full
   * recovery. If the fault has a trigger event (`on`), this is the time at which it starts waiting for that event.
   */
  readonly atMs: number;
  readonly forMs: number;
  readonly kind: FaultKind;
  readonly broker: number;
  readonly other: number;
  /**
   * The event that triggers the fault, or null if it simply starts at `atMs`. A triggered fault waits for such an event
   * after `atMs`, and hits the broker where the event occurred.
   */
  readonly on: JournalKind | FaultTriggerEvent | null;
  /** The delay between the triggering event and the fault. */
  readonly delayMs?: number;
};

export type FaultEpisode = readonly PlannedFault[];

/**
 * How the quorum's voters behave (KIP-853):
 * - `fixed`: kraft.version stays 0.
 * - `changing`: an admin client upgrades kraft.version, then removes and adds voters during the faults.
 * - `joining`: kraft.version is upgraded at the start, and non-voters join automatically.
 */
export type QuorumMembershipMode = 'fixed' | 'changing' | 'joining';

export type FaultPlan = {
  readonly brokerCount: number;
  /** The number of dedicated controllers (see dedicated-controllers.ts). Absent if the brokers are the voters. */
  readonly controllerCount?: number;
  /** The speed of each broker's clock relative to the simulation's time. The drift is at most 1%. */
  readonly clockRates: readonly number[];
  /**
   * The groups of faults, applied one group at a time. After each group, all faults are cleared and the cluster must
   * recover fully.
   */
  readonly episodes: readonly FaultEpisode[];
  readonly hasBlackout: boolean;
  readonly hasTwoDirectories: boolean;
  /** Throttles moves between log directories, so that they take seconds. */
  readonly hasSlowMoves: boolean;
  readonly voters: QuorumMembershipMode;
  /**
   * If true, a slow RemoveRaftVoter request pauses further voter changes, so that they cannot mask a bug in the
   * removal. The pause lasts until the cluster has recovered.
   */
  readonly pausesAfterSlowRemoval: boolean;
  /** The optional topics (see side-topics.ts) that the planned faults need. The run may add others at random. */
  readonly sideTopics: readonly string[];
  /** Faults that run last, one at a time. The cluster recovers fully before each one. */
  readonly exercises: FaultEpisode;
};

const usualKinds: readonly FaultKind[] = [
  'kill',
  'kill',
  'kill',
  'power-loss',
  'power-loss',
  'freeze',
  'freeze',
  'stop',
  'isolate',
  'isolate',
  'cut',
  'cut',
  'cut-clients',
  'lose-answers',
  'lose-answers',
  'slow-network',
  'drop-connections',
  'disk-full',
  'disk-error',
  'slow-disk',
  'skew-clock',
];

/** The broker events from which `planEpisode` picks a fault's trigger. */
const triggers: readonly JournalKind[] = [
  'quorum.voteAnswered',
  'quorum.candidate',
  'quorum.leaderElected',
  'controller.active',
  'partition.leaderElected',
  'partition.isrShrunk',
  'partition.isrExpanded',
  'replica.leading',
  'replica.following',
  'replica.truncated',
  'broker.fenced',
  'broker.unfenced',
  'coordinator.loaded',
  'group.rebalancing',
];

const triggerable: ReadonlySet<FaultKind> = new Set(['kill', 'freeze', 'isolate', 'drop-connections', 'power-loss']);
const voterChangeKinds: readonly FaultKind[] = ['kill', 'isolate', 'isolate', 'freeze', 'cut'];
const episodeMsMax = 3500;
const faultsMax = 6;
const faultMsMax = 3000;
const blackoutOneIn = 8;
const quorumLossOneIn = 10;
const awayOneIn = 10;
const stopAndLossOneIn = 8;
const singleBrokerOneIn = 16;
const fiveBrokersOneIn = 10;
const driftMax = 0.01;
const eventTriggeredOneIn = 3;
const noDescriptorsOneIn = 5;
const requestTriggeredOneIn = 3;
const dynamicOneIn = 3;
const loneControllerOneIn = 4;
const ledgerOneIn = 2;
const stopAllOneIn = 4;
const directoryGoneOneIn = 3;
const eventTriggeredKinds: readonly FaultKind[] = [
  'split-decision',
  'split-decision',
  'drop-connections',
  'kill',
  'kill',
];

export function planFaults(seed: number): FaultPlan {
  const random = seededRandom(seed, 'plan');
  const brokerCount = random.below(singleBrokerOneIn) === 0 ? 1 : random.below(fiveBrokersOneIn) === 0 ? 5 : 3;
  const hasBlackout = random.below(blackoutOneIn) === 0;
  const clockRates = Array.from({ length: brokerCount }, () =>
    random.below(2) === 0 ? 1 : 1 + (random.next() - 0.5) * 2 * driftMax,
  );
  const episodeCount = random.below(3) === 0 ? 2 : 1;
  const episodes = Array.from({ length: episodeCount }, () => planEpisode(random, brokerCount));
  const add = (fault: PlannedFault): void => {
    episodes[0] = [...(episodes[0] ?? []), fault];
  };
  if (hasBlackout) add(planStandaloneFault(random, 'blackout', brokerCount, 1000));
  if (random.below(quorumLossOneIn) === 0) add(planStandaloneFault(random, 'quorum-loss', brokerCount, 2000));
  if (random.below(stopAndLossOneIn) === 0) {
    for (const fault of planStopThenPowerLoss(random, brokerCount, episodes[0] ?? [])) add(fault);
  }
  if (random.below(awayOneIn) === 0)
    add({ ...planStandaloneFault(random, 'away', brokerCount, 3500), atMs: random.below(500) });
  if (seededRandom(seed, 'descriptors').below(noDescriptorsOneIn) === 0) {
    add(planStandaloneFault(seededRandom(seed, 'no-descriptors'), 'no-descriptors', brokerCount, 2000));
  }
  for (const fault of planEventTriggeredFaults(seededRandom(seed, 'moments'), brokerCount, episodes[0] ?? []))
    add(fault);
  for (const fault of planRequestTriggeredFaults(seededRandom(seed, 'requests'), brokerCount)) add(fault);
  const ofDirectories = seededRandom(seed, 'directories');
  const hasTwoDirectories = ofDirectories.below(2) === 0;
  for (let count = hasTwoDirectories ? ofDirectories.below(3) : 0; count > 0; count--) {
    add(planStandaloneFault(ofDirectories, 'directory-fails', brokerCount, 2000));
  }
  const ofLone = seededRandom(seed, 'lone');
  for (let count = ofLone.below(loneControllerOneIn) === 0 ? 2 : 0; count > 0 && brokerCount >= 3; count--) {
    add(planStandaloneFault(ofLone, 'lone-controller', brokerCount, 900));
  }
  const ofVoters = seededRandom(seed, 'voters');
  const isDynamic = brokerCount >= 3 && ofVoters.below(dynamicOneIn) === 0;
  const voters: QuorumMembershipMode = !isDynamic ? 'fixed' : ofVoters.below(2) === 0 ? 'changing' : 'joining';
  for (const fault of planVoterChangeFaults(ofVoters, brokerCount, voters, episodes[0] ?? [])) add(fault);
  const hasSlowMoves = hasTwoDirectories && ofDirectories.below(2) === 0;
  const pausesAfterSlowRemoval = voters === 'changing' && seededRandom(seed, 'patience').below(2) === 0;
  const hasLedger =
    hasTwoDirectories && brokerCount >= 3 && seededRandom(seed, ledgerTopicName).below(ledgerOneIn) === 0;
  const can = { hasTwoDirectories, hasLedger, voters };
  const exercises = planExercises(seededRandom(seed, 'exercises'), brokerCount, can);
  const isStopped = exercises.some(({ kind }) => kind === 'stop-all');
  const sideTopics = [...(hasLedger ? [ledgerTopicName] : []), ...(isStopped ? [deleteRecordsTopicName] : [])];
  const setting = {
    hasBlackout,
    hasTwoDirectories,
    hasSlowMoves,
    voters,
    pausesAfterSlowRemoval,
    sideTopics,
    exercises,
  };
  return { brokerCount, clockRates, episodes, ...setting };
}

/** Plans faults that are applied one at a time to a healthy cluster. */
function planExercises(
  random: Random,
  brokerCount: number,
  can: Pick<FaultPlan, 'hasTwoDirectories' | 'voters'> & { readonly hasLedger: boolean },
): PlannedFault[] {
  const broker = 1 + random.below(brokerCount);
  const forMs = 1300 + random.below(900);
  const base = { atMs: 0, forMs, broker, other: broker, on: null } as const;
  const isDirectoryGone = random.below(directoryGoneOneIn) === 0;
  const isStopped = random.below(stopAllOneIn) === 0;
  const exercises: PlannedFault[] = [];
  if (can.voters === 'changing') exercises.push({ ...base, kind: 'isolate', on: 'voter.leaving' });
  if (can.hasLedger) exercises.push({ ...base, kind: 'lone-leader' });
  if (can.hasTwoDirectories && isDirectoryGone) exercises.push({ ...base, kind: 'directory-fails', forMs: Infinity });
  if (isStopped) exercises.push({ ...base, kind: 'stop-all', forMs: Infinity });
  return exercises;
}

function planEpisode(random: Random, brokerCount: number): PlannedFault[] {
  // All power losses planned here hit the same broker. An acknowledged record may be on only two disks, so losing
  // unsynced data on two brokers could destroy it.
  const powerLossBroker = 1 + random.below(brokerCount);
  const faultCount = 1 + random.below(faultsMax);
  const faults = Array.from({ length: faultCount }, (): PlannedFault => {
    const kind = usualKinds[random.below(usualKinds.length)] ?? 'kill';
    const broker = kind === 'power-loss' ? powerLossBroker : 1 + random.below(brokerCount);
    const other = 1 + ((broker + random.below(Math.max(1, brokerCount - 1))) % brokerCount);
    const trigger =
      triggerable.has(kind) && random.below(3) === 0 ? (triggers[random.below(triggers.length)] ?? null) : null;
    // Make half of the faults short, to cover a broker that returns before the others have noticed its absence.
    const forMs = random.below(2) === 0 ? random.below(300) : random.below(faultMsMax);
    return { atMs: random.below(episodeMsMax), forMs, kind, broker, other, on: trigger };
  });
  return faults.sort((a, b) => a.atMs - b.atMs);
}

function planStandaloneFault(random: Random, kind: FaultKind, brokerCount: number, forMsMax: number): PlannedFault {
  const atMs = random.below(episodeMsMax);
  const forMs = forMsMax / 4 + random.below(forMsMax);
  return { atMs, forMs, kind, broker: 1 + random.below(brokerCount), other: 1, on: null };
}

/**
 * Plans a controlled shutdown and restart of a broker, followed by a power loss. The restart deletes the clean shutdown
 * marker, and the power loss must not bring it back.
 */
function planStopThenPowerLoss(random: Random, brokerCount: number, others: FaultEpisode): PlannedFault[] {
  const broker = others.find(({ kind }) => kind === 'power-loss')?.broker ?? 1 + random.below(brokerCount);
  const atMs = random.below(1500);
  const stop: PlannedFault = { atMs, forMs: random.below(200), kind: 'stop', broker, other: broker, on: null };
  return [stop, { ...stop, kind: 'power-loss', atMs: atMs + 300 + random.below(800), forMs: random.below(500) }];
}

/**
 * Plans faults that are triggered by short-lived events, such as a DeleteRecords response, an EndTxn request or a
 * broker start.
 */
function planEventTriggeredFaults(random: Random, brokerCount: number, others: FaultEpisode): PlannedFault[] {
  if (brokerCount < 3 || random.below(eventTriggeredOneIn) > 0) return [];
  const faults: PlannedFault[] = [];
  for (let atMs = random.below(400); atMs < episodeMsMax; atMs += 400 + random.below(1200)) {
    const broker = 1 + random.below(brokerCount);
    const other = 1 + ((broker + random.below(brokerCount - 1)) % brokerCount);
    const base = { atMs, broker, other, forMs: random.below(400), delayMs: random.next() * 3 };
    const kind = eventTriggeredKinds[random.below(eventTriggeredKinds.length)] ?? 'kill';
    const trigger = kind === 'kill' ? 'records.deleted' : 'transaction.ending';
    faults.push({ ...base, kind, on: trigger, ...(kind === 'kill' ? { delayMs: 0 } : {}) });
  }
  if (random.below(2) === 0) return faults;
  const broker = others.find(({ kind }) => kind === 'power-loss')?.broker ?? 1 + random.below(brokerCount);
  const stop = { atMs: random.below(1500), forMs: random.below(200), kind: 'stop', broker, other: broker } as const;
  const loss = { ...stop, kind: 'power-loss', on: 'broker.running', delayMs: random.below(300) } as const;
  return [...faults, { ...stop, on: null }, loss];
}

/** Plans connection drops while an inter-broker request is in flight, so that the request or its response is lost. */
function planRequestTriggeredFaults(random: Random, brokerCount: number): PlannedFault[] {
  if (brokerCount < 3 || random.below(requestTriggeredOneIn) > 0) return [];
  const faults: PlannedFault[] = [];
  for (let atMs = random.below(400); atMs < episodeMsMax; atMs += 100 + random.below(500)) {
    // In half of the cases, drop the connection before the request can arrive.
    const delayMs = random.below(2) === 0 ? 0 : random.next();
    const trigger = interBrokerFaultTriggers[Math.max(0, random.below(5) - 1)] ?? 'WriteTxnMarkers.sent';
    faults.push({ atMs, forMs: 0, kind: 'drop-connections', broker: 1, other: 2, on: trigger, delayMs });
  }
  return faults;
}

/** Plans faults around voter changes, including a node that returns with an empty disk. */
function planVoterChangeFaults(
  random: Random,
  brokerCount: number,
  voters: QuorumMembershipMode,
  others: FaultEpisode,
): PlannedFault[] {
  if (voters === 'joining') {
    // Replace the disk of the same broker that loses power, because both faults lose data. An acknowledged record may
    // be on only two brokers. It would be lost if one of them lost power and the other lost its disk.
    const broker = others.find(({ kind }) => kind === 'power-loss')?.broker ?? 1 + random.below(brokerCount);
    return random.below(3) === 0 ? [] : [{ ...planStandaloneFault(random, 'new-disk', brokerCount, 1500), broker }];
  }
  if (voters !== 'changing') return [];
  const loneControllerFaults = Array.from({ length: 3 }, () =>
    planStandaloneFault(random, 'lone-controller', brokerCount, 1000),
  );
  const atChanges = Array.from({ length: 1 + random.below(4) }, (): PlannedFault => {
    const kind = voterChangeKinds[random.below(voterChangeKinds.length)] ?? 'kill';
    const base = { ...planStandaloneFault(random, kind, brokerCount, 1200), on: 'quorum.votersChanged' } as const;
    return { ...base, other: 1 + (base.broker % brokerCount), delayMs: random.below(2) === 0 ? 0 : random.next() * 5 };
  });
  return [...loneControllerFaults, ...atChanges];
}

export function describeFault({ atMs, forMs, kind, broker, other, on }: PlannedFault): string {
  const isOneWay = kind === 'cut' || kind === 'split-decision';
  const target = isOneWay ? `${broker}→${other}` : kind === 'drop-connections' ? `${broker}–${other}` : `${broker}`;
  const timing = on === null ? `at ${atMs} ms` : `at the first ${on} after ${atMs} ms, there,`;
  return kind === 'blackout' ? `blackout ${timing} for ${forMs} ms` : `${kind} ${target} ${timing} for ${forMs} ms`;
}

// Runs one simulation of a cluster, its clients and a fault plan, from startup to the final checks. The run is
// deterministic: the same random seed and plan always produce the same sequence of events.

import { coordinatorPartition } from '../../main/core/partitions/partitioning.ts';
import { SimulatedWorld } from '../../main/runtime/simulated/simulated-world.ts';
import { seededRandom } from '../../main/runtime/simulated/seeded-random.ts';
import { checkHistory } from '../../main/drills/guarantees/check-history.ts';
import type { ClientHistory, DeliveryCheckCounts, UncleanShutdown } from '../../main/drills/guarantees/history.ts';
import { isLossPermitted, mayHaveLostRecords } from '../../main/drills/guarantees/loss-excuse.ts';
import {
  ClientFleet,
  copiersGroupName,
  transactionalCopierTopics,
  firstClientNodeId,
  classicGroupName,
  kip848GroupTopics,
  consumerProtocolGroupName,
  shareGroupTopics,
} from './client-fleet.ts';
import { CommittedMetadata } from './committed-metadata.ts';
import { formatJournalEntry } from './describe-entry.ts';
import { planFaults, type PlannedFault, type FaultPlan } from './fault-plan.ts';
import { FaultApplier } from './faults.ts';
import { HistoryRecorder } from './history-recorder.ts';
import { SimulationJournal } from './journal.ts';
import { isReplicaOffline, primaryLogDirectory, secondaryLogDirectory } from './log-directories.ts';
import { checkTransactionMarkers } from './marker-checks.ts';
import { PartitionStateHistory } from './metadata-facts.ts';
import { findFaultTriggerForRequest } from './request-triggers.ts';
import { QuorumTracker } from './quorum-tracker.ts';
import { offsetsPartitionCount, SimulatedBrokers } from './simulated-brokers.ts';
import { compareReplicas, readLogEndOffsetsOnDisk, ClusterInvariantChecks } from './world-checks.ts';

export type InvariantViolation = { readonly rule: string; readonly message: string };

export type SimulationOutcome = {
  readonly seed: number;
  readonly violations: readonly InvariantViolation[];
  readonly counts: DeliveryCheckCounts;
  /**
   * The number of idempotent batches that a broker rejected with a non-retriable error, such as
   * OUT_OF_ORDER_SEQUENCE_NUMBER.
   */
  readonly refusedSequences: number;
  readonly faultCount: number;
  readonly virtualMs: number;
  readonly eventCount: number;
  /** The number of batches that were compared between two replicas and found equal. */
  readonly comparedBatches: number;
  readonly journal: SimulationJournal;
};

export type SimulationOptions = {
  readonly seed: number;
  /** Overrides the plan generated from the seed, for example with a shrunk one. */
  readonly plan?: FaultPlan;
  /** Keeps the text of the run's event log. By default, only a hash of the text is kept. */
  readonly isTraced?: boolean;
};

const violationsMax = 50;
const startMsMax = 30_000;
/** The cluster must recover within this time after the faults are cleared. */
const recoveryMsMax = 40_000;
const episodeMs = 4000;
/**
 * How long an exercise (see `FaultPlan.exercises`) waits for its fault's trigger event, or for a broker to notice a
 * failed log directory. Neither is certain to happen.
 */
const triggerWaitMsMax = 3000;
/**
 * After the replicas in a failed log directory leave their ISRs, keep checking for this long that they do not rejoin.
 * This spans at least two follower fetches.
 */
const failoverWatchMs = 800;
/**
 * When the metadata log has short retention, its committed records are copied from disk each time the high watermark
 * advances by this many offsets. The simulation's final checks need those records.
 */
const collectEvery = 10;
const frequentSnapshots = { 'metadata.log.max.record.bytes.between.snapshots': '2000' };
/**
 * Configs for runs with clock skew. They disable the minimum interval between a group's assignments. As in Kafka, that
 * interval uses the wall clock, so a skew could delay the next assignment by minutes.
 */
const noAssignmentInterval = {
  'group.consumer.assignment.interval.ms': '0',
  'group.share.assignment.interval.ms': '0',
};
/** Throttles moves between directories, so that the source log changes while it is being copied. */
const slowMoves = { 'replica.alter.log.dirs.io.max.bytes.per.second': '12000' };
/** Trims the metadata log so quickly that a node may need a snapshot after only a short downtime. */
const shortMetadataRetention = { 'metadata.max.retention.bytes': '3000' };

export function runSimulation(options: SimulationOptions): Promise<SimulationOutcome> {
  return new SeedRun(options).run();
}

class SeedRun {
  readonly #seed: number;
  readonly #plan: FaultPlan;
  readonly #journal: SimulationJournal;
  readonly #world: SimulatedWorld;
  readonly #brokers: SimulatedBrokers;
  readonly #history: HistoryRecorder;
  readonly #clients: ClientFleet;
  readonly #faults: FaultApplier;
  readonly #checks: ClusterInvariantChecks;
  readonly #starts: { readonly broker: number; readonly isClean: boolean; readonly atMs: number }[] = [];
  readonly #metadata = new PartitionStateHistory();
  readonly #quorum: QuorumTracker;
  readonly #committed: CommittedMetadata;
  readonly #violations: InvariantViolation[] = [];
  #comparedBatches = 0;
  /** The offset up to which committed metadata records have been copied from disk for the final checks. */
  #collectedTo = 0;

  constructor({ seed, plan = planFaults(seed), isTraced = false }: SimulationOptions) {
    this.#seed = seed;
    this.#plan = plan;
    this.#journal = new SimulationJournal(isTraced);
    this.#world = new SimulatedWorld({ seed, onFailure: (failure) => this.#brokers.onNodeFailure(failure) });
    const world = this.#world;
    const note = (actor: string, text: string): void => this.#journal.add(world.nowMs, actor, text);
    const report = (rule: string, message: string): void => this.#addViolation(rule, message);
    this.#checks = new ClusterInvariantChecks(report, (broker) => (world.isAlive(broker) ? world.disk(broker) : null));
    this.#committed = new CommittedMetadata(report);
    this.#quorum = new QuorumTracker(
      (highWatermark) => this.#metadata.onHighWatermark(highWatermark, world.nowMs),
      (message) => report('voters-changed-at-once', message),
    );
    plan.clockRates.forEach((rate, index) => world.setClockRate(index + 1, rate));
    const random = seededRandom(seed, 'run');
    const hasSnapshots = random.below(3) === 0;
    const isTrimmed = hasSnapshots && random.below(2) === 0;
    const kinds = plan.episodes.flat().map(({ kind }) => kind);
    this.#brokers = new SimulatedBrokers({
      world,
      brokerCount: plan.brokerCount,
      controllerCount: plan.controllerCount,
      properties: {
        ...(hasSnapshots ? frequentSnapshots : {}),
        ...(isTrimmed ? shortMetadataRetention : {}),
        ...(plan.hasTwoDirectories ? { 'log.dirs': `${primaryLogDirectory},${secondaryLogDirectory}` } : {}),
        ...(plan.hasSlowMoves ? slowMoves : {}),
        ...(kinds.includes('skew-clock') ? noAssignmentInterval : {}),
        ...(plan.voters === 'joining' ? { 'controller.quorum.auto.join.enable': 'true' } : {}),
      },
      note,
      onBrokenBroker: (broker, error) => {
        const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
        this.#addViolation('broker-died', `broker ${broker}: ${text}`);
      },
      onTelemetry: (broker, incarnation, telemetry) => {
        for (const event of telemetry.events) {
          note(`broker-${broker}`, formatJournalEntry(event.entry));
          this.#faults.onEvent(broker, event);
          if (event.entry.kind === 'quorum.leaderElected') this.#collectCommitted();
        }
        this.#checks.onTelemetry(broker, incarnation, telemetry, world.nowMs);
        const changes = telemetry.events.flatMap(({ entry }) =>
          entry.kind === 'quorum.votersChanged' ? [entry.voters] : [],
        );
        for (const voters of changes) this.#quorum.onVoters(broker, voters);
        if (telemetry.quorum !== null) this.#quorum.onReport(broker, telemetry.quorum, changes.length);
        // Copy the committed metadata records for the final checks before retention deletes them.
        if (isTrimmed && this.#quorum.highWatermarkOf(broker) >= this.#collectedTo + collectEvery) {
          this.#collectCommitted();
        }
      },
      onRunning: (broker) => this.#faults.onTrigger(broker, 'broker.running'),
      onCleanMarkerReappeared: (broker) =>
        this.#addViolation(
          'clean-note-back',
          `broker ${broker} ran, lost its power, and its disk is marked as shut down cleanly`,
        ),
      onNewDisk: (broker) => {
        this.#checks.onNewDisk(broker);
        this.#quorum.forget(broker);
      },
      onRegistered: (broker) => this.#checks.onRegistered(broker),
      onStart: (broker, isClean) => {
        this.#starts.push({ broker, isClean, atMs: world.nowMs });
        this.#checks.onStart(broker, world.nowMs);
        this.#quorum.onVoters(broker, null);
        if (this.#brokers.brokerIds.includes(broker)) this.#clients.startupChecker.onStart(broker);
      },
    });
    this.#history = new HistoryRecorder(() => world.nowMs, note);
    for (const group of [classicGroupName, copiersGroupName, consumerProtocolGroupName]) {
      this.#history.groupPartitions.set(group, coordinatorPartition(group, offsetsPartitionCount));
    }
    this.#history.onAcknowledged = ({ acks }, leader, partition, startMs) => {
      const isLoose = this.#history.uncleanTopics.some((topic) => partition.startsWith(`${topic}-`));
      const inSyncMin = acks !== 'all' || isLoose ? 1 : Math.min(2, plan.brokerCount);
      this.#checks.onAcknowledged(leader, partition, startMs, inSyncMin);
    };
    world.network.onData = (from, to, bytes) => {
      const sent = findFaultTriggerForRequest(bytes);
      if (sent !== null && from < firstClientNodeId && to < firstClientNodeId) this.#faults.onTrigger(from, sent, to);
    };
    this.#history.onEndTxn = (coordinator) => this.#faults.onTrigger(coordinator, 'transaction.ending');
    this.#history.onRecordsDeleted = (leader) => this.#faults.onTrigger(leader, 'records.deleted');
    const directories = plan.hasTwoDirectories ? [primaryLogDirectory, secondaryLogDirectory] : [];
    const { voters, pausesAfterSlowRemoval, sideTopics } = plan;
    const onVoterLeaving = (leader: number): void => this.#faults.onTrigger(leader, 'voter.leaving');
    const quorumOptions = { voters, pausesAfterSlowRemoval, quorumEpoch: () => this.#quorum.epoch, onVoterLeaving };
    const clientOptions = { random, history: this.#history, note, directories, sideTopics, ...quorumOptions };
    this.#clients = new ClientFleet({ world, brokerIds: this.#brokers.brokerIds, ...clientOptions });
    this.#faults = new FaultApplier({
      world,
      brokers: this.#brokers,
      clientNodeIds: this.#clients.nodeIds,
      random,
      note,
      onDiskLoss: (broker) => this.#history.diskLosses.push({ atMs: world.nowMs, broker }),
    });
  }

  async run(): Promise<SimulationOutcome> {
    const world = this.#world;
    try {
      for (const id of this.#brokers.ids) this.#brokers.ensureStarted(id);
      await this.#settle('start', () => this.#clients.begin(), startMsMax);
      for (const episode of this.#plan.episodes) {
        this.#faults.begin(episode);
        await world.runFor(episodeMs);
        await this.#recover();
      }
      for (const exercise of this.#plan.exercises) await this.#exercise(exercise);
      await this.#finish();
    } catch (error) {
      const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
      if (!(error instanceof RunStalled)) this.#addViolation('simulation-failed', text);
    }
    const { inSync, uncleanEnds, completedEarly } = this.#readMetadata();
    for (const each of completedEarly) this.#addViolation('move-ended-early', each);
    this.#history.inSync.push(...inSync);
    this.#history.uncleanEnds.push(...uncleanEnds);
    this.#checkPositions();
    this.#checkRefused();
    for (const denial of this.#clients.startupChecker.denials) this.#addViolation('topic-denied', denial);
    for (const ghost of this.#history.staleTopicRecords) this.#addViolation('ghost-record', ghost);
    const checked = checkHistory(this.#history.history);
    for (const { rule, topic, partition, message } of checked.violations) {
      this.#addViolation(rule, `${topic}-${partition}: ${message}`);
    }
    return {
      seed: this.#seed,
      violations: this.#violations,
      counts: checked.counts,
      refusedSequences: this.#history.refusedSequences.length,
      faultCount: this.#faults.count,
      virtualMs: world.nowMs,
      eventCount: world.eventCount,
      comparedBatches: this.#comparedBatches,
      journal: this.#journal,
    };
  }

  /** Clears all faults, and waits until the cluster has recovered and the workloads make progress. */
  async #recover(): Promise<void> {
    this.#clients.setPaused(true);
    this.#faults.end();
    const progress = this.#clients.progress();
    await this.#settle(
      'recovery',
      async () => {
        await this.#clients.until(() => this.#brokers.areAllRunning);
        await this.#waitUntilRecovered();
        this.#clients.setPaused(false);
        const facts = { ...this.#history.history, ...this.#readMetadata() };
        const isCopyingLost = transactionalCopierTopics.some((topic) => mayHaveLostRecords(topic, facts));
        await this.#clients.until(() => this.#clients.hasProgressedSince(progress, isCopyingLost));
      },
      recoveryMsMax,
    );
  }

  /**
   * Applies one fault to a healthy cluster and waits for recovery. For `stop-all` and `directory-fails`, this method
   * also checks the cluster's reaction.
   */
  async #exercise(fault: PlannedFault): Promise<void> {
    this.#faults.begin([fault]);
    await this.#settle(fault.kind, () => this.#awaitReaction(fault), recoveryMsMax);
    await this.#recover();
  }

  async #awaitReaction({ kind, broker, forMs }: PlannedFault): Promise<void> {
    const { count } = this.#faults;
    const startMs = this.#world.nowMs;
    if (kind === 'stop-all') {
      await this.#clients.until(() => this.#faults.count > count && this.#brokers.areAllStopped);
      const unclean = this.#brokers.ids.filter((id) => !this.#brokers.hasStoppedClean(id));
      if (unclean.length > 0) this.#addViolation('stopped-uncleanly', `brokers ${unclean.join(', ')}`);
    } else if (kind === 'directory-fails') {
      // Wait for the broker to notice the failed log directory. The wait has a timeout, because a broker does not
      // notice the failure of a directory that it is not using.
      await this.#clients.until(
        () => this.#faults.hasOfflineDirectory(broker) || this.#world.nowMs > startMs + triggerWaitMsMax,
      );
      if (this.#faults.hasOfflineDirectory(broker)) await this.#checkDirectoryFailover(broker);
    } else {
      await this.#clients.until(() => this.#faults.count > count || this.#world.nowMs > startMs + triggerWaitMsMax);
      const endMs = this.#world.nowMs + forMs;
      await this.#clients.until(() => this.#world.nowMs > endMs);
    }
  }

  /**
   * Checks that the replicas in a failed log directory lose their leaderships and leave their ISRs, and do not regain
   * them. The last member of an ISR may stay in it.
   */
  async #checkDirectoryFailover(broker: number): Promise<void> {
    const disk = this.#world.disk(broker);
    const reliedOn = () => this.#clients.findDependentPartition(broker, (name) => isReplicaOffline(disk, name));
    // The brokers that have already reported the failover as complete. Their metadata is known to reflect the failover,
    // so it is a violation if one of them later lists a failed replica as a leader or ISR member.
    const brokersAwareOfFailover = new Set<number>();
    for (
      let { dependent, by } = await reliedOn();
      brokersAwareOfFailover.size === 0;
      { dependent, by } = await reliedOn()
    ) {
      if (dependent === null) brokersAwareOfFailover.add(by);
      this.#clients.waitingFor = `${dependent ?? 'anybody'} not to rely on the failed directory of broker ${broker}`;
    }
    for (const leftMs = this.#world.nowMs; this.#world.nowMs < leftMs + failoverWatchMs;) {
      const { dependent, by } = await reliedOn();
      if (dependent === null) brokersAwareOfFailover.add(by);
      if (typeof dependent !== 'string' || !brokersAwareOfFailover.has(by)) continue;
      return this.#addViolation('failed-directory-relied-on', `${dependent}, on broker ${broker}, says broker ${by}`);
    }
  }

  /**
   * Returns three results from the metadata: the ISR history, broker registrations after an unclean shutdown, and
   * reassignments that completed too early. "Too early" means before the required replicas were in sync (see
   * `canCompleteReassignment` in metadata-facts.ts).
   */
  #readMetadata(): Pick<ClientHistory, 'inSync'> & {
    readonly uncleanEnds: readonly UncleanShutdown[];
    readonly completedEarly: string[];
  } {
    const { inSync, registrations, completedEarly } = this.#metadata.read();
    const uncleanEnds = registrations.filter(({ broker, atMs }) => {
      const start = this.#starts.findLast((each) => each.broker === broker && each.atMs <= atMs);
      return start?.isClean === false;
    });
    return { inSync, uncleanEnds, completedEarly };
  }

  async #waitUntilRecovered(): Promise<void> {
    await this.#clients.waitUntilRecovered();
    this.#clients.waitingFor = 'every node to hold the whole metadata log';
    await this.#clients.until(() => this.#quorum.isConverged(this.#brokers.ids));
    this.#collectCommitted();
    const voters = this.#committed.voterIds;
    for (const each of voters === null ? [] : this.#quorum.differences(voters))
      this.#addViolation('voters-differ', each);
  }

  /**
   * Collects the metadata records that each running node considers committed. Every later quorum leader must have those
   * records.
   */
  #collectCommitted(): void {
    for (const id of this.#brokers.ids) {
      if (!this.#brokers.isRunning(id)) continue;
      const highWatermark = this.#quorum.highWatermarkOf(id);
      this.#committed.collect(id, this.#world.disk(id), highWatermark);
      this.#metadata.collect(this.#world.disk(id), highWatermark);
      this.#collectedTo = Math.max(this.#collectedTo, highWatermark);
    }
  }

  /**
   * Reports each batch that is in the log but whose retry was rejected as out of order. The leader should have
   * recognized the retry as a duplicate. A leader is exempt if it has restarted or truncated its log since the batch
   * was first sent.
   */
  #checkRefused(): void {
    for (const { producer, number, topic, partition, leader, firstSentMs } of this.#history.refusedBatches) {
      const log = this.#history.logs.find((each) => each.topic === topic && each.partition === partition);
      const isWritten = log?.records.some((record) => record.producer === producer && record.number === number);
      if (isWritten !== true || this.#checks.remembersSinceMs(leader, `${topic}-${partition}`) >= firstSentMs) continue;
      const message = `${topic}-${partition}: ${producer}#${number} is in the log`;
      this.#addViolation('repeat-refused', `${message}; broker ${leader} refused its repetition as out of order`);
    }
  }

  /**
   * Reports each consumer position that went out of range because committed records were lost. It skips losses that
   * Kafka would also suffer under the injected faults.
   */
  #checkPositions(): void {
    for (const { topic, partition, offset, message } of this.#history.lostPositions) {
      const reads = this.#history.events.filter(
        (event) => event.type === 'read' && event.topic === topic && event.partition === partition,
      );
      const firstRead = reads.find((event) => event.type === 'read' && (event.highWatermark ?? 0) >= offset);
      if (firstRead?.type === 'read') {
        const { atMs, leaderEpoch } = firstRead;
        if (isLossPermitted({ topic, partition, atMs, leaderEpoch }, this.#history.history)) continue;
      }
      this.#addViolation('position-lost', message);
    }
  }

  async #finish(): Promise<void> {
    const world = this.#world;
    // Find the workloads whose topics may have legitimately lost records, for example in a power loss. The checks do
    // not expect those workloads to finish.
    const facts = { ...this.#history.history, ...this.#readMetadata() };
    const mayHave = (topic: string): boolean => mayHaveLostRecords(topic, facts);
    const isCopyingLost = transactionalCopierTopics.some(mayHave);
    const lost = {
      isCopyingLost,
      isReadingLost: kip848GroupTopics.some(mayHave),
      isSharingLost: shareGroupTopics.some(mayHave),
    };
    await this.#settle('end', () => this.#clients.end(lost), recoveryMsMax);
    await this.#settle('whole', () => this.#waitUntilRecovered(), recoveryMsMax);
    for (const message of await this.#settle('admin check', () => this.#clients.checkAdmin(), recoveryMsMax)) {
      this.#addViolation('metadata-lost', message);
    }
    this.#history.logs.push(
      ...(await this.#settle('reading back', () => this.#clients.readBack(isCopyingLost), recoveryMsMax)),
    );
    const disks = new Map(this.#brokers.brokerIds.map((id) => [id, world.disk(id)]));
    // Skip the check of the transaction markers if `__transaction_state` may have lost records, because a valid marker
    // could then have no matching commit or abort decision.
    if (!mayHave('__transaction_state')) {
      checkTransactionMarkers(disks, this.#history.events, (rule, message) => this.#addViolation(rule, message));
    }
    const logStarts = new Map(
      this.#history.logs.map(({ topic, partition, logStartOffset }) => [`${topic}-${partition}`, logStartOffset]),
    );
    this.#committed.check();
    if (!lost.isSharingLost) {
      for (const message of this.#clients.shareRedeliveries(this.#readMetadata().inSync))
        this.#addViolation('shared-again', message);
    }
    this.#comparedBatches = compareReplicas(disks, logStarts, (rule, message) => this.#addViolation(rule, message));
  }

  async #settle<T>(description: string, action: () => Promise<T>, timeoutMs: number): Promise<T> {
    const startMs = this.#world.nowMs;
    try {
      return await this.#world.settle(action(), timeoutMs);
    } catch (error) {
      if (this.#world.nowMs - startMs < timeoutMs) throw error;
      this.#addViolation('not-alive', `${description} took more than ${timeoutMs} ms: ${this.#clients.waitingFor}`);
      this.#logBrokerStates();
      throw new RunStalled();
    }
  }

  /** Adds each broker's state to the journal, to help diagnose a stalled run. */
  #logBrokerStates(): void {
    for (const id of this.#brokers.ids) {
      const ends = [...readLogEndOffsetsOnDisk(this.#world.disk(id))].map(([name, end]) => `${name} ${end}`);
      const state = this.#brokers.isRunning(id) ? 'runs' : 'does not run';
      this.#journal.add(this.#world.nowMs, 'supervisor', `broker ${id} ${state}; log ends: ${ends.join(', ')}`);
    }
  }

  #addViolation(rule: string, message: string): void {
    this.#journal.add(this.#world.nowMs, 'VIOLATION', `${rule}: ${message}`);
    if (this.#violations.length < violationsMax) this.#violations.push({ rule, message });
  }
}

/**
 * Aborts a run that has stalled. The timeout has already been reported as a failure, so this error is not reported
 * again.
 */
class RunStalled extends Error {}

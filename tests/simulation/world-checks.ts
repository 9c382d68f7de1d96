// Cluster invariants that clients cannot observe. They are checked against the brokers' reports during the run, and
// against their disks after recovery.

import type { JournalEvent } from '../../main/core/journal.ts';
import type { BrokerReport, ReplicaReport } from '../../main/broker/contract.ts';
import type { SimulatedDisk } from '../../main/runtime/simulated/simulated-disk.ts';
import { listBatches, isReplicaOffline, listPartitionDirectories } from './log-directories.ts';
import { recreatedTopic } from './clients/recreator.ts';

type Telemetry = Extract<BrokerReport, { type: 'telemetry' }>;
type IsrExpanded = Extract<JournalEvent['entry'], { kind: 'partition.isrShrunk' | 'partition.isrExpanded' }>;

/**
 * ISR expansions are not checked if their report is delayed by more than this, for example because the leader was
 * frozen. The added replica's log may have changed in the meantime.
 */
const eventAgeMsMax = 100;
const compactedTopic = 'table';
type InSync = { readonly sinceMs: number; readonly size: number };
export type ViolationReporter = (rule: string, message: string) => void;

export class ClusterInvariantChecks {
  readonly #report: ViolationReporter;
  readonly #quorumLeaders = new Map<number, number>();
  readonly #votes = new Map<string, number>();
  readonly #partitionLeaders = new Map<string, number>();
  readonly #leaderEpochs = new Map<string, number>();
  readonly #highWatermarks = new Map<string, number>();
  readonly #logEnds = new Map<string, number>();
  #quorumEpochs = new Map<number, number>();
  /** The ISR size that each partition leader last reported, and when it first reported that size. */
  readonly #inSync = new Map<string, InSync>();
  /**
   * Acks=all writes that were acknowledged while the leader's last reported ISR was below min.insync.replicas. Each is
   * reported as a violation unless the leader's next report shows that the ISR size had changed.
   */
  #suspected: { readonly leader: number; readonly key: string; readonly known: InSync; readonly message: string }[] =
    [];
  /**
   * The time of each replica's last truncation. A truncation can make the replica forget a producer's recent batches.
   */
  readonly #truncationTimes = new Map<string, number>();
  readonly #startTimes = new Map<number, number>();
  /**
   * The brokers that have registered since their last start. Until a broker registers, any ISR change that names it
   * refers to its previous process.
   */
  readonly #registered = new Set<number>();
  /**
   * The replicas that were added to an ISR while down, unregistered or offline. A delayed AlterPartition request can
   * cause this, but only once for each combination of leader epoch and broker restart. A second occurrence is a
   * violation.
   */
  readonly #joinedWhileDown = new Set<string>();

  /** The leader epoch and high watermark that each partition's leader last reported. */
  readonly #leaders = new Map<string, { readonly leaderEpoch: number; readonly highWatermark: number }>();
  /** Returns the disk of a running broker, or null if the broker is down. */
  readonly #diskInUse: (broker: number) => SimulatedDisk | null;

  constructor(report: ViolationReporter, diskInUse: (broker: number) => SimulatedDisk | null) {
    this.#report = report;
    this.#diskInUse = diskInUse;
  }

  /**
   * Checks that the leader did not acknowledge a write with fewer than `inSyncMin` replicas in sync. The leader's last
   * report may be out of date, so an apparent violation is decided only at its next report.
   */
  onAcknowledged(leader: number, partition: string, startMs: number, inSyncMin: number): void {
    const key = `${partition} on broker ${leader}`;
    const known = this.#inSync.get(key);
    if (known === undefined || known.size >= inSyncMin || known.sinceMs > startMs) return;
    const message = `${partition}: broker ${leader} acknowledged with ${known.size} in sync since ${known.sinceMs.toFixed(0)} ms`;
    this.#suspected.push({ leader, key, known, message: `${message}, asked at ${startMs.toFixed(0)} ms` });
  }

  #resolveSuspectedAcks(leader: number): void {
    const suspected = this.#suspected.filter((each) => each.leader === leader);
    if (suspected.length === 0) return;
    this.#suspected = this.#suspected.filter((each) => each.leader !== leader);
    for (const { key, known, message } of suspected) {
      if (this.#inSync.get(key) === known) this.#report('acknowledged-below-min-isr', message);
    }
  }

  /**
   * Returns the time since which the broker is expected to remember batches for duplicate detection. This is the
   * broker's last start or its last truncation of this partition, whichever is later.
   */
  remembersSinceMs(broker: number, partition: string): number {
    return Math.max(
      this.#startTimes.get(broker) ?? 0,
      this.#truncationTimes.get(`${partition} on broker ${broker}`) ?? 0,
    );
  }

  onStart(broker: number, atMs: number): void {
    this.#startTimes.set(broker, atMs);
    this.#registered.delete(broker);
    for (const known of [this.#inSync, this.#logEnds]) {
      for (const name of [...known.keys()]) if (name.endsWith(` on broker ${broker}`)) known.delete(name);
    }
  }

  /** A node with a new disk is a different voter, so forget its earlier epochs and votes. */
  onNewDisk(broker: number): void {
    this.#quorumEpochs.delete(broker);
    for (const key of [...this.#votes.keys()]) if (key.startsWith(`${broker} in epoch`)) this.#votes.delete(key);
  }

  onRegistered(broker: number): void {
    this.#registered.add(broker);
  }

  /** Checks a broker's telemetry report. `incarnation` increases with every start of the broker. */
  onTelemetry(broker: number, incarnation: number, report: Telemetry, atMs: number): void {
    for (const event of report.events) this.#onEvent(broker, event, atMs, report.monotonicMs - event.monotonicMs);
    for (const name of report.removedReplicas) this.#logEnds.delete(`${name} on broker ${broker}`);
    for (const replica of report.replicas) this.#onReplica(broker, incarnation, replica, atMs);
    if (report.quorum !== null) this.#onQuorum(broker, report.quorum.epoch);
    this.#resolveSuspectedAcks(broker);
  }

  #onEvent(broker: number, { entry }: JournalEvent, atMs: number, ageMs: number): void {
    if (entry.kind === 'replica.truncated') {
      const name = `${entry.topic}-${entry.partition} on broker ${broker}`;
      this.#truncationTimes.set(name, atMs);
      this.#logEnds.delete(name);
    }
    if (entry.kind === 'partition.isrExpanded' && ageMs <= eventAgeMsMax) this.#onJoined(entry);
    if (entry.kind === 'quorum.leaderElected') {
      this.#checkAtMostOne(
        'two-quorum-leaders',
        this.#quorumLeaders,
        entry.epoch,
        entry.leader,
        `epoch ${entry.epoch}`,
      );
    }
    if (entry.kind === 'quorum.voteAnswered' && entry.granted && !entry.preVote) {
      const key = `${entry.voter} in epoch ${entry.epoch}`;
      this.#checkAtMostOne('two-votes', this.#votes, key, entry.candidate, `the vote of ${key}`);
    }
    // Skip the topic that is repeatedly deleted and recreated. Its leader epochs restart each time, and journal events
    // identify it only by name.
    if (entry.kind === 'replica.leading' && entry.topic !== recreatedTopic) {
      const key = `${entry.topic}-${entry.partition} in leader epoch ${entry.leaderEpoch}`;
      this.#checkAtMostOne('two-leaders', this.#partitionLeaders, key, broker, key);
    }
  }

  /**
   * Checks that a replica has every committed record when it joins the ISR.
   *
   * A delayed AlterPartition request may add a replica that is down. The leader has at most one such request in flight.
   * A second such join is therefore a violation, unless the leader epoch changed or the broker restarted.
   *
   * Two topics are skipped. The leader epochs of `recreatedTopic` restart. In `compactedTopic`, compaction can remove
   * committed records, and a truncation can then remove the newer records that replaced them. The segment files may
   * then end below the high watermark.
   */
  #onJoined({ topic, partition, leaderEpoch, changed }: IsrExpanded): void {
    const name = `${topic}-${partition}`;
    const leader = this.#leaders.get(name);
    if (topic === recreatedTopic || topic === compactedTopic || leader?.leaderEpoch !== leaderEpoch) return;
    for (const broker of changed) {
      const disk = this.#diskInUse(broker);
      if (disk === null || !this.#registered.has(broker) || isReplicaOffline(disk, name)) {
        const key = `${name} broker ${broker} after its life from ${this.#startTimes.get(broker) ?? 0}, epoch ${leaderEpoch}`;
        if (this.#joinedWhileDown.has(key)) this.#report('joined-while-away', `${name}: broker ${broker} twice`);
        this.#joinedWhileDown.add(key);
        continue;
      }
      const end = logEndOf(disk, name);
      if (end >= leader.highWatermark) continue;
      const message = `${name}: broker ${broker} came into the ISR with its log ending at ${end}`;
      this.#report('joined-too-early', `${message}, below the high watermark ${leader.highWatermark}`);
    }
  }

  #checkAtMostOne<K>(rule: string, known: Map<K, number>, key: K, value: number, label: string): void {
    const before = known.get(key);
    if (before !== undefined && before !== value) this.#report(rule, `${label}: ${before} and ${value}`);
    known.set(key, value);
  }

  #onQuorum(broker: number, epoch: number): void {
    const before = this.#quorumEpochs.get(broker) ?? 0;
    if (epoch < before) this.#report('quorum-epoch-fell', `node ${broker} went from epoch ${before} to ${epoch}`);
    this.#quorumEpochs.set(broker, epoch);
  }

  #onReplica(broker: number, incarnation: number, replica: ReplicaReport, atMs: number): void {
    if (replica.topic === recreatedTopic) return;
    const name = `${replica.topic}-${replica.partition} on broker ${broker}`;
    const size = replica.inSyncReplicas?.length ?? null;
    if (size === null) this.#inSync.delete(name);
    else if (this.#inSync.get(name)?.size !== size) this.#inSync.set(name, { sinceMs: atMs, size });
    const epochBefore = this.#leaderEpochs.get(name) ?? -1;
    if (replica.leaderEpoch < epochBefore) {
      this.#report('leader-epoch-fell', `${name}: from ${epochBefore} to ${replica.leaderEpoch}`);
    }
    this.#leaderEpochs.set(name, replica.leaderEpoch);
    if (replica.highWatermark > replica.logEndOffset) {
      const message = `${name}: high watermark ${replica.highWatermark}, log end ${replica.logEndOffset}`;
      this.#report('high-watermark-beyond-log', message);
    }
    this.#onLogEnd(name, replica.logEndOffset);
    if (replica.role !== 'leader') return;
    const { leaderEpoch, highWatermark } = replica;
    this.#leaders.set(`${replica.topic}-${replica.partition}`, { leaderEpoch, highWatermark });
    const key = `${name} life ${incarnation} epoch ${replica.leaderEpoch}`;
    const before = this.#highWatermarks.get(key) ?? 0;
    if (replica.highWatermark < before) {
      this.#report('high-watermark-fell', `${key}: from ${before} to ${replica.highWatermark}`);
    }
    this.#highWatermarks.set(key, replica.highWatermark);
  }

  /**
   * Checks that a log end offset decreases only through a truncation or a broker restart. A decrease to 0 is allowed,
   * because it means that the replica was removed and recreated.
   */
  #onLogEnd(name: string, logEndOffset: number): void {
    const before = this.#logEnds.get(name) ?? 0;
    if (logEndOffset > 0 && logEndOffset < before) {
      this.#report('log-end-fell', `${name}: from ${before} to ${logEndOffset}, and nothing was truncated`);
    }
    this.#logEnds.set(name, logEndOffset);
  }
}

/** The end offset of one log on a broker's disk. For an empty log, it is the base offset of the last segment. */
function logEndOf(disk: SimulatedDisk, name: string): number {
  let end = 0;
  for (const [found, directory] of listPartitionDirectories(disk)) {
    if (found !== name) continue;
    for (const each of directory.names.keys()) if (/^\d{20}\.log$/.test(each)) end = Math.max(end, parseInt(each, 10));
    for (const { nextOffset } of listBatches(directory)) end = Math.max(end, nextOffset);
  }
  return end;
}

/**
 * Checks that batches with the same base offset are identical on all replicas, and returns the number of matches.
 *
 * `logStarts` maps `topic-partition` to the log start offset. Batches below it are skipped, because clients cannot read
 * them and a former leader may keep divergent batches there.
 */
export function compareReplicas(
  disks: ReadonlyMap<number, SimulatedDisk>,
  logStarts: ReadonlyMap<string, number>,
  report: ViolationReporter,
): number {
  const batches = new Map<string, Map<number, { readonly broker: number; readonly bytes: Buffer }>>();
  let compared = 0;
  for (const [broker, disk] of disks) {
    for (const [name, directory] of listPartitionDirectories(disk)) {
      // Skip the compacted topic. Each replica compacts independently, so the replicas can differ.
      if (name.startsWith(`${compactedTopic}-`)) continue;
      const known = batches.get(name) ?? new Map<number, { broker: number; bytes: Buffer }>();
      batches.set(name, known);
      for (const { baseOffset, nextOffset, bytes } of listBatches(directory)) {
        if (nextOffset <= (logStarts.get(name) ?? 0)) continue;
        const other = known.get(baseOffset);
        if (other === undefined) known.set(baseOffset, { broker, bytes });
        else if (other.bytes.equals(bytes)) compared++;
        else report('replicas-differ', `${name} at offset ${baseOffset}: brokers ${other.broker} and ${broker}`);
      }
    }
  }
  return compared;
}

/** Returns the offset after the last batch of each log on a broker's disk, or 0 for a log with no batches. */
export function readLogEndOffsetsOnDisk(disk: SimulatedDisk): Map<string, number> {
  const ends = new Map<string, number>();
  for (const [name, directory] of listPartitionDirectories(disk)) {
    let end = 0;
    for (const { nextOffset } of listBatches(directory)) end = Math.max(end, nextOffset);
    ends.set(name, end);
  }
  return ends;
}

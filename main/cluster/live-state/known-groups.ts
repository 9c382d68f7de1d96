// The groups of the cluster view. A developer's cluster collects thousands of abandoned groups, so a group's view is
// built again only after its report, one of its topics or a broker's process has changed. The owner must report every
// such change, because a cached view would otherwise show an outdated lag indefinitely.

import type { TopicReport } from '../../broker/contract.ts';
import type { MemberService } from '../../contract/service-views.ts';
import type { GroupView } from '../../contract/views.ts';
import { partitionName } from '../../core/ids.ts';
import { offsetsTopic } from '../../core/partitions/internal-topics.ts';
import { coordinatorPartition } from '../../core/partitions/partitioning.ts';
import { ChangedKeys } from './changed-keys.ts';
import type { ObservedGroup, SharePartitionOffsets } from './cluster-report.ts';
import { buildGroupView, type PartitionLogRange } from './group-view.ts';
import type { KnownBroker } from './known-broker.ts';
import type { KnownConsumers } from './known-consumers.ts';
import { listTopicsRead, mergeGroupReport, type KnownGroup, type KnownOffsetCommit } from './known-group.ts';
import { lastKnownHighWatermark, leaderHighWatermark, type KnownPartition } from './partition-view.ts';

/**
 * How long to wait for the partition leader's telemetry before flagging a committed offset as beyond the log end. In a
 * local cluster, the coordinator can report a commit before the leader reports the records.
 */
const leaderReportMsMax = 1500;

/**
 * Each write to a topic raises the lag of all stopped groups that once read it, but leaves their status as it is. They
 * take turns at this rate, so that each of 3,000 such groups is updated every 15 seconds.
 */
export const stoppedUpdatesPerSecondMax = 200;
/** A group counts as active for this long after a commit or a change of its members. */
const activeForMs = 60_000;

type ClusterOfGroups = {
  readonly brokers: ReadonlyMap<number, KnownBroker>;
  readonly topics: ReadonlyMap<string, TopicReport>;
  readonly partitions: ReadonlyMap<string, KnownPartition>;
  readonly consumers: KnownConsumers;
  identifyMember(memberId: string): MemberService;
  isLocal(): boolean;
  nowMs(): number;
};

type Entry = {
  readonly group: KnownGroup;
  /** Null if the view must be built again. */
  view: GroupView | null;
  readonly reportedMs: number;
};

/** Whether two views of a group were built from the same reports. Their assessments may differ. */
export const isSameReading = (one: GroupView, other: GroupView): boolean => one.partitions === other.partitions;

export class KnownGroups {
  /** The groups that have changed since subscribers were last updated. */
  readonly changes = new ChangedKeys<string>();
  readonly #cluster: ClusterOfGroups;
  readonly #entries = new Map<string, Entry>();
  readonly #readersByTopic = new Map<string, Set<Entry>>();
  /**
   * The groups of a local cluster that were reported in the last `leaderReportMsMax`. Their lag may have been computed
   * from outdated log end offsets, so their views are not reused, and they are published again after that time.
   */
  readonly #recent = new Set<Entry>();
  /** The stopped groups whose logs have changed since their views were built, in the order of their turns. */
  readonly #deferred = new Set<Entry>();
  /** The time up to which the rate limit of the deferred groups has been used. */
  #turnsUsedUntilMs = -Infinity;

  constructor(cluster: ClusterOfGroups) {
    this.#cluster = cluster;
  }

  apply(report: ObservedGroup, coordinator: number): KnownGroup {
    const reportedMs = this.#cluster.nowMs();
    const known = this.#entries.get(report.groupId);
    const group = mergeGroupReport(known?.group, report, coordinator, reportedMs);
    for (const [name, commit] of group.commits)
      if (commit !== known?.group.commits.get(name))
        this.#cluster.consumers.applyCommit(report.groupId, name, commit.offset);
    if (known !== undefined) this.#unlink(known);
    const entry = { group, view: null, reportedMs };
    this.#entries.set(report.groupId, entry);
    for (const topic of listTopicsRead(group))
      this.#readersByTopic.set(topic, (this.#readersByTopic.get(topic) ?? new Set<Entry>()).add(entry));
    if (this.#cluster.isLocal()) this.#recent.add(entry);
    this.changes.put(report.groupId);
    return group;
  }

  /**
   * Whether a broker acts as the group's coordinator only because it has missed the election of another, as when it is
   * cut off. The epochs are compared because a new coordinator can report before the controller does.
   */
  isSuperseded(groupId: string, brokerId: number): boolean {
    const { elected, own } = this.#findOffsetsPartition(groupId, brokerId);
    if (elected === undefined || elected.leader < 0 || elected.leader === brokerId) return false;
    return own?.role === 'leader' && own.leaderEpoch < elected.leaderEpoch;
  }

  /** Returns the controller's and the broker's own report of the partition that stores a local group. */
  #findOffsetsPartition(groupId: string, brokerId: number) {
    const topic = this.#cluster.topics.get(offsetsTopic);
    if (topic === undefined || !this.#cluster.isLocal()) return {};
    const key = partitionName(offsetsTopic, coordinatorPartition(groupId, topic.partitions.length));
    const own = this.#cluster.brokers.get(brokerId)?.replica(key, topic.topicId);
    return { elected: this.#cluster.partitions.get(key)?.report, own };
  }

  /** Returns false for a former coordinator, which also reports a group as removed when the group has moved. */
  remove(groupId: string, coordinator: number): boolean {
    const entry = this.#entries.get(groupId);
    if (entry?.group.coordinator !== coordinator || this.#isUnloaded(entry, coordinator)) return false;
    this.#unlink(entry);
    this.#entries.delete(groupId);
    this.changes.remove(groupId);
    return true;
  }

  /**
   * A broker unloads its groups when it shuts down or becomes a follower. One with members still exists, and must keep
   * its assessment until the next coordinator reports it.
   */
  #isUnloaded({ group: { report, assessment } }: Entry, brokerId: number): boolean {
    if (report.members.length === 0 && assessment.trouble === undefined) return false;
    const { own } = this.#findOffsetsPartition(report.groupId, brokerId);
    return own?.role === 'follower' || this.#cluster.brokers.get(brokerId)?.isStopping === true;
  }

  /** Returns whether the assessment changed. */
  assess(groupId: string, change: KnownGroup['assessment']): boolean {
    const entry = this.#entries.get(groupId);
    if (entry === undefined) return false;
    const before: Readonly<Record<string, unknown>> = entry.group.assessment;
    const isSame = ([name, value]: [string, unknown]): boolean =>
      value === before[name] || JSON.stringify(value) === JSON.stringify(before[name]);
    if (Object.entries(change).every(isSame)) return false;
    entry.group.assessment = { ...entry.group.assessment, ...change };
    entry.view &&= { ...entry.view, ...change };
    this.changes.touch(groupId);
    return true;
  }

  /** Returns whether the fetches changed. */
  setFetches(groupId: string, fetches: KnownGroup['fetches']): boolean {
    const entry = this.#entries.get(groupId);
    if (entry === undefined || JSON.stringify(entry.group.fetches) === JSON.stringify(fetches)) return false;
    entry.group.fetches = fetches;
    this.#republish(entry);
    return true;
  }

  /** Returns whether the offsets changed. */
  setShareOffsets(groupId: string, shareOffsets: readonly SharePartitionOffsets[]): boolean {
    const group = this.#entries.get(groupId)?.group;
    if (group === undefined || JSON.stringify(group.report.shareOffsets) === JSON.stringify(shareOffsets)) return false;
    this.apply({ ...group.report, shareOffsets }, group.coordinator);
    return true;
  }

  /** Call this when a leader has reported new offsets for a topic. */
  onLogChange(topic: string): void {
    const isLocal = this.#cluster.isLocal();
    for (const entry of this.#readersByTopic.get(topic) ?? []) {
      const { status, isWatched } = entry.group.assessment;
      if (isLocal && status === 'stopped' && isWatched !== true) this.#deferred.add(entry);
      else this.#republish(entry);
    }
  }

  /** Call this when a member has got another service, or its process has exited. */
  onMemberChange(groupId: string): void {
    const entry = this.#entries.get(groupId);
    if (entry !== undefined) this.#republish(entry);
  }

  /** Discards the views of a topic's groups. */
  invalidateTopic(topic: string): void {
    for (const entry of this.#readersByTopic.get(topic) ?? []) entry.view = null;
  }

  invalidateAll(): void {
    for (const entry of this.#entries.values()) entry.view = null;
  }

  /** Marks the recent and the deferred groups whose time has come as changed. Call it after each report. */
  releaseDue(): void {
    const nowMs = this.#cluster.nowMs();
    for (const entry of this.#recent) {
      if (nowMs - entry.reportedMs < leaderReportMsMax) break;
      this.#recent.delete(entry);
      this.#republish(entry);
    }
    this.#turnsUsedUntilMs = Math.max(this.#turnsUsedUntilMs, nowMs - 1000);
    for (const entry of this.#deferred) {
      if (this.#turnsUsedUntilMs >= nowMs) break;
      this.#turnsUsedUntilMs += 1000 / stoppedUpdatesPerSecondMax;
      this.#republish(entry);
    }
  }

  /** Returns current views, also of deferred groups. Ids that do not exist are skipped. */
  views(groupIds: Iterable<string> = this.#entries.keys()): GroupView[] {
    return [...groupIds].flatMap((groupId) => {
      const entry = this.#entries.get(groupId);
      if (entry === undefined) return [];
      if (this.#deferred.has(entry)) this.#republish(entry);
      return this.#viewOf(entry);
    });
  }

  /** Returns the current views of the groups that read one of the given `topic-partition` keys. */
  viewsOfReaders(keys: readonly string[]): GroupView[] {
    const readers = [...this.#entries].filter(([, { group }]) => keys.some((key) => group.partitions.has(key)));
    return this.views(readers.map(([groupId]) => groupId));
  }

  /** Returns all views, with the recently active groups first. A deferred group keeps its view until its turn. */
  sample(): GroupView[] {
    const activeSinceMs = this.#cluster.nowMs() - activeForMs;
    const active: GroupView[] = [];
    const idle: GroupView[] = [];
    for (const entry of this.#entries.values())
      (entry.reportedMs >= activeSinceMs ? active : idle).push(this.#viewOf(entry));
    return active.concat(idle);
  }

  #republish(entry: Entry): void {
    entry.view = null;
    this.#deferred.delete(entry);
    this.changes.touch(entry.group.report.groupId);
  }

  #unlink(entry: Entry): void {
    this.#recent.delete(entry);
    this.#deferred.delete(entry);
    for (const topic of listTopicsRead(entry.group)) {
      const readers = this.#readersByTopic.get(topic);
      readers?.delete(entry);
      if (readers?.size === 0) this.#readersByTopic.delete(topic);
    }
  }

  #viewOf(entry: Entry): GroupView {
    if (entry.view !== null) return entry.view;
    const view = this.#buildView(entry.group);
    if (!this.#recent.has(entry)) entry.view = view;
    return view;
  }

  #buildView(group: KnownGroup): GroupView {
    const { report, coordinator, commits, assessment, isSettled } = group;
    const unclaimed = this.#listUnclaimed(group);
    const rangeOf = (key: string) => this.#logRange(key, commits.get(key));
    const view = buildGroupView(
      report,
      coordinator,
      rangeOf,
      isSettled ? unclaimed : [],
      group.fetches,
      this.#cluster.identifyMember,
    );
    const uncommittedPartitions = (isSettled ? [] : unclaimed)
      .map(({ topic, partition }) => rangeOf(partitionName(topic, partition)))
      .filter(({ start, end, freshness }) => freshness === 'unreadable' || (end ?? 0) > (start ?? 0)).length;
    return Object.assign(view, uncommittedPartitions > 0 ? { uncommittedPartitions } : {}, assessment);
  }

  /** Lists the partitions of the group's topics that have neither a member nor an offset. */
  #listUnclaimed({ topics, partitions }: KnownGroup): { topic: string; partition: number }[] {
    const unclaimed = [];
    for (const topic of topics)
      for (const { partition } of this.#cluster.topics.get(topic)?.partitions ?? [])
        if (!partitions.has(partitionName(topic, partition))) unclaimed.push({ topic, partition });
    return unclaimed;
  }

  #logRange(key: string, commit: KnownOffsetCommit | undefined): PartitionLogRange {
    const partition = this.#cluster.partitions.get(key);
    if (partition === undefined) return { start: null, end: null, freshness: 'stale' };
    const leader = this.#cluster.brokers.get(partition.report.leader);
    const current = leaderHighWatermark(partition, this.#cluster.brokers);
    // In a local cluster, the coordinator can report a commit before the leader reports the records, so the known log
    // end may be outdated for a short time after a commit. This cannot happen with an external cluster, where each poll
    // reads the log end offsets after the committed offsets.
    const commitAgeMs = this.#cluster.nowMs() - (commit?.seenMs ?? -Infinity);
    const isPending = this.#cluster.isLocal() && commitAgeMs < leaderReportMsMax;
    const isReported = current !== null && leader?.isWorking === true;
    const settled = isReported ? 'current' : 'unreadable';
    const pending = commit?.isFromConsumer === true ? 'pending' : 'stale';
    return {
      start: leader?.replica(key, partition.topic.topicId)?.logStartOffset ?? null,
      end: current ?? lastKnownHighWatermark(partition, this.#cluster.brokers),
      freshness: isPending && isReported ? pending : settled,
    };
  }
}

// Monitors the consumer groups of a local or external cluster. It determines each group's status, stores its lag
// history, and raises alerts for the groups that the user watches. On request, it also computes the age of a group's
// oldest unread record.
//
// An abandoned group is judged only when its view changes, a deadline of its status passes, or a lookup expires.

import { coverageOf } from '../../contract/coverage.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import {
  hasUnknownLag,
  isGapOfGroup,
  isLagIncomplete,
  lagHistoryIntervalMs,
  listGroupTopics,
  sumKnownLag,
  type GroupAlert,
  type GroupLagTimes,
} from '../../contract/lag-views.ts';
import { isExperimentGroup } from '../../contract/ownership.ts';
import { explainGroupStatus } from '../common/group-status-words.ts';
import { findServiceOfMember } from '../common/group-services.ts';
import { findReader } from '../common/reader-words.ts';
import type { ClusterView, GroupJudgment, GroupPartitionView, GroupView } from '../../contract/views.ts';
import type { ConsumerSignal } from '../../core/clients/consumer-signals.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { fetchShareOffsets } from '../groups/share-offsets.ts';
import type { ClusterViewBuilder } from '../live-state/cluster-view.ts';
import { GroupDiagnoser } from './group-diagnoser.ts';
import { addExpiredSession } from './group-incidents.ts';
import { GroupStatusTracker } from './group-progress.ts';
import { addClientSoftware, hasClientExited } from './group-signals.ts';
import { HoldMonitor } from './hold-monitor.ts';
import { judgeGroup } from './judge-group.ts';
import { LagStore, type LagStoreLocation } from './lag-store.ts';
import { buildLagTimes } from './lag-times.ts';
import { judgeOvertaken, summarizeMissedRanges } from './missed-records.ts';
import { MonitoredGroups, type MonitoredGroup } from './monitored-groups.ts';
import { TopicRetentionCache } from './topic-retention.ts';
import { OldestUnreadRecordCache } from './unread-records.ts';

export type LagMonitorOptions = {
  readonly clock: Clock;
  readonly view: ClusterViewBuilder;
  readonly client: ClusterClient;
  /** The client that fetches each group's oldest unread records. */
  readonly readingClient: ClusterClient;
  /** Where the lag history and the list of watched groups are stored. If null, they are kept in memory only. */
  readonly files: LagStoreLocation | null;
  /** Called after the monitor has updated a group in the cluster view. */
  onViewChange(): void;
  onAlert(alert: GroupAlert): void;
  /** Absent for an external cluster, and null on Apache Kafka, whose brokers do not report them. */
  consumerSignals?(): readonly ConsumerSignal[] | null;
  /** Whether a page shows the cluster. Without one, only watched groups cost requests about transactions. */
  hasPage?(): boolean;
  /** Whether Highwater itself has just committed the group's current offsets. */
  isOwnCommit?(group: GroupView): boolean;
  /** Whether Start clean is running. */
  isCleaning?(): boolean;
};

const saveIntervalMs = 5 * 60_000;
/** The brokers report the deletions of Start clean within this time after its end. */
const cleanReportedMs = 3000;
/**
 * For a group without members, `observe` checks a partition for unread records only if its lag is at most this. A small
 * lag may consist only of markers and aborted records, and it takes a fetch to find out. Larger lags are not checked,
 * because old records are expensive to read.
 */
const markerLagMax = 1000;

export class LagMonitor {
  readonly #options: LagMonitorOptions;
  readonly #oldestUnreadRecords: OldestUnreadRecordCache;
  readonly #retentions: TopicRetentionCache;
  readonly #diagnoser: GroupDiagnoser;
  readonly #holds: HoldMonitor;
  readonly #groups = new MonitoredGroups();
  #openedStore: LagStore | null = null;
  /** The time of the first lag sample since the last attempt to save the history, or null if there is none. */
  #unsavedSinceMs: number | null = null;
  /** The last poll of an external cluster, and the monotonic time at which the monitor first saw it. */
  #lastPoll: { readonly wallMs: number | null; readonly atMs: number } | null = null;
  /** The facts of the cluster on which every group's assessment depended at the last observation. */
  #clusterKey = '';
  #historyInterval: number | null = null;
  /** The groups in which a connected client has committed without membership. */
  #groupsWithCommitter: ReadonlySet<string> = new Set();
  /** The positions to look up besides the groups' own, by partition and offset. */
  readonly #extraLookups = new Map<string, GroupPartitionView>();
  #cleaningUntilMs = -Infinity;
  #isRefreshing = false;
  #isStopped = false;

  constructor(options: LagMonitorOptions) {
    this.#options = options;
    this.#oldestUnreadRecords = new OldestUnreadRecordCache(options.readingClient, options.clock, (topic) =>
      options.view.topicIdOf(topic),
    );
    this.#retentions = new TopicRetentionCache(options.client, options.clock);
    this.#diagnoser = new GroupDiagnoser(options.view);
    this.#holds = new HoldMonitor(options.client, options.clock, (each) => this.#oldestUnreadRecords.get(each));
  }

  handlers(): Pick<
    EndpointHandlers,
    'groups.lagTimes' | 'groups.lagHistory' | 'groups.signals' | 'groups.watch' | 'groups.dismissMissed'
  > {
    const { clock, view, onViewChange } = this.#options;
    return {
      'groups.lagTimes': ({ groupIds, findsTransactions }) => this.#lagTimes(groupIds, findsTransactions === true),
      'groups.lagHistory': ({ groupId }) => this.#store.view(groupId, clock.wallMs()),
      'groups.signals': () => this.#options.consumerSignals?.() ?? null,
      'groups.dismissMissed': ({ groupId }) => {
        const ranges = this.#store.missedRangesOf(groupId);
        const count = summarizeMissedRanges(ranges)?.count ?? 0;
        if (count === 0) return { count };
        // The ranges stay, so that the same offsets are not counted again.
        this.#store.setMissedRanges(
          groupId,
          ranges.map((each) => ({ ...each, from: each.until, count: 0 })),
        );
        this.#save();
        this.#reassess([groupId]);
        return { count };
      },
      'groups.watch': ({ groupId, isWatched }) => {
        this.#store.setWatched(groupId, isWatched);
        if (view.updateGroupAssessment(groupId, { isWatched })) onViewChange();
        return null;
      },
    };
  }

  /** Updates the groups' status, diagnosis and lag history. Call it with each new snapshot of the cluster view. */
  observe({ brokers, groups }: Pick<ClusterView, 'brokers' | 'groups'>): void {
    if (this.#isStopped) return;
    const { clock, view, onViewChange } = this.#options;
    const nowMs = clock.monotonicMs();
    if (this.#options.isCleaning?.() === true) this.#cleaningUntilMs = nowMs + cleanReportedMs;
    const signals = this.#options.consumerSignals?.() ?? null;
    let hasChanged = this.#diagnoser.update(groups, signals, nowMs, (group) => this.#holds.diagnose(group));
    this.#wakeAffectedGroups(brokers);
    this.#groups.wake(view.consumers.attribute(nowMs));
    this.#groupsWithCommitter = new Set(
      signals?.flatMap((each) => (each.kind === 'committed' && each.closedMs === null ? each.groupId : [])),
    );
    const assess = this.#createAssessor(brokers);
    const waiting: (readonly GroupPartitionView[])[] = [];
    const suspects: GroupView[] = [];
    const hasPage = this.#options.hasPage?.() ?? true;
    for (const [group, state] of this.#groups.update(groups, nowMs, this.#readingTimeMs())) {
      if (view.updateGroupAssessment(group.groupId, assess(group, state))) hasChanged = true;
      if (view.setGroupFetches(group.groupId, state.progress.fetches)) hasChanged = true;
      waiting.push(this.#scheduleLookups(group, state, nowMs));
      if (signals === null && (hasPage || group.isWatched === true) && mayBeHeld(group, state)) suspects.push(group);
    }
    void this.#holds.update(suspects);
    this.#extendHistories();
    if (hasChanged) onViewChange();
    if (nowMs - (this.#unsavedSinceMs ?? nowMs) >= saveIntervalMs) this.#save();
    if (this.#isRefreshing) return;
    this.#isRefreshing = true;
    waiting.push([...this.#extraLookups.values()]);
    this.#extraLookups.clear();
    void Promise.all([this.#refreshShareOffsets(groups), this.#oldestUnreadRecords.lookUp(waiting.flat())]).finally(
      () => (this.#isRefreshing = false),
    );
  }

  /** Wakes the unchanged groups whose assessment depends on a fact of the cluster that has changed. */
  #wakeAffectedGroups(brokers: ClusterView['brokers']): void {
    const { facts } = this.#options.view;
    const { gaps, brokersRejectingLogin, loginScope } = facts.external ?? {};
    const runningIds = brokers.filter(({ process }) => process === 'running').map(({ id }) => id);
    const key = JSON.stringify([runningIds, coverageOf(facts, 'topics'), gaps, brokersRejectingLogin, loginScope]);
    if (key !== this.#clusterKey) this.#groups.wake();
    this.#clusterKey = key;
    this.#groups.wake((facts.readers ?? []).flatMap(({ groupId }) => groupId ?? []));
  }

  /** Returns the partitions whose oldest unread record must be looked up. The group is due until it has the results. */
  #scheduleLookups({ members }: GroupView, state: MonitoredGroup, nowMs: number): readonly GroupPartitionView[] {
    const due = [];
    for (const partition of state.progress.waitingPartitions) {
      if (members.length === 0 && !state.progress.isRead && (partition.lag ?? 0) > markerLagMax) continue;
      const expiresMs = this.#oldestUnreadRecords.expiresMs(partition);
      state.dueMs = Math.min(state.dueMs, expiresMs);
      if (expiresMs <= nowMs) due.push(partition);
    }
    return due;
  }

  /** Whether more than markers and aborted records follow an offset. It is false until a lookup has returned. */
  #hasRecordFrom(partition: GroupPartitionView, offset: number): boolean {
    const position = { ...partition, committedOffset: offset };
    const result = this.#oldestUnreadRecords.get(position);
    if (result === null) this.#extraLookups.set(`${partition.topic}-${partition.partition} ${offset}`, position);
    return result !== null && result.kind !== 'none';
  }

  /** Repeats each group's last lag once in every interval of the history, because an unchanged group adds no sample. */
  #extendHistories(): void {
    const interval = Math.floor(this.#options.clock.wallMs() / lagHistoryIntervalMs);
    if (interval === this.#historyInterval) return;
    this.#historyInterval = interval;
    for (const group of this.#options.view.samplingView().groups)
      if (group.judgment?.cause !== 'old-offsets') this.#recordLag(group, group.isWatched === true);
  }

  stop(): void {
    this.#isStopped = true;
    if (this.#unsavedSinceMs !== null) this.#save();
  }

  /** Opens the lag store on first use, because the cluster id is not known earlier. */
  get #store(): LagStore {
    return (this.#openedStore ??= new LagStore(this.#options.files, this.#options.view.facts.clusterId));
  }

  #save(): void {
    this.#unsavedSinceMs = null;
    this.#store.save();
  }

  /** Returns a function that judges a group of the current view, records its lag, and raises its alerts. */
  #createAssessor(brokers: ClusterView['brokers']) {
    const { clock, view } = this.#options;
    const { gaps = [], brokersRejectingLogin = [], loginScope } = view.facts.external ?? {};
    const readMs = this.#readingTimeMs();
    const isPolled = (this.#options.consumerSignals?.() ?? null) === null;
    const coverage = coverageOf(view.facts, 'topics');
    const running = new Set(brokers.filter(({ process }) => process === 'running').map(({ id }) => id));
    const lookUp = (partition: GroupPartitionView) => this.#oldestUnreadRecords.get(partition);
    const isTopicVisible =
      loginScope?.topics === 'partial' ? (topic: string) => view.topicIdOf(topic) !== null : undefined;
    const findService = (memberId: string) => view.clients.services.identifyMember(memberId).service;
    const partitionsByTopic = new Map<string, ClusterView['partitions']>();
    const findStaleEnd = (groupPartition: GroupPartitionView, brokerId: number): number | null => {
      const { topic, partition } = groupPartition;
      if (!running.has(brokerId)) return null;
      if (!partitionsByTopic.has(topic)) partitionsByTopic.set(topic, view.partitionViews(topic));
      const found = partitionsByTopic.get(topic)?.find((each) => each.partition === partition);
      if (found === undefined || found.leader < 0 || found.inSyncReplicas.includes(brokerId)) return null;
      const endOffset = found.replicas.find((each) => each.brokerId === brokerId)?.highWatermark ?? null;
      return endOffset !== null && this.#hasRecordFrom(groupPartition, endOffset) ? endOffset : null;
    };
    return (group: GroupView, state: MonitoredGroup) => {
      // Old offsets would make the group look stalled, so they are not added to its history.
      const isOld =
        coverage === 'old' || !running.has(group.coordinator) || gaps.some((gap) => isGapOfGroup(gap, group));
      if (isOld || !state.progress.isCurrent(readMs)) state.missed.interrupt();
      if (!state.progress.isCurrent(readMs)) state.progress = new GroupStatusTracker();
      if (isOld) state.progress.interrupt();
      const isRead = findReader(view.facts, group.groupId) !== undefined;
      const hold = isPolled ? this.#holds.diagnose(group) : group.diagnosis;
      const { status, judgment } = isOld
        ? judgeGroup({ partitions: [], coverage: 'old' })
        : state.progress.observe(group, readMs, {
            lookUp,
            isRead,
            isPolled,
            heldPartitions: isPolled ? hold?.heldPartitions : undefined,
            isTopicVisible,
            findStaleEnd,
            hasExited: (clientId, sinceMs) =>
              view.clients.services.haveMembersExited(group.groupId, clientId) === true ||
              hasClientExited(this.#options.consumerSignals?.() ?? [], group.groupId, clientId, sinceMs),
            activity: view.consumers.find(group.groupId),
            isOwnCommit: this.#options.isOwnCommit?.(group),
            hasConnectedCommitter: this.#groupsWithCommitter.has(group.groupId),
          });
      state.dueMs = isOld ? Infinity : state.progress.steadyUntilMs;
      const isRejected = judgment.coverage === 'old' && brokersRejectingLogin.length > 0;
      const isWatched = this.#store.watched.has(group.groupId);
      const hiddenTopics = isTopicVisible
        ? listGroupTopics({ partitions: group.partitions }).filter((topic) => !isTopicVisible(topic))
        : [];
      const events = this.#diagnoser.eventsOf(group.groupId);
      const listExitsMs = () => view.clients.services.listGroupExitsMs(group.groupId);
      const isCoordinatorCut = view.facts.faults.some(
        ({ fault }) => fault.kind === 'cut' && fault.brokerId === group.coordinator,
      );
      const isCoordinatorFailing = isCoordinatorCut || !running.has(group.coordinator);
      const withState = state.knownStates.explain(judgment, group, {
        nowMs: readMs,
        isCoordinatorFailing,
        listExitsMs,
      });
      const explained = addExpiredSession(state.hold.explain(withState, hold, readMs), events);
      const missedRecords = this.#countMissedRecords(group, state, { isOld, isRead });
      const verdict = {
        status,
        missedRecords,
        judgment: {
          ...this.#identifyObservedClient(explained, group),
          ...(isRejected && { brokersRejectingLogin }),
          ...(hiddenTopics.length > 0 && { hiddenTopics }),
        },
        isWatched,
      };
      const judged = judgeOvertaken(verdict, missedRecords, clock.wallMs());
      const unattendedLag = state.growth.observe(group, { nowMs: readMs, wallMs: clock.wallMs() }, lookUp);
      if (unattendedLag !== undefined) state.dueMs = Math.min(state.dueMs, state.growth.untilMs);
      const trouble = state.troubles.observe(
        { ...group, ...judged, unattendedLag },
        {
          nowMs: readMs,
          wait: state.progress.longestWait,
          events,
          listExitsMs,
        },
      );
      if (trouble !== undefined && state.troubles.untilMs > readMs)
        state.dueMs = Math.min(state.dueMs, state.troubles.untilMs);
      const isDead = state.troubles.hasCrashed && group.members.length === 0 && !state.progress.isRead;
      const lastIncident = state.incidents.observe(
        { ...group, ...judged },
        events,
        clock.wallMs(),
        isDead,
        findService,
      );
      const assessment = { ...judged, lastIncident, unattendedLag, trouble };
      if (!isOld) this.#recordLag(group, isWatched);
      const known = judgment.cause === 'caught-up-where-visible' ? 'caught-up' : status;
      // Do not raise an alert if "stopped" is the group's first known status, for example right after the app starts.
      const isAlarming = status === 'stalled' || (status === 'stopped' && state.lastStatus !== null);
      if (isWatched && isAlarming && status !== state.lastStatus)
        this.#options.onAlert(buildAlert({ ...group, ...assessment }, status));
      state.lastStatus = known ?? state.lastStatus;
      return assessment;
    };
  }

  #countMissedRecords(group: GroupView, state: MonitoredGroup, { isOld, isRead }: Record<'isOld' | 'isRead', boolean>) {
    const { clock, view, isCleaning } = this.#options;
    const { groupId } = group;
    // A drill counts what its own groups skip.
    if (isExperimentGroup(view.facts, groupId)) return undefined;
    const known = this.#store.missedRangesOf(groupId);
    const ranges = isOld
      ? known
      : state.missed.observe(group, known, {
          wallMs: clock.wallMs(),
          activity: view.consumers.find(groupId),
          lookUp: (partition) => this.#oldestUnreadRecords.get(partition),
          isRead,
          isCleaning: isCleaning?.() === true || clock.monotonicMs() < this.#cleaningUntilMs,
        });
    if (ranges !== known) {
      this.#store.setMissedRanges(groupId, ranges);
      // The first loss is saved with this observation, so that a kill cannot make it vanish.
      if (summarizeMissedRanges(known) === undefined) this.#unsavedSinceMs = -Infinity;
      this.#unsavedSinceMs ??= clock.monotonicMs();
    }
    return summarizeMissedRanges(ranges);
  }

  /** Adds the library and the service of the client that the brokers observed. */
  #identifyObservedClient(judgment: GroupJudgment, group: GroupView): GroupJudgment {
    if (judgment.observation === undefined) return judgment;
    const { view, consumerSignals } = this.#options;
    const member = { memberId: '', clientId: judgment.observation.clientId };
    const service = findServiceOfMember(group, member, view.facts.services);
    const observation = { ...judgment.observation, ...(service !== undefined && { service }) };
    return addClientSoftware({ ...judgment, observation }, group.groupId, consumerSignals?.() ?? []);
  }

  /** Returns the time at which the view's offsets were read. Between two polls, no wait is known to have grown. */
  #readingTimeMs(): number {
    const { clock, view } = this.#options;
    if (view.facts.external === null) return clock.monotonicMs();
    const wallMs = view.facts.external.lookedWallMs;
    if (this.#lastPoll?.wallMs !== wallMs) this.#lastPoll = { wallMs, atMs: clock.monotonicMs() };
    return this.#lastPoll.atMs;
  }

  #recordLag(group: GroupView, isWatched: boolean): void {
    const { clock } = this.#options;
    const lag = sumKnownLag(group);
    if (lag === null) return;
    const isActive = group.members.length > 0 || findReader(this.#options.view.facts, group.groupId) !== undefined;
    this.#store.history.add(group.groupId, clock.wallMs(), {
      lag,
      isLowerBound: isLagIncomplete(group),
      isWatched,
      isActive,
    });
    this.#unsavedSinceMs ??= clock.monotonicMs();
  }

  /** Judges the groups again, because a lookup can show that only markers and aborted records remain. */
  #reassess(groupIds: readonly string[]): ReadonlyMap<string, Pick<GroupView, 'status' | 'judgment'>> {
    const { view, onViewChange } = this.#options;
    if (this.#isStopped) return new Map();
    const assess = this.#createAssessor(view.brokerViews());
    const assessments = view.groupViews(groupIds).flatMap((group) => {
      const state = this.#groups.get(group.groupId);
      return state === undefined ? [] : [[group.groupId, assess(group, state)] as const];
    });
    // Only `observe` schedules the lookups that these assessments may need.
    this.#groups.wake(groupIds);
    const changed = assessments.filter(([groupId, each]) => view.updateGroupAssessment(groupId, each));
    if (changed.length > 0) onViewChange();
    return new Map(assessments);
  }

  async #lagTimes(groupIds: readonly string[], findsTransactions: boolean): Promise<readonly GroupLagTimes[]> {
    const { clock, view } = this.#options;
    await this.#refreshShareOffsets(view.groupViews(groupIds));
    const groups = view.groupViews(groupIds);
    const lagging = groups.flatMap(({ partitions }) => partitions.filter(({ lag }) => (lag ?? 0) > 0));
    const [retentions] = await Promise.all([
      this.#retentions.fetch(new Set(lagging.map(({ topic }) => topic))),
      this.#oldestUnreadRecords.lookUp(lagging),
    ]);
    const unreadOf = (partition: GroupPartitionView) => this.#oldestUnreadRecords.get(partition);
    const holds = findsTransactions ? await this.#holds.confirm(groups) : undefined;
    const assessments = this.#reassess(groupIds);
    return groups.map((group) =>
      buildLagTimes(
        {
          ...group,
          ...assessments.get(group.groupId),
          ...(holds?.has(group.groupId) === true && { diagnosis: holds.get(group.groupId) }),
        },
        { oldestUnreadRecord: unreadOf, retentions, wallMs: clock.wallMs() },
      ),
    );
  }

  /**
   * Fetches the offsets of a local cluster's share groups, which broker telemetry does not include. External clusters
   * are skipped, because their regular poll already fetches these offsets.
   */
  async #refreshShareOffsets(groups: readonly GroupView[]): Promise<void> {
    const { client, view, onViewChange } = this.#options;
    const shareGroups = groups.filter(({ protocolType }) => protocolType === 'share');
    if (view.facts.external !== null || shareGroups.length === 0) return;
    await Promise.all(
      [...Map.groupBy(shareGroups, ({ coordinator }) => coordinator)].map(async ([coordinator, coordinatorGroups]) => {
        const groupIds = coordinatorGroups.map(({ groupId }) => groupId);
        const fetch = async () => {
          if (!client.nodeIds.includes(coordinator)) await client.refresh([]);
          return fetchShareOffsets(client, coordinator, groupIds);
        };
        // If the fetch fails, clear the share groups' offsets, so that their lag is shown as unknown.
        const fetched = await fetch().catch(() => null);
        const changed = groupIds.filter((id) => view.setShareOffsets(id, fetched?.get(id)?.offsets ?? []));
        if (changed.length > 0 && !this.#isStopped) onViewChange();
      }),
    );
  }
}

/** Whether records have waited for a member without a commit, or a member has yet to commit in a partition with records. */
function mayBeHeld({ members, partitions }: GroupView, { progress }: MonitoredGroup): boolean {
  if (members.length === 0) return false;
  return (
    progress.waitingPartitions.length > 0 ||
    partitions.some((each) => each.memberId !== null && each.committedOffset === null && hasUnknownLag(each))
  );
}

function buildAlert(group: GroupView, status: GroupAlert['status']): GroupAlert {
  const { groupId, totalLag } = group;
  const [cause, lag] = [explainGroupStatus(group) ?? '', sumKnownLag(group)];
  const bound = totalLag === null ? 'at least ' : '';
  const lagText = lag === null || (lag === 0 && totalLag === null) ? 'unknown' : bound + lag.toLocaleString('en-US');
  const body = `${cause} The lag is ${lagText}.`;
  return { groupId, status, title: `Group ${groupId} has ${status}`, body };
}

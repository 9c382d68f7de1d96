// Finds a topic's producers and consumer groups for the cluster diagram. They come either from the cluster's reported
// state or from a drill's client metrics. A drill is a scripted failure scenario.

import { listServiceWrites, nameWriter } from '../../../../main/contract/service-views.ts';
import { findGroupExitMs } from '../../../../main/cluster/common/group-services.ts';
import { describeMemberCount, explainGroupStatus } from '../../../../main/cluster/common/group-status-words.ts';
import type { ClientTimelineEvent, DrillSample, ProducerVerdict } from '../../../../main/contract/drill-views.ts';
import type { GroupView, ProducerView } from '../../../../main/contract/views.ts';
import { exactly, sumIntervals } from '../../../../main/core/interval.ts';
import { pauseMsMin } from '../../../../main/core/clients/pauses.ts';
import { type BandwidthUsageByBroker, computeLinkLoads } from '../../../../main/results/timeline/link-load.ts';
import { findRecentEffects } from '../../../../main/results/words/recent-effects.ts';
import { findGroupConcern, isGroupInUse } from '../../../../main/contract/ranking.ts';
import { writeRateOf } from '../../../state/activity.ts';
import type { ClusterModel } from '../../../state/cluster-model.ts';
import { plural } from '../../../text/format.ts';
import { compareNames } from '../../../text/name-order.ts';
import {
  isServing,
  type StageClientEvent,
  type StageConsumerGroup,
  type StageGroupMember,
  type StageInput,
  type StageProducer,
} from '../model/stage-state.ts';
import { isRebalancing } from '../../../../main/contract/group-status.ts';
import { aliasOf, isDemoMember } from '../../../../main/contract/ownership.ts';
import { findProducerTargets } from './producer-targets.ts';
import { isLossOfPredecessor } from '../../../../main/results/history/live-history.ts';
import { observeWrites } from '../../../../main/results/history/observe-writes.ts';
import { findHarmSoFar } from '../../../../main/results/timeline/replayed-harms.ts';

type GroupSample = Pick<ClusterModel, 'groups' | 'facts'>;
type Clients = Pick<StageInput, 'producers' | 'groups' | 'bandwidthShares'>;

/** A drill's rates are averaged over this many samples. */
const averagedSamples = 4;
/** Up to this rate, a sample holds so few records that the rate is averaged over a second instead. */
const slowPerSecondMax = 30;
const samplesPerSecond = 10;
/**
 * The time window for deriving a group's consumption rate from its committed offsets. It must be longer than the
 * default commit interval of 5 s.
 */
export const consumptionRateWindowMs = 10_000;
/** Caches the bandwidth use of each run, because a replay needs it for every frame. */
const linkLoads = new WeakMap<readonly DrillSample[], readonly BandwidthUsageByBroker[]>();

export function addMonotonicTimesToClientEvents(
  marks: readonly ClientTimelineEvent[],
  originMs: number,
): readonly StageClientEvent[] {
  return marks.map((mark) => ({ ...mark, monotonicMs: originMs + mark.atMs }));
}

export type FindDrillClientsOptions = {
  readonly cluster: ClusterModel;
  readonly topic: string;
  readonly samples: readonly DrillSample[];
  readonly marks: readonly Pick<ClientTimelineEvent, 'client' | 'kind' | 'atMs'>[];
  readonly atMs: number;
  /**
   * Returns a producer's acks setting and its number of lost records. Set only when replaying a finished drill (a
   * scripted failure scenario).
   */
  readonly verdictOf?: (name: string) => { acks: ProducerVerdict['acks']; lost: number | null } | undefined;
};

export function findDrillClients({
  cluster,
  topic,
  samples,
  marks,
  atMs,
  verdictOf,
}: FindDrillClientsOptions): Clients {
  const end = samples.findLastIndex((sample) => sample.atMs <= atMs) + 1;
  const recent = samples.slice(Math.max(0, end - samplesPerSecond), end);
  const upcoming = samples.slice(Math.max(0, end - 1), end + samplesPerSecond);
  const latest = recent.at(-1);
  const sampledMs = latest?.atMs ?? atMs;
  // A watch takes fewer samples than a drill, so a longer average would hide its pauses.
  const isSampledOften = sampledMs - (recent[0]?.atMs ?? 0) < 2000;
  /**
   * Averages the recent rates, but returns 0 if the last two samples of a fast client are both 0, so that a pause is
   * visible immediately.
   */
  const average = (rateOf: (sample: DrillSample) => number | undefined): number => {
    const rates = recent.flatMap((sample) => rateOf(sample) ?? []);
    const isSlow = isSampledOften && rates.every((rate) => rate <= slowPerSecondMax);
    if (!isSlow && rates.slice(-2).every((rate) => rate === 0)) return 0;
    const averaged = isSlow ? rates : rates.slice(-averagedSamples);
    return averaged.reduce((sum, rate) => sum + rate, 0) / averaged.length;
  };
  const producers = Object.entries(latest?.producers ?? {})
    .filter(([, sample]) => (sample.topic ?? topic) === topic)
    .map(([name, sample]): StageProducer => {
      const verdict = verdictOf?.(name);
      const lost = verdict?.lost ?? null;
      const acks = sample.acks ?? verdict?.acks;
      const wasStalled = sample.unansweredMs >= pauseMsMin;
      // Whether the producer has recovered since the last sample. If so, its stall is over, but its new rate is not
      // known yet.
      const hasResumed = marks.some(
        (mark) => mark.client === name && mark.kind === 'recovered' && mark.atMs >= sampledMs && mark.atMs <= atMs,
      );
      const stalledRate = hasResumed ? null : 0;
      // A producer that is paused on one partition may still write to others, with empty samples in between.
      const sincePause = recent.filter((each) => each.atMs >= sampledMs - sample.unansweredMs + pauseMsMin);
      const isSilent = sincePause.every((each) => each.producers[name]?.acknowledgedPerSecond === 0);
      // A producer that has only just started has no rate yet.
      const rate =
        sample.acknowledged + sample.failed === 0
          ? null
          : average((each) => each.producers[name]?.acknowledgedPerSecond);
      return {
        name,
        detail: acks === undefined ? '' : `acks=${acks}`,
        perSecond: wasStalled && isSilent ? stalledRate : rate,
        backlog: sample.pending ?? null,
        lost: lost === null ? null : exactly(lost),
        // The samples show a write to a replaced leader only a moment after the election.
        staleLeaders: upcoming.flatMap((each) => each.producers[name]?.staleLeaders ?? []),
        harm: findHarmSoFar(samples, latest, name, true),
        targets: findProducerTargets(samples, name, atMs),
      };
    });
  const groups = Object.entries(latest?.groups ?? {}).flatMap(([name, { members, lag }]): StageConsumerGroup[] => {
    const own = cluster.facts.owned?.find(({ kind, alias }) => kind === 'group' && alias === name);
    const view = findGroup(cluster, own?.name ?? name);
    if (view !== undefined && view.partitions.length > 0 && !consumesTopic(view, topic)) return [];
    const perSecond = average((each) => each.groups[name]?.consumedPerSecond);
    const isOwnGroup = own !== undefined && view !== undefined && latest?.programs === undefined;
    const detail = describeGroup(members, view?.state ?? '', isOwnGroup ? view.members.length : members);
    return [
      {
        name,
        groupId: view?.groupId ?? name,
        detail,
        perSecond,
        isEstimated: false,
        isRebalancing: isRebalancing(view?.state ?? ''),
        lag,
        harm: findHarmSoFar(samples, latest, name, false),
        members: view ? listMembers(view, cluster, topic) : [],
      },
    ];
  });
  const hasOwnProducers = samples.some((sample) => Object.keys(sample.producers).length > 0) && producers.length > 0;
  const observed = findClusterClients(cluster, null, topic);
  const otherGroups = observed.groups.filter(({ groupId }) => !groups.some((group) => group.groupId === groupId));
  return {
    producers: hasOwnProducers
      ? [
          ...producers,
          ...observed.producers.filter(
            (each) => each.observed !== undefined && !producers.some(({ name }) => name === each.name),
          ),
        ]
      : observed.producers,
    bandwidthShares: measureBandwidthShares(samples, end - 1),
    // Also show the topic's consumer groups that the drill did not measure, such as the group of a program under test.
    groups: [
      ...groups,
      ...otherGroups.map(
        (group) => describeAsCopier(group, aliasOf(cluster.facts, 'group', group.groupId), recent) ?? group,
      ),
    ],
  };
}

/** A copier commits offsets without joining its group, so the cluster reports no members for it. */
function describeAsCopier(
  group: StageConsumerGroup,
  alias: string,
  recent: readonly DrillSample[],
): StageConsumerGroup | null {
  const counts = recent.flatMap(({ atMs, copiers = {} }) => {
    const sample = copiers[alias];
    return sample === undefined ? [] : { atMs, copied: sample.copied };
  });
  const [first] = counts;
  const last = counts.at(-1);
  if (first === undefined || last === undefined) return null;
  const seconds = (last.atMs - first.atMs) / 1000;
  const perSecond = seconds > 0 ? (last.copied - first.copied) / seconds : null;
  const { observed: _observed, ...measured } = group;
  return { ...measured, alias, detail: 'copier', perSecond, isEstimated: false };
}

/** Returns the chart's values for one sample, so that the brokers, the legend and the verdict agree. */
function measureBandwidthShares(samples: readonly DrillSample[], index: number): ReadonlyMap<number, number> {
  const loads = linkLoads.get(samples) ?? computeLinkLoads(samples);
  linkLoads.set(samples, loads);
  return new Map([...(loads[index] ?? [])].map(([id, share]) => [Number(id), share]));
}

function toStageProducer(view: ProducerView, { facts }: ClusterModel): StageProducer {
  const writer = nameWriter(view);
  // An earlier loss may have been that of other settings, so the card shows only the latest result.
  const result = facts.results?.at(-1);
  const losses = (
    result === undefined || isLossOfPredecessor({ name: writer }, facts, result.claims) ? [] : result.clients
  )
    .flatMap(({ role, name, lostByTopic = [] }) => (role === 'producer' && name === writer ? lostByTopic : []))
    .flatMap(({ topic, lost }) => (topic === view.topic ? lost : []));
  const lost = sumIntervals(losses);
  return {
    name: writer || 'No client id',
    writerName: writer,
    detail: `acks=${view.acks === -1 ? 'all' : view.acks}`,
    perSecond: view.recordsPerSecond,
    backlog: null,
    lost: (lost.most ?? lost.least) === 0 ? null : lost,
    lostPeriod: 'in the last failure',
    staleLeaders: view.staleLeaders,
    recent: findRecentEffects(facts, 'producer', writer),
    observed: view,
  };
}

/**
 * Finds a topic's producers and consumer groups in the cluster model. `before` is the model from about
 * `consumptionRateWindowMs` ago, for computing consumption rates.
 */
export function findClusterClients(cluster: ClusterModel, before: ClusterModel | null, topic: string): Clients {
  const { workload } = cluster.facts;
  const hasDemo = workload.running && workload.topic === topic;
  const rates = (cluster.partitions.get(topic) ?? []).flatMap(({ messagesInPerSecond }) => messagesInPerSecond ?? []);
  const total = rates.length === 0 ? null : rates.reduce((sum, rate) => sum + rate, 0);
  const unnamed = (name: string, perSecond: number | null): StageProducer => ({
    name,
    isAggregate: true,
    detail: 'from log growth',
    perSecond,
    backlog: null,
    lost: null,
  });
  const producers: StageProducer[] = [];
  const named = listServiceWrites(cluster.facts)
    .filter((each) => each.topic === topic)
    .map((each) => toStageProducer(each, cluster));
  if (hasDemo) {
    const isPaused = observeWrites(cluster.facts).some(({ role }) => role === 'workload');
    producers.push({
      name: 'Demo',
      isDemo: true,
      detail: 'acks=all',
      perSecond: isPaused ? 0 : workload.acknowledgedPerSecond,
      backlog: Math.max(0, workload.sent - workload.acknowledged - workload.failed),
      lost: null,
    });
    // Show "Other producers" only if the topic's write rate is more than twice the built-in load generator's. The two
    // rates are sampled separately, so a smaller gap may be noise.
    const demoRate = Math.max(workload.acknowledgedPerSecond, workload.targetPerSecond);
    if (named.length === 0 && total !== null && total > 2 * demoRate)
      producers.push(unnamed('Other producers', total - demoRate));
  } else if (named.length === 0 && cluster.partitions.has(topic)) {
    // Where the brokers report their producers, a topic without producers and without growth needs no placeholder.
    if (cluster.facts.producers === undefined || (total ?? 0) > 0) producers.push(unnamed('Producers', total));
  }
  // Names are the keys of cards and links, so a client id must not collide with the workload's name.
  producers.push(
    ...named.map((each) => (each.name === producers[0]?.name ? { ...each, name: `${each.name} (client)` } : each)),
  );

  const groups = (indexGroupsByTopic(cluster).get(topic) ?? []).map((group): StageConsumerGroup => {
    // A stalled demo may still read without committing. Its rate then comes from its commits, as on other screens.
    const isDemo =
      hasDemo &&
      group.status !== 'stalled' &&
      group.members.some(({ clientId }) => isDemoMember(cluster.facts, group.groupId, clientId));
    const lags = group.partitions.filter((each) => each.topic === topic).map(({ lag }) => lag);
    return {
      name: group.groupId,
      groupId: group.groupId,
      detail: describeObservedGroup(group, cluster),
      perSecond: isDemo ? workload.consumedPerSecond : commitRate(group, cluster, before, topic),
      isEstimated: !isDemo,
      ...(!isGroupInUse(group) && { isIdle: true }),
      observed: {
        status: group.status ?? null,
        explanation: group.diagnosis?.sentence ?? explainGroupStatus(group),
        isCoordinatorOffline: isCoordinatorOffline(group, cluster),
        isLagIncomplete: (group.uncommittedPartitions ?? 0) > 0,
        memberCount: describeMemberCount(group),
        exitedMs: findGroupExitMs(group, cluster.facts.services),
        concern: findGroupConcern(group),
      },
      lag: lags.includes(null) ? null : lags.reduce<number>((sum, lag) => sum + (lag ?? 0), 0),
      members: listMembers(group, cluster, topic),
    };
  });
  return { producers, groups };
}

/** A topic can have thousands of abandoned groups, each of which is looked up in an earlier sample. */
const groupIndexes = new WeakMap<readonly GroupView[], ReadonlyMap<string, GroupView>>();

function findGroup({ groups }: GroupSample, id: string): GroupView | undefined {
  const index = groupIndexes.get(groups) ?? new Map(groups.map((group) => [group.groupId, group]));
  groupIndexes.set(groups, index);
  return index.get(id);
}

const groupsByTopic = new WeakMap<readonly GroupView[], ReadonlyMap<string, readonly GroupView[]>>();

function indexGroupsByTopic({ groups }: ClusterModel): ReadonlyMap<string, readonly GroupView[]> {
  const known = groupsByTopic.get(groups);
  if (known !== undefined) return known;
  const index = new Map<string, GroupView[]>();
  for (const group of groups) {
    for (const topic of new Set(group.partitions.map((each) => each.topic))) {
      const readers = index.get(topic) ?? [];
      readers.push(group);
      index.set(topic, readers);
    }
  }
  groupsByTopic.set(groups, index);
  return index;
}

/** Returns those of `topics` that can have a client. The others need no search for one. */
export function listTopicsWithClients(cluster: ClusterModel, topics: readonly string[]): readonly string[] {
  const { workload, producers = [] } = cluster.facts;
  const written = new Set([...producers.map(({ topic }) => topic), ...(workload.running ? [workload.topic] : [])]);
  const read = indexGroupsByTopic(cluster);
  return topics.filter((topic) => written.has(topic) || read.has(topic) || writeRateOf(cluster, topic) > 0);
}

const consumesTopic = ({ partitions }: GroupView, topic: string): boolean =>
  partitions.some((each) => each.topic === topic);

/** Lists a consumer group's members with their partitions of `topic`, preceded by the unassigned partitions, if any. */
function listMembers(group: GroupView, cluster: ClusterModel, topic: string): readonly StageGroupMember[] {
  // The members of a share group share all partitions, and clients that only commit offsets are not members.
  if (group.protocolType === 'share' || group.members.length === 0) return [];
  const owners = new Map(
    group.partitions.filter((each) => each.topic === topic).map((each) => [each.partition, each.memberId]),
  );
  const numbers = (cluster.partitions.get(topic) ?? []).map(({ partition }) => partition);
  const owned = Map.groupBy(numbers, (partition) => owners.get(partition) ?? null);
  const members = group.members
    .map(({ memberId, clientId, service }) => ({
      name: service ?? (clientId || memberId),
      partitions: owned.get(memberId) ?? [],
      ...(isDemoMember(cluster.facts, group.groupId, clientId) && { isDemo: true as const }),
    }))
    .sort((one, other) => compareNames(one.name, other.name));
  const unassigned = owned.get(null);
  return unassigned === undefined ? members : [{ name: null, partitions: unassigned }, ...members];
}

/** Only the coordinator knows the members. */
const isCoordinatorOffline = ({ coordinator }: GroupView, { brokers }: ClusterModel): boolean =>
  brokers.some((each) => each.id === coordinator && !isServing(each));

/** `listed` is the coordinator's count, which includes a crashed member until its session expires. */
export function describeGroup(members: number, state: string, listed = members): string {
  if (isRebalancing(state)) return 'rebalancing';
  return members < listed ? `${members} of ${plural(listed, 'member')} up` : plural(members, 'member');
}

function describeObservedGroup(group: GroupView, cluster: ClusterModel): string {
  if (findGroupExitMs(group, cluster.facts.services) !== null) return 'exited';
  if (isCoordinatorOffline(group, cluster)) return 'coordinator offline';
  if (group.status && group.status !== 'caught-up') return group.status.replace('-', ' ');
  if (group.areMembersHidden === true) return describeMemberCount(group);
  return describeGroup(group.members.length, group.state);
}

/** Returns the growth of a group's committed offsets in a topic, in records per second, or null if it is unknown. */
export function commitRate(
  group: GroupView,
  now: GroupSample,
  before: GroupSample | null,
  topic: string,
): number | null {
  const earlier = before === null ? undefined : findGroup(before, group.groupId);
  if (before === null || earlier === undefined) return null;
  if (hasStoppedReading(group, earlier)) return 0;
  const offsets = new Map(
    earlier.partitions.filter((each) => each.topic === topic).map((each) => [each.partition, each.committedOffset]),
  );
  // Before a group's first commit, its offsets show nothing about its reads.
  if ([...offsets.values()].every((offset) => offset === null)) return null;
  let records = 0;
  for (const { topic: name, partition, committedOffset } of group.partitions) {
    const from = name === topic ? (offsets.get(partition) ?? null) : null;
    if (from !== null && committedOffset !== null) records += Math.max(0, committedOffset - from);
  }
  const seconds = (now.facts.monotonicMs - before.facts.monotonicMs) / 1000;
  // Clients commit every 5 s by default, so a shorter period would show the records of one commit as a burst.
  return seconds >= 5 ? records / seconds : null;
}

/**
 * Whether a group has lost its last consumer, so that its earlier commits are no longer its rate. A group that was
 * already empty may still be consuming, because consumers with manual assignment commit offsets without joining it.
 */
export function hasStoppedReading({ members, trouble }: GroupView, earlier: GroupView | undefined): boolean {
  if (members.length === 0) return (earlier?.members.length ?? 0) > 0;
  // A crashed consumer remains a member until its session expires.
  const hasCrashed = trouble?.kind === 'exited' || trouble?.kind === 'disconnected';
  return hasCrashed && members.every(({ disconnectedMs }) => disconnectedMs !== undefined);
}

// The types and small helpers of the stage (the animated cluster diagram). The live view, the replay and the HTML
// report all compute a `StageState` with `buildStageState`, so they show the same picture for the
// same data.

import type { Concern } from '../../../../main/contract/ranking.ts';
import type { RecentEffects } from '../../../../main/results/words/recent-effects.ts';
import type { Interval } from '../../../../main/core/interval.ts';
import type { ClientTimelineEvent, DrillSample } from '../../../../main/contract/drill-views.ts';
import type { BrokerView, GroupStatus, JournalEvent, ProducerView } from '../../../../main/contract/views.ts';
import type { LinkEnd } from '../../../../main/core/faults/link-conditions.ts';
import type { ClusterModel } from '../../../state/cluster-model.ts';
import type { ClientHistory } from '../../../../main/contract/client-history.ts';
import type { ClientKey, ClientMoment } from '../../../../main/results/history/client-history.ts';
import type { HarmSoFar } from '../../../../main/results/timeline/replayed-harms.ts';

export type StageView = 'replicas' | 'consumers';

export type StageStatusColor = 'plain' | 'ok' | 'degraded' | 'lost' | 'frozen' | 'accent';

/** An event of a drill's client, with its time on the same clock as `StageInput.nowMs`. */
export type StageClientEvent = Pick<ClientTimelineEvent, 'client' | 'kind' | 'partition' | 'brokerId'> & {
  readonly monotonicMs: number;
  /** Whether the client was paused on the partition until this event. Only a replay knows this. */
  readonly endsPause?: boolean;
};

export type StageInput = {
  /** The latest sample of the cluster that is not newer than `nowMs`. */
  readonly cluster: ClusterModel;
  /**
   * Returns the cluster's state from about `ageMs` before the current sample was taken, or the oldest state available.
   * May return null if there is no earlier state.
   */
  earlier(ageMs: number): ClusterModel | null;
  /**
   * The cluster's events in time order. In a replay, this includes events after `nowMs`, because a later truncation
   * reveals which records have already diverged.
   */
  readonly events: readonly JournalEvent[];
  /**
   * The displayed time. A live view uses the machine's monotonic clock, and a replay counts from the start of the run.
   */
  readonly nowMs: number;
  readonly topic: string;
  /** The partition that the user chose to draw large, or null to follow the most affected one. */
  readonly chosenPartition: number | null;
  /** The partition that a replay's result is about. It counts as the most affected one throughout. */
  readonly subjectPartition?: number | null;
  /** The partitions of the client that the headline is about. The most affected partition is chosen among them. */
  readonly subjectPartitions?: readonly number[] | undefined;
  /** The topics that get columns, in their order. `topic` is added if it is missing. */
  readonly topics: readonly string[];
  /** The clients of the topics other than `topic`. */
  readonly otherClients: readonly TopicClients[];
  /** The used share of each broker's bandwidth limit, by broker id. It is measured only in drills that set a limit. */
  readonly bandwidthShares?: ReadonlyMap<number, number>;
  readonly producers: readonly StageProducer[];
  readonly groups: readonly StageConsumerGroup[];
  /** The histories of the clients, on the clock of `nowMs`. */
  readonly histories: readonly ClientHistory[];
  /** Set if a result has measured the waits and the losses, so that the stage's own observations add nothing. */
  readonly hasResult?: boolean;
  readonly marks: readonly StageClientEvent[];
  /** The last caption, which is set only at the end of a replay. */
  readonly ending?: StageCaption | undefined;
  /** A sentence about the subject of a replay's result, which is added to the caption. */
  readonly subjectNote?: StageCaption | undefined;
};

export type TopicClients = {
  readonly topic: string;
  readonly producers: readonly StageProducer[];
  readonly groups: readonly StageConsumerGroup[];
};

/** A place for the stage's frame. Without a partition, the frame follows the most affected one of the topic. */
export type StageTarget = { readonly topic: string; readonly partition: number | null };

/** Except for `harm`, these are the parts of a client's history at the displayed time. `buildStageState` adds them. */
type ClientWaits = {
  /** The running count of a drill's samples, for the captions. */
  readonly harm?: HarmSoFar | undefined;
  /** Null if nothing is in the client's way on this topic. */
  readonly wait?: ClientMoment | null;
  /** The records that were affected so far, such as "5 duplicated". */
  readonly harmLabels?: readonly string[];
  /** The partitions on which the client is paused, such as `orders-0`. Only the replay of a drill knows them. */
  readonly pausedPartitions?: readonly string[];
};

export type StageProducer = ClientWaits & {
  readonly name: string;
  /** The name of its history, if that differs. */
  readonly writerName?: string;
  /**
   * True if this entry represents all writes to the topic from unidentified producers. `name` is then a label such as
   * "Other producers".
   */
  readonly isAggregate?: true;
  readonly isDemo?: true;
  /** A short description, such as `acks=all`. */
  readonly detail: string;
  readonly perSecond: number | null;
  /** The number of sent records that have no response yet, or null if it is unknown. */
  readonly backlog: number | null;
  /** The broker to which the producer sends, by partition. Only a drill's own producers record this. */
  readonly targets?: ReadonlyMap<number, number> | undefined;
  /**
   * The number of acknowledged records that have been lost as of the displayed time. Null unless a finished drill has
   * counted them by reading the logs back, or the result of a failure reports a loss.
   */
  readonly lost: Interval | null;
  /** The period that `lost` covers in a live cluster, such as `in the last failure`. */
  readonly lostPeriod?: string;
  readonly staleLeaders?: ProducerView['staleLeaders'];
  /** The producer's figures in the latest result of a live cluster. */
  readonly recent?: RecentEffects | null;
  /** The brokers' observations of one of the user's own producers. Absent for any other producer. */
  readonly observed?: Pick<
    ProducerView,
    | 'clientId'
    | 'acks'
    | 'averagePerSecond'
    | 'failedRequests'
    | 'rejectedRecords'
    | 'unconfirmedRecords'
    | 'isFinishedCommand'
    | 'lastError'
    | 'partitions'
  >;
};

export type StageConsumerGroup = ClientWaits & {
  readonly name: string;
  readonly groupId: string;
  /** A copier's name in its drill's file. */
  readonly alias?: string;
  readonly detail: string;
  readonly perSecond: number | null;
  /** True if the rate was derived from committed offsets. */
  readonly isEstimated: boolean;
  /** True if the group has no consumer. Such groups are the first to be left out. */
  readonly isIdle?: boolean;
  /** Set while a group that a drill measures is rebalancing. */
  readonly isRebalancing?: boolean;
  /** The brokers' observations of a group that no drill measures. */
  readonly observed?: {
    readonly status: GroupStatus | null;
    readonly explanation: string | null;
    readonly isCoordinatorOffline: boolean;
    /** Whether the lag leaves out partitions in which the group has no offset. */
    readonly isLagIncomplete: boolean;
    readonly memberCount: string;
    /** The monotonic time at which its last process was found to be gone, if all are. */
    readonly exitedMs?: number | null;
    readonly concern: Concern;
  };
  readonly lag: number | null;
  readonly members: readonly StageGroupMember[];
};

/** A member and its partitions of the displayed topic. An entry with a null `name` holds the unassigned partitions. */
export type StageGroupMember = {
  readonly name: string | null;
  readonly partitions: readonly number[];
  readonly isDemo?: true;
};

export type StageReplica = {
  readonly brokerId: number;
  /** A `stale-leader` is a running former leader that has not yet learned that it was replaced. */
  readonly role: 'leader' | 'stale-leader' | 'in-sync' | 'out-of-sync';
  /** The latest leader epoch that the replica knows of. An in-sync replica is assumed to know the current epoch. */
  readonly leaderEpoch: number;
  readonly logEndOffset: number | null;
  /** The first offset at which this log differs from the leader's log, or null if it has not diverged. */
  readonly divergesAt: number | null;
  /** The replica's latest truncation, or null if it had none in the last 30 seconds. */
  readonly truncated: { readonly from: number; readonly to: number; readonly byPowerLoss?: true } | null;
};

/** The state of a replica. `losing` is an old leader that still acknowledges a producer's records. */
export type ReplicaMark =
  | 'leader'
  | 'in-sync'
  | 'copying'
  | 'out-of-sync'
  | 'old-leader'
  | 'frozen'
  | 'offline'
  | 'losing';

/** One partition, with the mark of its replica by broker id. */
export type StageColumn = {
  readonly topic: string;
  readonly partition: number;
  readonly marks: ReadonlyMap<number, ReplicaMark>;
};

export type StageTopic = { readonly topic: string; readonly columns: readonly StageColumn[] };

/** A producer or a group with one state, over all of its topics. */
export type StageCard = {
  readonly role: 'producer' | 'group';
  /** Unique within its role. A group's is its id. */
  readonly name: string;
  /** The name that the card shows, which is that of its service. */
  readonly title: string;
  /** Whether its service's processes have all exited. */
  readonly hasExited?: boolean;
  /** Identifies its history. */
  readonly client: ClientKey;
  /** The client id or group id that has a page in the app, or null if there is none. */
  readonly id: string | null;
  readonly isDemo: boolean;
  readonly topics: readonly string[];
  /** The topics and a setting, such as "to orders · acks=all". */
  readonly detail: string;
  readonly state: ClientState;
  readonly concern: Concern;
  /** The client's worst partition, or null if it has no topic. */
  readonly target: StageTarget | null;
};

export type ClientState = StageStatusLabel & {
  /** The state without its figures, by which folded cards are counted. */
  readonly word: string;
  readonly tip?: string | undefined;
  /** The number of records that the client has certainly lost, if any. */
  readonly lostCount?: number;
};

/** A controller election that is in progress or has just ended. */
export type StageElection = {
  readonly candidate: number;
  /** The other voters that granted their vote. A connected cluster reports none. */
  readonly voters: readonly number[];
  readonly isWon: boolean;
};

export type StagePartition = {
  readonly partition: number;
  /** The leader's broker id, or −1 if the partition is offline. */
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly inSyncReplicas: readonly number[];
  readonly logStartOffset: number;
  readonly highWatermark: number | null;
  readonly perSecond: number | null;
  /** `offline` includes a partition whose leader is down or frozen but has not been replaced yet. */
  readonly health: 'in-sync' | 'under-replicated' | 'below-minimum' | 'offline';
  readonly replicas: readonly StageReplica[];
};

export type StageBrokerState = {
  readonly id: number;
  readonly rack: string | null;
  readonly process: BrokerView['process'];
  readonly isFenced: boolean;
  readonly isController: boolean;
  readonly isDedicatedController: boolean;
  /** True if the links to all other brokers are cut. */
  readonly isIsolated: boolean;
  /**
   * The estimated time until the controller fences this broker for missing heartbeats. Null if the broker sends
   * heartbeats, if it is already fenced, or if no estimate is possible.
   */
  readonly session: { readonly leftMs: number; readonly timeoutMs: number } | null;
  /** A label for the broker's role in a current or recent controller election, such as "Voted for broker 2". */
  readonly vote: string | null;
  /** The same label for a wide card, if it differs. */
  readonly wideVote?: string;
  /** Labels of the broker's active faults, except for network faults that are shown on a link. */
  readonly faults: readonly StageStatusLabel[];
  /** The active faults that were injected into this broker. */
  readonly faultIds: readonly string[];
  /** The records per second that producers write to this broker's partitions of the topic. */
  readonly perSecond: number | null;
  /** The used share of the broker's bandwidth limit, or null if it is not measured. */
  readonly bandwidthShare: number | null;
  /** `leaders`, `replicas` and `outOfSync` count the broker's replicas in all partitions of the topic. */
  readonly leaders: number;
  readonly replicas: number;
  readonly outOfSync: number;
};

export type StageLink = {
  readonly key: string;
  readonly kind: 'produce' | 'replicate' | 'fetch';
  /**
   * The link connects `peer` with the broker `brokerId`. `peer` is a producer name, a group name or another broker's
   * id. Between two brokers, `peer` is the smaller id.
   */
  readonly peer: string | number;
  readonly brokerId: number;
  /**
   * `toBroker` is the records per second from `peer` to the broker. `fromBroker` is the rate in the other direction.
   */
  readonly toBroker: number;
  readonly fromBroker: number;
  /**
   * A link in use is `blocked` if one end does not respond, or if its producer is stalled and sends no records over it.
   * It is `misdirected` if its producer writes to a replaced leader, which will discard the records.
   * It is `stalled` while a fault holds back its request or response. `slow` represents any network fault other than a
   * cut. These two and `cut` take precedence over the other states.
   */
  readonly state: 'idle' | 'open' | 'blocked' | 'misdirected' | 'stalled' | 'slow' | 'cut';
  /** The name of the network fault on the link, or null if it has none. */
  readonly label: string | null;
  /** Replaces `label` beside the sign of a cut. */
  readonly shortLabel?: string | undefined;
};

export type StageStatusLabel = { readonly text: string; readonly tone: StageStatusColor };

export type StageCaption = {
  readonly text: string;
  /** The start of `text`, which leads up to its emphasized last statement. */
  readonly leadIn?: string;
  /** Set if nothing has happened, and the caption only explains the replicas. */
  readonly isIntroduction?: true;
  /** Set if the text starts with a drill's step, which would read as an instruction without a label. */
  readonly isStep?: true;
  readonly tone: StageStatusColor;
};

export type StageState = {
  readonly topic: string;
  readonly partitionCount: number;
  readonly isExternal: boolean;
  readonly controllerId: number | null;
  readonly election: StageElection | null;
  /** Sorted by rack, then by id. */
  readonly brokers: readonly StageBrokerState[];
  /** The dedicated controllers. Empty if the brokers are also the controllers. */
  readonly controllers: readonly StageBrokerState[];
  readonly topics: readonly StageTopic[];
  readonly cards: readonly StageCard[];
  /** The idle groups that get no card of their own, even if there is room. */
  readonly idleCards: readonly StageCard[];
  /** See `ClusterView.busyTopics`. */
  readonly busyTopics?: readonly string[];
  /** `partitions`, `producers` and `groups` describe `topic`, which has the framed partition. */
  readonly partitions: readonly StagePartition[];
  readonly producers: readonly StageProducer[];
  readonly groups: readonly StageConsumerGroup[];
  /** The partition whose replicas are drawn large. Null if the topic does not exist. */
  readonly focus: StagePartition | null;
  /** The links that carry the records of `focus`. */
  readonly links: readonly StageLink[];
  readonly caption: StageCaption;
};

/**
 * Whether the lost records of the framed topic are counted for a producer. That count is exact, whereas the length of a
 * log comes from its last sample, so a count of its diverged records would be slightly lower and is left out. In the
 * replay of a failure, only the card has the count, because it comes from the final result.
 */
export function showsLossCount({
  topic,
  producers,
  cards,
}: Pick<StageState, 'topic' | 'producers' | 'cards'>): boolean {
  return (
    producers.some(({ lost }) => (lost?.least ?? 0) > 0) ||
    cards.some(({ state, topics }) => state.lostCount !== undefined && topics.includes(topic))
  );
}

/** Whether a sample shows that none of a drill's clients reads. */
export function hasOnlyProducers(sample: DrillSample | undefined): boolean {
  return sample !== undefined && Object.keys({ ...sample.groups, ...sample.copiers, ...sample.programs }).length === 0;
}

export function isServing({ process }: Pick<StageBrokerState, 'process'>): boolean {
  return process === 'running' || process === 'stopping';
}

export function isDown({ process }: Pick<StageBrokerState, 'process'>): boolean {
  return process !== 'paused' && process !== 'starting' && !isServing({ process });
}

/** Returns the link's peer in the form that network faults use: a broker id, or `clients`. */
export function peerToLinkEnd({ peer }: Pick<StageLink, 'peer'>): LinkEnd {
  return typeof peer === 'number' ? peer : 'clients';
}

/** Returns the diagram's height in pixels on a scrolling page, where it cannot simply fill the window. */
export function preferredStageHeight(brokerCount: number): number {
  return Math.max(200, Math.min(brokerCount, 3) * 100 + Math.max(0, brokerCount - 3) * 30 + 44);
}

/** No record is acknowledged with acks=0. */
export const nameLostRecord = (producers: readonly StageProducer[]): string =>
  producers.some(({ lost, observed }) => lost !== null && lost.most !== 0 && observed?.acks === 0)
    ? 'record'
    : 'acknowledged record';

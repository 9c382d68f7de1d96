// The input and output of the stage's model. `buildStage` turns one into the other without side effects, so the live
// view, a running drill, the replay and the HTML report all show the same picture for the same data.

import type { ClientTimelineEvent } from '../../../main/contract/drill-views.ts';
import type { BrokerView, JournalEvent } from '../../../main/contract/views.ts';
import type { LinkEnd } from '../../../main/core/link-conditions.ts';
import type { ClusterModel } from '../../state/cluster-model.ts';

export type StageTone = 'plain' | 'ok' | 'degraded' | 'lost' | 'frozen' | 'accent';

/** A client event on the machine's monotonic clock. */
export type StageClientEvent = Pick<ClientTimelineEvent, 'client' | 'kind' | 'partition'> & {
  readonly monotonicMs: number;
};

export type StageInput = {
  /** The latest sample of the cluster that is not newer than `nowMs`. */
  readonly cluster: ClusterModel;
  /** Returns the sample from about `ageMs` before `cluster`, for rates. Null if there is none. */
  earlier(ageMs: number): ClusterModel | null;
  /** The journal in time order. In a replay it continues after `nowMs`. */
  readonly events: readonly JournalEvent[];
  /** On the machine's monotonic clock. */
  readonly nowMs: number;
  readonly topic: string;
  /**
   * The first partition whose replica logs are drawn. Links and broker totals still cover all partitions of the topic.
   */
  readonly first: number;
  readonly producers: readonly StageProducer[];
  readonly groups: readonly StageGroup[];
  readonly marks: readonly StageClientEvent[];
  /** True at the end of a replay. */
  readonly isOver: boolean;
};

export type StageProducer = {
  readonly name: string;
  /** Set if the entry represents all unidentified producers. Its name is then a label such as "Other producers". */
  readonly isAggregate?: true;
  /** A short description, such as `acks=all`. */
  readonly detail: string;
  readonly perSecond: number | null;
  /** Records that were sent and have no response yet. Null if unknown. */
  readonly backlog: number | null;
  /** How long writes have been stalled, or 0 if they are acknowledged promptly. */
  readonly stalledMs: number;
  /** Acknowledged records that are lost. Only a finished drill has read the logs back, so it is null otherwise. */
  readonly lost: number | null;
};

export type StageGroup = {
  readonly name: string;
  readonly groupId: string;
  readonly detail: string;
  readonly perSecond: number | null;
  /** True if the rate was derived from committed offsets. */
  readonly isEstimated: boolean;
  readonly lag: number | null;
};

export type StageReplica = {
  readonly brokerId: number;
  /** A `stale-leader` was replaced, but is running and has not learned of it yet. */
  readonly role: 'leader' | 'stale-leader' | 'in-sync' | 'out-of-sync';
  /** The latest leader epoch that the replica knows of. */
  readonly leaderEpoch: number;
  readonly logEndOffset: number | null;
  /** The offset from which this log has records that the leader's log does not. Null if there are none. */
  readonly divergesAt: number | null;
  /** The replica's latest truncation, while it is recent. */
  readonly truncated: { readonly from: number; readonly to: number } | null;
};

export type StagePartition = {
  readonly partition: number;
  /** −1 if the partition is offline. */
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly inSyncReplicas: readonly number[];
  readonly logStartOffset: number;
  readonly highWatermark: number | null;
  readonly replicas: readonly StageReplica[];
};

export type StageBroker = {
  readonly id: number;
  readonly rack: string | null;
  readonly process: BrokerView['process'];
  readonly isFenced: boolean;
  readonly isController: boolean;
  /** True if the links to all other brokers are cut. */
  readonly isIsolated: boolean;
  /** The estimated time left in the broker's controller session, if its heartbeats have stopped. */
  readonly session: { readonly leftMs: number; readonly timeoutMs: number } | null;
  /** The broker's part in a current or recent controller election. */
  readonly vote: string | null;
  /** Disk, clock and message faults. Network faults are shown on the links. */
  readonly faults: readonly string[];
  /** Counts over all partitions of the topic. */
  readonly leaders: number;
  readonly replicas: number;
  readonly outOfSync: number;
};

export type StageLink = {
  readonly key: string;
  readonly kind: 'produce' | 'replicate' | 'fetch';
  /** The link's other end: a producer name, a group name or, for a link between two brokers, the lower broker id. */
  readonly peer: string | number;
  readonly brokerId: number;
  /** Records per second from `peer` to the broker, and from the broker to `peer`. */
  readonly toBroker: number;
  readonly fromBroker: number;
  /** A `blocked` link should carry records, but one of its ends does not respond. */
  readonly state: 'idle' | 'open' | 'blocked' | 'slow' | 'cut';
  /** The fault on the link, or the vote that crossed it. */
  readonly label: string | null;
};

export type StageCaption = { readonly text: string; readonly tone: StageTone };

export type StageState = {
  readonly topic: string;
  readonly partitionCount: number;
  readonly isExternal: boolean;
  readonly controllerId: number | null;
  /** Sorted by rack, then by id. */
  readonly brokers: readonly StageBroker[];
  readonly partitions: readonly StagePartition[];
  readonly producers: readonly StageProducer[];
  readonly groups: readonly StageGroup[];
  readonly links: readonly StageLink[];
  readonly caption: StageCaption;
};

/** Whether the process serves requests. */
export function isServing({ process }: Pick<StageBroker, 'process'>): boolean {
  return process === 'running' || process === 'stopping';
}

export function isDown({ process }: Pick<StageBroker, 'process'>): boolean {
  return process !== 'paused' && process !== 'starting' && !isServing({ process });
}

/** Returns the link's peer in the form that network faults use: a broker id, or `clients`. */
export function faultPeerOf({ peer }: Pick<StageLink, 'peer'>): LinkEnd {
  return typeof peer === 'number' ? peer : 'clients';
}

/** The maximum number of partitions whose replica logs are drawn at the same time. */
export const stripsMax = 6;

/** The preferred height of a stage that is part of a scrolling page. */
export function preferredHeight(brokerCount: number, partitionCount: number): number {
  const perBroker = partitionCount > 2 ? 124 : 106;
  return Math.max(200, Math.min(brokerCount * perBroker + 26, Math.max(400, brokerCount * 40 + 50)));
}

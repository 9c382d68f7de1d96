// Pure decision function for AlterPartition, in which a leader proposes a new ISR. The leader's epochs must be current,
// and every member of the new ISR must be an active broker.

import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { AlterPartitionRequest, AlterPartitionResponse } from '../../wire/protocol/messages/alter-partition.ts';
import type { MetadataRecord } from '../../wire/protocol/messages/metadata-records.ts';
import {
  unchangedLeaderId,
  applyPartitionChangeRecord,
  type PartitionRegistration,
  type TopicImage,
} from '../metadata/topics-image.ts';
import { checkBrokerEpoch } from './cluster-control.ts';
import type { ControllerDecisionContext, ControllerResult } from './decision.ts';
import { basePartitionChangeOptions, readTopicElectionConfig, type TopicElectionConfig } from './leadership-control.ts';
import { buildPartitionChangeRecord } from './partition-change.ts';

type RequestedPartition = AlterPartitionRequest['topics'][number]['partitions'][number];
type PartitionResult = AlterPartitionResponse['topics'][number]['partitions'][number];

export function alterPartition(
  view: ControllerDecisionContext,
  request: AlterPartitionRequest,
  apiVersion: number,
): ControllerResult<AlterPartitionResponse> {
  checkBrokerEpoch(view, request.brokerId, request.brokerEpoch);
  const records: MetadataRecord[] = [];
  const topics = request.topics.map(({ topicId, partitions }) => {
    const topic = view.image.topics.byId.get(topicId);
    const rules = topic === undefined ? null : readTopicElectionConfig(view, topic);
    const results = partitions.map((requested) => {
      if (topic === undefined || rules === null)
        return failedPartition(requested.partitionIndex, ErrorCode.UNKNOWN_TOPIC_ID);
      const withEpochs =
        apiVersion >= 3 ? requested : { ...requested, newIsrWithEpochs: withoutEpochs(requested.newIsr) };
      return alterPartitionIsr(view, request.brokerId, { topic, rules }, withEpochs, records);
    });
    return { topicId, partitions: results };
  });
  return { records, response: { throttleTimeMs: 0, errorCode: ErrorCode.NONE, topics } };
}

function withoutEpochs(ids: readonly number[]): RequestedPartition['newIsrWithEpochs'] {
  return ids.map((brokerId) => ({ brokerId, brokerEpoch: -1 }));
}

function failedPartition(partitionIndex: number, errorCode: number): PartitionResult {
  return { partitionIndex, errorCode, leaderId: 0, leaderEpoch: 0, isr: [], leaderRecoveryState: 0, partitionEpoch: 0 };
}

function alterPartitionIsr(
  view: ControllerDecisionContext,
  brokerId: number,
  { topic, rules }: { readonly topic: TopicImage; readonly rules: TopicElectionConfig },
  requested: RequestedPartition,
  records: MetadataRecord[],
): PartitionResult {
  const { partitionIndex } = requested;
  const partition = topic.partitions.get(partitionIndex);
  if (partition === undefined) return failedPartition(partitionIndex, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
  const error = validateIsrChange(view, brokerId, partition, requested);
  if (error !== ErrorCode.NONE) return failedPartition(partitionIndex, error);
  // Use Object.assign because it is faster here than an object spread, and a request can have a thousand partitions.
  const record = buildPartitionChangeRecord(
    Object.assign(basePartitionChangeOptions(view, topic, partitionIndex, partition, rules.minInSyncReplicas), {
      election: rules.election,
      inSyncReplicas: requested.newIsrWithEpochs.map((member) => member.brokerId),
      recoveryState: requested.leaderRecoveryState === 1 ? 1 : 0,
    } as const),
  );
  let after = partition;
  if (record !== null && record.name === 'PartitionChangeRecord') {
    records.push(record);
    after = applyPartitionChangeRecord(partition, record.value);
    const { leader } = record.value;
    // If the change moved leadership away, typically by completing a reassignment, return NEW_LEADER_ELECTED. The
    // former leader then waits for new metadata.
    if (leader !== unchangedLeaderId && leader !== brokerId)
      return failedPartition(partitionIndex, ErrorCode.NEW_LEADER_ELECTED);
  }
  return {
    partitionIndex,
    errorCode: ErrorCode.NONE,
    leaderId: after.leader,
    leaderEpoch: after.leaderEpoch,
    isr: after.inSyncReplicas,
    leaderRecoveryState: after.leaderRecoveryState,
    partitionEpoch: after.partitionEpoch,
  };
}

function validateIsrChange(
  view: ControllerDecisionContext,
  brokerId: number,
  partition: PartitionRegistration,
  requested: RequestedPartition,
): number {
  // If the leader has a newer epoch than this controller knows, this controller is probably no longer active.
  if (requested.leaderEpoch > partition.leaderEpoch) return ErrorCode.NOT_CONTROLLER;
  if (requested.partitionEpoch > partition.partitionEpoch) return ErrorCode.NOT_CONTROLLER;
  if (requested.leaderEpoch < partition.leaderEpoch) return ErrorCode.FENCED_LEADER_EPOCH;
  if (brokerId !== partition.leader) return ErrorCode.INVALID_REQUEST;
  if (requested.partitionEpoch < partition.partitionEpoch) return ErrorCode.INVALID_UPDATE_VERSION;
  const newIsr = requested.newIsrWithEpochs.map((member) => member.brokerId);
  const isSubset = newIsr.every((id) => partition.replicas.includes(id)) && new Set(newIsr).size === newIsr.length;
  if (!isSubset || newIsr.length === 0 || !newIsr.includes(partition.leader)) return ErrorCode.INVALID_REQUEST;
  const isRecovering = requested.leaderRecoveryState === 1;
  if (isRecovering && (newIsr.length > 1 || partition.leaderRecoveryState === 0)) return ErrorCode.INVALID_REQUEST;
  return requested.newIsrWithEpochs.every((member) => isEligible(view, member))
    ? ErrorCode.NONE
    : ErrorCode.INELIGIBLE_REPLICA;
}

function isEligible(
  view: ControllerDecisionContext,
  member: { readonly brokerId: number; readonly brokerEpoch: number },
): boolean {
  const broker = view.image.cluster.brokers.get(member.brokerId);
  if (broker === undefined || broker.isFenced || broker.inControlledShutdown) return false;
  // Reject a replica whose broker epoch is outdated: its broker has restarted since the leader saw it catch up, and may
  // have lost data. Epoch -1 means unknown and is accepted.
  return member.brokerEpoch === -1 || member.brokerEpoch === broker.epoch;
}

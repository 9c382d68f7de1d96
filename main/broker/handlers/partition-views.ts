// Builds the broker and partition entries that Metadata and DescribeTopicPartitions return from the metadata image.

import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import {
  replicaDirectoryId,
  unassignedDirectoryId,
  isDirectoryOnline,
  noLeader,
  type PartitionRegistration,
} from '../metadata/topics-image.ts';

export type BrokerMetadataEntry = {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
};

/** Returns the unfenced brokers that have the given listener. */
export function listUnfencedBrokers(image: MetadataImage, listenerName: string): BrokerMetadataEntry[] {
  const nodes: BrokerMetadataEntry[] = [];
  for (const broker of image.cluster.brokers.values()) {
    const endpoint = broker.endpoints.find((each) => each.name === listenerName);
    if (broker.isFenced || endpoint === undefined) continue;
    nodes.push({ nodeId: broker.id, host: endpoint.host, port: endpoint.port, rack: broker.rack });
  }
  return nodes;
}

function isAlive(image: MetadataImage, listenerName: string, brokerId: number): boolean {
  const broker = image.cluster.brokers.get(brokerId);
  return broker !== undefined && !broker.isFenced && broker.endpoints.some((each) => each.name === listenerName);
}

function isOffline(image: MetadataImage, listenerName: string, partition: PartitionRegistration, id: number): boolean {
  if (!isAlive(image, listenerName, id)) return true;
  const broker = image.cluster.brokers.get(id);
  return !isDirectoryOnline(replicaDirectoryId(partition, id) ?? unassignedDirectoryId, broker?.directories ?? []);
}

export type PartitionMetadataEntry = {
  readonly errorCode: number;
  readonly partitionIndex: number;
  readonly leaderId: number;
  readonly leaderEpoch: number;
  readonly replicaNodes: readonly number[];
  readonly isrNodes: readonly number[];
  readonly offlineReplicas: readonly number[];
};

export type PartitionMetadataOptions = {
  readonly listenerName: string;
  /** Whether to omit unavailable replicas and report REPLICA_NOT_AVAILABLE, as Metadata version 0 does. */
  readonly hidesUnavailable: boolean;
  /** Whether the client understands LISTENER_NOT_FOUND, which Metadata supports from version 6 on. */
  readonly knowsListenerError: boolean;
};

export function buildPartitionMetadata(
  image: MetadataImage,
  partitionIndex: number,
  partition: PartitionRegistration,
  { listenerName, hidesUnavailable, knowsListenerError }: PartitionMetadataOptions,
): PartitionMetadataEntry {
  const shown = (ids: readonly number[]): readonly number[] =>
    hidesUnavailable ? ids.filter((id) => isAlive(image, listenerName, id)) : ids;
  const replicaNodes = shown(partition.replicas);
  const isrNodes = shown(partition.inSyncReplicas);
  const offlineReplicas = partition.replicas.filter((id) => isOffline(image, listenerName, partition, id));
  const { leader, leaderEpoch } = partition;
  const leaderId = isAlive(image, listenerName, leader) ? leader : noLeader;
  const hasAllReplicas =
    replicaNodes.length === partition.replicas.length && isrNodes.length === partition.inSyncReplicas.length;
  let errorCode: number = hasAllReplicas ? ErrorCode.NONE : ErrorCode.REPLICA_NOT_AVAILABLE;
  if (leaderId === noLeader) {
    const isKnown = knowsListenerError && image.cluster.brokers.has(leader);
    errorCode = isKnown ? ErrorCode.LISTENER_NOT_FOUND : ErrorCode.LEADER_NOT_AVAILABLE;
  }
  return { errorCode, partitionIndex, leaderId, leaderEpoch, replicaNodes, isrNodes, offlineReplicas };
}

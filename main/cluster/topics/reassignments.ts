// Starts, cancels and lists partition reassignments (KIP-455).

import { alterPartitionReassignmentsApi } from '../../wire/protocol/messages/alter-partition-reassignments.ts';
import {
  listPartitionReassignmentsApi,
  type ListPartitionReassignmentsResponse,
} from '../../wire/protocol/messages/list-partition-reassignments.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { requireOk } from '../cluster-error.ts';

const timeoutMs = 10_000;

export type ReassignmentTarget = {
  readonly topic: string;
  readonly partition: number;
  /** The target replicas, preferred leader first. Null cancels the reassignment in progress. */
  readonly replicas: readonly number[] | null;
};

export type ReassignmentResult = {
  readonly topic: string;
  readonly partition: number;
  readonly errorCode: number;
  readonly errorMessage: string | null;
};

/**
 * Sends AlterPartitionReassignments and returns one result per partition. Throws ClusterError if the whole request is
 * rejected.
 */
export async function alterReassignments(
  client: ClusterClient,
  wanted: readonly ReassignmentTarget[],
  { allowReplicationFactorChange = true } = {},
): Promise<readonly ReassignmentResult[]> {
  const topics = [...Map.groupBy(wanted, ({ topic }) => topic)].map(([name, partitions]) => ({
    name,
    partitions: partitions.map(({ partition, replicas }) => ({
      partitionIndex: partition,
      replicas: replicas === null ? null : [...replicas],
    })),
  }));
  const body = { timeoutMs, allowReplicationFactorChange, topics };
  const response = await client.sendToController(alterPartitionReassignmentsApi, body, timeoutMs);
  requireOk(response.errorCode, response.errorMessage);
  return response.responses.flatMap(({ name, partitions }) =>
    partitions.map(({ partitionIndex, errorCode, errorMessage }) => ({
      topic: name,
      partition: partitionIndex,
      errorCode,
      errorMessage,
    })),
  );
}

/** Lists the reassignments of the given partitions, or of all topics if `topics` is null. Throws ClusterError. */
export async function listReassignments(
  client: ClusterClient,
  topics: readonly { readonly name: string; readonly partitionIndexes: number[] }[] | null,
): Promise<ListPartitionReassignmentsResponse['topics']> {
  const body = { timeoutMs, topics: topics === null ? null : [...topics] };
  const response = await client.sendToController(listPartitionReassignmentsApi, body, timeoutMs);
  requireOk(response.errorCode, response.errorMessage);
  return response.topics;
}

// Splits a Produce request by partition. Each partition gets either the records to append or the error that prevents
// the append.

import { assert } from '../../core/assert.ts';
import { toTopicId, zeroTopicId } from '../../core/ids.ts';
import type { RequestContext } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { ProduceRequest } from '../../wire/protocol/messages/produce.ts';
import { RecordsError } from '../../wire/records/errors.ts';
import { RecordBatch, recordBatchOverheadBytes, sizeOfCompleteBatch } from '../../wire/records/record-batch.ts';
import { checkProduceRecords } from '../../wire/records/validation.ts';
import { isInternalTopic } from '../../core/partitions/internal-topics.ts';
import { failedAppendOutcome, type AppendOutcome, type PartitionAppendRequest } from '../replication/appends.ts';
import type { Partition } from '../replication/partition.ts';
import type { ReplicaManager } from '../replication/replica-manager.ts';

/** The only client id that Kafka allows to write to internal topics. */
const adminClientId = '__admin_client';

/**
 * One partition of a Produce request. If `target` is null, nothing is appended and `outcome` already holds the error.
 */
export type ProducePartitionEntry = {
  readonly index: number;
  target: PartitionAppendRequest | null;
  outcome: AppendOutcome;
};

export type ProduceTopicEntry = {
  readonly name: string;
  readonly topicId: string;
  readonly parts: ProducePartitionEntry[];
};

export function splitProduceRequest(
  replicas: ReplicaManager,
  context: RequestContext,
  request: ProduceRequest,
): ProduceTopicEntry[] {
  const refusal = requestError(request);
  const topics: ProduceTopicEntry[] = [];
  for (const { name, topicId, partitionData } of request.topicData) {
    // As in Kafka, omit a topic without partitions from the response.
    if (partitionData.length === 0) continue;
    const parts: ProducePartitionEntry[] = [];
    topics.push({ name, topicId, parts });
    for (const { index, records } of partitionData) {
      if (refusal !== null) {
        parts.push({ index, target: null, outcome: failedAppendOutcome(refusal.errorCode, refusal.errorMessage) });
        continue;
      }
      const found = findPartition(replicas, context, name, topicId, index);
      const error =
        typeof found === 'number'
          ? found
          : (checkProduceRecords(records, context.apiVersion)?.errorCode ?? acksError(request.acks));
      if (error !== null || typeof found === 'number') {
        parts.push({ index, target: null, outcome: failedAppendOutcome(error ?? ErrorCode.UNKNOWN_SERVER_ERROR) });
      } else {
        assert(records !== null, 'validated records must not be null');
        parts.push({
          index,
          target: { partition: found, records },
          outcome: failedAppendOutcome(ErrorCode.UNKNOWN_SERVER_ERROR),
        });
      }
    }
  }
  return topics;
}

type RequestError = { readonly errorCode: number; readonly errorMessage: string | null };

/** Returns an error that fails every partition of the request, or null if there is none. */
function requestError(request: ProduceRequest): RequestError | null {
  for (const topic of request.topicData) {
    for (const { records } of topic.partitionData) {
      if (records === null) continue;
      const corruption = firstBatchError(records);
      if (corruption !== null) return corruption;
      if (records.length < recordBatchOverheadBytes) continue;
      const batch = new RecordBatch(records);
      if (batch.magic < 2 || !batch.isTransactional) continue;
      // Like Kafka, reject a transactional batch without a transactional id as an authorization failure.
      if (request.transactionalId === null) {
        return { errorCode: ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED, errorMessage: null };
      }
    }
  }
  return null;
}

/**
 * Returns INVALID_REQUIRED_ACKS unless `acks` is -1, 0 or 1. The caller checks this last, because errors in the
 * partition or the records take precedence.
 */
function acksError(acks: number): number | null {
  return acks === -1 || acks === 0 || acks === 1 ? null : ErrorCode.INVALID_REQUIRED_ACKS;
}

/**
 * Returns an error if the first batch has an invalid length or magic byte. As in Kafka, this error fails every
 * partition of the request, not only the one with the malformed batch.
 */
function firstBatchError(records: Buffer): RequestError | null {
  try {
    sizeOfCompleteBatch(records, 0);
    return null;
  } catch (error) {
    if (!(error instanceof RecordsError)) throw error;
    return { errorCode: error.errorCode, errorMessage: error.message };
  }
}

function findPartition(
  replicas: ReplicaManager,
  context: RequestContext,
  name: string,
  topicId: string,
  index: number,
): Partition | number {
  if (context.apiVersion >= 13 && topicId === zeroTopicId) return ErrorCode.UNKNOWN_TOPIC_ID;
  const found =
    context.apiVersion >= 13 ? replicas.find(toTopicId(topicId), '', index) : replicas.findByName(name, index);
  if (typeof found === 'number') return found;
  if (context.clientId !== adminClientId && isInternalTopic(found.topic)) return ErrorCode.INVALID_TOPIC_EXCEPTION;
  return found;
}

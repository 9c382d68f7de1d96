// DescribeProducers, version 0 (KIP-664). Lists the producers in a replica's producer state. Followers respond too,
// because `kafka-transactions find-hanging --broker-id` queries every partition that one broker hosts.

import type { Handler } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type {
  DescribeProducersRequest,
  DescribeProducersResponse,
} from '../../wire/protocol/messages/describe-producers.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { findTopicNameError } from '../controller/topic-names.ts';
import { unknownTopicError } from '../metadata/unknown-topic.ts';
import type { ReplicaManager } from '../replication/replica-manager.ts';

export type DescribeProducersDependencies = {
  readonly replicas: ReplicaManager;
  readonly hasTopic: (name: string) => boolean;
};

export function createDescribeProducersHandler(
  dependencies: DescribeProducersDependencies,
): Handler<DescribeProducersRequest, Encodable<DescribeProducersResponse>> {
  const { replicas, hasTopic } = dependencies;
  return (_context, request) => ({
    topics: request.topics.map(({ name, partitionIndexes }) => ({
      name,
      partitions: partitionIndexes.map((partitionIndex) => {
        const refusal = hasTopic(name) ? null : topicError(name);
        if (refusal !== null) return { partitionIndex, ...refusal };
        const partition = replicas.findByName(name, partitionIndex);
        if (typeof partition === 'number') return { partitionIndex, errorCode: partition };
        return { partitionIndex, errorCode: ErrorCode.NONE, activeProducers: partition.log.activeProducers() };
      }),
    })),
  });
}

/**
 * Returns the error code and message for a topic that does not exist: INVALID_TOPIC_EXCEPTION if its name is invalid,
 * and otherwise UNKNOWN_TOPIC_OR_PARTITION.
 */
function topicError(name: string): { readonly errorCode: number; readonly errorMessage: string } {
  const nameError = findTopicNameError(name);
  return nameError === null
    ? unknownTopicError
    : { errorCode: ErrorCode.INVALID_TOPIC_EXCEPTION, errorMessage: nameError };
}

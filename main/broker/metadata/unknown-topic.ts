// Kafka's errors for a topic that does not exist.

import { ErrorCode } from '../../wire/protocol/errors.ts';

export const unknownTopicError = {
  errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
  errorMessage: 'This server does not host this topic-partition.',
} as const;

export const unknownTopicIdError = {
  errorCode: ErrorCode.UNKNOWN_TOPIC_ID,
  errorMessage: 'This server does not host this topic ID.',
} as const;

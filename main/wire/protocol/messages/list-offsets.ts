// The schema of the ListOffsets request and response (API key 2).

import {
  api,
  array,
  int16,
  int32,
  int64,
  int64Saturating,
  int8,
  string,
  type RequestOf,
  type ResponseOf,
} from '../schema.ts';

/**
 * Special ListOffsets timestamps that select an offset by its role instead of by time. Kafka defines further ones for
 * tiered storage.
 */
export const listOffsetsSpecialTimestamps = { latest: -1, earliest: -2, maxTimestamp: -3 } as const;

export const listOffsetsApi = api({
  key: 2,
  name: 'ListOffsets',
  versions: '1-11',
  flexible: '6+',
  listeners: ['broker'],
  request: {
    replicaId: int32('0+'),
    isolationLevel: int8('2+'),
    topics: array('0+', {
      name: string('0+'),
      partitions: array('0+', {
        partitionIndex: int32('0+'),
        currentLeaderEpoch: int32('4+', { default: -1, ignorable: true }),
        timestamp: int64Saturating('0+'),
      }),
    }),
    timeoutMs: int32('10+', { ignorable: true }),
  },
  response: {
    throttleTimeMs: int32('2+', { ignorable: true }),
    topics: array('0+', {
      name: string('0+'),
      partitions: array('0+', {
        partitionIndex: int32('0+'),
        errorCode: int16('0+'),
        timestamp: int64Saturating('1+', { default: -1 }),
        offset: int64('1+', { default: -1 }),
        leaderEpoch: int32('4+', { default: -1 }),
      }),
    }),
  },
});

export type ListOffsetsRequest = RequestOf<typeof listOffsetsApi>;
export type ListOffsetsResponse = ResponseOf<typeof listOffsetsApi>;

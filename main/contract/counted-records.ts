// The records behind a failure's counts of lost and duplicated records.

import type { RecordView } from './endpoints/records.ts';

export const countedMeasures = ['lost', 'duplicated'] as const;
export type CountedMeasure = (typeof countedMeasures)[number];

/** A run keeps the places of this many records for each topic. */
export const listedRecordsMax = 10_000;

/** A log reuses the offsets that it has discarded, but never within one leader epoch. */
export type RecordPlace = {
  readonly partition: number;
  readonly offset: number;
  readonly leaderEpoch: number;
  /** Set if the record's own epoch is unknown, and only known to be lower than `leaderEpoch`. */
  readonly isOlder?: boolean | undefined;
};

export type CountedRecord = RecordPlace & {
  readonly measure: CountedMeasure;
  /** False if only the upper bound of the count includes the record. */
  readonly isCertain: boolean;
};

export type CountedRecordView = RecordView & {
  readonly topic: string;
  readonly isCertain: boolean;
  /** The groups that are known to have received a lost record. It is empty if none has, and null if that is unknown. */
  readonly receivedBy: readonly string[] | null;
};

export type CountedRecordPage = {
  readonly records: readonly CountedRecordView[];
  /** The `skip` of the next request, or null after the last record. */
  readonly next: number | null;
  /** Why the run has no list at all. */
  readonly unavailable: 'kafka' | 'notKept' | null;
  /** The brokers whose logs still have missing records, which they will discard when they return. */
  readonly awaitedBrokerIds: readonly number[];
  /** The topics whose counted records have been deleted in whole or in part, with the topic or by DeleteRecords. */
  readonly deletedTopics: readonly string[];
};

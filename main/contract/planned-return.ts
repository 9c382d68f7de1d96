// The plan for sending a dead letter back to its original topic.

import type { Partitioner } from '../serde/records/key-placement.ts';

/**
 * The reasons to hold a dead letter back. `sent`: its record was sent back before. `newer-value`: its key has changed
 * on a compacted topic. `unchecked`: that could not be ruled out. `base64`: it holds its bytes as Base64 text.
 */
export const sendBackRisks = ['sent', 'newer-value', 'unchecked', 'base64'] as const;
export type SendBackRisk = (typeof sendBackRisks)[number];

/** One record to send back. `partition` and `offset` locate the dead letter that is copied. */
export type PlannedReturn = {
  readonly partition: number;
  readonly offset: number;
  readonly sizeBytes: number;
  readonly target: string;
  /** Null if the original partition is unknown or no longer exists. The key then chooses the partition. */
  readonly targetPartition: number | null;
  /** Set if the key chooses the partition, and the target's keys prove a partitioner. */
  readonly detected?: Partitioner | undefined;
  readonly originalOffset: number | null;
  /** The number of selected dead letters that stem from this record. */
  readonly letterCount: number;
  /** The groups that failed on the record, as far as the headers name them. */
  readonly groups: readonly string[];
  readonly error: string | null;
  readonly risks: readonly SendBackRisk[];
  readonly sentAtMs: number | null;
};

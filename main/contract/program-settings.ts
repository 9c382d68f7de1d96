// Option definitions shared by drill files and `highwater probe`. Both can run a user's Kafka program and test it under
// faults.

import * as v from 'valibot';

export const portSchema = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(65_535));

/**
 * The formats of the ids of input records:
 * - text: `record-` followed by a positive 32-bit integer
 * - uuid: a UUID
 * - integer: a positive 32-bit integer
 * - sequential: `record-00001`, `record-00002` and so on
 *
 * Only sequential ids are the same in every run.
 */
export const recordIdKinds = ['text', 'uuid', 'integer', 'sequential'] as const;
export type RecordIdKind = (typeof recordIdKinds)[number];

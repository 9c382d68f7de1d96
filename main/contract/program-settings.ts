// The choices for running a user's program that the page, the command line and drill files share.

import * as v from 'valibot';

export const portSchema = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(65_535));

/**
 * The forms of input record ids: `record-` followed by a positive 32-bit integer, a UUID, or that integer alone. These
 * differ from run to run. Sequential ids count from `record-00001` in every run.
 */
export const recordIdKinds = ['text', 'uuid', 'integer', 'sequential'] as const;
export type RecordIdKind = (typeof recordIdKinds)[number];

// The choices for running a user's program that the page, the command line and drill files share.

import * as v from 'valibot';

export const portSchema = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(65_535));

/** The forms of input record ids: `record-` followed by digits, a UUID, or a positive 32-bit integer. */
export const recordIdKinds = ['text', 'uuid', 'integer'] as const;
export type RecordIdKind = (typeof recordIdKinds)[number];

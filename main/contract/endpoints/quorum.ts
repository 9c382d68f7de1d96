// Endpoints of the Quorum screen: the quorum leader's view of its replicas, and the metadata log.

import * as v from 'valibot';
import type { MetadataLogPage, QuorumDescription } from '../quorum-views.ts';
import type { JournalEvent } from '../views.ts';

export const quorumInputs = {
  'quorum.describe': v.object({}),
  /** Returns election events, which are retained longer than other journal events. */
  'quorum.events': v.object({}),
  /** Returns the entries after offset `after`, or the newest entries if it is null. */
  'quorum.log': v.object({ after: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(-1))) }),
} as const;

export type QuorumOutputs = {
  'quorum.describe': QuorumDescription;
  'quorum.events': readonly JournalEvent[];
  'quorum.log': MetadataLogPage;
};

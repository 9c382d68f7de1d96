// Endpoints of the Quorum screen: the quorum leader's view of its replicas, and the metadata log.

import * as v from 'valibot';
import type { MetadataLogPage, QuorumDescription } from '../quorum-views.ts';
import type { JournalEvent } from '../views.ts';

export const quorumEndpointInputs = {
  'quorum.describe': v.object({}),
  /**
   * Returns quorum events, such as elections and voter changes. They are kept longer than most events in the cluster's
   * event log.
   */
  'quorum.events': v.object({}),
  /** Returns the entries after offset `after`, or the newest entries if it is null. */
  'quorum.log': v.object({ after: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(-1))) }),
  /** Adds a node to the voters or removes it (KIP-853). Needs kraft.version 1, which `quorum.upgrade` sets. */
  'quorum.setVoter': v.object({ nodeId: v.pipe(v.number(), v.integer(), v.minValue(0)), isVoter: v.boolean() }),
  'quorum.upgrade': v.object({}),
} as const;

export type QuorumEndpointOutputs = {
  'quorum.describe': QuorumDescription;
  'quorum.events': readonly JournalEvent[];
  'quorum.log': MetadataLogPage;
  'quorum.setVoter': null;
  'quorum.upgrade': null;
};

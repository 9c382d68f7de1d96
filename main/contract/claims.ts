// The claims that results consist of. Live results and drills store them, and every sentence about a client's losses or
// pauses is derived from one. `results/claims` makes them and words them.

import * as v from 'valibot';
import { clientKinds, measureTable, type MeasureName } from './measures.ts';

const subjectSchema = v.variant('kind', [
  /** A live producer is named by its client id, and its claims cover all processes with that id. */
  v.object({ kind: v.picklist([...clientKinds, 'demo']), name: v.string() }),
  /** All producers together, including those that no receipt names. */
  v.object({ kind: v.literal('producers') }),
  v.object({ kind: v.literal('quorum') }),
  v.object({
    kind: v.literal('partitions'),
    count: v.number(),
    /** The first few of their topics. */
    topics: v.array(v.string()),
    topicCount: v.number(),
    /** Whether any client was using those topics. */
    areUsed: v.boolean(),
  }),
]);

/**
 * The reasons why an observer can have missed part of a figure:
 * - `notObserved`: no observer could see it
 * - `inProgress`: it has not ended yet
 * - `notResumed`: the client has not written again, so the end of its pause is unknown
 * - `endedByCleanUp`: only the end of the drill ended it
 * - `sharedIdentity`: several processes use the client id, and their connections cannot be distinguished
 * - `startedDuringFailure`: the client may have waited before its first request reached a broker
 * - `ignoredResponse`: the client may have given up on a request before its response arrived
 * - `acksZero`: no broker knows about a record that did not reach it
 * - `anonymousFetch`: a fetch does not name its group, so a response does not prove that the group continued
 * - `suspended`: the computer slept
 * - `overLimit`: there was more than Highwater follows
 */
const blindSpots = [
  'notObserved',
  'inProgress',
  'notResumed',
  'endedByCleanUp',
  'sharedIdentity',
  'startedDuringFailure',
  'ignoredResponse',
  'acksZero',
  'anonymousFetch',
  'suspended',
  'overLimit',
] as const;

/**
 * A pause is caused by an `error`, a `heldRequest` or an `unusableLeader`. A drill's client measures its own waits, and
 * also reports an `ownWait` without a known obstacle, and `slowResponses` that kept arriving. A loss is caused by
 * `lostStorage`, an `uncleanElection`, or a record that was `unreplicated`. The last three kinds prolong an outage.
 */
const causeSchema = v.variant('kind', [
  v.object({ kind: v.literal('error'), error: v.string() }),
  v.object({
    kind: v.picklist([
      'heldRequest',
      'unusableLeader',
      'ownWait',
      'slowResponses',
      'retry',
      'lostStorage',
      'uncleanElection',
      'unreplicated',
      'noQuorum',
      'noInSyncReplica',
      'leaderUnreachable',
    ]),
  }),
]);

/** Brokers see which records they rejected, whereas a drill's `failed` also counts those that expired in the client. */
export type ClaimMeasure = MeasureName | 'rejected';

export const isClaimMeasure = (name: unknown): name is ClaimMeasure =>
  name === 'rejected' || (typeof name === 'string' && measureTable.has(name));

export const claimSchema = v.object({
  subject: subjectSchema,
  measure: v.custom<ClaimMeasure>(isClaimMeasure),
  /** Invariant: there is an upper bound if, and only if, the coverage is complete. */
  bounds: v.object({ least: v.number(), most: v.nullable(v.number()) }),
  coverage: v.picklist(['complete', ...blindSpots]),
  /** Null if nothing happened, or if the cause is unknown. */
  cause: v.nullable(causeSchema),
});

export type Claim = Readonly<v.InferOutput<typeof claimSchema>>;
export type ClaimSubject = Claim['subject'];
export type ClientSubject = Extract<ClaimSubject, { name: string }>;
export type ClaimCause = NonNullable<Claim['cause']>;
export type BlindSpot = (typeof blindSpots)[number];

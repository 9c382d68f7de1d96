// The claims that results consist of. Live results and drills store them, and every sentence about a client's losses or
// pauses is derived from one. `results/claims` makes them and words them.

import type { clientKinds, MeasureName } from './measures.ts';
import type { Wait } from './waits.ts';

/** A live producer is named by its service or else its client id, and a group by its id. */
export type ClientSubject = {
  readonly kind: (typeof clientKinds)[number] | 'demo' | 'service';
  readonly name: string;
  /** The service of a group, if it has exactly one. */
  readonly service?: string | undefined;
};

export type ClaimSubject =
  | ClientSubject
  /** All producers together, including those that no receipt names. */
  | { readonly kind: 'producers' }
  | { readonly kind: 'quorum' }
  | {
      readonly kind: 'partitions';
      readonly count: number;
      /** The first few of their topics. */
      readonly topics: readonly string[];
      readonly topicCount: number;
      /** Whether any client was using those topics. */
      readonly areUsed: boolean;
    };

/**
 * The reasons why an observer can have missed part of a figure:
 * - `notObserved`: no observer could see it
 * - `inProgress`: it has not ended yet
 * - `interrupted`: it had not ended when the cluster was stopped
 * - `notResumed`: the client has not written again, so the end of its pause is unknown
 * - `notRecovered`: the service was still waiting or gone when the result stopped following it
 * - `endedByCleanUp`: only the end of the drill ended it
 * - `unresolvedConnection`: a connection with the service's client id and topic could not be attributed to a process
 * - `sharedIdentity`: several processes use the client id, and their connections cannot be distinguished
 * - `startedDuringFailure`: the client may have waited before its first request reached a broker
 * - `ignoredResponse`: the client may have given up on a request before its response arrived
 * - `noResponse`: there is a sign that a send expired in the client, which no broker can see
 * - `unseenTimeout`: there is no such sign, but a send may have expired if the client's delivery timeout is short
 * - `acksZero`: no broker knows about a record that did not reach it
 * - `sentAgain`: a group was sent records again that had waited, so its client may have discarded them the first time
 * - `anonymousFetch`: a fetch does not name its group, and the group's client ids do not identify its fetches
 * - `suspended`: the computer slept
 * - `overLimit`: there was more than Highwater follows
 */
export const blindSpots = [
  'notObserved',
  'inProgress',
  'interrupted',
  'notResumed',
  'notRecovered',
  'endedByCleanUp',
  'sharedIdentity',
  'startedDuringFailure',
  'ignoredResponse',
  'noResponse',
  'unseenTimeout',
  'acksZero',
  'sentAgain',
  'anonymousFetch',
  'unresolvedConnection',
  'suspended',
  'overLimit',
] as const;

/**
 * A pause is caused by an `error`, a `heldRequest` or an `unusableLeader`. A drill's client measures its own waits, and
 * also reports an `ownWait` without a known obstacle, and `slowResponses` that kept arriving. A loss is caused by
 * `lostStorage`, an `uncleanElection`, or a record that was `unreplicated`. The last three kinds prolong an outage.
 */
export const plainCauseKinds = [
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
] as const;

export type ClaimCause =
  | { readonly kind: 'error'; readonly error: string }
  | { readonly kind: (typeof plainCauseKinds)[number] };

/**
 * The measures that only live results have:
 * - `rejected`: the records that brokers rejected, whereas `failed` also counts those that expired in the client
 * - `leaderUnusableMs`: the longest time in which a producer had no usable leader for a partition, even if it was idle
 * - `writesWaitedMs`: the longest time in which records of a producer waited for a partition that acknowledged none
 * - `readsWaitedMs`: the longest time in which records were readable, and a group received none
 * - `fetchedAgain`: the records that a group fetched more than once, which it need not have processed twice
 * - `exits`: the processes of a service that ended. The coverage is complete if the service is running again
 */
export const liveMeasures = [
  'rejected',
  'leaderUnusableMs',
  'writesWaitedMs',
  'readsWaitedMs',
  'fetchedAgain',
  'exits',
] as const;

export type ClaimMeasure = MeasureName | (typeof liveMeasures)[number];

export type Claim = {
  readonly subject: ClaimSubject;
  readonly measure: ClaimMeasure;
  /** Invariant: there is an upper bound if, and only if, the coverage is complete. */
  readonly bounds: Wait;
  readonly coverage: 'complete' | BlindSpot;
  /** Null if nothing happened, or if the cause is unknown. */
  readonly cause: ClaimCause | null;
};

export type BlindSpot = (typeof blindSpots)[number];

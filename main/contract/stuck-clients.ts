// A client that cannot work, and the reason. Only Highwater's own brokers report such clients.
// These types are published, so they are not inferred from the schemas in endpoints/check.ts.

import { finalRefusalReasons, retriedRefusalReasons } from '../core/clients/refusals.ts';

export const stuckReasons = [
  ...finalRefusalReasons,
  ...retriedRefusalReasons,
  'authentication',
  'api-version',
] as const;

export type StuckClient = {
  /** Null if the broker closed the connection before the client had sent its id. */
  readonly clientId: string | null;
  /** The client's service. Absent if it is unknown, or named after the client id. */
  readonly service?: string | undefined;
  /** The group, topic or transactional id that the client could not use. */
  readonly subject: { readonly kind: 'group' | 'topic' | 'transactionalId' | 'cluster'; readonly name: string };
  readonly reason: (typeof stuckReasons)[number];
  /** The refused request and Kafka's name of the error. Both are null if no broker sent an error. */
  readonly api: string | null;
  readonly error: string | null;
  /** States what was refused and why, and the way out if it is known. */
  readonly sentence: string;
};

/** A group whose state follows from a longer observation than the two samples of a check. */
export type DiagnosedGroup = {
  readonly groupId: string;
  readonly isStalled: boolean;
  readonly reason: string;
  /** Present for the causes that need advice of their own. The last three do not explain the group's status. */
  readonly cause?: 'transaction' | 'started-at-end' | 'rebalances' | 'missed-records' | 'other' | undefined;
};

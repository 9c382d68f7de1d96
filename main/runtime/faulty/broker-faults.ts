// Plain data that describes the faults that one broker must simulate. The user's cluster-level faults (core/faults/faults.ts)
// are translated into this per-broker form by main/cluster/faults/. The supervisor sends the broker the complete set
// whenever it changes.

import type { DiskOperation, FaultPeer, MessagePart, SocketPattern } from '../../core/faults/faults.ts';
import type { LinkCondition, LinkEnd } from '../../core/faults/link-conditions.ts';

/**
 * Faults on the link to a peer broker or to clients. `out` affects the data that this broker sends, and `in` the data
 * that it receives.
 *
 * Faults on the link to a peer apply only to the connections that this broker opened. Faults on the link to clients
 * apply to the connections that clients opened to this broker.
 */
export type LinkFaults = {
  readonly peer: LinkEnd;
  readonly out: LinkCondition;
  readonly in: LinkCondition;
};

export type DiskFaults = {
  /** The simulated free space, or null to use the device's real free space. */
  readonly freeBytes: number | null;
  readonly syncDelayMs: number;
  readonly writeDelayMs: number;
  readonly errors: readonly {
    readonly faultId: string;
    readonly operations: readonly DiskOperation[];
    readonly path: string | null;
  }[];
};

export type ClockFaults = readonly {
  readonly offsetMs: number;
  readonly rate: number;
  readonly sinceMonotonicMs: number;
}[];

/** A `hold` fault, which intercepts the next matching request to this broker, or the response to that request. */
export type BrokerMessageHoldFault = {
  readonly holdId: string;
  /** The broker or clients whose requests the fault matches. */
  readonly peer: FaultPeer;
  /**
   * The client id to match. Null matches every client id except those of Highwater's management clients (see
   * `isHighwaterClientId`).
   */
  readonly clientId: string | null;
  readonly apiKey: number;
  readonly message: MessagePart;
  /** If this is set, the fault matches only these connections. */
  readonly sockets?: readonly SocketPattern[];
};

/**
 * An `error` fault, which makes matching requests fail with `errorCode`. It is applied in the broker's request
 * handlers, because matching needs the decoded request.
 */
export type BrokerErrorResponseFault = {
  readonly faultId: string;
  readonly apiKey: number;
  readonly errorCode: number;
  /** The topic that gets the error, or null if the whole request gets it. */
  readonly topic: string | null;
  /**
   * The client id to match, or null for any client. Requests from brokers, from Highwater's management clients and from
   * the client id `highwater-drill` never match.
   */
  readonly clientId: string | null;
  readonly isCarriedOut: boolean;
  /** The number of requests to fail, or null for no limit. */
  readonly count: number | null;
  /**
   * The number of requests that have already been given the error. The supervisor keeps this count, so that a restarted
   * broker does not start again from zero.
   */
  readonly failed: number;
};

export type BrokerFaults = {
  readonly links: readonly LinkFaults[];
  readonly holds: readonly BrokerMessageHoldFault[];
  readonly errors: readonly BrokerErrorResponseFault[];
  readonly disk: DiskFaults;
  readonly clock: ClockFaults;
};

/** The ports of the other brokers, which identify the peer of an outgoing connection. */
export type PeerBrokerPorts = readonly { readonly brokerId: number; readonly ports: readonly number[] }[];

export const noBrokerFaults: BrokerFaults = {
  links: [],
  holds: [],
  errors: [],
  disk: { freeBytes: null, syncDelayMs: 0, writeDelayMs: 0, errors: [] },
  clock: [],
};

// Types for the Requests screen. Brokers report requests only while there is a subscriber, such as that screen or the
// `highwater probe` command.

import type { BinaryFieldView } from './endpoints/segments.ts';

/** One client program: all connections with the same client id, software, address, principal and listener. */
export type ClientView = {
  readonly key: string;
  /** Null if the program sends no client id. */
  readonly clientId: string | null;
  /** The name and version from ApiVersions, for example `apache-kafka-java 4.3.1`. */
  readonly software: string | null;
  readonly address: string;
  readonly principal: string;
  readonly listener: string;
  readonly kind: 'client' | 'broker' | 'highwater';
  /** Number of open connections to each broker. */
  readonly connections: readonly { readonly brokerId: number; readonly count: number }[];
  /** Null until the client has been observed long enough to compute a rate. */
  readonly requestsPerSecond: number | null;
  readonly bytesInPerSecond: number | null;
  readonly bytesOutPerSecond: number | null;
  /** The number of requests since monitoring began. `errors` and `throttledMs` cover the same period. */
  readonly requests: number;
  readonly errors: number;
  readonly throttledMs: number;
  /**
   * The number of requests that were counted but are missing from the request list, because too many arrived at once.
   */
  readonly unlisted: number;
  /** Present if the client has sent a Produce request since monitoring began. */
  readonly producer?: ProducerActivityView;
};

/** A summary of a client's Produce requests. */
export type ProducerActivityView = {
  /** The distinct `acks` values that the client has used. −1 means all. */
  readonly acks: readonly number[];
  /** The topics that the client has written to, most recent first. */
  readonly topics: readonly string[];
  /** The strongest guarantee of the client's batches, or null if no batch was captured. */
  readonly delivery: 'plain' | 'idempotent' | 'transactional' | null;
  /** Records sent per second, including retries. Null until the client has been observed long enough. */
  readonly recordsPerSecond: number | null;
  /** True if some recent requests were not fully captured, so that their records are missing from the rate. */
  readonly isRateLowerBound: boolean;
  readonly lastSentWallMs: number;
  /** The number of listed Produce requests that had an error or lost their connection. */
  readonly failedRequests: number;
  /** Kafka's error name for the latest of those requests, or `connection lost`. */
  readonly lastError: string | null;
};

export type RequestError = {
  /** Kafka's error name. */
  readonly name: string;
  readonly isRetriable: boolean;
  /** True if clients refresh their metadata before retrying. */
  readonly refreshesMetadata: boolean;
};

export type RequestView = {
  /** An increasing id. A request reported while in flight is reported again with the same id when it completes. */
  readonly id: number;
  /** The time at which the broker finished receiving the request. */
  readonly wallMs: number;
  readonly brokerId: number;
  /** The `key` of the sender's ClientView. */
  readonly client: string;
  readonly clientId: string | null;
  readonly kind: ClientView['kind'];
  readonly api: string;
  readonly apiVersion: number;
  /** A summary of what the request concerns, such as its partitions, topics, group or transactional id. */
  readonly subject: string;
  /**
   * The less obvious states are:
   * - none: the client expects no response
   * - lost: the connection closed, or the broker died, before the response was sent
   * - refused: the broker closed the connection without handling the request
   */
  readonly state: 'under way' | 'answered' | 'none' | 'lost' | 'refused';
  /**
   * The time that the request spent in each phase:
   * - queuedMs: queued behind earlier requests, or throttled by a quota
   * - handledMs: being handled
   * - waitedMs: waiting, for example for replicas
   * - heldMs: complete, but held behind earlier responses
   */
  readonly queuedMs: number;
  readonly handledMs: number;
  readonly waitedMs: number;
  readonly heldMs: number;
  readonly bytesIn: number;
  readonly bytesOut: number;
  readonly errors: readonly RequestError[];
  /** The throttle time in the response. */
  readonly throttleMs: number;
  /** Id of the failed request that this one retries. */
  readonly retryOf: number | null;
};

/**
 * Pushed five times per second while there are subscribers and new requests. The client list is updated once per
 * second.
 */
export type RequestMonitorUpdate = {
  readonly requests: readonly RequestView[];
  /** The clients, sorted by request count, highest first. Null if this update does not include the client list. */
  readonly clients: readonly ClientView[] | null;
  readonly clientCount: number;
};

/**
 * The captured bytes of a Kafka request or response. `gaps` lists the ranges that were not captured, as a flat list of
 * start and length pairs.
 */
export type CapturedFrame = { readonly size: number; readonly bytes: string; readonly gaps: readonly number[] };

/** A field and its nested fields. `from` and `to` are byte positions in the frame. */
export type MessageField = BinaryFieldView & {
  readonly fields: readonly MessageField[];
  /** True for a record batch that has a producer id, which only idempotent producers send. */
  readonly hasProducerId?: boolean;
};

export type DecodedProtocolMessage = {
  readonly fields: readonly MessageField[];
  /**
   * True if `fields` is incomplete, because the rest of the message was not captured, is malformed or has too many
   * fields to show.
   */
  readonly endsEarly: boolean;
  /**
   * The number of records in this request or response. If only part of its bytes was captured, batches whose headers
   * are missing are not counted.
   */
  readonly recordCount: number;
  readonly frame: CapturedFrame;
};

export type RequestDetails = {
  readonly correlationId: number;
  /**
   * The decoded request and response. Each is null if its bytes were not captured, as happens under heavy load and for
   * APIs that can carry secrets. `answer` is also null if there was no response.
   */
  readonly request: DecodedProtocolMessage | null;
  readonly answer: DecodedProtocolMessage | null;
};

export const maxListedClients = 500;
/** The maximum number of requests that the request monitor retains. Details of older ones are no longer available. */
export const maxRetainedRequests = 10_000;

// Requests of clients, as the Requests screen shows them. Brokers report them only while the screen is open.

import type { FieldView } from './endpoints/segments.ts';

/** Connections of one program: the same client id, software, address and principal. */
export type ClientView = {
  readonly key: string;
  /** As the program names itself; null: it does not. */
  readonly clientId: string | null;
  /** From ApiVersions: `apache-kafka-java 4.3.1`. */
  readonly software: string | null;
  readonly address: string;
  readonly principal: string;
  readonly listener: string;
  readonly kind: 'client' | 'broker' | 'highwater';
  /** Open ones, by broker. */
  readonly connections: readonly { readonly brokerId: number; readonly count: number }[];
  /** null: nobody has looked long enough to tell. */
  readonly requestsPerSecond: number | null;
  readonly bytesInPerSecond: number | null;
  readonly bytesOutPerSecond: number | null;
  /** Since somebody looks. */
  readonly requests: number;
  readonly errors: number;
  readonly throttledMs: number;
  /** Counted and not in the list: there were too many at once. */
  readonly unlisted: number;
};

export type RequestError = {
  /** Kafka's. */
  readonly name: string;
  readonly isRetriable: boolean;
  /** Clients ask for metadata before they try again. */
  readonly refreshesMetadata: boolean;
};

export type RequestView = {
  /** Rises. What was under way comes again with the same one when it is over. */
  readonly id: number;
  /** When the whole request was there. */
  readonly wallMs: number;
  readonly brokerId: number;
  /** Of its ClientView. */
  readonly client: string;
  readonly clientId: string | null;
  readonly kind: ClientView['kind'];
  readonly api: string;
  readonly apiVersion: number;
  /** What it is about: partitions, a group, topics. */
  readonly subject: string;
  /** `none`: the client wants no answer; `lost`: its connection closed, or the broker died, before there was one; `refused`: not served, and its connection closed. */
  readonly state: 'under way' | 'answered' | 'none' | 'lost' | 'refused';
  /** One after another: behind earlier requests, at work, waiting for others, behind earlier answers. */
  readonly queuedMs: number;
  readonly handledMs: number;
  readonly waitedMs: number;
  readonly heldMs: number;
  readonly bytesIn: number;
  readonly bytesOut: number;
  readonly errors: readonly RequestError[];
  /** The client is told to be silent for so long. */
  readonly throttleMs: number;
  /** The same was asked before, and failed. */
  readonly retryOf: number | null;
};

/** Five times a second while somebody looks and something happens; clients once a second. */
export type RequestsPush = {
  readonly requests: readonly RequestView[];
  /** Those with most requests first; null: as before. */
  readonly clients: readonly ClientView[] | null;
  readonly clientCount: number;
};

/** A frame as far as it was kept; `gaps` are `[from, length, …]`. */
export type CapturedFrame = { readonly size: number; readonly bytes: string; readonly gaps: readonly number[] };

/** A field with what stands in it; `from` and `to` are places in its frame. */
export type MessageField = FieldView & { readonly fields: readonly MessageField[] };

export type MessageTree = {
  readonly fields: readonly MessageField[];
  /** Where it ends early: the rest was not kept, or is too long to show. */
  readonly endsEarly: boolean;
  /** In all its record sets, as far as their headers were kept. */
  readonly recordCount: number;
  readonly frame: CapturedFrame;
};

export type RequestDetails = {
  readonly correlationId: number;
  /** null: nothing was kept, since it may hold secrets or there was too much at once; an answer: there is none. */
  readonly request: MessageTree | null;
  readonly answer: MessageTree | null;
};

export const clientsListedMax = 500;
/** Requests that the engine keeps; older ones can't be opened any more. */
export const requestsKeptMax = 10_000;

// A hook for observing requests as they are served. Usually no tap is installed, and it costs one comparison per
// request.

import type { EncodedChunks } from '../protocol/schema.ts';
import type { OpenedRequest, RequestSource } from './router.ts';

/**
 * Callbacks that observe the progress of one request. If the connection closes before the response is sent,
 * `RequestTap.closed` is called instead of the remaining callbacks.
 */
export type RequestTrace = {
  /** Called when the handler returns a promise, which means that the response is delayed. */
  waits(): void;
  /** Called when the handler has produced its response. Null means that no response is sent. */
  decided(response: unknown): void;
  /** Called when the response is written to the connection, after the responses to earlier requests. */
  sent(encoded: EncodedChunks | null): void;
};

export type RequestTap = {
  /** Called before the handler, which may modify the request's records in place. Returns null to skip this request. */
  begin(request: OpenedRequest): RequestTrace | null;
  /** Called for a frame that cannot be served. Its connection is then closed. */
  refused(frame: Buffer, source: RequestSource): void;
  closed(connectionId: string): void;
};

// Wraps a request body to track whether the request was written to the connection. If it was, the broker may have
// executed it, even if the call then fails.

import type { RequestBody } from '../../wire/net/rpc-client.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';

export class TrackedRequestBody<Q> {
  isSent = false;
  readonly #body: RequestBody<Q>;

  constructor(body: RequestBody<Q>) {
    this.#body = body;
  }

  /** Returns the request body and marks the request as sent. The connection calls this when it writes the request. */
  readonly write = (version: number): Encodable<Q> => {
    this.isSent = true;
    const body = this.#body;
    return typeof body === 'function' ? (body as (version: number) => Encodable<Q>)(version) : body;
  };
}

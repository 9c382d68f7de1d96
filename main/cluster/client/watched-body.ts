// Whether a request has left: one that has may have been carried out, whatever went wrong afterwards.

import type { RequestBody } from '../../wire/net/rpc-client.ts';
import type { Writable } from '../../wire/protocol/schema.ts';

export class WatchedBody<Q> {
  isSent = false;
  readonly #body: RequestBody<Q>;

  constructor(body: RequestBody<Q>) {
    this.#body = body;
  }

  /** Called in the moment in which the request is written. */
  readonly write = (version: number): Writable<Q> => {
    this.isSent = true;
    const body = this.#body;
    return typeof body === 'function' ? (body as (version: number) => Writable<Q>)(version) : body;
  };
}

// Keeps a connection's appends in order when a Produce request takes several event-loop iterations. Later requests on
// the same connection wait until its batches are in the log.

/**
 * A Produce request whose appends have begun. `appended` settles once its batches are in the log, and is undefined if
 * they are already there.
 */
export type StartedAppend<Response> = {
  readonly response: Response | Promise<Response>;
  readonly appended: Promise<void> | undefined;
};

export class AppendOrder<Response> {
  /** For each connection, the latest request whose batches are not all in the log yet. */
  readonly #unfinished = new Map<string, Promise<void>>();

  /** Calls `begin` immediately, or once the connection's earlier requests have been appended. */
  take(connectionId: string, begin: () => StartedAppend<Response>): Response | Promise<Response> {
    const before = this.#unfinished.get(connectionId);
    const { response, appended } = before === undefined ? begin() : flattenStartedAppend(before.then(begin));
    if (appended !== undefined) this.#queue(connectionId, appended);
    return response;
  }

  #queue(connectionId: string, turn: Promise<void>): void {
    // Failures reach the caller through the response promise, so they can be ignored here.
    const over = turn.catch(() => undefined);
    this.#unfinished.set(connectionId, over);
    void over.then(() => {
      if (this.#unfinished.get(connectionId) === over) this.#unfinished.delete(connectionId);
    });
  }
}

export function flattenStartedAppend<Response>(turn: Promise<StartedAppend<Response>>): StartedAppend<Response> {
  return { response: turn.then(({ response }) => response), appended: turn.then(({ appended }) => appended) };
}

// Links a retry to the failed request that it repeats, by matching the client and the request's content. The module
// does no I/O.

/** A request that matches a failed request counts as a retry only if it arrives within this time. */
const retryWithinMs = 30_000;
const failedMax = 2000;

type Failed = { readonly id: number; readonly atMs: number };

export class RetriedRequestDetector {
  /** Failed requests, keyed by client and content, oldest first. */
  readonly #failed = new Map<string, Failed>();

  /**
   * Returns the id of the failed request that a new request repeats, or null. `fingerprints` identify the new request's
   * content, such as its batches. A matched fingerprint is forgotten, so that later identical requests do not count as
   * retries too.
   */
  retryOf(client: string, fingerprints: readonly string[], atMs: number): number | null {
    for (const each of fingerprints) {
      const key = `${client} ${each}`;
      const failed = this.#failed.get(key);
      if (failed === undefined) continue;
      this.#failed.delete(key);
      if (atMs - failed.atMs <= retryWithinMs) return failed.id;
    }
    return null;
  }

  failed(id: number, client: string, fingerprints: readonly string[], atMs: number): void {
    for (const each of fingerprints) {
      const key = `${client} ${each}`;
      this.#failed.delete(key);
      this.#failed.set(key, { id, atMs });
    }
    for (const key of this.#failed.keys()) {
      if (this.#failed.size <= failedMax) return;
      this.#failed.delete(key);
    }
  }
}

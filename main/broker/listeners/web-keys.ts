// The public keys (JWKS) that verify an issuer's tokens, read from a file or an HTTP endpoint (KIP-768). An endpoint is
// polled periodically, and sooner when a token is signed with an unknown key.

import { errorMessage } from '../../core/error-message.ts';
import { httpGet } from '../../wire/net/http-get.ts';
import { parseJwks, type JwksKey } from '../../wire/net/sasl/web-token.ts';
import type { Clock, Disk, Network } from '../../runtime/runtime.ts';

export type JwksOptions = {
  readonly clock: Clock;
  readonly disk: Disk;
  readonly network: Network;
  readonly url: URL;
  /** The `sasl.oauthbearer.jwks.endpoint.refresh.ms` setting. */
  readonly refreshMs: number;
  readonly retryBackoffMs: number;
  readonly retryBackoffMsMax: number;
  readonly log: (text: string) => void;
};

const timeoutMs = 10_000;
const responseBytesMax = 1024 * 1024;
/**
 * The minimum interval between JWKS refreshes caused by an unknown signing key. It limits the requests that an
 * unauthenticated client can trigger.
 */
const earlyRefreshIntervalMs = 10_000;

export class JwksCache {
  readonly #options: JwksOptions;
  #keys: readonly JwksKey[] = [];
  #refreshedMs = -Infinity;
  #failureCount = 0;

  /**
   * Loads the keys. Throws DiskError or TokenRefused if a `file:` URL does not hold a valid key set. An HTTP endpoint
   * is read in the background, and retried if it fails.
   */
  constructor(options: JwksOptions) {
    this.#options = options;
    const { url, disk } = options;
    if (url.protocol === 'file:') {
      this.#keys = parseJwks(Buffer.from(disk.readFile(filePathOf(url))).toString('utf8'));
    } else void this.#refresh();
  }

  get all(): readonly JwksKey[] {
    return this.#keys;
  }

  /**
   * Refreshes the keys early because a token was signed with an unknown key. Does nothing for a `file:` URL, or within
   * `earlyRefreshIntervalMs` of the last refresh.
   */
  refreshEarly(): void {
    const { url, clock } = this.#options;
    if (url.protocol !== 'file:' && clock.monotonicMs() - this.#refreshedMs >= earlyRefreshIntervalMs)
      void this.#refresh();
  }

  async #refresh(): Promise<void> {
    const { clock, network, url, refreshMs, log } = this.#options;
    this.#refreshedMs = clock.monotonicMs();
    const startedMs = this.#refreshedMs;
    try {
      this.#keys = parseJwks(await httpGet({ clock, network, url, timeoutMs, bytesMax: responseBytesMax }));
      this.#failureCount = 0;
    } catch (error) {
      const message = errorMessage(error);
      // Log only the first of consecutive failures.
      if (this.#failureCount++ === 0) log(`the keys of ${url.href} can't be read: ${message}`);
    }
    const nextMs = this.#failureCount === 0 ? refreshMs : this.#backoffMs();
    clock.at(clock.monotonicMs() + nextMs, () => {
      // Do nothing if a later refresh has started, because that refresh sets its own timer.
      if (startedMs === this.#refreshedMs) void this.#refresh();
    });
  }

  #backoffMs(): number {
    const { retryBackoffMs, retryBackoffMsMax } = this.#options;
    return Math.min(retryBackoffMs * 2 ** (this.#failureCount - 1), retryBackoffMsMax);
  }
}

/** Converts a `file:` URL to a path. Drops the slash that such a URL has before a Windows drive letter. */
function filePathOf(url: URL): string {
  return decodeURIComponent(url.pathname).replace(/^\/(?=[A-Za-z]:\/)/, '');
}

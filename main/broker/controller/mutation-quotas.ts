// The controller mutation quota (KIP-599) limits how many partitions per second a client may create or delete. Each
// quota is a token bucket that holds up to rate × window count × window size tokens. A burst may take the bucket below
// zero. The client is then throttled until the bucket is back at zero.

import type { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import { resolveQuota, type QuotaClientIdentity } from '../metadata/client-quota-limits.ts';
import type { ClientQuotasImage } from '../metadata/settings-image.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { ApiError } from './decision.ts';

type Bucket = { tokens: number; refilledMs: number };

/** The maximum number of token buckets. The oldest buckets are evicted first. */
const bucketCountMax = 10_000;

type MutationUse = {
  /**
   * Charges `count` partition creations or deletions. Throws THROTTLING_QUOTA_EXCEEDED if the client is still throttled
   * and supports that error.
   */
  use(count: number): void;
  /** Returns how long the client must wait, given all mutations charged so far. */
  throttleMs(): number;
};

export class MutationQuotas {
  readonly #clock: Clock;
  readonly #burstSeconds: number;
  readonly #buckets = new Map<string, Bucket>();

  constructor(clock: Clock, settings: BrokerSettings) {
    this.#clock = clock;
    this.#burstSeconds =
      settings.number('controller.quota.window.num') * settings.number('controller.quota.window.size.seconds');
  }

  /**
   * Starts charging one request to the client's quota. `isStrict` is true if the request's API version supports
   * THROTTLING_QUOTA_EXCEEDED. Requests of older versions are never rejected and only receive a throttle time.
   */
  begin(image: ClientQuotasImage, client: QuotaClientIdentity, isStrict: boolean): MutationUse {
    const limit = resolveQuota(image, 'controller_mutation_rate', client);
    if (limit === null) return { use: () => {}, throttleMs: () => 0 };
    const { bound, sharedBy } = limit;
    const waitMs = (): number => {
      const { tokens } = this.#bucket(sharedBy, bound);
      return tokens >= 0 ? 0 : Math.round((-tokens / bound) * 1000);
    };
    return {
      use: (count) => {
        if (isStrict && waitMs() > 0) {
          throw new ApiError(ErrorCode.THROTTLING_QUOTA_EXCEEDED, 'The throttling quota has been exceeded.');
        }
        this.#bucket(sharedBy, bound).tokens -= count;
      },
      throttleMs: waitMs,
    };
  }

  #bucket(key: string, bound: number): Bucket {
    const nowMs = this.#clock.monotonicMs();
    const capacity = bound * this.#burstSeconds;
    let bucket = this.#buckets.get(key);
    if (bucket === undefined) {
      for (const oldest of this.#buckets.keys()) {
        if (this.#buckets.size < bucketCountMax) break;
        this.#buckets.delete(oldest);
      }
      bucket = { tokens: capacity, refilledMs: nowMs };
      this.#buckets.set(key, bucket);
    }
    bucket.tokens = Math.min(capacity, bucket.tokens + ((nowMs - bucket.refilledMs) / 1000) * bound);
    bucket.refilledMs = nowMs;
    return bucket;
  }
}

// The time that a producer waits before a retry. It starts at `retry.backoff.ms` and doubles with each attempt up to
// `retry.backoff.max.ms` (KIP-580), with ±20 % jitter.

import type { Random } from '../../../runtime/runtime.ts';
import type { ProducerSettings } from '../producer-presets.ts';

export function retryBackoffMs(
  { retryBackoffMs: firstMs, retryBackoffMaxMs: maxMs }: ProducerSettings,
  attempts: number,
  random: Random,
): number {
  return Math.min(firstMs * 2 ** Math.min(attempts - 1, 16), maxMs) * (0.8 + 0.4 * random.next());
}

// How long a producer waits before it tries again: `retry.backoff.ms`, doubled with each attempt (KIP-580), ±20 %.

import type { Random } from '../../../runtime/runtime.ts';
import type { ProducerSettings } from '../producer-presets.ts';

export function retryBackoffMs(
  { retryBackoffMs: firstMs, retryBackoffMaxMs: maxMs }: ProducerSettings,
  attempts: number,
  random: Random,
): number {
  return Math.min(firstMs * 2 ** Math.min(attempts - 1, 16), maxMs) * (0.8 + 0.4 * random.next());
}

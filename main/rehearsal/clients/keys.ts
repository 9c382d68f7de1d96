// Generates record keys: uniformly distributed, with hot keys that take a share of the traffic, or with hot keys spread
// over composite keys.

import type { Random } from '../../runtime/runtime.ts';
import type { ProducerKeyPlan } from './client-plans.ts';

export type KeyGenerator = () => Buffer | null;

export function createKeyGenerator(keys: ProducerKeyPlan, random: Random): KeyGenerator {
  if (keys === 'none') return () => null;
  const { count, hot = [], suffixes } = typeof keys === 'number' ? { count: keys } : keys;
  return () => {
    let point = random.next();
    for (const { key, share } of hot) {
      if (point < share) return Buffer.from(suffixes === undefined ? key : `${key}|${random.below(suffixes)}`);
      point -= share;
    }
    return Buffer.from(`customer-${random.below(count)}`);
  };
}

/** Returns a composite key without its suffix. */
export function keyWithoutSuffix(key: Buffer): string {
  const text = key.toString('latin1');
  const end = text.indexOf('|');
  return end < 0 ? text : text.slice(0, end);
}

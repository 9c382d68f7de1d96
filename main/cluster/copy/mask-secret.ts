// Derives from the user's secret the keyed hash function from which all masked values are computed.

import { createHmac, randomBytes, scryptSync } from 'node:crypto';
import type { KeyedHash } from '../../serde/masking/keyed-permutation.ts';

let latest: { readonly secret: string; readonly hash: KeyedHash } | null = null;

export function generateMaskSecret(): string {
  return randomBytes(18).toString('hex');
}

/**
 * Returns the keyed hash function for a secret. The key is derived with scrypt to slow down guessing, because one known
 * pair of an original and a masked value is enough to test a guess. The salt is fixed, so that the same secret gives
 * the same masked values in every clone.
 */
export function keyedHashOf(secret: string): KeyedHash {
  if (latest?.secret !== secret) latest = { secret, hash: hmacWith(scryptSync(secret, 'highwater masks 1', 32)) };
  return latest.hash;
}

export function hmacWith(key: Uint8Array): KeyedHash {
  return (text) => createHmac('sha256', key).update(text).digest();
}

// Derives the keyed hash behind all masks from the user's secret.

import { createHmac, randomBytes, scryptSync } from 'node:crypto';
import type { KeyedHash } from '../../serde/masking/keyed-permutation.ts';

let latest: { readonly secret: string; readonly hash: KeyedHash } | null = null;

export function generateMaskSecret(): string {
  return randomBytes(18).toString('hex');
}

/**
 * One known pair of an original and its mask is enough to test guesses of the secret, so scrypt makes each guess slow.
 * The salt is fixed, because the same secret must give the same masks in every clone.
 */
export function keyedHashOf(secret: string): KeyedHash {
  if (latest?.secret !== secret) latest = { secret, hash: hmacWith(scryptSync(secret, 'highwater masks 1', 32)) };
  return latest.hash;
}

export function hmacWith(key: Uint8Array): KeyedHash {
  return (text) => createHmac('sha256', key).update(text).digest();
}

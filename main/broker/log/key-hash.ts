// A 128-bit hash of a record's key, for compaction. Two keys with the same hash would count as one, and a record would
// be lost, so every bit of the key must affect the whole state. Each block of 16 bytes is therefore followed by the
// permutation of the Chaskey MAC, which needs only 32-bit arithmetic. Kafka uses MD5, but the hash is never stored.

export const keyHashWords = 4;
const blockBytes = 16;
const rounds = 8;

/** Writes the hash into `state`, which has `keyHashWords` elements. */
export function hashKey(key: Uint8Array, seed: number, state: Int32Array): void {
  // The length comes first, so that the zeros that pad the last block cannot be confused with bytes of a key.
  permute(state, key.length, seed | 0, 0x243f_6a88, 0x1319_8a2e);
  for (let at = 0; at < key.length; at += blockBytes) {
    permute(
      state,
      (state[0] ?? 0) ^ readWord(key, at),
      (state[1] ?? 0) ^ readWord(key, at + 4),
      (state[2] ?? 0) ^ readWord(key, at + 8),
      (state[3] ?? 0) ^ readWord(key, at + 12),
    );
  }
}

function readWord(key: Uint8Array, start: number): number {
  let word = 0;
  for (let at = Math.min(start + 4, key.length) - 1; at >= start; at--) word = (word << 8) | (key[at] ?? 0);
  return word;
}

function permute(output: Int32Array, a: number, b: number, c: number, d: number): void {
  for (let round = 0; round < rounds; round++) {
    a = (a + b) | 0;
    b = rotateLeft(b, 5) ^ a;
    c = (c + d) | 0;
    d = rotateLeft(d, 8) ^ c;
    a = (rotateLeft(a, 16) + d) | 0;
    d = rotateLeft(d, 13) ^ a;
    c = (c + b) | 0;
    b = rotateLeft(b, 7) ^ c;
    c = rotateLeft(c, 16);
  }
  output[0] = a;
  output[1] = b;
  output[2] = c;
  output[3] = d;
}

function rotateLeft(word: number, bits: number): number {
  return (word << bits) | (word >>> (32 - bits));
}

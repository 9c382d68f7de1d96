// RC2 decryption in CBC mode (RFC 2268). Older key stores, such as those from Java 15 and OpenSSL 1, encrypt their
// certificates with RC2. It is implemented here because OpenSSL 3 disables it by default. RC2 is weak, but certificates
// are not secret.

const blockBytes = 8;
const rotations = [1, 2, 3, 5] as const;

/** A permutation derived from the digits of π (RFC 2268, section 2). */
const piTable = Buffer.from(
  [
    'd978f9c419ddb5ed28e9fd794aa0d89dc67e37832b76538e624c6488448bfba2',
    '179a59f587b34f1361456d8d09817d32bd8f40eb86b77b0bf09521225c6b4e82',
    '54d66593ce60b21c7356c014a78cf1dc1275ca1f3bbee4d1423dd430a33cb626',
    '6fbf0eda4669075727f21d9bbc944303f811c7f690ef3ee706c3d52fc8661ed7',
    '08e8eade8052eef784aa72ac354d6a2a961ad2715a1549744b9fd05e0418a4ec',
    'c2e0416e0f51cbcc2491af50a1f47039997c3a8523b8b47afc02365b25559731',
    '2d5dfa98e38a92ae05df2910676cbac9d300e6cfe19ea82c6316013f58e289a9',
    '0d38341bab33ffb0bb480c5fb9b1cd2ec5f3db47e5a59c770aa62068fe7fc1ad',
  ].join(''),
  'hex',
);

/**
 * Decrypts RC2-CBC data and removes its padding. Throws RangeError if the padding is invalid, which indicates a wrong
 * key.
 */
export function decryptRc2(key: Buffer, iv: Buffer, encrypted: Buffer): Buffer {
  const words = expandKey(key);
  const plain = Buffer.alloc(encrypted.length);
  let before = iv;
  for (let at = 0; at + blockBytes <= encrypted.length; at += blockBytes) {
    const block = encrypted.subarray(at, at + blockBytes);
    decryptBlock(words, block, plain.subarray(at, at + blockBytes));
    for (let index = 0; index < blockBytes; index++) {
      plain[at + index] = (plain[at + index] ?? 0) ^ (before[index] ?? 0);
    }
    before = block;
  }
  const padding = plain.at(-1) ?? 0;
  const isPadded = padding >= 1 && padding <= blockBytes && plain.subarray(-padding).every((byte) => byte === padding);
  if (!isPadded) throw new RangeError('no padding at the end');
  return plain.subarray(0, -padding);
}

/** Expands an RC2 key to 64 16-bit words (RFC 2268, section 2). The effective key length is the key's actual length. */
function expandKey(key: Buffer): Uint16Array {
  const bytes = Buffer.alloc(128);
  key.copy(bytes);
  const pi = (index: number): number => piTable[index & 0xff] ?? 0;
  const at = (index: number): number => bytes[index] ?? 0;
  for (let index = key.length; index < 128; index++) bytes[index] = pi(at(index - 1) + at(index - key.length));
  bytes[128 - key.length] = pi(at(128 - key.length));
  for (let index = 127 - key.length; index >= 0; index--) bytes[index] = pi(at(index + 1) ^ at(index + key.length));
  return Uint16Array.from({ length: 64 }, (_, index) => bytes.readUInt16LE(2 * index));
}

/** Decrypts one block by reversing RC2's sixteen "mixing" rounds and two "mashing" rounds (RFC 2268, section 4). */
function decryptBlock(words: Uint16Array, block: Buffer, output: Buffer): void {
  const state = Uint16Array.from({ length: 4 }, (_, index) => block.readUInt16LE(2 * index));
  const at = (index: number): number => state[index & 3] ?? 0;
  for (let round = 15; round >= 0; round--) {
    for (let index = 3; index >= 0; index--) {
      const rotation = rotations[index] ?? 0;
      const rotated = (at(index) >> rotation) | (at(index) << (16 - rotation));
      const mixed = (at(index - 1) & at(index - 2)) + (~at(index - 1) & at(index - 3));
      state[index] = rotated - (words[4 * round + index] ?? 0) - mixed;
    }
    if (round !== 11 && round !== 5) continue;
    for (let index = 3; index >= 0; index--) state[index] = at(index) - (words[at(index - 1) & 63] ?? 0);
  }
  state.forEach((word, index) => output.writeUInt16LE(word, 2 * index));
}

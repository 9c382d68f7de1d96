// Corrupts bytes in random ways, such as bit flips, extreme integers, truncation, splicing and zeroed pages.

import type { Random } from '../../../main/runtime/runtime.ts';
import { pickRandom } from './fuzz-target.ts';

const boundaryBytes = [0x00, 0x01, 0x7f, 0x80, 0xfe, 0xff];
const boundaryInts = [0, 1, -1, 0x7fffffff, -0x80000000, 0x7ffffff0, 0x10000, 0xffff];
const pageBytes = 4096;

type Mutation = (bytes: Buffer, random: Random, donor: Buffer) => Buffer;

function randomPosition(bytes: Buffer, random: Random): number {
  return random.below(Math.max(1, bytes.length));
}

const mutations: Readonly<Record<string, Mutation>> = {
  flip: (bytes, random) => {
    const copy = Buffer.from(bytes);
    const index = randomPosition(bytes, random);
    if (copy.length > 0) copy[index] = (copy[index] ?? 0) ^ (1 << random.below(8));
    return copy;
  },
  byte: (bytes, random) => {
    const copy = Buffer.from(bytes);
    if (copy.length > 0) copy[randomPosition(bytes, random)] = pickRandom(random, boundaryBytes);
    return copy;
  },
  int: (bytes, random) => {
    if (bytes.length < 4) return bytes;
    const copy = Buffer.from(bytes);
    copy.writeInt32BE(pickRandom(random, boundaryInts), random.below(bytes.length - 3));
    return copy;
  },
  cut: (bytes, random) => Buffer.from(bytes.subarray(0, random.below(bytes.length + 1))),
  drop: (bytes, random) => {
    const start = randomPosition(bytes, random);
    return Buffer.concat([bytes.subarray(0, start), bytes.subarray(start + 1 + random.below(8))]);
  },
  repeat: (bytes, random) => {
    const start = randomPosition(bytes, random);
    const end = start + random.below(bytes.length - start + 1);
    return Buffer.concat([bytes.subarray(0, end), bytes.subarray(start)]);
  },
  splice: (bytes, random, donor) =>
    Buffer.concat([bytes.subarray(0, randomPosition(bytes, random)), donor.subarray(randomPosition(donor, random))]),
  zeroPage: (bytes, random) => {
    const copy = Buffer.from(bytes);
    const start = Math.floor(randomPosition(bytes, random) / pageBytes) * pageBytes;
    copy.fill(0, start, Math.min(copy.length, start + pageBytes));
    return copy;
  },
  garbage: (bytes, random) => Buffer.concat([bytes, random.bytes(1 + random.below(200))]),
  zeros: (bytes, random) => Buffer.concat([bytes, Buffer.alloc(1 + random.below(5000))]),
};

const names = Object.keys(mutations);

/** Applies one to three random mutations. One kind of mutation splices in bytes from `donor`. */
export function mutateBytes(bytes: Buffer, random: Random, donor: Buffer = bytes): Buffer {
  let result = bytes;
  for (let count = 1 + random.below(3); count > 0; count--) {
    result = mutations[pickRandom(random, names)]?.(result, random, donor) ?? result;
  }
  return result;
}

/** Applies one random mutation, and returns the result together with the mutation's name. */
export function mutateBytesOnce(bytes: Buffer, random: Random): { readonly mutation: string; readonly bytes: Buffer } {
  const mutationName = pickRandom(random, names);
  return { mutation: mutationName, bytes: mutations[mutationName]?.(bytes, random, bytes) ?? bytes };
}

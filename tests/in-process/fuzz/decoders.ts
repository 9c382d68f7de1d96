// Fuzzes the codecs of every API version and every stored record type. Encoded values must round-trip. Decoding
// corrupted or random bytes must finish quickly, and must either throw ProtocolError or yield a value that can be
// encoded again.

import { isDeepStrictEqual } from 'node:util';
import { apis } from '../../../main/wire/protocol/api-keys.ts';
import { FrameSplitter } from '../../../main/wire/protocol/framing.ts';
import { readRequestHeader, readResponseHeader } from '../../../main/wire/protocol/headers.ts';
import { decodeMetadataRecord } from '../../../main/wire/protocol/metadata-record-frame.ts';
import * as controlRecords from '../../../main/wire/protocol/messages/control-records.ts';
import * as embedded from '../../../main/wire/protocol/messages/embedded-messages.ts';
import * as groupRecords from '../../../main/wire/protocol/messages/group-coordinator-records.ts';
import * as metadataRecords from '../../../main/wire/protocol/messages/metadata-records.ts';
import * as shareCoordinator from '../../../main/wire/protocol/messages/share-coordinator-records.ts';
import * as shareGroups from '../../../main/wire/protocol/messages/share-group-records.ts';
import * as storageRecords from '../../../main/wire/protocol/messages/storage-records.ts';
import * as streamsGroups from '../../../main/wire/protocol/messages/streams-group-records.ts';
import * as transactions from '../../../main/wire/protocol/messages/transaction-coordinator-records.ts';
import { ProtocolError } from '../../../main/wire/protocol/protocol-error.ts';
import { MessageSchema } from '../../../main/wire/protocol/schema.ts';
import { WireReader } from '../../../main/wire/protocol/wire-reader.ts';
import type { Random } from '../../../main/runtime/runtime.ts';
import { readProcessCpuMs, FuzzFinding, pickRandom, type FuzzTarget } from './fuzz-target.ts';
import { mutateBytes } from './mutate.ts';
import { generateRandomStruct } from './schema-values.ts';

const recordModules = [
  controlRecords,
  embedded,
  groupRecords,
  metadataRecords,
  shareCoordinator,
  shareGroups,
  storageRecords,
  streamsGroups,
  transactions,
];

const messages: readonly MessageSchema<unknown>[] = [
  ...apis.flatMap(({ request, response }) => [request, response]),
  ...recordModules.flatMap((module) =>
    Object.values<unknown>(module).filter((value) => value instanceof MessageSchema),
  ),
];
const families = [
  groupRecords.groupCoordinatorRecords,
  transactions.transactionCoordinatorRecords,
  shareCoordinator.shareCoordinatorRecords,
];

/**
 * The CPU time limit for decoding one input. Normal decoding is far faster, while a decoder that trusts a bogus length
 * field would be far slower.
 */
const decodeMsMax = 500;
const mutationsPerMessage = 12;

/**
 * Runs `decode` and returns its result, or null if it throws ProtocolError. Throws a FuzzFinding on any other error, or
 * if it takes too long.
 */
export function tryDecode<T>(label: string, bytes: Buffer, decode: () => T): T | null {
  const startMs = readProcessCpuMs();
  try {
    return decode();
  } catch (error) {
    if (error instanceof ProtocolError) return null;
    throw new FuzzFinding(`${label}: ${String(error)} for ${bytes.toString('hex').slice(0, 400)}`, { cause: error });
  } finally {
    const tookMs = readProcessCpuMs() - startMs;
    if (tookMs > decodeMsMax) throw new FuzzFinding(`${label}: ${bytes.length} bytes took ${Math.round(tookMs)} ms`);
  }
}

function roundTrip(message: MessageSchema<unknown>, version: number, random: Random): Buffer {
  const value = generateRandomStruct(message.fields, version, random);
  const bytes = message.encodeToBuffer(version, value);
  const decoded = message.decodeFrom(bytes, version);
  const label = `${message.name} version ${version}`;
  if (!isDeepStrictEqual(plain(decoded), plain(value))) {
    throw new FuzzFinding(`${label}: ${stringify(value)} decodes to ${stringify(decoded)}`);
  }
  if (!message.encodeToBuffer(version, decoded as object).equals(bytes)) {
    throw new FuzzFinding(`${label}: encodes differently after decoding: ${bytes.toString('hex')}`);
  }
  return bytes;
}

/** Normalizes a value for comparison: buffers become hex, and unknown tagged fields are sorted by tag. */
function plain(value: unknown): unknown {
  if (value instanceof Uint8Array) return Buffer.from(value).toString('hex');
  if (Array.isArray(value)) return value.map(plain);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [key, plain(key === 'unknownTaggedFields' ? sortedByTag(each) : each)]),
  );
}

function sortedByTag(tags: unknown): unknown {
  return Array.isArray(tags) ? (tags as { tag: number }[]).toSorted((a, b) => a.tag - b.tag) : tags;
}

function stringify(value: unknown): string {
  return JSON.stringify(plain(value), (_, each: unknown) => (typeof each === 'bigint' ? String(each) : each)).slice(
    0,
    600,
  );
}

function decodeCorrupted(message: MessageSchema<unknown>, version: number, bytes: Buffer): void {
  const label = `${message.name} version ${version}`;
  const value = tryDecode(label, bytes, () => message.decodeFrom(bytes, version));
  if (value === null) return;
  // Any value that decodes must also encode, and must then decode to the same value.
  const reencoded = tryDecode(label, bytes, () => message.encodeToBuffer(version, value));
  if (reencoded === null)
    throw new FuzzFinding(`${label}: what was decoded can't be encoded: ${bytes.toString('hex')}`);
  const second = message.decodeFrom(reencoded, version);
  if (!isDeepStrictEqual(plain(second), plain(value))) {
    throw new FuzzFinding(`${label}: ${stringify(value)} becomes ${stringify(second)}`);
  }
}

function versionOf(message: MessageSchema<unknown>, random: Random): number {
  return message.versions.min + random.below(message.versions.max - message.versions.min + 1);
}

const wireMessages: FuzzTarget = {
  name: 'decode:messages',
  run: (random) => {
    let cases = 0;
    for (const message of messages) {
      if (message.versions.max < message.versions.min) continue;
      const version = versionOf(message, random);
      const bytes = roundTrip(message, version, random);
      const donor = roundTrip(message, versionOf(message, random), random);
      for (let count = 0; count < mutationsPerMessage; count++) {
        decodeCorrupted(message, version, count === 0 ? donor : mutateBytes(bytes, random, donor));
      }
      cases += 2 + mutationsPerMessage;
    }
    return cases;
  },
};

const everyVersion: FuzzTarget = {
  name: 'decode:every-version',
  run: (random) => {
    const message = pickRandom(random, messages);
    let cases = 0;
    for (let version = message.versions.min; version <= message.versions.max; version++) {
      const bytes = roundTrip(message, version, random);
      for (let length = 0; length < Math.min(bytes.length, 300); length++) {
        decodeCorrupted(message, version, bytes.subarray(0, length));
      }
      cases += 1 + Math.min(bytes.length, 300);
    }
    return cases;
  },
};

const rawBytes: FuzzTarget = {
  name: 'decode:raw-bytes',
  run: (random) => {
    const bytes = Buffer.from(random.bytes(random.below(200)));
    for (const message of messages) decodeCorrupted(message, versionOf(message, random), bytes);
    for (const api of apis) {
      tryDecode('request header', bytes, () => readRequestHeader(new WireReader(bytes)));
      tryDecode('response header', bytes, () => readResponseHeader(new WireReader(bytes), api, api.versions.max));
    }
    return messages.length + 2 * apis.length;
  },
};

/** Fuzzes framed records of the metadata log and the coordinator topics. */
const recordFrames: FuzzTarget = {
  name: 'decode:record-frames',
  run: (random) => {
    let cases = 0;
    for (const schema of metadataRecords.metadataRecords) {
      const version = versionOf(schema as MessageSchema<unknown>, random);
      const body = (schema as MessageSchema<unknown>).encodeToBuffer(
        version,
        generateRandomStruct(schema.fields, version, random),
      );
      const frame = Buffer.concat([Buffer.from([1, schema.key, version]), body]);
      for (const bytes of [frame, mutateBytes(frame, random), mutateBytes(frame, random)]) {
        tryDecode('metadata record', bytes, () => decodeMetadataRecord(bytes));
        cases++;
      }
    }
    for (const family of families) {
      const type = pickRandom(random, family.types);
      const version = versionOf(type.value, random);
      const key = Buffer.concat([
        Buffer.from([0, type.key.key]),
        type.key.encodeToBuffer(0, generateRandomStruct(type.key.fields, 0, random)),
      ]);
      const value = Buffer.concat([
        Buffer.from([0, version]),
        type.value.encodeToBuffer(version, generateRandomStruct(type.value.fields, version, random)),
      ]);
      for (const [first, second] of [
        [key, value],
        [mutateBytes(key, random), value],
        [key, mutateBytes(value, random)],
      ] as const) {
        tryDecode(type.name, second, () => family.decode(first, second));
        cases++;
      }
    }
    return cases;
  },
};

/**
 * Checks that a byte stream yields the same frames however it is split into chunks, and that a bogus frame length
 * causes no large allocation.
 */
const framing: FuzzTarget = {
  name: 'decode:framing',
  run: (random) => {
    const sent = Array.from({ length: 1 + random.below(6) }, () => Buffer.from(random.bytes(random.below(300))));
    const stream = Buffer.concat(
      sent.flatMap((frame) => {
        const length = Buffer.alloc(4);
        length.writeInt32BE(frame.length);
        return [length, frame];
      }),
    );
    const splitter = new FrameSplitter({ frameBytesMax: 1000 });
    const received: Buffer[] = [];
    for (let at = 0; at < stream.length;) {
      const end = at + 1 + random.below(90);
      splitter.push(Buffer.from(stream.subarray(at, end)), (frame) => received.push(Buffer.from(frame)));
      at = end;
    }
    if (!isDeepStrictEqual(received, sent)) throw new FuzzFinding('frames differ after having been cut');
    const hostile = mutateBytes(stream, random);
    const before = process.memoryUsage().arrayBuffers;
    tryDecode('framing', hostile, () =>
      new FrameSplitter({ frameBytesMax: 0x7fffffff }).push(hostile, () => undefined),
    );
    const grown = process.memoryUsage().arrayBuffers - before;
    if (grown > 16 * 1024 * 1024) throw new FuzzFinding(`framing took ${grown} bytes for ${hostile.toString('hex')}`);
    return 2;
  },
};

export const decoderFuzzTargets: readonly FuzzTarget[] = [wireMessages, everyVersion, rawBytes, recordFrames, framing];

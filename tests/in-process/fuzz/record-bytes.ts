// Fuzzes record batches in all formats and codecs. Reading corrupted bytes may throw only RecordsError or
// ProtocolError. Decompression must stop at its output limit.

import { compress, decompress } from '../../../main/wire/records/compression/compression.ts';
import { buildBatch, type NewRecord } from '../../../main/wire/records/batch-builder.ts';
import { buildEndTransactionMarker, readControlRecord } from '../../../main/wire/records/control-records.ts';
import { RecordsError } from '../../../main/wire/records/errors.ts';
import { iterateBatches, RecordBatch } from '../../../main/wire/records/record-batch.ts';
import { readBatchRecords } from '../../../main/wire/records/record.ts';
import { computeLegacyChecksum } from '../../../main/wire/records/legacy.ts';
import { checkProduceRecords, validateForFollower, validateForLeader } from '../../../main/wire/records/validation.ts';
import { describeBatchFields } from '../../../main/cluster/inspection/batch-fields.ts';
import { ProtocolError } from '../../../main/wire/protocol/protocol-error.ts';
import type { Random } from '../../../main/runtime/runtime.ts';
import { readProcessCpuMs, FuzzFinding, pickRandom, type FuzzTarget } from './fuzz-target.ts';
import { mutateBytes } from './mutate.ts';

/** The index of a codec is its id in the attributes of a batch. */
const codecs = ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const;
const outputBytesMax = 1024 * 1024;
const durationMsMax = 2000;
const nowMs = 1_750_000_000_000;

const settings = {
  topicPartition: 'fuzz-0',
  nextOffset: 100,
  leaderEpoch: 3,
  nowMs,
  timestampType: 'CreateTime',
  timestampBeforeMaxMs: 2 ** 53,
  timestampAfterMaxMs: 2 ** 53,
  messageBytesMax: 1_048_588,
  segmentBytesMax: 1_073_741_824,
  isCompacted: false,
  decompressedBytesMax: outputBytesMax,
} as const;

function randomRecords(random: Random): NewRecord[] {
  return Array.from({ length: random.below(6) }, () => ({
    key: random.below(3) === 0 ? null : Buffer.from(random.bytes(random.below(20))),
    value: random.below(5) === 0 ? null : Buffer.from('ab'.repeat(random.below(200))),
    timestamp: nowMs + random.below(5000) - 2500,
    headers: Array.from({ length: random.below(3) }, () => ({
      key: 'h',
      value: random.below(2) === 0 ? null : Buffer.from(random.bytes(3)),
    })),
  }));
}

/** Builds messages in format 0 or 1, optionally compressed. */
function legacyMessages(random: Random, magic: number): Buffer {
  const one = (value: Buffer, attributes: number, offset: number): Buffer => {
    const header = magic === 0 ? 18 : 26;
    const bytes = Buffer.alloc(header + 4 + 4 + value.length);
    bytes.writeInt32BE(offset, 4);
    bytes.writeInt32BE(bytes.length - 12, 8);
    bytes.writeInt8(magic, 16);
    bytes.writeInt8(attributes, 17);
    bytes.writeInt32BE(-1, header);
    bytes.writeInt32BE(value.length, header + 4);
    value.copy(bytes, header + 8);
    bytes.writeUInt32BE(computeLegacyChecksum(bytes, 0), 12);
    return bytes;
  };
  const plain = Array.from({ length: 1 + random.below(4) }, (_, index) =>
    one(Buffer.from('v'.repeat(random.below(50))), 0, index),
  );
  const codec = pickRandom(random, ['none', 'gzip', 'snappy', 'lz4'] as const);
  if (codec === 'none') return Buffer.concat(plain);
  return one(compress(codec, Buffer.concat(plain)), codecs.indexOf(codec), plain.length - 1);
}

function randomRecordBytes(random: Random): Buffer {
  if (random.below(4) === 0) return legacyMessages(random, random.below(2));
  if (random.below(8) === 0) {
    return buildEndTransactionMarker({
      baseOffset: 0,
      partitionLeaderEpoch: 0,
      producerId: 5,
      producerEpoch: 0,
      timestampMs: nowMs,
      type: 'ABORT',
      coordinatorEpoch: 1,
    });
  }
  return Buffer.from(buildBatch({ compression: pickRandom(random, codecs) }, randomRecords(random)));
}

/** Checks that `action` finishes in time and throws only RecordsError or ProtocolError. */
function checkSafe(label: string, bytes: Buffer, action: () => void): void {
  const startMs = readProcessCpuMs();
  try {
    action();
  } catch (error) {
    if (!(error instanceof RecordsError) && !(error instanceof ProtocolError)) {
      throw new FuzzFinding(`${label}: ${String(error)} for ${bytes.toString('hex').slice(0, 600)}`, { cause: error });
    }
  }
  const tookMs = readProcessCpuMs() - startMs;
  if (tookMs > durationMsMax) throw new FuzzFinding(`${label}: ${bytes.length} bytes took ${Math.round(tookMs)} ms`);
}

/** Repairs the length, magic and checksum of a mutated batch, so that the code after those checks is exercised. */
function withChecksum(bytes: Buffer): Buffer {
  if (bytes.length < 61) return bytes;
  const copy = Buffer.from(bytes);
  copy.writeInt32BE(copy.length - 12, 8);
  copy.writeInt8(2, 16);
  new RecordBatch(copy).updateChecksum();
  return copy;
}

function readEverything(bytes: Buffer): void {
  checkSafe('batches', bytes, () => {
    for (const batch of iterateBatches(bytes)) {
      checkSafe('records', bytes, () => {
        batch.ensureValid();
        for (const record of readBatchRecords(batch, { outputBytesMax }))
          if (batch.isControl) readControlRecord(record);
      });
      if (batch.sizeInBytes >= 61) checkSafe('fields', bytes, () => void describeBatchFields(batch));
    }
  });
  for (const version of [2, 3, 7, 13])
    checkSafe('produce check', bytes, () => void checkProduceRecords(bytes, version));
  checkSafe('follower', bytes, () => {
    validateForFollower(Buffer.from(bytes), { topicPartition: 'fuzz-0', segmentBytesMax: 1 << 30 });
  });
}

/**
 * Validates the bytes as a leader would. If they are accepted, the stored batch must have the assigned base offset and
 * the reported record count.
 */
function appendAsLeader(bytes: Buffer, random: Random): void {
  checkSafe('leader', bytes, () => {
    const result = validateForLeader(Buffer.from(bytes), {
      ...settings,
      origin: 'client',
      compressionType: pickRandom(random, ['producer', ...codecs]),
      isCompacted: random.below(4) === 0,
      timestampType: pickRandom(random, ['CreateTime', 'LogAppendTime']),
    });
    if (!result.ok || result.recordCount === 0) return;
    const count = countStoredRecords(result.records);
    if (count !== result.recordCount)
      throw new FuzzFinding(`${result.recordCount} records announced, ${count} are there`);
  });
}

/** Reads back the bytes that a leader accepted. Any error is a finding here, even one that `checkSafe` tolerates. */
function countStoredRecords(stored: Buffer): number {
  let count = 0;
  try {
    for (const batch of iterateBatches(stored)) {
      batch.ensureValid();
      // Check only the base offset. Like Kafka, the leader may keep a client's non-consecutive offset deltas in an
      // uncompressed batch.
      if (batch.baseOffset !== settings.nextOffset) throw new Error(`base offset ${batch.baseOffset}`);
      count += [...readBatchRecords(batch)].length;
    }
  } catch (error) {
    throw new FuzzFinding(`an accepted batch cannot be read back: ${String(error)}`, { cause: error });
  }
  return count;
}

const batches: FuzzTarget = {
  name: 'records:batches',
  run: async (random) => {
    for (let count = 0; count < 40; count++) {
      const original = randomRecordBytes(random);
      const corrupted = count === 0 ? original : mutateBytes(original, random, randomRecordBytes(random));
      for (const bytes of [corrupted, withChecksum(corrupted)]) {
        readEverything(bytes);
        appendAsLeader(bytes, random);
      }
    }
    return 80;
  },
};

/** Checks that every codec round-trips, and that corrupted streams are rejected or stay within the output limit. */
const compression: FuzzTarget = {
  name: 'records:compression',
  run: async (random) => {
    const plain = Buffer.concat(
      Array.from({ length: random.below(40) }, () =>
        random.below(2) === 0
          ? Buffer.from(random.bytes(random.below(300)))
          : Buffer.alloc(random.below(5000), random.below(256)),
      ),
    );
    for (const codec of codecs) {
      const packed = compress(codec, plain);
      if (!decompress(codec, packed).equals(plain)) throw new FuzzFinding(`${codec} gives other bytes back`);
      for (let count = 0; count < 20; count++) {
        const corrupted = mutateBytes(packed, random);
        checkSafe(codec, corrupted, () => {
          const bound = pickRandom(random, [100, 10_000, outputBytesMax]);
          const output = decompress(codec, corrupted, { outputBytesMax: bound, legacyLz4: random.below(2) === 0 });
          if (codec !== 'none' && output.length > bound)
            throw new FuzzFinding(`${codec}: ${output.length} bytes, ${bound} allowed`);
        });
      }
    }
    return codecs.length * 21;
  },
};

/** Checks that highly compressible input is rejected at the output limit, without allocating its full size. */
const bombs: FuzzTarget = {
  name: 'records:bombs',
  run: async (random) => {
    const plain = Buffer.alloc(8 * 1024 * 1024, random.below(256));
    for (const codec of ['gzip', 'snappy', 'lz4', 'zstd'] as const) {
      const packed = compress(codec, plain);
      const before = process.memoryUsage().arrayBuffers;
      let refused = false;
      checkSafe(codec, packed, () => {
        try {
          decompress(codec, packed, { outputBytesMax: 64 * 1024 });
        } catch (error) {
          refused = true;
          throw error;
        }
      });
      if (!refused) throw new FuzzFinding(`${codec}: 8 MiB passed a bound of 64 KiB`);
      const grown = process.memoryUsage().arrayBuffers - before;
      if (grown > plain.length / 2) throw new FuzzFinding(`${codec}: ${grown} bytes were taken before it was refused`);
    }
    return 4;
  },
};

export const recordBatchFuzzTargets: readonly FuzzTarget[] = [batches, compression, bombs];

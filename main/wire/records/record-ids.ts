// Identifies records by their contents, so that a record can be recognized when its producer sends it again, possibly in
// another batch and to another broker.

import { crc32c } from './crc32c.ts';
import { RecordsError } from './errors.ts';
import type { RecordBatch } from './record-batch.ts';
import { readBatchRecords } from './record.ts';

/** The upper 40 bits of an id hash the key and the value, and the lower 13 bits come from the timestamp. */
const timestampValues = 2 ** 13;
/** A second checksum covers this many bytes at the value's start. With 32 bits alone, a large log would have collisions. */
const prefixBytes = 16;

/** Returns a hash of each record, or null if the batch cannot be read. */
export function identifyRecords(batch: RecordBatch, includesTimestamps: boolean): number[] | null {
  try {
    return Array.from(readBatchRecords(batch), ({ key, value, timestamp }) => {
      const ofKey = key === null ? 0 : crc32c(key, 0, key.length);
      const whole = value === null ? ofKey : crc32c(value, 0, value.length, ofKey);
      const prefix = value === null ? 0 : crc32c(value, 0, Math.min(prefixBytes, value.length >> 1));
      const contents = (whole >>> 0) * 256 + (prefix & 255);
      return contents * timestampValues + (includesTimestamps ? (timestamp >>> 0) % timestampValues : 0);
    });
  } catch (error) {
    if (error instanceof RecordsError) return null;
    throw error;
  }
}

/** Returns the id without its timestamp, which a log may have replaced. */
export const withoutTimestamp = (id: number): number => id - (id % timestampValues);

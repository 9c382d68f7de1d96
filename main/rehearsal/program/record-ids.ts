// Creates the ids of input records. Ids differ from run to run, so that output left in a database by an earlier run
// cannot hide a record that this run loses. Only `sequential` ids are the same in every run.

import type { RecordIdKind } from '../../contract/program-settings.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';

/**
 * Numeric ids are allocated in ranges ("blocks") of this size: an id is the start of a block plus the record's sequence
 * number. The size is divisible by many small numbers, so a filter such as `id % 10` treats a record the same in every
 * block.
 */
const blockSize = 300_000;
/**
 * The number of id ranges, each of `blockSize` ids. It is chosen so that all ids stay below 2^31, because programs
 * often store them in 32-bit integer columns.
 */
const blockCount = 7000;

/**
 * Returns the id for a test record. `position` counts all records generated so far, from 1. To resend an earlier record
 * under a new id, pass the position of the original as `repeatedNumber`.
 */
export type RecordIdSource = (position: number, repeatedNumber: number | null) => string;

/**
 * Returns a generator of record ids. `earlier` holds the ids or keys that earlier test runs left in the output. Text
 * and integer ids never reuse them. Sequential ids are the same in every run, so this function throws on a conflict.
 */
export function createRecordIds(kind: RecordIdKind, wallMs: number, earlier: Iterable<string>): RecordIdSource {
  switch (kind) {
    case 'text':
      return blockIds('record-', wallMs, earlier);
    case 'integer':
      return blockIds('', wallMs, earlier);
    case 'uuid':
      return (position) => uuidOf(seededRandom(wallMs, position).bytes(16));
    case 'sequential': {
      const used = [...earlier].find((id) => /record-\d{5}(?!\d)/.test(id));
      if (used !== undefined) {
        throw new Error(
          `the check command lists ${used} from an earlier run, and sequential ids are the same in every run; ` +
            'clear its data with --reset, or use --ids text',
        );
      }
      return (position) => `record-${String(position).padStart(5, '0')}`;
    }
  }
}

/**
 * Returns a generator of ids from ranges of `blockSize` numbers that contain none of the `earlier` ids. The current
 * time decides where the search for unused ranges starts. New records use the first unused range, and the nth resend of
 * a record uses the nth range after that.
 */
function blockIds(prefix: string, wallMs: number, earlier: Iterable<string>): RecordIdSource {
  const pattern = new RegExp(`${prefix}(\\d+)`, 'g');
  const taken = new Set(
    [...earlier].flatMap((id) => [...id.matchAll(pattern)].map(([, digits]) => Math.floor(Number(digits) / blockSize))),
  );
  const start = Math.floor(wallMs / 1000);
  const blocks = Array.from({ length: blockCount }, (_, index) => 1 + ((start + index) % blockCount));
  const free = blocks.filter((block) => !taken.has(block));
  const repeats = new Map<number, number>();
  return (position, repeatedNumber) => {
    const number = repeatedNumber ?? position;
    const repeat = repeatedNumber === null ? 0 : (repeats.get(number) ?? 0) + 1;
    if (repeat > 0) repeats.set(number, repeat);
    const block = free[repeat];
    if (block === undefined) throw new Error('the check command lists too many ids from earlier runs; clear its data');
    return `${prefix}${block * blockSize + number}`;
  };
}

/** Formats random bytes as a version 4 UUID. */
function uuidOf(bytes: Uint8Array): string {
  const hex = Buffer.from(bytes).toString('hex');
  const variant = '89ab'.charAt((bytes[8] ?? 0) >> 6);
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-${variant}${hex.slice(17, 20)}-${hex.slice(20)}`;
}

// Creates the ids of input records. They differ from run to run, because a database may still contain the results of
// an earlier run, and those would hide the records that this run loses.

import type { RecordIdKind } from '../../contract/program-settings.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';

/**
 * A text or integer id is the first id of a block plus the record's number. The block size is a multiple of the usual
 * divisors, so a program that selects records by a remainder, such as `id % 10` or `id % 15`, selects the same record
 * numbers in every block.
 */
const blockSize = 300_000;
/** All blocks fit a signed 32-bit integer, because programs parse the digits of an id and store them in such columns. */
const blockCount = 7000;

/**
 * Returns the id of the record at this position in the run, counted from 1. For a control copy, which resends an
 * earlier record, `repeatedNumber` is that record's number. Call it once per record, because each control copy gets a
 * new id.
 */
export type RecordIdSource = (position: number, repeatedNumber: number | null) => string;

/**
 * `earlier` holds the ids or keys that the sink contained before the run. Text and integer ids avoid them explicitly,
 * because their range is too small to rely on the time alone. Throws if they cannot be avoided.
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
          `the check lists ${used} from an earlier run, and sequential ids are the same in every run; ` +
            'clear its data with --reset, or use --ids text',
        );
      }
      return (position) => `record-${String(position).padStart(5, '0')}`;
    }
  }
}

/**
 * The current time in seconds selects a block of ids, and the run uses the first unused block from there on. Control
 * copies of its records use the unused blocks after that one.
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
    if (block === undefined) throw new Error('the check lists too many ids of earlier runs; clear its data');
    return `${prefix}${block * blockSize + number}`;
  };
}

/** Formats random bytes as a version 4 UUID. */
function uuidOf(bytes: Uint8Array): string {
  const hex = Buffer.from(bytes).toString('hex');
  const variant = '89ab'.charAt((bytes[8] ?? 0) >> 6);
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-${variant}${hex.slice(17, 20)}-${hex.slice(20)}`;
}

// Creates the ids of input records. They differ from run to run, because a database may still contain the results of
// an earlier run, and those would hide the records that this run loses.

import type { RecordIdKind } from '../../contract/program-settings.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';

const numberDigits = 5;
/** Text ids start with the last digits of the time. With the record's number, they still fit a JavaScript number. */
const timeDigits = 10;
/** Each run takes one block of integers. All blocks fit a signed 32-bit column. */
const blockSize = 10 ** numberDigits;
const blockCount = 21_000;

/**
 * Returns a function that maps a record's number to its id. `earlier` holds the ids that the sink contained before the
 * run. Integers avoid these ids explicitly, because their range is too small to rely on the time alone.
 */
export function createRecordIds(
  kind: RecordIdKind,
  wallMs: number,
  earlier: Iterable<string>,
): (number: number) => string {
  switch (kind) {
    case 'text': {
      const time = String(Math.floor(wallMs) % 10 ** timeDigits).padStart(timeDigits, '0');
      return (number) => `record-${time}${String(number).padStart(numberDigits, '0')}`;
    }
    case 'uuid':
      return (number) => uuidOf(seededRandom(wallMs, number).bytes(16));
    case 'integer': {
      const taken = new Set([...earlier].map((id) => Math.floor(Number(id) / blockSize)));
      const start = Math.floor(wallMs / 1000);
      const blocks = Array.from({ length: blockCount }, (_, index) => 1 + ((start + index) % blockCount));
      const block = blocks.find((each) => !taken.has(each));
      if (block === undefined) throw new Error('the check lists too many integer ids of earlier runs; clear its data');
      return (number) => String(block * blockSize + number);
    }
  }
}

/** Formats random bytes as a version 4 UUID. */
function uuidOf(bytes: Uint8Array): string {
  const hex = Buffer.from(bytes).toString('hex');
  const variant = '89ab'.charAt((bytes[8] ?? 0) >> 6);
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-${variant}${hex.slice(17, 20)}-${hex.slice(20)}`;
}

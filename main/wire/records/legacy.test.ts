import { expect, test } from 'vitest';
import { RecordsError } from './errors.ts';
import { RecordBatch } from './record-batch.ts';
import { readBatchRecords } from './record.ts';

/** Builds a legacy message at offset 7 with a zero checksum. `rest` is the hex of everything after the attributes. */
function message(magic: number, attributes: number, rest: string): RecordBatch {
  const body = Buffer.concat([Buffer.from([0, 0, 0, 0, magic, attributes]), Buffer.from(rest, 'hex')]);
  const head = Buffer.alloc(12);
  head.writeBigInt64BE(7n, 0);
  head.writeInt32BE(body.length, 8);
  return new RecordBatch(Buffer.concat([head, body]));
}

test.each([
  ['0', '7fffffff', '00000000'],
  ['1', '00000000000000097fffffff', '00000000'],
])(
  'a format %s message with a corrupt key can be iterated, but reading its key or value throws, as in Kafka',
  (magic, rest, suffix) => {
    const found = [...readBatchRecords(message(Number(magic), 0, rest + suffix))];
    expect(found).toHaveLength(1);
    expect(found[0]).toMatchObject({ offset: 7, timestamp: magic === '0' ? -1 : 9 });
    expect(() => found[0]?.key).toThrow(RecordsError);
    expect(() => found[0]?.value).toThrow(RecordsError);
  },
);

test('reads the key and value of a format 0 message', () => {
  const [record] = readBatchRecords(message(0, 0, '000000026162' + 'ffffffff'));
  expect([record?.key?.toString(), record?.value]).toEqual(['ab', null]);
});

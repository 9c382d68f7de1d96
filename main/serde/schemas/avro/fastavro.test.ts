// Reads values that fastavro wrote for generated schemas, and encodes them again. tests/in-process/conformance/fastavro-cases.py
// writes the fixture.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseJson } from '../../json/json-tree.ts';
import { ByteReader } from '../byte-reader.ts';
import { printDecodedValue } from '../value-json.ts';
import { parseAvroDocument } from './avro-document.ts';
import { createSequentialAvroReader } from './avro-reader.ts';
import { createAvroWriter } from './avro-writer.ts';

test("decoding and encoding again gives fastavro's bytes", () => {
  const file = process.env['FASTAVRO_CASES'] ?? new URL('../fixtures/fastavro.jsonl', import.meta.url);
  const lines = readFileSync(file, 'utf8').trim().split('\n');
  expect(lines.length).toBeGreaterThan(10);
  for (const line of lines) {
    const { schema, values } = JSON.parse(line) as { schema: unknown; values: string[] };
    const type = parseAvroDocument(JSON.stringify(schema));
    const [read, write] = [createSequentialAvroReader(type), createAvroWriter(type)];
    for (const hex of values) {
      const json = printDecodedValue(read(new ByteReader(Buffer.from(hex, 'hex'))));
      expect
        .soft(Buffer.from(write(parseJson(json))).toString('hex'), `${json} in ${JSON.stringify(schema)}`)
        .toBe(hex);
    }
  }
});

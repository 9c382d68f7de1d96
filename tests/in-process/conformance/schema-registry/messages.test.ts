// Checks Highwater's serializers and deserializers against bytes that Confluent's serializers produced.

import { expect, test } from 'vitest';
import { findDecoder } from '../../../../main/serde/decoders/schema-decoders.ts';
import { addConfluentFraming, encodeSchemaHeader } from '../../../../main/serde/schemas/framing.ts';
import { createMessageWriter, encodeJsonText } from '../../../../main/serde/schemas/message-writer.ts';
import { serializationCases, type SerializationCase } from './golden-cases.ts';

/** A schema that the Protobuf cases import. */
const money = 'syntax = "proto3";\npackage ser;\nmessage Money { sint64 units = 1; string currency = 2; }\n';

const textOf = ({ format, schema }: SerializationCase): string =>
  format === 'PROTOBUF' ? `${schema}\n${money}` : schema;
const hexOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');

test.each(serializationCases.map((each) => [`${each.format}, ${each.about}`, each] as const))(
  'writes the same bytes as Confluent: %s',
  (_name, each) => {
    const writer = createMessageWriter({ kind: each.format, text: textOf(each) }).writerFor(each.message ?? null);
    const payload = encodeJsonText(writer, JSON.stringify(each.value));
    const header = each.headers?.[0]?.[1];
    expect(hexOf(header === undefined ? addConfluentFraming(each.id, writer.messageIndexes, payload) : payload)).toBe(
      each.hex,
    );
    if (header !== undefined) expect(hexOf(encodeSchemaHeader(each.guid, writer.messageIndexes))).toBe(header);
  },
);

test('decodes Confluent’s Avro and Protobuf bytes to the original values', () => {
  for (const each of serializationCases) {
    if (each.format === 'JSON') continue;
    const kind = each.format === 'AVRO' ? 'avro' : 'protobuf';
    const schema = { name: 's', kind, text: textOf(each), message: each.message ?? null, isMainFirst: true } as const;
    const { text, problem } = findDecoder('schema:s', [schema]).decode(Buffer.from(each.hex, 'hex'));
    expect(problem, each.about).toBeNull();
    // Quote the integers, because the recorded cases store 64-bit integers as strings.
    const quoted = text.replace(/":(-?\d+)/g, '":"$1"');
    expect(JSON.parse(quoted), each.about).toEqual(each.value);
  }
});

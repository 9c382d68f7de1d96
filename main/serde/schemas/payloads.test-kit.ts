// Generates Avro and Protobuf schemas with payloads for the tests that compare two ways of reading them. Some payloads
// are damaged, and the fixed schemas have the shapes that the random ones lack.

import { parseJson } from '../json/json-tree.ts';
import { randomAvroSchemaAndValue } from './avro/avro.test-data.ts';
import { createMessageWriter } from './message-writer.ts';
import { randomProtoSchemaAndValue } from './protobuf/proto.test-data.ts';

type Random = { below(limit: number): number; next(): number; bytes(count: number): Uint8Array };
export type SchemaWithPayloads = {
  readonly kind: 'AVRO' | 'PROTOBUF';
  readonly text: string;
  /** Payloads as a serializer writes them. */
  readonly valid: readonly Buffer[];
};

const field = (name: string, type: unknown) => ({ name, type });
const logical = (type: string, logicalType: string) => ({ type, logicalType });
const variableDecimal = {
  type: 'record',
  name: 'io.debezium.data.VariableScaleDecimal',
  fields: [field('scale', 'int'), field('value', 'bytes')],
};
const eventSchema = JSON.stringify({
  type: 'record',
  name: 'shop.Event',
  fields: [
    field('note', 'string'),
    field('either', ['null', 'string', { type: 'enum', name: 'State', symbols: ['OPEN', 'SHUT'] }, 'int', 'long']),
    field('labels', { type: 'map', values: ['string', 'double', 'float'] }),
    field('blob', ['null', 'bytes']),
    field('at', logical('long', 'timestamp-micros')),
    field('day', logical('int', 'date')),
    field('price', ['null', variableDecimal]),
    field('nothing', { type: 'record', name: 'Nothing', fields: [] }),
    field('next', ['null', 'Event']),
  ],
});
const notesSchema = JSON.stringify({
  type: 'record',
  name: 'Notes',
  fields: [field('title', 'string'), field('count', 'long'), field('lines', { type: 'array', items: 'string' })],
});
const orderSchema = `syntax = "proto3";
  import "google/protobuf/timestamp.proto"; import "google/protobuf/wrappers.proto";
  import "google/protobuf/struct.proto"; import "google/type/date.proto";
  message Order {
    enum State { UNKNOWN = 0; OPEN = 1; }
    message Line { string sku = 1; sint64 cents = 2; }
    string note = 1; repeated Line lines = 2; map<string, string> labels = 3;
    oneof payment { string card = 4; Line voucher = 9; }
    repeated int32 sizes = 5; State state = 6; google.protobuf.Timestamp at = 7; bytes blob = 8;
    google.protobuf.StringValue coupon = 10; google.type.Date day = 11; repeated string tags = 12; Line first = 13;
  }`;

/** `phrase` supplies the strings, whose contents matter to a search. */
export function generateSchemasWithPayloads(random: Random, count: number, phrase: () => string): SchemaWithPayloads[] {
  const encode = (kind: SchemaWithPayloads['kind'], text: string, values: readonly string[]): SchemaWithPayloads => {
    const { write } = createMessageWriter({ kind, text }).writerFor(null);
    return { kind, text, valid: values.map((json) => Buffer.from(write(parseJson(json)))) };
  };
  const times = <Item>(length: number, make: () => Item): Item[] => Array.from({ length }, make);
  const pick = <Item>(items: readonly Item[]): Item => items[random.below(items.length)] as Item;
  const some = <Item>(make: () => Item): Item[] => times(random.below(3), make);
  const blob = (): string => `0x${Buffer.from(phrase()).toHex()}`;
  const event = (depth: number): unknown => ({
    note: phrase(),
    either: pick([null, { string: 'OPEN' }, { 'shop.State': 'SHUT' }, { long: 5 }, { int: 5 }, phrase()]),
    labels: Object.fromEntries(some(() => [phrase(), pick([phrase(), 0.1, { float: 0.5 }])])),
    blob: pick([null, null, blob()]),
    at: pick([0, -1, 1_767_225_600_000_000 + random.below(1e9), 1_767_225_600_120_000, '253402300800000000']),
    day: pick([0, -1, 20_454, 2_932_896, 2_932_897]),
    price: pick([null, '-1.28', '19.990']),
    nothing: {},
    next: depth > 0 ? pick([null, event(depth - 1)]) : null,
  });
  const line = () => ({ sku: phrase(), cents: random.below(2000) - 1000 });
  const order = () => {
    const members = Object.entries({
      note: phrase(),
      lines: some(line),
      labels: Object.fromEntries(some(() => [phrase(), phrase()])),
      ...pick([{ card: phrase() }, { voucher: line() }]),
      sizes: some(() => random.below(400) - 100),
      state: 'OPEN',
      at: pick(['1970-01-01T00:00:00Z', '2026-01-31T12:30:00.25Z', '1969-12-31T23:59:59.999999Z']),
      blob: blob(),
      coupon: phrase(),
      day: '2026-01-31',
      tags: some(phrase),
      first: line(),
    });
    return Object.fromEntries(members.filter(() => random.below(2) === 0));
  };
  const notes = () => ({ title: phrase(), count: random.below(1e6), lines: some(phrase) });
  const fixed = [
    encode(
      'AVRO',
      eventSchema,
      times(count, () => JSON.stringify(event(1))),
    ),
    encode(
      'AVRO',
      notesSchema,
      times(count, () => JSON.stringify(notes())),
    ),
    encode(
      'PROTOBUF',
      orderSchema,
      times(count, () => JSON.stringify(order())),
    ),
  ];
  const generated = times(count, () => {
    if (random.below(2) === 0) {
      const { text, json } = randomProtoSchemaAndValue(random);
      return encode('PROTOBUF', text, [json]);
    }
    const { schema, json } = randomAvroSchemaAndValue(random);
    return encode('AVRO', JSON.stringify(schema), [json]);
  });
  return [...fixed, ...generated];
}

/** Truncates, changes or repeats a part of a payload. In Protobuf, appending another payload merges the two. */
export function damagePayload(random: Random, payload: Buffer, other: Buffer): Buffer {
  const at = random.below(payload.length + 1);
  const byte = [0, 1, 2, 3, 0x22, 0x5c, 0x80, 0xc3, 0xed, 0xff, random.below(256)][random.below(11)] ?? 0;
  switch (random.below(5)) {
    case 0:
      return payload.subarray(0, at);
    case 1:
      return Buffer.concat([payload, other]);
    case 2:
      return Buffer.concat([payload.subarray(0, at), payload.subarray(random.below(at + 1))]);
    default:
      return Buffer.concat([payload.subarray(0, at), Buffer.from([byte]), payload.subarray(at + 1)]);
  }
}

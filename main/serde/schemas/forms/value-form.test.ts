import { expect, test } from 'vitest';
import { isObject, parseJson, printJson, type Json } from '../../json/json-tree.ts';
import { createMessageWriter, type WriterSchema } from '../message-writer.ts';
import {
  initialFormValue,
  type FormField,
  type InputFormDescription,
  findFieldValue,
  parseNumberInput,
  withFieldValue,
} from './form-type.ts';
import { buildFormForSchema } from './value-form.ts';

const avro: WriterSchema = {
  kind: 'AVRO',
  text: JSON.stringify({
    type: 'record',
    name: 'Order',
    namespace: 'shop',
    fields: [
      { name: 'id', type: 'long', doc: 'Never reused' },
      { name: 'note', type: ['null', 'string'], default: null },
      { name: 'price', type: { type: 'bytes', logicalType: 'decimal', precision: 20, scale: 2 } },
      { name: 'level', type: { type: 'enum', name: 'Level', symbols: ['LOW', 'HIGH'] }, default: 'LOW' },
      {
        name: 'ref',
        type: ['string', 'int', { type: 'record', name: 'Ref', fields: [{ name: 'to', type: 'Order' }] }],
      },
      { name: 'address', type: { type: 'record', name: 'Address', fields: [{ name: 'city', type: 'string' }] } },
      { name: 'tags', type: { type: 'array', items: 'string' } },
    ],
  }),
};

const fieldsOf = (type: InputFormDescription): readonly FormField[] => (type.kind === 'record' ? type.fields() : []);
function field(type: InputFormDescription, name: string): FormField {
  const found = fieldsOf(type).find((each) => each.name === name);
  if (found === undefined) throw new Error(`no field ${name}`);
  return found;
}
const choice = (type: InputFormDescription, name: string) => {
  const { type: inner } = field(type, name);
  if (inner.kind !== 'choice') throw new Error(`${name} is no choice`);
  return inner;
};

test('lists an Avro record’s fields with their type labels, docs and defaults', () => {
  const form = buildFormForSchema(avro, null);
  expect(fieldsOf(form).map(({ name, type, absent, doc }) => [name, type.kind, type.words, absent, doc])).toEqual([
    ['id', 'number', 'long', null, 'Never reused'],
    ['note', 'choice', 'null or string', 'default null', null],
    ['price', 'text', 'decimal, 20 digits, 2 after the decimal point', null, null],
    ['level', 'enum', 'Level', 'default "LOW"', null],
    ['ref', 'choice', 'string or int or shop.Ref', null, null],
    ['address', 'record', 'Address', null, null],
    ['tags', 'list', 'list', null, null],
  ]);
  expect(printJson(initialFormValue(form))).toBe('{"address":{},"tags":[]}');
});

test('inserts a new field in schema order without rounding the numbers in other fields', () => {
  const form = buildFormForSchema(avro, null);
  const text = '{"level":"HIGH","odd":1.10,"id":9223372036854775807}';
  const value = withFieldValue(parseJson(text), fieldsOf(form), field(form, 'note'), '');
  expect(printJson(value)).toBe('{"level":"HIGH","odd":1.10,"id":9223372036854775807,"note":""}');
  expect(findFieldValue(value, field(form, 'note'))).toBe('');
  expect(printJson(withFieldValue(value, fieldsOf(form), field(form, 'level'), undefined))).toBe(
    '{"odd":1.10,"id":9223372036854775807,"note":""}',
  );
  expect(printJson(parseNumberInput('9223372036854775807'))).toBe('9223372036854775807');
  expect(parseNumberInput('12.')).toBe('12.');
});

test('writes the union branch that the user chose', () => {
  const ref = choice(buildFormForSchema(avro, null), 'ref');
  const note = choice(buildFormForSchema(avro, null), 'note');
  expect([note.chosen(null)?.index, note.chosen('')?.index]).toEqual([0, 1]);
  expect(ref.written(0, '12')).toBe('12');
  // Invalid text for the int branch must stay in that branch, so that encoding fails. It must not move to the string
  // branch.
  const mistyped = ref.written(1, '12a');
  expect(printJson(mistyped)).toBe('{"int":"12a"}');
  expect(ref.chosen(mistyped)).toMatchObject({ index: 1, value: '12a' });
  expect(ref.chosen(new Map())).toMatchObject({ index: 2 });
});

test('clears the other fields of a oneof when one is set, and finds a field by its proto name or JSON name', () => {
  const schema: WriterSchema = {
    kind: 'PROTOBUF',
    text: `syntax = "proto3"; import "google/protobuf/timestamp.proto";
      message Pay { int64 id = 1; oneof by { string card_no = 2; Cash cash = 3; } google.protobuf.Timestamp at = 4;
        map<string, int32> counts = 5; optional string note = 6; Pay parent = 7; }
      message Cash { bool exact = 1; }`,
  };
  const form = buildFormForSchema(schema, null);
  expect(fieldsOf(form).map(({ name, type, absent }) => [name, type.kind, absent])).toEqual([
    ['id', 'number', '0'],
    ['card_no', 'text', 'not set'],
    ['cash', 'record', 'not set'],
    ['at', 'text', 'not set'],
    ['counts', 'map', 'none'],
    ['note', 'text', 'not set'],
    ['parent', 'record', 'not set'],
  ]);
  const given = parseJson('{"id":1,"cardNo":"5"}');
  expect(findFieldValue(given, field(form, 'card_no'))).toBe('5');
  expect(printJson(withFieldValue(given, fieldsOf(form), field(form, 'card_no'), '6'))).toBe('{"id":1,"cardNo":"6"}');
  expect(printJson(withFieldValue(given, fieldsOf(form), field(form, 'cash'), new Map()))).toBe('{"id":1,"cash":{}}');
});

test('builds form fields from a JSON Schema with $ref, oneOf and additionalProperties', () => {
  const schema: WriterSchema = {
    kind: 'JSON',
    text: JSON.stringify({
      type: 'object',
      required: ['by', 'n'],
      properties: {
        n: { type: 'integer', minimum: 1, description: 'how many' },
        by: { oneOf: [{ $ref: '#/$defs/card' }, { $ref: '#/$defs/cash' }] },
        note: { type: ['string', 'null'], default: '' },
        more: { type: 'object', additionalProperties: { type: 'number' } },
        self: { $ref: '#' },
      },
      $defs: {
        card: { title: 'Card', properties: { kind: { const: 'card' }, no: { type: 'string' } }, required: ['kind'] },
        cash: { title: 'Cash', properties: { kind: { const: 'cash' } }, required: ['kind'] },
      },
    }),
  };
  const form = buildFormForSchema(schema, null);
  expect(fieldsOf(form).map(({ name, type, absent }) => [name, type.kind, type.words, absent])).toEqual([
    ['n', 'number', 'integer, from 1', null],
    ['by', 'choice', 'Card or Cash', null],
    ['note', 'choice', 'string or null', 'left out, default ""'],
    ['more', 'map', 'properties with any name', 'left out'],
    ['self', 'record', 'object', 'left out'],
  ]);
  const byChoice = choice(form, 'by');
  const cash = byChoice.options()[1];
  const blank = cash && initialFormValue(cash);
  expect(printJson(blank)).toBe('{"kind":"cash"}');
  expect(byChoice.chosen(blank ?? null)).toMatchObject({ index: 1 });
});

test('builds a form for a self-referencing schema without endless recursion', () => {
  const endless = '{"anyOf":[{"$ref":"#"},{"type":"null"}]}';
  expect(buildFormForSchema({ kind: 'JSON', text: endless }, null).kind).toBe('choice');
  const needsItself = '{"type":"record","name":"A","fields":[{"name":"a","type":"A"}]}';
  expect(isObject(initialFormValue(buildFormForSchema({ kind: 'AVRO', text: needsItself }, null)))).toBe(true);
});

test("the Avro encoder accepts a form's initial value once the required fields are filled in", () => {
  const form = buildFormForSchema(avro, null);
  let value: Json = initialFormValue(form);
  const typed: readonly (readonly [string, Json])[] = [
    ['id', parseNumberInput('9007199254740993')],
    ['price', '0.10'],
    ['ref', choice(form, 'ref').written(1, parseNumberInput('7'))],
    ['address', parseJson('{"city":""}')],
  ];
  for (const [name, next] of typed) value = withFieldValue(value, fieldsOf(form), field(form, name), next);
  const bytes = createMessageWriter(avro).writerFor(null).write(value);
  expect(Buffer.from(bytes).toString('hex')).toBe('828080808080802000' + '020a' + '00' + '020e' + '00' + '00');
});

test.each([
  [0, true],
  [1, false],
])('for a JSON string with minLength %i, sets isFree (empty string allowed) to %s', (minLength, isFree) => {
  const form = buildFormForSchema({ kind: 'JSON', text: JSON.stringify({ type: 'string', minLength }) }, null);
  expect(form).toMatchObject({ kind: 'text', isFree });
});

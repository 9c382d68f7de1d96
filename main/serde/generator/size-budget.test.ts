import { expect, test } from 'vitest';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { printJson } from '../json/json-tree.ts';
import { InvalidSchema } from '../schemas/invalid-schema.ts';
import { createMessageWriter, type WriterSchema } from '../schemas/message-writer.ts';
import { buildSchemaWithReferenceChain, readSchemaFixture } from '../../../tests/support/schema-fixtures.ts';
import { createValueGenerator } from './value-generator.ts';

/** Generates `count` values for the schema as JSON text, and throws if one of them is invalid. */
function generateValues(kind: WriterSchema['kind'], schema: string | object, count = 20): readonly string[] {
  const text = typeof schema === 'string' ? schema : JSON.stringify(schema);
  const [generate, { write }] = [
    createValueGenerator({ kind, text }, null),
    createMessageWriter({ kind, text }).writerFor(null),
  ];
  return Array.from({ length: count }, (_, seed) => {
    const value = generate(seededRandom('budget', seed));
    write(value);
    return printJson(value);
  });
}

const record = (name: string, fields: Readonly<Record<string, unknown>>) => ({
  type: 'record',
  name,
  fields: Object.entries(fields).map(([field, type]) => ({ name: field, type })),
});
const node = { $ref: '#' };

test.each([
  ['PROTOBUF', readSchemaFixture('tree.proto')],
  ['PROTOBUF', buildSchemaWithReferenceChain('PROTOBUF', 10, 20)],
  ['AVRO', buildSchemaWithReferenceChain('AVRO', 10, 20)],
  ['JSON', buildSchemaWithReferenceChain('JSON', 10, 20)],
  ['AVRO', record('Sum', { a: ['int', 'Sum'], b: ['int', 'Sum'], c: ['int', 'Sum'], d: ['int', 'Sum'] })],
  [
    'JSON',
    {
      oneOf: [
        { type: 'integer' },
        { type: 'object', required: ['a', 'b', 'c'], properties: { a: node, b: node, c: node } },
      ],
    },
  ],
] as const)('keeps the values of a recursive %s schema small (%#)', (kind, schema) => {
  for (const value of generateValues(kind, schema)) expect(value.length).toBeLessThan(12_000);
});

test('generates all 1,000 fields of a wide schema', () => {
  const properties = Object.fromEntries(Array.from({ length: 1000 }, (_, index) => [`f${index}`, { type: 'integer' }]));
  const [value = ''] = generateValues('JSON', { properties: { payload: { properties } } }, 1);
  expect(value.match(/"f\d+"/g)).toHaveLength(1000);
});

test.each([
  ['AVRO', record('Endless', { next: 'Endless' }), '100 levels'],
  ['PROTOBUF', 'message Endless { required Endless next = 1; }', '100 levels'],
  ['JSON', { required: ['next'], properties: { next: node } }, '100 levels'],
  ['AVRO', { type: 'fixed', name: 'Huge', size: 2_000_000_000 }, '8 MB'],
  ['JSON', { type: 'string', minLength: 2_000_000_000 }, '8 MB'],
  ['JSON', { type: 'array', minItems: 2_000_000_000, items: { const: 1 } }, '100,000 values'],
  ['JSON', { type: 'string', pattern: '^(a{100000}){100000}$' }, 'no valid value'],
  ['JSON', { $ref: '#' }, 'too long or endless'],
] as const)('rejects a %s schema whose smallest valid value is too large or infinite (%#)', (kind, schema, cause) => {
  expect(() => generateValues(kind, schema, 1)).toThrow(
    expect.objectContaining({ name: InvalidSchema.name, message: expect.stringContaining(cause) }),
  );
});

test.each([
  readSchemaFixture('unique.json'),
  readSchemaFixture('pattern-properties.json'),
  { properties: { emails: { uniqueItems: true, minItems: 3, items: { type: 'string' } } } },
  { type: 'object', minProperties: 30, additionalProperties: { type: 'integer' } },
  { type: 'object', minProperties: 2, propertyNames: { pattern: '^[A-Z]{3}$' } },
  { maxProperties: 1, properties: { a: {}, b: {} } },
  { type: 'array', items: { type: 'integer' }, contains: { const: -7 } },
  { type: 'integer', examples: ['seven'] },
  { properties: { a: {}, b: {} }, oneOf: [{ required: ['a'] }, { required: ['b'] }] },
  { allOf: [{ properties: { a: { type: 'integer' } } }, { properties: { a: { description: 'a count' } } }] },
])('generates valid values for a JSON Schema with hard-to-satisfy keywords (%#)', (schema) => {
  expect(generateValues('JSON', schema)).toHaveLength(20);
});

test('generates values for a oneOf with 1,000 alternatives', () => {
  const oneOf = Array.from({ length: 1000 }, (_, kind) => ({
    required: ['kind'],
    properties: { kind: { const: kind } },
  }));
  expect(generateValues('JSON', { oneOf }, 2)).toEqual([expect.stringMatching(/^\{"kind":\d+\}$/), expect.any(String)]);
});

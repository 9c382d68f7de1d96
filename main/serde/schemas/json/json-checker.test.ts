import { expect, test } from 'vitest';
import { parseJson } from '../../json/json-tree.ts';
import { InvalidSchema } from '../invalid-schema.ts';
import { createMessageWriter, encodeJsonText } from '../message-writer.ts';
import { createJsonSchemaValidator } from './json-checker.ts';

const schema = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  type: 'object',
  properties: {
    id: { type: 'integer', minimum: 1 },
    items: { type: 'array', items: { $ref: '#/definitions/item' } },
    kind: { enum: ['a', 'b'] },
    owner: { oneOf: [{ type: 'null' }, { type: 'object', properties: { name: { type: 'string' } } }] },
    mail: { type: 'string', format: 'email' },
  },
  required: ['id'],
  additionalProperties: false,
  definitions: { item: { type: 'object', required: ['sku'], properties: { sku: { type: 'string' } } } },
};

test.each([
  ['{}', '"id" is missing'],
  ['{"id":"x"}', 'id: "integer" is needed, not "string"'],
  ['{"id":0}', 'id: 0 is less than 1'],
  ['{"id":1,"items":[{"sku":"a"},{}]}', 'items[1]: "sku" is missing'],
  ['{"id":1,"kind":"c"}', 'kind: one of "a","b" is needed'],
  ['{"id":1,"more":1}', 'more: the schema does not allow this'],
  ['{"id":1,"owner":{"name":5}}', 'owner.name: "string" is needed, not "number"'],
  ['{"id":1,"owner":5}', 'owner: it fits none of the alternatives'],
  ['{"id":1,"mail":"x"}', 'mail: String does not match format "email"'],
])('rejects the value %s with the error: %s', (json, message) => {
  expect(() => createJsonSchemaValidator(JSON.stringify(schema))(parseJson(json))).toThrow(message);
});

test('writes a valid value unchanged except for whitespace', () => {
  const writer = createMessageWriter({ kind: 'JSON', text: JSON.stringify(schema) }).writerFor(null);
  const bytes = encodeJsonText(writer, '{ "kind": "a",\n "id": 9007199254740993 }');
  expect(Buffer.from(bytes).toString()).toBe('{"kind":"a","id":9007199254740993}');
});

test('throws InvalidSchema for an unresolved reference or a malformed schema', () => {
  expect(() => createJsonSchemaValidator('{"$ref":"other.json"}')(1 as never)).toThrow(InvalidSchema);
  expect(() => createJsonSchemaValidator('[]')).toThrow(InvalidSchema);
});

const check = (document: object, json: string): string =>
  createJsonSchemaValidator(JSON.stringify(document))(parseJson(json));

test.each([
  [{ const: 1 }, '2', 'only 1 is allowed'],
  [{ $id: 'urn:order', $ref: '#/$defs/a%20b', $defs: { 'a b': { enum: [1, 'x'] } } }, '2', 'one of 1,"x" is needed'],
  [{ items: { $id: 'item.json', properties: { 'a/b': { const: null } } } }, '[{"a/b":2}]', 'only null is allowed'],
])('names the allowed values of the schema %j', (document, json, message) => {
  expect(() => check(document, json)).toThrow(message);
});

test.each([
  ['draft 6', { $schema: 'http://json-schema.org/draft-06/schema#', type: 'string' }],
  ['draft 7 with https', { $schema: 'https://json-schema.org/draft-07/schema', type: 'string' }],
  ['no particular draft', { $schema: 'http://json-schema.org/schema#', type: 'string' }],
  ['another draft in a part', { allOf: [{ $schema: 'http://json-schema.org/draft-04/schema#', type: 'string' }] }],
  ['an identifier of draft 4', { allOf: [{ $ref: '#text' }], definitions: { text: { id: '#text', type: 'string' } } }],
])('applies a schema that declares %s', (_, document) => {
  expect(check(document, '"a"')).toBe('"a"');
  expect(() => check(document, '1')).toThrow('"string" is needed, not "number"');
});

test('treats $schema as an ordinary member in a constant and among the properties', () => {
  expect(() => check({ const: { $schema: 'a' } }, '{}')).toThrow('only {"$schema":"a"} is allowed');
  expect(() => check({ properties: { $schema: { type: 'string' } } }, '{"$schema":1}')).toThrow('"string" is needed');
});

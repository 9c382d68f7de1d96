// Schemas for tests: sample files, and generated schemas with a long chain of type references.

import { readFileSync } from 'node:fs';

export function readSchemaFixture(name: string): string {
  return readFileSync(new URL(`../../main/serde/schemas/fixtures/${name}`, import.meta.url), 'utf8');
}

const upTo = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index);

/**
 * Builds a schema with a chain of `length` types. Each type has `width` fields of the next type, and the last type
 * refers to itself.
 */
export function buildSchemaWithReferenceChain(kind: 'AVRO' | 'PROTOBUF' | 'JSON', length: number, width = 1): string {
  const next = (index: number): string => `T${Math.min(index + 1, length - 1)}`;
  if (kind === 'PROTOBUF') {
    const fields = (index: number) => upTo(width).map((field) => `${next(index)} f${field} = ${field + 1};`);
    const messages = upTo(length).map((index) => `message T${index} { ${fields(index).join(' ')} }`);
    return `syntax = "proto3"; ${messages.join('\n')}`;
  }
  if (kind === 'AVRO') {
    const fields = (index: number) => upTo(width).map((field) => ({ name: `f${field}`, type: ['null', next(index)] }));
    return JSON.stringify(upTo(length).map((index) => ({ type: 'record', name: `T${index}`, fields: fields(index) })));
  }
  const properties = (index: number) =>
    Object.fromEntries(upTo(width).map((field) => [`f${field}`, { $ref: `#/definitions/${next(index)}` }]));
  const definitions = upTo(length).map((index) => [`T${index}`, { type: 'object', properties: properties(index) }]);
  return JSON.stringify({ $ref: '#/definitions/T0', definitions: Object.fromEntries(definitions) });
}

// Builds the input form description for an Avro schema. The module does no I/O.

import { printJson } from '../../json/json-tree.ts';
import { resolveType, type AvroType, type AvroField, type AvroPrimitiveType } from '../avro/avro-types.ts';
import { isVariableScaleDecimal, logicalTypeOf, type LogicalType } from '../avro/logical-types.ts';
import { findUnionBranchForValue, tagUnionValueIfNeeded } from '../avro/chosen-branch.ts';
import { branchName } from '../avro/union-branches.ts';
import type { FormField, InputFormDescription } from './form-type.ts';

export function buildAvroForm(type: AvroType): InputFormDescription {
  const resolved = resolveType(type);
  const logical = logicalTypeOf(resolved);
  const logicalDescription = logical && describeLogicalType(logical);
  switch (resolved.kind) {
    case 'record':
      if (isVariableScaleDecimal(resolved)) return { kind: 'text', words: 'decimal' };
      return { kind: 'record', words: resolved.name.name, fields: () => resolved.fields.map(fieldOf) };
    case 'array':
      return { kind: 'list', words: 'list', items: () => buildAvroForm(resolved.items) };
    case 'map':
      return { kind: 'map', words: 'map', items: () => buildAvroForm(resolved.items) };
    case 'union':
      return unionForm(resolved.branches);
    case 'enum':
      return { kind: 'enum', words: resolved.name.name, symbols: resolved.symbols };
    case 'fixed':
      return { kind: 'text', words: logicalDescription ?? `${resolved.size} bytes as 0x and hex digits` };
    default:
      if (logicalDescription !== null) return { kind: 'text', words: logicalDescription };
      if (resolved.kind === 'string') return { kind: 'text', words: 'string', isFree: true };
      return {
        kind: kinds[resolved.kind],
        words: resolved.kind === 'bytes' ? 'bytes as 0x and hex digits' : resolved.kind,
      };
  }
}

const kinds = {
  null: 'null',
  boolean: 'truth',
  int: 'number',
  long: 'number',
  float: 'number',
  double: 'number',
  bytes: 'text',
} as const satisfies Readonly<Record<Exclude<AvroPrimitiveType['kind'], 'string'>, InputFormDescription['kind']>>;

function fieldOf({ name, type, doc, default: given }: AvroField): FormField {
  const resolved = resolveType(type);
  const isNullable = resolved.kind === 'union' && resolved.branches.some(({ kind }) => kind === 'null');
  const absent =
    given !== undefined ? `default ${printJson(given)}` : isNullable || resolved.kind === 'null' ? 'null' : null;
  return { name, type: buildAvroForm(type), doc, absent };
}

function unionForm(branches: readonly AvroType[]): InputFormDescription {
  return {
    kind: 'choice',
    words: branches.map(branchName).join(' or '),
    options: () => branches.map(buildAvroForm),
    chosen: (value) => findUnionBranchForValue(branches, value),
    written: (index, value) => tagUnionValueIfNeeded(branches, index, value),
  };
}

const units: ReadonlyMap<bigint, string> = new Map([
  [1_000_000n, 'milliseconds'],
  [1000n, 'microseconds'],
  [1n, 'nanoseconds'],
]);

function describeLogicalType(logical: LogicalType): string {
  switch (logical.kind) {
    case 'decimal':
      return logical.precision === 0
        ? `decimal, ${logical.scale} digits after the decimal point`
        : `decimal, ${logical.precision} digits, ${logical.scale} after the decimal point`;
    case 'date':
      return 'date, like 2026-01-31';
    case 'time':
      return `time of day to ${units.get(logical.unitNanoseconds)}, like 12:30:00`;
    case 'timestamp': {
      const example = `2026-01-31T12:30:00${logical.isLocal ? '' : 'Z'}`;
      return `${logical.isLocal ? 'local time' : 'time'} to ${units.get(logical.unitNanoseconds)}, like ${example}`;
    }
    case 'uuid':
      return 'UUID';
  }
}

// Generates a value for an Avro schema, in the JSON form that the Avro decoder produces. The module does no I/O.

import { JsonNumber, type Json } from '../json/json-tree.ts';
import { resolveType, type AvroType } from '../schemas/avro/avro-types.ts';
import { tagUnionValueIfNeeded } from '../schemas/avro/chosen-branch.ts';
import { isVariableScaleDecimal, logicalTypeOf, type LogicalType } from '../schemas/avro/logical-types.ts';
import { formatPrefixedHex } from '../schemas/byte-reader.ts';
import { formatEpochNanoseconds } from '../schemas/date-times.ts';
import { InvalidSchema } from '../schemas/invalid-schema.ts';
import type { FieldValueGenerator } from './field-values.ts';
import type { SizeBudget } from './size-budget.ts';

const nullShare = 0.1;
const integerLimits = { int: 2 ** 31 - 1, long: Number.MAX_SAFE_INTEGER } as const;

export function generateAvroValue(
  type: AvroType,
  values: FieldValueGenerator,
  budget: SizeBudget,
  name = '',
  depth = 0,
): Json {
  budget.spend(type, depth);
  const isDeep = budget.isDeep(depth);
  const resolved = resolveType(type);
  const inner = (item: AvroType, itemName: string): Json =>
    generateAvroValue(item, values, budget, itemName, depth + 1);
  const logical: LogicalType | null = isVariableScaleDecimal(resolved)
    ? { kind: 'decimal', precision: 0, scale: 2 }
    : logicalTypeOf(resolved);
  budget.spendBytes(
    (resolved.kind === 'fixed' ? resolved.size : 0) + (logical?.kind === 'decimal' ? logical.scale : 0),
  );
  if (logical !== null) return logicalValue(logical, values, name);
  switch (resolved.kind) {
    case 'record':
      return new Map(resolved.fields.map((field) => [field.name, inner(field.type, field.name)]));
    case 'array':
      return Array.from({ length: isDeep ? 0 : 1 + values.random.below(3) }, () =>
        inner(resolved.items, singularizeName(name)),
      );
    case 'map': {
      const keys = isDeep ? [] : [values.text('word'), values.text('word')];
      return new Map(keys.map((key) => [key, inner(resolved.items, name)]));
    }
    case 'union': {
      const filled = resolved.branches.filter((branch) => resolveType(branch).kind !== 'null');
      const hasNull = filled.length < resolved.branches.length;
      if (hasNull && (filled.length === 0 || isDeep || values.random.next() < nullShare)) return null;
      const branch = values.pick(budget.prefersLeaves(depth) ? shallowest(filled) : filled);
      const value = generateAvroValue(branch, values, budget, name, depth);
      return filled.length === 1
        ? value
        : tagUnionValueIfNeeded(resolved.branches, resolved.branches.indexOf(branch), value);
    }
    case 'enum':
      if (resolved.symbols.length === 0) throw new InvalidSchema(`enum ${resolved.name.name} has no symbols`);
      return values.pick(resolved.symbols);
    case 'fixed':
      return formatPrefixedHex(values.random.bytes(resolved.size));
    case 'null':
      return null;
    case 'boolean':
      return values.boolean(name);
    case 'int':
    case 'long':
      return new JsonNumber(
        values.number(name, { isWhole: true, min: -integerLimits[resolved.kind], max: integerLimits[resolved.kind] }),
      );
    case 'float':
    case 'double':
      return new JsonNumber(values.number(name, { isWhole: false, min: -Infinity, max: Infinity }));
    case 'bytes':
      return formatPrefixedHex(values.random.bytes(8));
    case 'string':
      return values.text(name);
  }
}

/**
 * Returns the union branches that add the least nesting. Non-record types are best, followed by records that need no
 * nested record. Returns all branches if neither kind exists.
 */
function shallowest(branches: readonly AvroType[]): readonly AvroType[] {
  const plain = branches.filter((branch) => !needsRecord(branch));
  const flat = branches.filter((branch) => {
    const resolved = resolveType(branch);
    return resolved.kind === 'record' && !resolved.fields.some((field) => needsRecord(field.type));
  });
  return [plain, flat].find((each) => each.length > 0) ?? branches;
}

function needsRecord(type: AvroType): boolean {
  const resolved = resolveType(type);
  return resolved.kind === 'record' || (resolved.kind === 'union' && resolved.branches.every(needsRecord));
}

/** Derives an item name from a collection name, such as `itemId` from `itemIds`. */
export function singularizeName(name: string): string {
  return name.replace(/ies$/, 'y').replace(/([^s])s$/, '$1');
}

function logicalValue(logical: LogicalType, values: FieldValueGenerator, name: string): Json {
  if (logical.kind === 'uuid') return values.uuid();
  if (logical.kind === 'decimal') {
    const { precision, scale } = logical;
    const max = precision === 0 ? 1e6 : 10 ** Math.min(12, precision - scale) - 1;
    const number = values.number(name, { isWhole: max < 1 || scale === 0, min: 0, max: Math.max(0, max) });
    const [whole = '0', fraction = ''] = number.split('.');
    return scale === 0 ? whole : `${whole}.${fraction.slice(0, scale).padEnd(scale, '0')}`;
  }
  const text = formatEpochNanoseconds(
    BigInt(values.timestampMs(name)) * 1_000_000n,
    logical.kind !== 'timestamp' || logical.isLocal,
  );
  if (text === null || logical.kind === 'timestamp') return text;
  const [date = '', time = ''] = text.split('T');
  return logical.kind === 'date' ? date : time;
}

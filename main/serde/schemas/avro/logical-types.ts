// Avro's logical types. A logical type that does not match its underlying type is ignored. Pure.

import { JsonNumber } from '../../json/json-tree.ts';
import { dayNanoseconds } from '../date-times.ts';
import type { AvroType, Properties } from './avro-types.ts';

export type LogicalType =
  | { readonly kind: 'decimal'; readonly precision: number; readonly scale: number }
  | { readonly kind: 'date' | 'time'; readonly unitNanoseconds: bigint }
  | { readonly kind: 'timestamp'; readonly unitNanoseconds: bigint; readonly isLocal: boolean }
  | { readonly kind: 'uuid' };

const [milli, micro, nano] = [1_000_000n, 1000n, 1n];
const timestamp = (unitNanoseconds: bigint, isLocal: boolean): LogicalType => ({
  kind: 'timestamp',
  unitNanoseconds,
  isLocal,
});

const ofNumbers: Readonly<Record<string, LogicalType>> = {
  'int date': { kind: 'date', unitNanoseconds: dayNanoseconds },
  'int time-millis': { kind: 'time', unitNanoseconds: milli },
  'long time-micros': { kind: 'time', unitNanoseconds: micro },
  'long timestamp-millis': timestamp(milli, false),
  'long timestamp-micros': timestamp(micro, false),
  'long timestamp-nanos': timestamp(nano, false),
  'long local-timestamp-millis': timestamp(milli, true),
  'long local-timestamp-micros': timestamp(micro, true),
  'long local-timestamp-nanos': timestamp(nano, true),
};

export function logicalTypeOf(type: AvroType): LogicalType | null {
  if (type.kind === 'union' || type.kind === 'reference') return null;
  const { kind, properties } = type;
  const name = properties.get('logicalType');
  if (typeof name !== 'string') return null;
  if (name === 'decimal' && (kind === 'bytes' || kind === 'fixed')) {
    return { kind: 'decimal', precision: numberOf(properties, 'precision'), scale: numberOf(properties, 'scale') };
  }
  if (name === 'uuid' && (kind === 'string' || (type.kind === 'fixed' && type.size === 16))) return { kind: 'uuid' };
  return ofNumbers[`${kind} ${name}`] ?? null;
}

function numberOf(properties: Properties, name: string): number {
  const value = properties.get(name);
  return value instanceof JsonNumber ? Number(value.text) : 0;
}

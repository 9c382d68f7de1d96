// Avro's logical types, and those of Kafka Connect and Debezium. A logical type that does not match its underlying type
// is ignored. The module does no I/O.

import { isObject, JsonNumber, type Json } from '../../json/json-tree.ts';
import { nanosecondsPerDay } from '../date-times.ts';
import { fullName, type AvroType, type AvroProperties } from './avro-types.ts';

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

const avroTemporalTypes: Readonly<Record<string, LogicalType>> = {
  'int date': { kind: 'date', unitNanoseconds: nanosecondsPerDay },
  'int time-millis': { kind: 'time', unitNanoseconds: milli },
  'long time-micros': { kind: 'time', unitNanoseconds: micro },
  'long timestamp-millis': timestamp(milli, false),
  'long timestamp-micros': timestamp(micro, false),
  'long timestamp-nanos': timestamp(nano, false),
  'long local-timestamp-millis': timestamp(milli, true),
  'long local-timestamp-micros': timestamp(micro, true),
  'long local-timestamp-nanos': timestamp(nano, true),
};

/**
 * The date and time types of Kafka Connect and Debezium, keyed by Avro type and Connect schema name. Debezium's numeric
 * timestamps are local times, because they come from database columns without a time zone.
 */
const connectTemporalTypes: Readonly<Record<string, LogicalType>> = {
  'int org.apache.kafka.connect.data.Date': { kind: 'date', unitNanoseconds: nanosecondsPerDay },
  'int org.apache.kafka.connect.data.Time': { kind: 'time', unitNanoseconds: milli },
  'long org.apache.kafka.connect.data.Timestamp': timestamp(milli, false),
  'int io.debezium.time.Date': { kind: 'date', unitNanoseconds: nanosecondsPerDay },
  'int io.debezium.time.Time': { kind: 'time', unitNanoseconds: milli },
  'long io.debezium.time.MicroTime': { kind: 'time', unitNanoseconds: micro },
  'long io.debezium.time.NanoTime': { kind: 'time', unitNanoseconds: nano },
  'long io.debezium.time.Timestamp': timestamp(milli, true),
  'long io.debezium.time.MicroTimestamp': timestamp(micro, true),
  'long io.debezium.time.NanoTimestamp': timestamp(nano, true),
};

export const variableScaleDecimalTypeName = 'io.debezium.data.VariableScaleDecimal';

/** Whether the type is Debezium's record for a decimal that carries its own scale. */
export function isVariableScaleDecimal(type: AvroType): boolean {
  if (type.kind !== 'record' || fullName(type.name) !== variableScaleDecimalTypeName) return false;
  return type.fields.map((field) => `${field.name} ${field.type.kind}`).join() === 'scale int,value bytes';
}

/**
 * Returns the logical type of a Kafka Connect schema, or null if it has none. `kind` is the Avro name of the underlying
 * type, and `name` and `parameters` come from the Connect schema.
 */
export function findConnectLogicalType(
  kind: string,
  name: Json | undefined,
  parameters: Json | undefined,
): LogicalType | null {
  if (typeof name !== 'string') return null;
  if (name !== 'org.apache.kafka.connect.data.Decimal') return connectTemporalTypes[`${kind} ${name}`] ?? null;
  const scale = isObject(parameters) ? parameters.get('scale') : undefined;
  const hasScale = typeof scale === 'string' && /^\d{1,3}$/.test(scale);
  return kind === 'bytes' && hasScale ? { kind: 'decimal', precision: 0, scale: Number(scale) } : null;
}

export function logicalTypeOf(type: AvroType): LogicalType | null {
  if (type.kind === 'union' || type.kind === 'reference') return null;
  const { kind, properties } = type;
  const name = properties.get('logicalType');
  if (typeof name !== 'string') {
    return findConnectLogicalType(kind, properties.get('connect.name'), properties.get('connect.parameters'));
  }
  if (name === 'decimal' && (kind === 'bytes' || kind === 'fixed')) {
    return { kind: 'decimal', precision: numberOf(properties, 'precision'), scale: numberOf(properties, 'scale') };
  }
  if (name === 'uuid' && (kind === 'string' || (type.kind === 'fixed' && type.size === 16))) return { kind: 'uuid' };
  return avroTemporalTypes[`${kind} ${name}`] ?? null;
}

function numberOf(properties: AvroProperties, name: string): number {
  const value = properties.get(name);
  return value instanceof JsonNumber ? Number(value.text) : 0;
}

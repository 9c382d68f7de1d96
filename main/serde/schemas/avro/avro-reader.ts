// Decodes Avro binary data (1.12) with the writer's schema, without resolving against a reader's schema. Logical types
// are formatted for display. The values go to a sink, which decides whether they become a tree or JSON. The module does
// no I/O.

import { assertDefined } from '../../../core/assert.ts';
import { formatUuid } from '../../../core/encoding/bytes.ts';
import { JsonParseError, parseJson } from '../../json/json-tree.ts';
import { ByteReader, toNumberIfSafe } from '../byte-reader.ts';
import { formatDecimal, decodeTwosComplement } from '../decimals.ts';
import { formatEpochNanoseconds, formatEpochUnits } from '../date-times.ts';
import { DecimalValue, TimeValue } from '../typed-values.ts';
import { printDecodedValue } from '../value-json.ts';
import { bytesLabel, punctuation, treeSink, type ValueSink } from '../value-sink.ts';
import { type AvroPlan, type AvroStep, planAvroReading } from './avro-plan.ts';
import type { AvroType } from './avro-types.ts';
import { tagUnionValueIfNeeded } from './chosen-branch.ts';
import type { LogicalType } from './logical-types.ts';

const blocksItemsMax = 1_000_000;
const depthMax = 200;
/** Formatting a decimal cannot fail up to this scale, so a sink that ignores scalars need not see it. */
const skippedScaleMax = 1000;

type BytesDecoder = (bytes: Uint8Array, from: number) => unknown;

/**
 * Compiles a schema into a function that decodes Avro bytes. That function throws SchemaDecodeError if the bytes do not
 * match the schema.
 */
export function createAvroReader(type: AvroType, { namesBranches = false } = {}): BytesDecoder {
  return createTreeReader(planAvroReading(type, namesBranches ? 'all' : 'none'));
}

/**
 * Like `createAvroReader`, but for schemas with an ambiguous union, one in which two branches look the same in JSON.
 * Values of those branches are wrapped in the branch name, as in {"string": "text"}. Returns null if the schema has no
 * such union, in which case `createAvroReader` is enough.
 */
export function createAvroReaderForAmbiguousUnions(type: AvroType): BytesDecoder | null {
  const plan = planAvroReading(type, 'alike');
  return plan.hasNamed ? createTreeReader(plan) : null;
}

/**
 * Returns a function that decodes the next Avro value from a ByteReader. Use it for consecutive values, as in an Avro
 * container file. A union's value names its branch where the value alone would be encoded with another one.
 */
export function createSequentialAvroReader(type: AvroType): (reader: ByteReader) => unknown {
  const { root } = planAvroReading(type, 'needed');
  return (reader) => read(root, reader, treeSink, reader.path.length);
}

function createTreeReader(plan: AvroPlan): BytesDecoder {
  return (bytes, from) => readAvroValue(plan, new ByteReader(bytes, from), treeSink);
}

/**
 * Reads all remaining bytes as one value, which it returns if the sink builds a tree. Throws SchemaDecodeError if the
 * bytes do not match the schema.
 */
export function readAvroValue({ root }: AvroPlan, reader: ByteReader, sink: ValueSink): unknown {
  const value = read(root, reader, sink, 0);
  if (reader.remaining > 0)
    reader.fail(`${reader.remaining} bytes are left over: they were written with another schema`);
  return value;
}

/** `depth` counts the fields and items around the value. Their names are tracked only for a tree, which reports errors. */
function read(step: AvroStep, reader: ByteReader, sink: ValueSink, depth: number): unknown {
  switch (step.kind) {
    case 'string':
      return sink.string(reader, reader.count('a length'));
    case 'union': {
      const index = reader.count('a union');
      const branch = step.steps[index];
      if (branch === undefined) reader.fail(`the union has ${step.steps.length} branches, but the index is ${index}`);
      return read(branch, reader, sink, depth);
    }
    case 'record':
      return readRecord(step, reader, sink, depth);
    case 'enum': {
      const index = reader.count('an enum');
      const symbol = step.labels[index];
      if (symbol === undefined)
        reader.fail(`${step.name} has ${step.labels.length} symbols, but the index is ${index}`);
      sink.syntax(symbol.json);
      return symbol.name;
    }
    case 'int':
    case 'long':
    case 'null':
    case 'double':
    case 'boolean':
    case 'float':
    case 'variable-decimal': {
      const value = readScalar(step, reader, sink.ignoresScalars);
      sink.scalar(value);
      return value;
    }
    case 'array':
      return readArray(innerStepOf(step), reader, sink, depth);
    case 'map':
      return readMap(innerStepOf(step), reader, sink, depth);
    case 'bytes':
      return readBytes(step, reader, sink, reader.count('a length'), bytesLabel);
    case 'fixed':
      return readBytes(step, reader, sink, step.number, step.name);
    case 'named':
    case 'named-if-needed':
      return readNamedBranch(step, reader, sink, depth);
    case 'ambiguous-record':
      // Only a tree can let the later field replace the earlier one.
      if (!sink.buildsTree) sink.isDeclined = true;
      return readRecord(step, reader, sink, depth);
  }
}

const innerStepOf = (step: AvroStep): AvroStep => assertDefined(step.steps[0], 'an inner step');

function readScalar({ kind, logical }: AvroStep, reader: ByteReader, isIgnored: boolean): unknown {
  if (kind === 'int' || kind === 'long') {
    const value = reader.long(kind === 'int' ? 'an int' : 'a long');
    if (kind === 'int' && (typeof value !== 'number' || value !== (value | 0)))
      reader.fail(`${value} does not fit into an int`);
    if (logical === null || isIgnored || logical.kind === 'decimal' || logical.kind === 'uuid') return value;
    return decodeAvroDateOrTime(value, logical);
  }
  if (kind === 'null') return null;
  if (kind === 'double') return reader.double();
  if (kind === 'float') return isIgnored ? reader.skip(4, 'a float') : reader.float();
  if (kind === 'boolean') {
    const value = reader.byte('a boolean');
    return value > 1 ? reader.fail(`a boolean is 0 or 1, not ${value}`) : value === 1;
  }
  const scale = reader.count('a scale');
  const unscaled = decodeTwosComplement(reader.take(reader.count('a length'), bytesLabel));
  return DecimalValue.of(unscaled, scale) ?? reader.fail(`a decimal has a scale of ${scale}`);
}

function readBytes({ logical }: AvroStep, reader: ByteReader, sink: ValueSink, length: number, label: string): unknown {
  if (logical?.kind !== 'decimal' && logical?.kind !== 'uuid') return sink.hex(reader, length, label);
  if (sink.ignoresScalars && (logical.kind === 'uuid' || Math.abs(logical.scale) <= skippedScaleMax))
    return reader.skip(length, label);
  const bytes = reader.take(length, label);
  const value =
    logical.kind === 'uuid'
      ? formatUuid(bytes)
      : new DecimalValue(formatDecimal({ unscaled: decodeTwosComplement(bytes), scale: logical.scale }));
  sink.scalar(value);
  return value;
}

function readRecord({ steps, labels }: AvroStep, reader: ByteReader, sink: ValueSink, depth: number): unknown {
  if (depth > depthMax) reader.fail('the value is nested too deeply');
  const members = sink.buildsTree ? new Map<string, unknown>() : null;
  if (steps.length === 0) sink.syntax(punctuation.openObject);
  for (let index = 0; index < steps.length; index++) {
    const step = steps[index];
    const label = labels[index];
    if (step === undefined || label === undefined) break;
    if (members !== null) reader.path.push(label.name);
    sink.syntax(label.json);
    // Strings are the most common fields, and V8 does not inline the recursive call.
    const value =
      step.kind === 'string' ? sink.string(reader, reader.count('a length')) : read(step, reader, sink, depth + 1);
    if (members === null) continue;
    members.set(label.name, value);
    reader.path.pop();
  }
  sink.syntax(punctuation.closeObject);
  return members;
}

function readArray(step: AvroStep, reader: ByteReader, sink: ValueSink, depth: number): unknown {
  const items: unknown[] | null = sink.buildsTree ? [] : null;
  sink.syntax(punctuation.openList);
  for (let index = 0, end = 0; index < end || (end = readBlockEnd(reader, index)) > index; index++) {
    if (index > 0) sink.syntax(punctuation.comma);
    if (items !== null) reader.path.push(index);
    const item = read(step, reader, sink, depth + 1);
    if (items === null) continue;
    items.push(item);
    reader.path.pop();
  }
  sink.syntax(punctuation.closeList);
  return items;
}

function readMap(step: AvroStep, reader: ByteReader, sink: ValueSink, depth: number): unknown {
  const entries = new Map<string, unknown>();
  sink.syntax(punctuation.openObject);
  for (let index = 0, end = 0; index < end || (end = readBlockEnd(reader, index)) > index; index++) {
    if (index > 0) sink.syntax(punctuation.comma);
    const length = reader.count('a length');
    const key = reader.string(length, 'a key');
    if (!sink.buildsTree) {
      // Only a tree can let the value of a repeated key replace the earlier one.
      if (entries.has(key)) sink.isDeclined = true;
      reader.at -= length;
      sink.string(reader, length);
      sink.syntax(punctuation.colon);
    }
    reader.path.push(key);
    entries.set(key, read(step, reader, sink, depth + 1));
    reader.path.pop();
  }
  sink.syntax(punctuation.closeObject);
  return entries;
}

/**
 * Reads the start of the next block of an array or map, and returns the number of items up to the end of that block.
 * Each block starts with its item count, and a count of 0 marks the end. A negative count is followed by the block's
 * size in bytes.
 */
function readBlockEnd(reader: ByteReader, itemsBefore: number): number {
  const count = reader.count('a block');
  if (count < 0) reader.zigzag('the size of a block');
  const end = itemsBefore + Math.abs(count);
  if (end > blocksItemsMax)
    reader.fail(`more than ${blocksItemsMax} items: the bytes were written with another schema`);
  return end;
}

function readNamedBranch(step: AvroStep, reader: ByteReader, sink: ValueSink, depth: number): unknown {
  const { name, json } = assertDefined(step.labels[0], 'the name of a branch');
  if (step.kind === 'named') {
    sink.syntax(json);
    const value = read(innerStepOf(step), reader, sink, depth);
    sink.syntax(punctuation.closeObject);
    return sink.buildsTree ? new Map([[name, value]]) : null;
  }
  const bare = read(innerStepOf(step), reader, treeSink, depth);
  const value = impliesBranch(step.branches, step.number, bare) ? bare : new Map([[name, bare]]);
  sink.tree(value);
  return value;
}

/** Whether the writer puts a decoded value into the branch at `index` if it has no name. */
function impliesBranch(branches: readonly AvroType[], index: number, value: unknown): boolean {
  try {
    const json = parseJson(printDecodedValue(value));
    return tagUnionValueIfNeeded(branches, index, json) === json;
  } catch (error) {
    if (error instanceof JsonParseError) return false;
    throw error;
  }
}

/**
 * Converts the stored number of a date, time or timestamp to a TimeValue. Returns the number itself if it is not a
 * valid date or time of day.
 */
export function decodeAvroDateOrTime(
  count: bigint | number,
  logical: Exclude<LogicalType, { kind: 'decimal' | 'uuid' }>,
): unknown {
  const isLocal = logical.kind !== 'timestamp' || logical.isLocal;
  const text =
    (typeof count === 'number' ? formatEpochUnits(count, Number(logical.unitNanoseconds), isLocal) : null) ??
    formatEpochNanoseconds(BigInt(count) * logical.unitNanoseconds, isLocal);
  if (text === null || (logical.kind === 'time' && !text.startsWith('1970-01-01')))
    return toNumberIfSafe(BigInt(count));
  if (logical.kind === 'timestamp') return new TimeValue(text);
  const time = text.indexOf('T');
  return new TimeValue(logical.kind === 'date' ? text.slice(0, time) : text.slice(time + 1));
}

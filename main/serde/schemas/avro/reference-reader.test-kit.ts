// A plain Avro decoder with one function per type, against which the tests compare the reader's values and errors. It
// uses bigints for every time and decimal, and shares none of the reader's shortcuts.

import { formatUuid } from '../../../core/encoding/bytes.ts';
import { JsonParseError, parseJson } from '../../json/json-tree.ts';
import { ByteReader, toNumberIfSafe, formatPrefixedHex } from '../byte-reader.ts';
import { formatDecimal } from '../decimals.ts';
import { formatEpochNanoseconds } from '../date-times.ts';
import { DecimalValue, TimeValue } from '../typed-values.ts';
import { printDecodedValue } from '../value-json.ts';
import type { NamedBranches } from './avro-plan.ts';
import {
  fullName,
  type AvroType,
  type AvroEnumType,
  type AvroFixedType,
  type AvroPrimitiveType,
} from './avro-types.ts';
import { tagUnionValueIfNeeded } from './chosen-branch.ts';
import { isVariableScaleDecimal, logicalTypeOf, type LogicalType } from './logical-types.ts';
import { branchName, isAmbiguousBranch } from './union-branches.ts';

type ValueReader = (reader: ByteReader) => unknown;

const blocksItemsMax = 1_000_000;
const depthMax = 200;

/** Returns a function that decodes bytes to a tree, or throws SchemaDecodeError. */
export function createReferenceAvroReader(type: AvroType, named: NamedBranches): (bytes: Uint8Array) => unknown {
  const read = new Compiler(named).compile(type);
  return (bytes) => {
    const reader = new ByteReader(bytes);
    const value = read(reader);
    if (reader.remaining > 0)
      reader.fail(`${reader.remaining} bytes are left over: they were written with another schema`);
    return value;
  };
}

const readLong = (reader: ByteReader, label: string): number | bigint => toNumberIfSafe(reader.zigzag(label));

const decodeTwosComplement = (bytes: Uint8Array): bigint =>
  BigInt.asIntN(8 * bytes.length, BigInt(`0x0${bytes.toHex()}`));

const primitives: Readonly<Record<AvroPrimitiveType['kind'], ValueReader>> = {
  null: () => null,
  boolean: (reader) => {
    const value = reader.byte('a boolean');
    return value > 1 ? reader.fail(`a boolean is 0 or 1, not ${value}`) : value === 1;
  },
  int: (reader) => {
    const value = readLong(reader, 'an int');
    return typeof value === 'number' && value === (value | 0)
      ? value
      : reader.fail(`${value} does not fit into an int`);
  },
  long: (reader) => readLong(reader, 'a long'),
  float: (reader) => reader.float(),
  double: (reader) => reader.double(),
  bytes: (reader) => formatPrefixedHex(readLengthPrefixed(reader)),
  string: (reader) => reader.string(Number(readLong(reader, 'a length')), 'a string'),
};

function readLengthPrefixed(reader: ByteReader): Uint8Array {
  return reader.take(Number(readLong(reader, 'a length')), 'a string or bytes');
}

class Compiler {
  readonly #named: NamedBranches;
  /**
   * The decode function of each record type, so that a recursive type is compiled only once. `read` is null while the
   * type is being compiled.
   */
  readonly #records = new Map<AvroType, { read: ValueReader | null }>();

  constructor(namedBranches: NamedBranches) {
    this.#named = namedBranches;
  }

  compile(type: AvroType): ValueReader {
    switch (type.kind) {
      case 'reference':
        return type.target === null ? primitives.null : this.compile(type.target);
      case 'record': {
        if (isVariableScaleDecimal(type)) return readVariableDecimal;
        const known = this.#records.get(type);
        if (known !== undefined) return (reader) => (known.read ?? primitives.null)(reader);
        const entry: { read: ValueReader | null } = { read: null };
        this.#records.set(type, entry);
        const fields = type.fields.map((field) => ({ name: field.name, read: this.compile(field.type) }));
        return (entry.read = (reader) => {
          if (reader.path.length > depthMax) reader.fail('the value is nested too deeply');
          const members = new Map<string, unknown>();
          for (const { name, read } of fields) {
            reader.path.push(name);
            members.set(name, read(reader));
            reader.path.pop();
          }
          return members;
        });
      }
      case 'enum':
        return enumReader(type);
      case 'fixed':
        return fixedReader(type);
      case 'array':
        return arrayReader(this.compile(type.items));
      case 'map':
        return mapReader(this.compile(type.items));
      case 'union':
        return unionReader(type.branches.map((branch) => this.#branch(branch, type.branches)));
      default:
        return primitiveReader(type);
    }
  }

  #branch(branch: AvroType, all: readonly AvroType[]): ValueReader {
    const read = this.compile(branch);
    if (this.#named === 'none' || branch.kind === 'null') return read;
    if (this.#named === 'alike' && !isAmbiguousBranch(branch, all)) return read;
    if (this.#named === 'needed' && all.every((other) => other === branch || other.kind === 'null')) return read;
    const name = branchName(branch);
    const mayOmitName = this.#named === 'needed';
    return (reader) => {
      const value = read(reader);
      return mayOmitName && impliesBranch(all, all.indexOf(branch), value) ? value : new Map([[name, value]]);
    };
  }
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

function readVariableDecimal(reader: ByteReader): unknown {
  const scale = Number(readLong(reader, 'a scale'));
  return (
    DecimalValue.of(decodeTwosComplement(readLengthPrefixed(reader)), scale) ??
    reader.fail(`a decimal has a scale of ${scale}`)
  );
}

function enumReader({ name, symbols }: AvroEnumType): ValueReader {
  return (reader) => {
    const index = Number(readLong(reader, 'an enum'));
    return symbols[index] ?? reader.fail(`${name.name} has ${symbols.length} symbols, but the index is ${index}`);
  };
}

function fixedReader(type: AvroFixedType): ValueReader {
  const { size } = type;
  const name = fullName(type.name);
  const logical = logicalTypeOf(type);
  if (logical?.kind === 'decimal') return (reader) => decodeDecimal(reader.take(size, name), logical.scale);
  if (logical?.kind === 'uuid') return (reader) => formatUuid(reader.take(size, name));
  return (reader) => formatPrefixedHex(reader.take(size, name));
}

function arrayReader(read: ValueReader): ValueReader {
  return (reader) => {
    const items: unknown[] = [];
    forEachBlockItem(reader, () => items.push(reader.within(`[${items.length}]`, () => read(reader))));
    return items;
  };
}

function mapReader(read: ValueReader): ValueReader {
  return (reader) => {
    const entries: [string, unknown][] = [];
    forEachBlockItem(reader, () => {
      const key = reader.text(readLengthPrefixed(reader), 'a key');
      entries.push([key, reader.within(key, () => read(reader))]);
    });
    return new Map(entries);
  };
}

function unionReader(reads: readonly ValueReader[]): ValueReader {
  return (reader) => {
    const index = Number(readLong(reader, 'a union'));
    const read = reads[index];
    return read ? read(reader) : reader.fail(`the union has ${reads.length} branches, but the index is ${index}`);
  };
}

function primitiveReader(type: AvroPrimitiveType): ValueReader {
  const read = primitives[type.kind];
  const logical = logicalTypeOf(type);
  if (logical === null || logical.kind === 'uuid') return read;
  if (logical.kind === 'decimal') return (reader) => decodeDecimal(readLengthPrefixed(reader), logical.scale);
  return (reader) => decodeAvroDateOrTime(BigInt(read(reader) as number | bigint), logical);
}

/**
 * Converts the stored number of a date, time or timestamp to a TimeValue. Returns the number itself if it is not a
 * valid date or time of day.
 */
function decodeAvroDateOrTime(count: bigint, logical: Exclude<LogicalType, { kind: 'decimal' | 'uuid' }>): unknown {
  const isLocal = logical.kind !== 'timestamp' || logical.isLocal;
  const text = formatEpochNanoseconds(count * logical.unitNanoseconds, isLocal);
  if (text === null || (logical.kind === 'time' && !text.startsWith('1970-01-01'))) return toNumberIfSafe(count);
  const time = text.indexOf('T');
  if (logical.kind === 'timestamp') return new TimeValue(text);
  return new TimeValue(logical.kind === 'date' ? text.slice(0, time) : text.slice(time + 1));
}

/**
 * Reads the blocks of an Avro array or map and calls `take` for each item. Each block starts with its item count, and a
 * count of 0 marks the end. A negative count is followed by the block's size in bytes.
 */
function forEachBlockItem(reader: ByteReader, take: () => void): void {
  let total = 0;
  for (;;) {
    let count = Number(readLong(reader, 'a block'));
    if (count === 0) return;
    if (count < 0) {
      count = -count;
      reader.zigzag('the size of a block');
    }
    total += count;
    if (total > blocksItemsMax)
      reader.fail(`more than ${blocksItemsMax} items: the bytes were written with another schema`);
    for (let index = 0; index < count; index++) take();
  }
}

function decodeDecimal(bytes: Uint8Array, scale: number): DecimalValue {
  return new DecimalValue(formatDecimal({ unscaled: decodeTwosComplement(bytes), scale }));
}

// Encodes JSON as Avro binary data. Accepts the forms that the Avro decoder displays: formatted decimals, dates and
// times, and union values without a branch name. The module does no I/O.

import { isArray, isObject, JsonNumber, type Json, type JsonObject } from '../../json/json-tree.ts';
import { ByteWriter } from '../byte-writer.ts';
import { parseAvroBytes, parseProtobufBytes, latin1ToBytes } from '../byte-text.ts';
import {
  decodeTwosComplement,
  encodeTwosComplement,
  encodeFixedTwosComplement,
  formatDecimal,
  parseDecimal,
  parseInteger,
  rescaleDecimal,
} from '../decimals.ts';
import { withSchemaStackOverflowGuard } from '../invalid-schema.ts';
import { nanosecondsPerDay, parseDateTime, parseTimeOfDay } from '../date-times.ts';
import {
  formatValuePreview,
  ValuePathTracker,
  SchemaValueError,
  type ValuePath,
  textOfNumberOrString,
} from '../value-problem.ts';
import {
  fullName,
  resolveType,
  type AvroType,
  type AvroFixedType,
  type AvroPrimitiveType,
  type AvroRecordType,
} from './avro-types.ts';
import { isVariableScaleDecimal, logicalTypeOf, type LogicalType } from './logical-types.ts';
import {
  findBestMatchingBranches,
  candidateBranches,
  candidateBranchesForDefault,
  branchName,
  unwrapNameBeforeMap,
  unwrapNamedBranch,
} from './union-branches.ts';

/**
 * In `plain` JSON, a decimal in quotes is a number. In `avro`, the JSON encoding of Avro's specification, it has one
 * character per byte, so "2" is 50 units. `unknown` is read like `plain`, but rejects a decimal that may be either.
 */
export type AvroJsonEncoding = 'plain' | 'avro' | 'unknown';

/**
 * Compiles a schema into a function that encodes JSON as Avro. That function throws SchemaValueError if a value does
 * not match the schema.
 */
export function createAvroWriter(
  type: AvroType,
  encoding: AvroJsonEncoding = 'plain',
): (value: Json) => Uint8Array<ArrayBuffer> {
  const out = new ByteWriter();
  return (value) => {
    out.truncate(0);
    const writer = new AvroWriter(out, encoding);
    withSchemaStackOverflowGuard(() => writer.write(type, value));
    return out.toPooledBytes();
  };
}

/** Appends one value to `out`. Throws SchemaValueError if it does not match the type. */
export function appendAvroValue(out: ByteWriter, type: AvroType, value: Json, encoding: AvroJsonEncoding): void {
  new AvroWriter(out, encoding).write(type, value);
}

/**
 * Thrown when a value matches several record types of a union equally well. Consumers treat each record type as a
 * different event, so the encoder does not guess.
 */
class AmbiguousBranch extends SchemaValueError {
  constructor(path: ValuePath, names: readonly string[]) {
    const listed = names.length > 3 ? `${names.length} types` : names.join(' and ');
    super(path, `the value fits ${listed}. Name the intended type: {"${names[0]}": {…}}`);
  }
}

export class AmbiguousDecimal extends SchemaValueError {}

class AvroWriter {
  readonly #encoding: AvroJsonEncoding;
  readonly out: ByteWriter;
  readonly #tracker = new ValuePathTracker();
  /**
   * True while a field's default value is being written. In a default, bytes are given as the characters 0 to 255, and
   * logical types do not apply.
   */
  #isDefault = false;

  constructor(out: ByteWriter, encoding: AvroJsonEncoding) {
    this.#encoding = encoding;
    this.out = out;
  }

  write(type: AvroType, value: Json): void {
    const resolved = resolveType(type);
    switch (resolved.kind) {
      case 'record':
        return isVariableScaleDecimal(resolved) && !isObject(value)
          ? this.#variableDecimal(value)
          : this.#record(resolved, value);
      case 'union':
        return this.#union(resolved.branches, value);
      case 'array':
        if (!isArray(value)) return this.#fail('a list', value);
        return this.#block(value.length, () => {
          for (const [index, item] of value.entries())
            this.#tracker.within(index, () => this.write(resolved.items, item));
        });
      case 'map':
        if (!isObject(value)) return this.#fail('an object', value);
        return this.#block(value.size, () => {
          for (const [key, each] of value) {
            this.out.avroString(this.#tracker.requireUnicode(key));
            this.#tracker.within(key, () => this.write(resolved.items, each));
          }
        });
      case 'enum': {
        const index = typeof value === 'string' ? resolved.symbols.indexOf(value) : -1;
        return index < 0 ? this.#fail(`one of ${resolved.symbols.join(', ')}`, value) : this.out.zigzag(index);
      }
      case 'fixed':
        return this.#fixed(resolved, value);
      default:
        return this.#primitive(resolved, value);
    }
  }

  #fail(wanted: string, value: Json): never {
    return this.#tracker.fail(`${wanted} is needed, not ${formatValuePreview(value)}`);
  }

  #record({ name, fields }: AvroRecordType, value: Json): void {
    if (!isObject(value)) return this.#fail(`an object with the fields of ${name.name}`, value);
    const unknownField = findUnknownField(fields, value);
    if (unknownField !== undefined) {
      const names = fields.map((field) => field.name).join(', ');
      this.#tracker.fail(`${name.name} has no field "${unknownField}". It has ${names || 'none'}`);
    }
    for (const field of fields) {
      const given = value.get(field.name);
      this.#tracker.within(field.name, () => {
        if (given !== undefined) return this.write(field.type, given);
        if (field.default !== undefined) return this.#default(field.type, field.default);
        if (isNullable(field.type)) return this.write(field.type, null);
        return this.#tracker.fail('this field is missing, and has no default');
      });
    }
  }

  #variableDecimal(value: Json): void {
    const text = textOfNumberOrString(value);
    const { unscaled, scale } = parseDecimal(text) ?? this.#fail('a number', value);
    this.out.zigzag(scale);
    this.#bytes(encodeTwosComplement(unscaled));
  }

  #default(type: AvroType, value: Json): void {
    const wasDefault = this.#isDefault;
    this.#isDefault = true;
    try {
      this.write(type, value);
    } finally {
      // Restore the flag even if an invalid default throws, because an enclosing union then tries its next branch.
      this.#isDefault = wasDefault;
    }
  }

  #union(branches: readonly AvroType[], value: Json): void {
    const start = this.out.length;
    const named = this.#isDefault ? null : unwrapNameBeforeMap(branches, value);
    if (named !== null) {
      const problem = this.#tracker.attempt(() => this.#branch(branches, named.index, named.value));
      if (problem === null) return;
      if (problem instanceof AmbiguousDecimal) throw problem;
      this.out.truncate(start);
    }
    const candidates = this.#isDefault
      ? candidateBranchesForDefault(branches, value)
      : candidateBranches(branches, value);
    const problems: SchemaValueError[] = [];
    const written = new Map<number, Uint8Array>();
    for (const [position, index] of candidates.entries()) {
      const problem = this.#tracker.attempt(() => this.#branch(branches, index, value));
      if (problem instanceof AmbiguousBranch || problem instanceof AmbiguousDecimal) throw problem;
      // A value can fit several record types of a union. Keep trying them after the first match, to find the best fit
      // or detect ambiguity. The exception is a field's default value, which uses the first record type that fits.
      const hasNextRecordCandidate = !this.#isDefault && isRecord(branches[candidates[position + 1] ?? -1]);
      if (problem === null && written.size === 0 && !hasNextRecordCandidate) return;
      if (problem === null) written.set(index, this.out.sliceFrom(start));
      else problems.push(problem);
      this.out.truncate(start);
    }
    const best = findBestMatchingBranches(branches, [...written.keys()], value);
    if (best.length > 1) {
      const names = branches.filter((_, index) => best.includes(index)).map(branchName);
      throw new AmbiguousBranch(this.#tracker.path, names);
    }
    const bytes = written.get(best[0] ?? -1);
    if (bytes !== undefined) return this.out.bytes(bytes);
    const namedBranch = unwrapNamedBranch(branches, value);
    if (namedBranch !== null) {
      return this.#tracker.within(namedBranch.name, () => this.#branch(branches, namedBranch.index, namedBranch.value));
    }
    const [firstProblem] = problems;
    if (firstProblem !== undefined && problems.length === 1) throw firstProblem;
    this.#fail(`a value of ${branches.map(branchName).join(' or ')}`, value);
  }

  #branch(branches: readonly AvroType[], index: number, value: Json): void {
    const branch = branches[index];
    if (branch === undefined) throw new Error(`a union has no branch ${index}`);
    this.out.zigzag(index);
    this.write(branch, value);
  }

  /** Writes an Avro array or map as a single block of `count` items, followed by the count 0 that marks the end. */
  #block(count: number, write: () => void): void {
    if (count > 0) {
      this.out.zigzag(count);
      write();
    }
    this.out.zigzag(0);
  }

  #bytes(bytes: Uint8Array): void {
    this.out.zigzag(bytes.length);
    this.out.bytes(bytes);
  }

  #fixed(type: AvroFixedType, value: Json): void {
    const { size } = type;
    const logical = this.#isDefault ? null : logicalTypeOf(type);
    if (logical?.kind === 'decimal') {
      const bytes = encodeFixedTwosComplement(this.#decimal(logical, value, size), size);
      return this.out.bytes(bytes ?? this.#tracker.fail(`${formatValuePreview(value)} needs more than ${size} bytes`));
    }
    const uuid = logical?.kind === 'uuid' && typeof value === 'string' ? uuidDigits(value) : null;
    const bytes = this.#bytesOf(uuid ?? value);
    if (bytes.length !== size) this.#tracker.fail(`${fullName(type.name)} has ${size} bytes, not ${bytes.length}`);
    this.out.bytes(bytes);
  }

  #bytesOf(value: Json): Uint8Array {
    // Exports and imported Avro files give bytes as {"base64": …}.
    const base64 = isObject(value) && value.size === 1 ? value.get('base64') : undefined;
    if (typeof base64 === 'string') return parseProtobufBytes(base64) ?? this.#fail('Base64', base64);
    const hasCharacters = this.#isDefault || this.#encoding === 'avro';
    const bytes = typeof value !== 'string' ? null : hasCharacters ? latin1ToBytes(value) : parseAvroBytes(value);
    return bytes ?? this.#fail('0x and pairs of hex digits', value);
  }

  #primitive(type: AvroPrimitiveType, value: Json): void {
    const logical = this.#isDefault || type.properties.size === 0 ? null : logicalTypeOf(type);
    switch (type.kind) {
      case 'null':
        return value === null ? undefined : this.#fail('null', value);
      case 'boolean':
        return typeof value === 'boolean' ? this.out.byte(value ? 1 : 0) : this.#fail('true or false', value);
      case 'int':
      case 'long':
        return this.out.zigzag(this.#integer(type.kind, logical, value));
      case 'float':
        return this.out.float(this.#number(value, Math.fround));
      case 'double':
        return this.out.double(this.#number(value));
      case 'string':
        if (logical?.kind === 'uuid' && typeof value === 'string' && uuidDigits(value) === null)
          return this.#fail('a UUID like "123e4567-e89b-42d3-a456-426614174000"', value);
        if (typeof value !== 'string') return this.#fail('a string', value);
        return this.out.avroString(this.#tracker.requireUnicode(value));
      case 'bytes':
        if (logical?.kind === 'decimal') return this.#bytes(encodeTwosComplement(this.#decimal(logical, value)));
        return this.#bytes(this.#bytesOf(value));
    }
  }

  #integer(kind: 'int' | 'long', logical: LogicalType | null, value: Json): bigint {
    const time = logical !== null && typeof value === 'string' ? this.#parseLogicalTime(logical, value) : null;
    // Accept an integer in quotes too. Other tools quote large integers so that JavaScript does not round them.
    const text = textOfNumberOrString(value);
    const integer = time ?? parseInteger(text) ?? this.#fail(describeExpectedValue(logical), value);
    const bits = kind === 'int' ? 32 : 64;
    if (BigInt.asIntN(bits, integer) !== integer) this.#tracker.fail(`${integer} does not fit into ${bits} bits`);
    if (logical?.kind === 'time' && (integer < 0n || integer * logical.unitNanoseconds >= nanosecondsPerDay))
      this.#tracker.fail(`${integer} ${unitNames.get(logical.unitNanoseconds)} after midnight is not a time of day`);
    return integer;
  }

  /**
   * Parses a date or time and returns it in the unit of the logical type, such as days or milliseconds. Returns null if
   * the text is not a date or time.
   */
  #parseLogicalTime(logical: LogicalType, text: string): bigint | null {
    if (logical.kind === 'decimal' || logical.kind === 'uuid') return null;
    const nanoseconds = logical.kind === 'time' ? parseTimeOfDay(text) : this.#parseNanoseconds(logical, text);
    if (nanoseconds === null) return null;
    if (nanoseconds % logical.unitNanoseconds === 0n) return nanoseconds / logical.unitNanoseconds;
    return this.#tracker.fail(
      `${text} is more precise than the schema, which stores ${unitNames.get(logical.unitNanoseconds)}`,
    );
  }

  #parseNanoseconds(logical: LogicalType, text: string): bigint | null {
    const time = parseDateTime(text);
    if (time === null) return null;
    const { nanoseconds, hasTime, zone } = time;
    if (logical.kind === 'date')
      return hasTime ? this.#tracker.fail(`a date without a time is needed, not ${text}`) : nanoseconds;
    const isLocal = logical.kind === 'timestamp' && logical.isLocal;
    if (isLocal && zone !== null) this.#tracker.fail(`this is a local time: remove ${zone}`);
    if (!isLocal && zone === null) this.#tracker.fail(`${text} needs a time and its zone, like 2026-01-31T12:00:00Z`);
    return nanoseconds;
  }

  /** `size` is the length of a fixed. */
  #decimal({ precision, scale }: LogicalType & { readonly kind: 'decimal' }, value: Json, size?: number): bigint {
    let text = textOfNumberOrString(value);
    if (typeof value === 'string' && this.#encoding !== 'plain') {
      const bytes = latin1ToBytes(value);
      const units = bytes?.length === (size ?? (value.length || 1)) ? decodeTwosComplement(bytes) : null;
      const asBytes = units === null ? null : formatDecimal({ unscaled: units, scale });
      // Tools print a decimal with its point, and bytes rarely spell one. A whole number or unprintable text is suspect.
      const isSuspect = /[^ -~]/.test(value) || (scale > 0 && /^-?\d+$/.test(value));
      if (this.#encoding === 'avro') text = asBytes ?? this.#fail('a decimal with one character per byte', value);
      else if (isSuspect && units !== null && (precision === 0 || String(units).replace('-', '').length <= precision)) {
        const reason = `${formatValuePreview(value)} may be in Avro's JSON encoding, where it means ${asBytes}`;
        throw new AmbiguousDecimal(this.#tracker.path, reason);
      }
    }
    const decimal = parseDecimal(text) ?? this.#fail('a number', value);
    const unscaled = rescaleDecimal(decimal, scale);
    if (unscaled === null) return this.#tracker.fail(`${text} has more than ${scale} digits after the decimal point`);
    const digits = (unscaled < 0n ? -unscaled : unscaled).toString().length;
    if (precision > 0 && digits > precision) this.#tracker.fail(`${text} has more than ${precision} digits`);
    return unscaled;
  }

  #number(value: Json, rounded = (number: number) => number): number {
    if (value === 'NaN' || value === 'Infinity' || value === '-Infinity') return Number(value);
    if (!(value instanceof JsonNumber)) return this.#fail('a number', value);
    const number = Number(value.text);
    return Number.isFinite(rounded(number)) ? number : this.#tracker.fail(`${value.text} is too large`);
  }
}

const unitNames: ReadonlyMap<bigint, string> = new Map([
  [nanosecondsPerDay, 'days'],
  [1_000_000n, 'milliseconds'],
  [1000n, 'microseconds'],
]);

function describeExpectedValue(logical: LogicalType | null): string {
  switch (logical?.kind) {
    case 'date':
      return 'a date like "2026-01-31"';
    case 'time':
      return 'a time like "12:30:00"';
    case 'timestamp':
      return `a time like "2026-01-31T12:30:00${logical.isLocal ? '' : 'Z'}"`;
    default:
      return 'a whole number';
  }
}

function findUnknownField(fields: AvroRecordType['fields'], value: JsonObject): string | undefined {
  let index = 0;
  for (const key of value.keys()) {
    // Members are usually in the order of the fields, which saves the search.
    if (key !== fields[index++]?.name && !fields.some((field) => field.name === key)) return key;
  }
  return undefined;
}

function isRecord(type: AvroType | undefined): boolean {
  return type !== undefined && resolveType(type).kind === 'record';
}

function isNullable(type: AvroType): boolean {
  const resolved = resolveType(type);
  return (
    resolved.kind === 'null' ||
    (resolved.kind === 'union' && resolved.branches.some((branch) => branch.kind === 'null'))
  );
}

function uuidDigits(text: string): string | null {
  return /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i.test(text) ? `0x${text.replaceAll('-', '')}` : null;
}

// Encodes the bytes of a JSON object as Avro, without a string or a tree in between. It handles the usual spelling of
// records, lists, strings and numbers, and passes every other value to avro-writer.ts, which defines the result. It
// declines an object whose members are not in the order of the schema, and any error. The module does no I/O.

import { encodeUtf8 } from '../../../core/encoding/bytes.ts';
import { JsonByteScanner, jsonBytes, scannedDepthMax } from '../../json/json-byte-scanner.ts';
import { ByteWriter } from '../byte-writer.ts';
import { resolveType, type AvroField, type AvroRecordType, type AvroType } from './avro-types.ts';
import { appendAvroValue, type AvroJsonEncoding } from './avro-writer.ts';
import { isVariableScaleDecimal, logicalTypeOf } from './logical-types.ts';

/** `optional` is a union of null and one other type. A value of the kind `other` is always passed on. */
type Step = {
  readonly kind: 'string' | 'int' | 'long' | 'float' | 'double' | 'token' | 'record' | 'array' | 'optional' | 'other';
  readonly type: AvroType;
  /** A record's fields, the items of an array, or the two branches of an optional value. Planned on first use. */
  steps: readonly Step[] | null;
  /** The JSON of a record's field names, or of the values of a `token`: an enum, a boolean or null. */
  readonly tokens: readonly Uint8Array[];
  /** The encoding of each field of a record that has been found to be absent. */
  readonly absent: Map<number, Uint8Array>;
};

/** `unusual` means that nothing was consumed or written. */
type Outcome = 'written' | 'unusual' | 'declined';

const { comma, colon, openList, closeList, openObject, closeObject } = jsonBytes;

export class AvroStreamWriter {
  readonly #root: Step;
  readonly #encoding: AvroJsonEncoding;
  readonly #steps = new Map<AvroType, Step>();
  readonly #json = new JsonByteScanner();
  readonly #out = new ByteWriter();

  constructor(type: AvroType, encoding: AvroJsonEncoding) {
    this.#root = this.#stepOf(type);
    this.#encoding = encoding;
  }

  /** Returns `prefix` followed by the encoded value, or null to decline it. Results share buffers. */
  write(json: Uint8Array, prefix: Uint8Array): Uint8Array | null {
    if (this.#root.kind !== 'record') return null;
    this.#json.open(json);
    this.#out.truncate(0);
    for (const byte of prefix) this.#out.byte(byte);
    try {
      return this.#usual(this.#root, 0) === 'written' && this.#json.peek() < 0 ? this.#out.toPooledBytes() : null;
    } catch {
      // The caller falls back to avro-writer.ts, which reports the error with its place.
      return null;
    }
  }

  #value(step: Step, depth: number): boolean {
    const outcome = this.#usual(step, depth);
    if (outcome === 'unusual') appendAvroValue(this.#out, step.type, this.#json.parseValue(), this.#encoding);
    return outcome !== 'declined';
  }

  #usual(step: Step, depth: number): Outcome {
    const json = this.#json;
    const out = this.#out;
    switch (step.kind) {
      case 'string': {
        const from = json.readString();
        if (from < 0) return 'unusual';
        out.zigzag(json.stringEnd - from);
        out.range(json.view, from, json.stringEnd);
        return 'written';
      }
      case 'int':
      case 'long': {
        const number = json.readNumber(false);
        if (Number.isNaN(number)) return 'unusual';
        if (step.kind === 'int' && number !== (number | 0)) return 'declined';
        out.zigzag(number);
        return 'written';
      }
      case 'float':
      case 'double': {
        const number = json.readNumber(true);
        if (Number.isNaN(number)) return 'unusual';
        if (step.kind === 'float') out.float(number);
        else out.double(number);
        return 'written';
      }
      case 'token':
        return this.#token(step);
      case 'optional':
        return this.#optional(step, depth);
      case 'record':
        if (!json.skipByte(openObject)) return 'unusual';
        return depth < scannedDepthMax && this.#members(step, depth + 1) ? 'written' : 'declined';
      case 'array':
        if (!json.skipByte(openList)) return 'unusual';
        return depth < scannedDepthMax && this.#items(step, depth + 1) ? 'written' : 'declined';
      case 'other':
        return 'unusual';
    }
  }

  #token({ type, tokens }: Step): Outcome {
    let index = 0;
    for (const token of tokens) {
      if (this.#json.skipToken(token)) break;
      index++;
    }
    if (index === tokens.length) return 'unusual';
    if (type.kind === 'enum') this.#out.zigzag(index);
    else if (type.kind === 'boolean') this.#out.byte(index);
    return 'written';
  }

  #optional(step: Step, depth: number): Outcome {
    const start = this.#out.length;
    let index = 0;
    for (const branch of this.#stepsOf(step)) {
      this.#out.zigzag(index++);
      const outcome = this.#usual(branch, depth);
      if (outcome !== 'unusual') return outcome;
      this.#out.truncate(start);
    }
    return 'unusual';
  }

  #members(step: Step, depth: number): boolean {
    const json = this.#json;
    const steps = this.#stepsOf(step);
    let hasMember = !json.skipByte(closeObject);
    for (let index = 0; index < steps.length; index++) {
      const field = steps[index];
      const name = step.tokens[index];
      if (field === undefined || name === undefined) break;
      if (!hasMember || !json.skipToken(name)) {
        const bytes = this.#absentField(step, index);
        if (bytes === null) return false;
        this.#out.bytes(bytes);
        continue;
      }
      if (!json.skipByte(colon) || !this.#value(field, depth)) return false;
      hasMember = json.skipByte(comma);
      if (!hasMember && !json.skipByte(closeObject)) return false;
    }
    // A member that is left over is unknown, repeated, or was taken for absent.
    return !hasMember;
  }

  /** Encodes a field's default, or null for a nullable field. Returns null for a field that has neither. */
  #absentField({ type, absent }: Step, index: number): Uint8Array | null {
    const known = absent.get(index);
    if (known !== undefined) return known;
    const field = type.kind === 'record' ? type.fields[index] : undefined;
    if (type.kind !== 'record' || field === undefined || !mayBeAbsent(field)) return null;
    const out = new ByteWriter();
    appendAvroValue(out, { ...type, fields: [field] }, new Map(), this.#encoding);
    absent.set(index, out.toBytes());
    return out.toBytes();
  }

  #items(step: Step, depth: number): boolean {
    const [item] = this.#stepsOf(step);
    const countAt = this.#out.length;
    this.#out.byte(0);
    if (this.#json.skipByte(closeList)) return true;
    let count = 0;
    do {
      if (item === undefined || !this.#value(item, depth)) return false;
      count++;
    } while (this.#json.skipByte(comma));
    this.#out.replaceWithVarint(countAt, 2 * count);
    this.#out.byte(0);
    return this.#json.skipByte(closeList);
  }

  #stepsOf(step: Step): readonly Step[] {
    return (step.steps ??= innerTypesOf(step.type).map((inner) => this.#stepOf(inner)));
  }

  #stepOf(given: AvroType): Step {
    const type = resolveType(given);
    const known = this.#steps.get(type);
    if (known !== undefined) return known;
    const tokens = tokensOf(type).map((token) => encodeUtf8(JSON.stringify(token)));
    const step: Step = { kind: kindOf(type), type, steps: null, tokens, absent: new Map() };
    this.#steps.set(type, step);
    return step;
  }
}

function kindOf(type: AvroType): Step['kind'] {
  const logical = logicalTypeOf(type)?.kind;
  switch (type.kind) {
    case 'string':
    case 'int':
    case 'long':
    case 'float':
    case 'double':
      // The writer checks a UUID and a time of day.
      return logical === 'uuid' || logical === 'time' ? 'other' : type.kind;
    case 'null':
    case 'boolean':
    case 'enum':
      return 'token';
    case 'array':
      return 'array';
    case 'record':
      return isVariableScaleDecimal(type) || hasRepeatedNames(type) ? 'other' : 'record';
    case 'union':
      return type.branches.length === 2 && type.branches.some(({ kind }) => kind === 'null') ? 'optional' : 'other';
    default:
      return 'other';
  }
}

const hasRepeatedNames = ({ fields }: AvroRecordType): boolean =>
  new Set(fields.map(({ name }) => name)).size < fields.length;

const mayBeAbsent = (field: AvroField): boolean => field.default !== undefined || field.type.kind === 'union';

function tokensOf(type: AvroType): readonly unknown[] {
  if (type.kind === 'record') return type.fields.map(({ name }) => name);
  if (type.kind === 'enum') return type.symbols;
  if (type.kind === 'boolean') return [false, true];
  return type.kind === 'null' ? [null] : [];
}

function innerTypesOf(type: AvroType): readonly AvroType[] {
  if (type.kind === 'record') return type.fields.map((field) => field.type);
  if (type.kind === 'union') return type.branches;
  return type.kind === 'array' ? [type.items] : [];
}

// Masks Protobuf binary data. It walks the bytes with the message type and re-encodes only the masked fields, so every
// other field keeps its exact bytes. The module does no I/O.
//
// Fields are written in the order of their numbers, and masked fields are written even if the original omitted them.
// Otherwise the position or presence of a field would reveal whether it had its default value.
//
// Wrapper types, Struct, Value and Any add no segment to a masking path, because the Messages screen shows only their
// contents. For example, a StringValue field is selected as `email`, not `email.value`.

import { decodeUtf8, encodeHex } from '../../core/encoding/bytes.ts';
import { ByteReader } from '../schemas/byte-reader.ts';
import { ByteWriter } from '../schemas/byte-writer.ts';
import { encodeTwosComplement, decodeTwosComplement } from '../schemas/decimals.ts';
import {
  type MessageField,
  type MessageType,
  type ProtoMessageTypes,
  type ScalarName,
  type ProtoFieldValueType,
} from '../schemas/protobuf/message-types.ts';
import { proto2GroupWireTypes, readLengthDelimited, readTag } from '../schemas/protobuf/proto-guess.ts';
import { scalarOfWrapperType, wireTypeOf } from '../schemas/protobuf/proto-reader.ts';
import { scalarWireTypes } from '../schemas/protobuf/proto-file.ts';
import { MaskingRuleCursor } from './field-cursor.ts';
import { sortByRank } from './masked-order.ts';
import { wellKnownTypeMaskers, maskProtoEnum, maskProtoScalar, writeLengthDelimited } from './proto-scalars.ts';
import { UnmaskableRecordError } from './unmaskable.ts';
import type { ScalarMasker } from './value-masks.ts';

/** One field in Protobuf's wire format. `body` is the bytes after the tag. For a group, it excludes the end tag. */
type WireField = { readonly number: number; readonly wire: number; readonly body: Uint8Array };

const depthMax = 100;
const lengthDelimited = 2;
const transparentTypes = /^google\.protobuf\.(?:Struct|ListValue|Value)$/;

export class ProtoMasker {
  readonly #masks: ScalarMasker;
  readonly #types: ProtoMessageTypes;
  readonly #otherNames: ReadonlyMap<MessageField, readonly string[]>;

  /** `otherNames` has the names of each field in the other versions of the schema. */
  constructor(masks: ScalarMasker, types: ProtoMessageTypes, otherNames: ReadonlyMap<MessageField, readonly string[]>) {
    this.#otherNames = otherNames;
    this.#masks = masks;
    this.#types = types;
  }

  /**
   * Masks a Protobuf payload, which must not include Confluent's framing. Throws SchemaDecodeError if the payload does
   * not match the type, and UnmaskableRecordError if it cannot be masked safely. `outerName` is the name of the field that holds the message.
   */
  mask(payload: Uint8Array, type: MessageType, cursor: MaskingRuleCursor, depth = 0, outerName = ''): Uint8Array {
    if (depth > depthMax) throw new UnmaskableRecordError('is nested too deeply');
    const written = readFields(new ByteReader(payload), null, depth);
    // Reject a message with fields that the schema does not declare. Their names are unknown, so they could be fields
    // that should be masked.
    if (written.some(({ number }) => !type.fields.has(number))) {
      throw new UnmaskableRecordError('has a field that its schema does not declare');
    }
    const out = new ByteWriter();
    if (this.#maskWellKnown(type, written, cursor, out, depth)) return out.toBytes();
    const isWrapper = scalarOfWrapperType(type.fullName) !== null;
    const isTransparent = isWrapper || transparentTypes.test(type.fullName);
    const present = new Set(written.map(({ number }) => number));
    const fields = new Map<number, readonly [MessageField, MaskingRuleCursor]>();
    for (const field of type.fields.values()) {
      const inner = isTransparent ? cursor : cursor.child(field.name, field.jsonName, this.#otherNames.get(field));
      fields.set(field.number, [field, inner]);
      // Protobuf does not write a default value unless the field tracks presence. If an omitted field should be masked,
      // add it with that value, so that 0 is masked like any other value.
      const isOmitted = !present.has(field.number) && !field.hasPresence && !field.isRepeated && field.mapKey === null;
      if (isOmitted && inner.masks) written.push(zeroField(field.number, wireTypeOf(field.type)));
    }
    const byNumber = Map.groupBy(withoutReplacedOneofs(written, type), ({ number }) => number);
    for (const [number, [field, inner]] of [...fields].sort(([a], [b]) => a - b)) {
      const occurrences = byNumber.get(number) ?? [];
      for (const one of this.#inMaskedOrder(field, occurrences, inner, depth))
        this.#maskField(field, one, inner, out, depth, isTransparent ? outerName : field.name);
    }
    return out.toBytes();
  }

  /** Sorts the entries of a map by their masked keys. Other fields keep their order. */
  #inMaskedOrder(
    { mapKey }: MessageField,
    entries: readonly WireField[],
    map: MaskingRuleCursor,
    depth: number,
  ): readonly WireField[] {
    if (mapKey === null || !map.mayMaskMapKeys) return entries;
    const ranked = entries.map((entry) => {
      const key = keyOfEntry(mapKey, readFields(new ByteReader(contentsOf(entry)), null, depth));
      const masked = this.#maskKey(mapKey, key, map, depth);
      return { entry, rank: masked === null ? '' : encodeHex(masked) };
    });
    return sortByRank(ranked).map(({ entry }) => entry);
  }

  /**
   * Returns a map entry's masked key field, or null if the key stays readable. Boolean keys are kept, because masking
   * would make them all false and they would collide.
   */
  #maskKey(keyName: ScalarName, key: WireField, map: MaskingRuleCursor, depth: number): Uint8Array | null {
    const name = keyText(keyName, key);
    if (keyName === 'bool' || !map.masksMapKey(name, map.child(name))) return null;
    const out = new ByteWriter();
    this.#maskSingle({ kind: 'scalar', name: keyName }, key, MaskingRuleCursor.maskingEverything, out, depth);
    return out.toBytes();
  }

  #maskField(
    field: MessageField,
    written: WireField,
    cursor: MaskingRuleCursor,
    out: ByteWriter,
    depth: number,
    name: string,
  ): void {
    const { type, mapKey, isRepeated } = field;
    const isPacked = isRepeated && written.wire === lengthDelimited && wireTypeOf(type) !== lengthDelimited;
    if (mapKey === null && !isPacked) return this.#maskSingle(type, written, cursor, out, depth, name);
    if (cursor.isUntouched || (mapKey === null && !cursor.masks)) return writeField(out, written);
    const inner = new ByteWriter();
    const reader = new ByteReader(contentsOf(written));
    if (mapKey !== null) this.#maskEntry(mapKey, type, readFields(reader, null, depth), cursor, inner, depth);
    else while (reader.remaining > 0) this.#maskValue(type, reader, cursor, inner, depth, name);
    writeTag(out, written.number, lengthDelimited);
    writeLengthDelimited(out, inner.toBytes());
  }

  #maskSingle(
    type: ProtoFieldValueType,
    written: WireField,
    cursor: MaskingRuleCursor,
    out: ByteWriter,
    depth: number,
    name = '',
  ): void {
    if (type.kind === 'message' && written.wire === proto2GroupWireTypes.start) {
      const body = cursor.isUntouched ? written.body : this.mask(written.body, type, cursor, depth + 1);
      return writeField(out, { ...written, body });
    }
    const reader = new ByteReader(written.body);
    if (written.wire !== wireTypeOf(type)) reader.fail('a field’s wire type does not match the schema');
    if (cursor.isUntouched || (!cursor.masks && written.wire !== lengthDelimited)) return writeField(out, written);
    writeTag(out, written.number, written.wire);
    this.#maskValue(type, reader, cursor, out, depth, name);
  }

  #maskValue(
    type: ProtoFieldValueType,
    reader: ByteReader,
    cursor: MaskingRuleCursor,
    out: ByteWriter,
    depth: number,
    name: string,
  ): void {
    if (type.kind === 'scalar') maskProtoScalar(this.#masks, type.name, cursor, reader, out, name);
    else if (type.kind === 'enum') maskProtoEnum(this.#masks, type, reader, out);
    else writeLengthDelimited(out, this.mask(readLengthDelimited(reader), type, cursor, depth + 1, name));
  }

  /**
   * Masks one map entry. If the whole map is masked, its keys are masked too, because they can be personal data such as
   * email addresses.
   */
  #maskEntry(
    keyName: ScalarName,
    type: ProtoFieldValueType,
    parts: readonly WireField[],
    map: MaskingRuleCursor,
    out: ByteWriter,
    depth: number,
  ): void {
    const key = keyOfEntry(keyName, parts);
    const values = parts.filter(({ number }) => number === 2);
    const name = keyText(keyName, key);
    const entry = map.child(name);
    const maskedKey = this.#maskKey(keyName, key, map, depth);
    if (maskedKey === null) writeField(out, key);
    else out.bytes(maskedKey);
    if (values.length === 0) values.push(zeroField(2, wireTypeOf(type)));
    for (const value of values) this.#maskSingle(type, value, entry, out, depth, name);
  }

  /**
   * Handles the types that cannot be masked field by field, such as Timestamp and Any. Returns false without writing
   * anything if the message needs no special handling.
   */
  #maskWellKnown(
    type: MessageType,
    written: readonly WireField[],
    cursor: MaskingRuleCursor,
    out: ByteWriter,
    depth: number,
  ): boolean {
    const last = (wanted: number, wire: number): WireField =>
      written.findLast(({ number }) => number === wanted) ?? zeroField(wanted, wire);
    const replace = (number: number, bytes: Uint8Array): true => {
      for (const other of written) if (other.number !== number) writeField(out, other);
      writeTag(out, number, lengthDelimited);
      writeLengthDelimited(out, bytes);
      return true;
    };
    if (type.fullName === 'google.protobuf.Any') {
      const [url, value] = [
        decodeUtf8(contentsOf(last(1, lengthDelimited))) ?? '',
        contentsOf(last(2, lengthDelimited)),
      ];
      const packed = this.#types.findByFullName(url.slice(url.lastIndexOf('/') + 1));
      if (packed === null && value.length === 0) return replace(2, value);
      if (packed === null) throw new UnmaskableRecordError('has an Any field whose type its schema does not declare');
      return replace(2, this.mask(value, packed, cursor, depth + 1));
    }
    if (!cursor.masks) return false;
    if (type.fullName === 'confluent.type.Decimal') {
      return replace(
        1,
        encodeTwosComplement(this.#masks.integer(decodeTwosComplement(contentsOf(last(1, lengthDelimited))))),
      );
    }
    if (!Object.hasOwn(wellKnownTypeMaskers, type.fullName)) return false;
    const integers = [...type.fields.keys()].map((number) =>
      BigInt.asIntN(64, new ByteReader(last(number, 0).body).varint('an integer')),
    );
    for (const [at, value] of wellKnownTypeMaskers[type.fullName]?.(this.#masks, integers).entries() ?? []) {
      writeTag(out, at + 1, 0);
      out.varint(value);
    }
    return true;
  }
}

/** Reads up to the end tag of `group`, or to the end of the input if `group` is null. */
function readFields(reader: ByteReader, group: number | null, depth: number): WireField[] {
  if (depth > depthMax) reader.fail('groups are nested too deeply');
  const fields: WireField[] = [];
  while (group !== null || reader.remaining > 0) {
    const [number, wire] = readTag(reader);
    if (wire === proto2GroupWireTypes.end && number === group) break;
    if (wire === proto2GroupWireTypes.start) {
      const body = new ByteWriter();
      for (const inner of readFields(reader, number, depth + 1)) writeField(body, inner);
      fields.push({ number, wire, body: body.toBytes() });
      continue;
    }
    const from = reader.at;
    if (wire === 0) reader.varint('a varint');
    else if (wire === lengthDelimited) readLengthDelimited(reader);
    else reader.take(fixedWidths[wire] ?? reader.fail('the wire type does not exist'), 'a number');
    const length = reader.at - from;
    reader.at = from;
    fields.push({ number, wire, body: reader.take(length, 'a field') });
  }
  return fields;
}

/** A reader keeps the last member of a oneof that was written. Reordering them would select another. */
function withoutReplacedOneofs(written: readonly WireField[], type: MessageType): readonly WireField[] {
  const oneofOf = ({ number }: WireField): string | null => type.fields.get(number)?.oneof ?? null;
  const last = new Map(written.map((field) => [oneofOf(field), field.number]));
  return written.filter((field) => oneofOf(field) === null || last.get(oneofOf(field)) === field.number);
}

function keyOfEntry(keyName: ScalarName, parts: readonly WireField[]): WireField {
  return parts.findLast(({ number }) => number === 1) ?? zeroField(1, scalarWireTypes[keyName]);
}

const fixedWidths: Readonly<Record<number, number>> = { 1: 8, 5: 4 };

function zeroField(number: number, wire: number): WireField {
  return { number, wire, body: new Uint8Array(fixedWidths[wire] ?? 1) };
}

function contentsOf({ wire, body }: WireField): Uint8Array {
  const reader = new ByteReader(body);
  return wire === lengthDelimited ? readLengthDelimited(reader) : reader.fail('a field has no length');
}

function keyText(name: ScalarName, key: WireField): string {
  const reader = new ByteReader(key.body);
  if (name === 'string') return reader.text(contentsOf(key), 'a key');
  if (name === 'bool') return String(reader.varint('a key') !== 0n);
  if (name.startsWith('sint')) return String(reader.zigzag('a key'));
  const raw = key.wire === 0 ? reader.varint('a key') : key.wire === 1 ? reader.fixed64() : BigInt(reader.fixed32());
  return String(/^(?:uint|fixed)/.test(name) ? raw : BigInt.asIntN(name.endsWith('32') ? 32 : 64, raw));
}

function writeTag(out: ByteWriter, number: number, wire: number): void {
  out.varint(number * 8 + wire);
}

function writeField(out: ByteWriter, { number, wire, body }: WireField): void {
  writeTag(out, number, wire);
  out.bytes(body);
  if (wire === proto2GroupWireTypes.start) writeTag(out, number, proto2GroupWireTypes.end);
}

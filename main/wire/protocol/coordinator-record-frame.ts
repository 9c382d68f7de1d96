// The framing of records in coordinator topics. The key is an int16 type followed by a version 0 body. The value is an
// int16 version followed by the body, or null for a tombstone. The schemas are in messages/, for example in
// group-coordinator-records.ts.

import { ProtocolError } from './protocol-error.ts';
import type { LogRecordSchema, Encodable } from './schema.ts';
import { WireReader, type WireReaderOptions } from './wire-reader.ts';
import { WireWriter } from './wire-writer.ts';

/** The shape shared by the records of all coordinators. */
export type AnyCoordinatorRecord = {
  readonly name: string;
  readonly key: object;
  readonly valueVersion: number;
  readonly value: object | null;
};

/** A coordinator record to be encoded. Omitted fields take their defaults. */
export type WritableCoordinatorRecord<R extends AnyCoordinatorRecord> = R extends AnyCoordinatorRecord
  ? {
      readonly name: R['name'];
      readonly key: Encodable<R['key']>;
      /** The version of the value, or −1 if the value is null. */
      readonly valueVersion: number;
      readonly value: Encodable<R['value']>;
    }
  : never;

export type CoordinatorRecordType = {
  readonly name: string;
  readonly key: LogRecordSchema<unknown>;
  readonly value: LogRecordSchema<unknown>;
};

export type EncodedKeyAndValue = { readonly key: Buffer; readonly value: Buffer | null };

const keyVersion = 0;

export class CoordinatorRecordCodec<R extends AnyCoordinatorRecord> {
  readonly types: readonly CoordinatorRecordType[];
  readonly #byNumber: ReadonlyMap<number, CoordinatorRecordType>;
  readonly #byName: ReadonlyMap<string, CoordinatorRecordType>;

  constructor(types: readonly CoordinatorRecordType[]) {
    this.types = types;
    this.#byNumber = new Map(types.map((type) => [type.key.key, type]));
    this.#byName = new Map(types.map((type) => [type.name, type]));
  }

  /**
   * Decodes a record's key and value. Returns null for an unknown record type, which Kafka skips. Throws ProtocolError
   * on malformed bytes.
   */
  decode(key: Buffer, value: Buffer | null, options?: WireReaderOptions): R | null {
    const keyReader = new WireReader(key, options);
    const type = this.#byNumber.get(keyReader.int16());
    if (type === undefined) return null;
    const decodedKey = type.key.decode(keyReader, keyVersion);
    if (value === null) {
      return { name: type.name, key: decodedKey, valueVersion: -1, value: null } as unknown as R;
    }
    const valueReader = new WireReader(value, options);
    const valueVersion = valueReader.int16();
    const decodedValue = type.value.decode(valueReader, valueVersion);
    return { name: type.name, key: decodedKey, valueVersion, value: decodedValue } as unknown as R;
  }

  encode(record: WritableCoordinatorRecord<R>): EncodedKeyAndValue {
    const type = this.#byName.get(record.name);
    if (type === undefined) throw new ProtocolError(`there is no coordinator record ${record.name}`);
    const keyWriter = new WireWriter();
    keyWriter.int16(type.key.key);
    type.key.encode(keyWriter, keyVersion, record.key);
    if (record.value === null) return { key: keyWriter.toBuffer(), value: null };
    const valueWriter = new WireWriter();
    valueWriter.int16(record.valueVersion);
    type.value.encode(valueWriter, record.valueVersion, record.value);
    return { key: keyWriter.toBuffer(), value: valueWriter.toBuffer() };
  }
}

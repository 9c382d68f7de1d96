// Decodes the keys and values of one topic, using the decoders that the user chose and any cached registry schemas.
// Search and the message list share this code, so a search finds the text that the list shows. The module does no I/O.

import type { DecodedKeyOrValue, DecoderChoices, RecordView } from '../../contract/endpoints/records.ts';
import { encodeHex, decodeIfReadableText } from '../../core/encoding/bytes.ts';
import { errorMessage } from '../../core/error-message.ts';
import { isInternalTopic } from '../../core/partitions/internal-topics.ts';
import type { DecodeResult } from '../../serde/decoders/decoders.ts';
import { decodeWithSchemaLookup, type SchemaLookupResult } from '../../serde/decoders/registry-decoder.ts';
import {
  findSchemaHeader,
  type RecordPart,
  type SchemaIdOrGuid,
  findSchemaIdOrGuid,
} from '../../serde/decoders/schema-reference.ts';
import { type Decoder, resolveDecoderChoice, isRawContentDecoder } from '../../serde/decoders/schema-decoders.ts';
import { printWithProtoDefaults } from '../../serde/schemas/value-json.ts';
import type { RecordCursor, StoredRecord } from '../../wire/records/record.ts';
import { InPlaceDecoder } from './in-place-decoder.ts';
import { decodeInternalRecord } from './internal-records.ts';

/**
 * The results of schema registry lookups for a topic's keys or values. `known` has the result for each schema that was
 * looked up. `others`, if set, is the fallback result for all other schemas.
 */
export type SchemaLookupResults = {
  readonly known: Map<SchemaIdOrGuid, SchemaLookupResult>;
  others: SchemaLookupResult | null;
};
/**
 * The schema lookup results for a topic's keys and values. It is plain data, so that it can be sent to the worker
 * thread.
 */
export type SchemaLookupTable = Readonly<Record<RecordPart, SchemaLookupResults>>;
export type MissingSchemas = Readonly<Record<RecordPart, Set<SchemaIdOrGuid>>>;

export const emptyDecodedKeyAndValue: RecordView['decoded'] = {
  key: null,
  value: null,
  failure: null,
  hasFailedLookup: false,
};
export const recordParts = ['key', 'value'] as const;
/** `missingSchemas` stops collecting once it has found this many key schemas or this many value schemas. */
const missingMax = 50;
const autoDecoderChoice = { id: 'auto', schema: null };
const noRegistry: SchemaLookupResult = {
  status: 'no-registry',
  reason: 'it starts with a schema id, but no schema registry is known for this cluster',
};

export function createNoRegistrySchemaTable(): SchemaLookupTable {
  return { key: { known: new Map(), others: noRegistry }, value: { known: new Map(), others: noRegistry } };
}

/**
 * A quick check before `usesSchema`. A schema id follows a zero byte at the start of a key, a value or a header's value.
 * A schema's GUID follows the byte 1 in a header.
 */
export function mayUseSchema(cursor: RecordCursor): boolean {
  if (cursor.hasLeadingZero) return true;
  if (cursor.headerCount === 0) return false;
  return !cursor.everyHeader((_nameAt, _nameLength, at, length) => length <= 0 || (cursor.recordBytes[at] ?? 0) > 1);
}

export class RecordDecoder {
  readonly inPlace: Readonly<Record<RecordPart, InPlaceDecoder>>;
  readonly #topic: string;
  readonly #isInternalTopic: boolean;
  readonly #decoders: Readonly<Record<RecordPart, Decoder>>;
  readonly #schemas: SchemaLookupTable;

  constructor(topic: string, choices?: DecoderChoices, schemas = createNoRegistrySchemaTable()) {
    this.#topic = topic;
    this.#isInternalTopic = isInternalTopic(topic);
    this.#decoders = {
      key: resolveDecoderChoice(choices?.key ?? autoDecoderChoice),
      value: resolveDecoderChoice(choices?.value ?? autoDecoderChoice),
    };
    this.#schemas = schemas;
    this.inPlace = {
      key: new InPlaceDecoder('key', this.keepsText ? schemas.key.known : new Map()),
      value: new InPlaceDecoder('value', this.keepsTextValues ? schemas.value.known : new Map()),
    };
  }

  /** Whether the record's key and value schemas have been looked up. Decode a record only when this is true. */
  isReady(record: StoredRecord): boolean {
    return (
      this.#unresolvedSchemaReference('key', record) === null &&
      this.#unresolvedSchemaReference('value', record) === null
    );
  }

  /** Whether the record's key or value refers to a registry schema. */
  usesSchema(record: StoredRecord): boolean {
    return this.#schemaReference('key', record) !== null || this.#schemaReference('value', record) !== null;
  }

  /** Whether `decode` returns the value unchanged if it is readable text and refers to no schema. */
  get keepsTextValues(): boolean {
    return this.#decoders.value.id === 'auto' && !this.#isInternalTopic;
  }

  /** Like `keepsTextValues`, for both the key and the value. */
  get keepsText(): boolean {
    return this.keepsTextValues && this.#decoders.key.id === 'auto';
  }

  /**
   * Returns the schemas that must still be looked up to decode the records, or null if there are none. A long list is
   * cut short, so call it again after the lookups.
   */
  missingSchemas(records: Iterable<StoredRecord>): MissingSchemas | null {
    const missing: MissingSchemas = { key: new Set(), value: new Set() };
    for (const record of records) {
      for (const part of recordParts) {
        const reference = this.#unresolvedSchemaReference(part, record);
        if (reference !== null && missing[part].add(reference).size >= missingMax) return missing;
      }
    }
    return missing.key.size + missing.value.size === 0 ? null : missing;
  }

  /** Decodes a record's key or value for searching. Returns null if the key or value is null. */
  decode(part: RecordPart, record: StoredRecord): DecodeResult | null {
    const bytes = record[part];
    if (bytes === null) return null;
    const internal = this.#decodeInternal(part, record);
    if (internal !== null) return internal;
    const isUnframed = this.#decoders[part].id === 'auto' && this.#schemaReference(part, record) === null;
    // Return readable text without checking whether it is valid JSON. A text search does not need that check, and a
    // filter expression parses the text itself.
    const text = isUnframed ? decodeIfReadableText(bytes) : null;
    return text === null ? this.#decodeBytes(part, record, bytes) : { text, kind: 'text', problem: null };
  }

  /** Decodes a record's key and value for display. A key or value larger than `previewBytes` has its text truncated. */
  view(record: StoredRecord, previewBytes: number, withDefaults = true): RecordView['decoded'] {
    const [key, value] = [
      this.#view('key', record, previewBytes, withDefaults),
      this.#view('value', record, previewBytes, withDefaults),
    ];
    // Do not report a binary key, such as a hash, as a decoding failure: it is common, and is shown as hex. Report the
    // key only if its decoder returned an error.
    const failure = (value && this.failureOf('value', value)) ?? (key?.problem ? this.failureOf('key', key) : null);
    const hasFailedLookup = failure !== null && recordParts.some((part) => this.hasFailedLookup(part, record));
    return { key, value, failure, hasFailedLookup };
  }

  /** Decodes only the value, as `view` does for a record that is not truncated. Returns null if the value is null. */
  decodeWholeValue(record: StoredRecord): DecodeResult | null {
    const { value } = record;
    return value && (this.#decodeInternal('value', record) ?? this.#decodeBytes('value', record, value));
  }

  /** Whether the key or value refers to a schema whose lookup failed, for example because the registry is down. */
  hasFailedLookup(part: RecordPart, record: StoredRecord): boolean {
    const reference = this.#schemaReference(part, record);
    return reference !== null && this.lookup(part, reference)?.status === 'failed';
  }

  #view(part: RecordPart, record: StoredRecord, previewBytes: number, withDefaults: boolean): DecodedKeyOrValue | null {
    const bytes = record[part];
    if (bytes === null) return null;
    const decoder = this.#decoders[part];
    const internal = this.#decodeInternal(part, record);
    const isBare = internal === null && isRawContentDecoder(decoder) && this.#schemaReference(part, record) === null;
    const isCut = bytes.length > previewBytes;
    // Text can be truncated to the preview size before decoding, whereas a binary format needs all of its bytes.
    const start = isBare && isCut ? decoder.decode(bytes.subarray(0, previewBytes), true) : null;
    const isStartEnough = start !== null && (decoder.id !== 'auto' || start.kind === 'text' || start.kind === 'json');
    const decoded = internal ?? (isStartEnough ? start : this.#decodeBytes(part, record, bytes));
    const cut = (text: string): string => (isCut ? text.slice(0, previewBytes) : text);
    return {
      text: cut(decoded.text),
      labeledText: decoded.typed === undefined ? null : cut(decoded.typed()),
      ...(decoded.exactText === undefined ? {} : { exactText: cut(decoded.exactText()) }),
      textWithDefaults:
        withDefaults && cut(decoded.text) === decoded.text ? printWithProtoDefaults(decoded.value) : undefined,
      kind: decoded.kind,
      format: decoded.format ?? decoded.kind,
      isVerbatim: isBare && isVerbatim(decoded),
      problem: decoded.problem,
      guess: decoded.guess ?? null,
      note: decoded.note ?? null,
      ...(decoded.flaw !== undefined && { flaw: decoded.flaw }),
      subject: decoded.subject,
    };
  }

  /**
   * Returns why a key or value could not be decoded, or null if it was decoded. The reason omits record-specific
   * details, so that similar failures can be counted together.
   */
  failureOf(part: RecordPart, { kind, problem }: Pick<DecodedKeyOrValue, 'kind' | 'problem'>): string | null {
    const { id, label } = this.#decoders[part];
    const name = part === 'key' ? 'Key' : 'Value';
    if (problem === null) return id === 'auto' && kind === 'hex' ? `${name}: binary data in an unknown format` : null;
    return `${name}: ${id === 'auto' ? problem.replace(/: at byte \d.*/s, '') : `not readable as ${label}`}`;
  }

  #decodeBytes(part: RecordPart, record: StoredRecord, bytes: Buffer): DecodeResult {
    const reference = this.#schemaReference(part, record);
    const lookup = reference === null ? null : this.lookup(part, reference);
    try {
      if (lookup === null) return this.#decoders[part].decode(bytes);
      return decodeWithSchemaLookup(
        { topic: this.#topic, part, bytes, header: findSchemaHeader(part, record.headers) },
        lookup,
      );
    } catch (error) {
      // Fall back to hex if a decoder throws, so that one record cannot make the rest of the topic unreadable.
      return { text: encodeHex(bytes), kind: 'hex', problem: errorMessage(error) };
    }
  }

  #decodeInternal(part: RecordPart, record: StoredRecord): DecodeResult | null {
    const text = this.#isInternalTopic ? (decodeInternalRecord(this.#topic, record)?.[part] ?? null) : null;
    return text === null
      ? null
      : { text, kind: 'json', format: 'binary', problem: null, note: 'decoded with Kafka’s internal schema' };
  }

  /**
   * Returns the registry schema that a key or value refers to, or null. The registry is used only if the chosen decoder
   * is `auto`. Kafka's internal topics are excluded, because their keys start with a zero byte and would be mistaken
   * for Confluent's wire format.
   */
  #schemaReference(part: RecordPart, record: StoredRecord): SchemaIdOrGuid | null {
    const bytes = part === 'key' ? record.key : record.value;
    // Most records have neither a header nor the zero byte that starts a schema id.
    if (bytes === null || (bytes[0] !== 0 && record.headers.length === 0)) return null;
    if (this.#decoders[part].id !== 'auto' || this.#isInternalTopic) return null;
    return findSchemaIdOrGuid(bytes, findSchemaHeader(part, record.headers));
  }

  /** Returns the result of looking up a schema in the registry, or null if the schema must still be looked up. */
  lookup(part: RecordPart, reference: SchemaIdOrGuid): SchemaLookupResult | null {
    const { known, others } = this.#schemas[part];
    return known.get(reference) ?? others;
  }

  #unresolvedSchemaReference(part: RecordPart, record: StoredRecord): SchemaIdOrGuid | null {
    const reference = this.#schemaReference(part, record);
    return reference !== null && this.lookup(part, reference) === null ? reference : null;
  }
}

/**
 * Whether the decoded text is just the raw bytes shown as text, hex or Base64.
 *
 * Use this only for decoders that `isRawContentDecoder` accepts. They set `value`, `note` or `guess` whenever they
 * interpret the bytes.
 */
function isVerbatim({ value, note, guess }: DecodeResult): boolean {
  return value === undefined && (note ?? null) === null && guess === undefined;
}

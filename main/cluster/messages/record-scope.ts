// Exposes a record to text search and filter expressions, decoded with the user's chosen schemas so that a search sees
// what the message list shows. Values are parsed on first use and cached. Pure.

import { readableText } from '../../core/bytes.ts';
import type { Decoded } from '../../serde/decoders/decoders.ts';
import { findSchemaHeader, withRegistrySchemas, type RegisteredSchema } from '../../serde/decoders/registry-decoder.ts';
import { type Decoder, decoderNamed, type DecoderChoice, decoderOf } from '../../serde/decoders/schema-decoders.ts';
import { JsonNumber } from '../../serde/json/json-tree.ts';
import { parseExact, unescapeUnicode } from '../../serde/json/exact-json.ts';
import type { StoredRecord } from '../../wire/records/record.ts';
import type { FilterScope } from './filter-expression.ts';
import { internalRecord } from './internal-records.ts';

export type RecordDecoders = { readonly key: Decoder; readonly value: Decoder };

const automatic = decoderNamed('auto', []);

export type ChosenDecoders = {
  readonly key: DecoderChoice;
  readonly value: DecoderChoice;
  readonly registered: readonly (RegisteredSchema & {
    readonly id: number;
    readonly guid?: string | null | undefined;
  })[];
};

export function decodersOf(chosen: ChosenDecoders | undefined): RecordDecoders {
  if (chosen === undefined) return { key: automatic, value: automatic };
  const registered = new Map(chosen.registered.map((schema) => [schema.id, schema]));
  const idOfGuid = (guid: string): number | null =>
    chosen.registered.find((schema) => schema.guid === guid)?.id ?? null;
  const byId = (decoder: Decoder): Decoder =>
    registered.size === 0 ? decoder : withRegistrySchemas(decoder, (id) => registered.get(id) ?? null, idOfGuid);
  return { key: byId(decoderOf(chosen.key)), value: byId(decoderOf(chosen.value)) };
}

/** Returns the filter scope of a record, using automatic decoding. */
export function recordScope(partition: number, record: StoredRecord): FilterScope {
  return new SearchableRecord({ topic: '', partition }, record, decodersOf(undefined));
}

export class SearchableRecord implements FilterScope {
  readonly #topic: string;
  readonly #record: StoredRecord;
  readonly #decoders: RecordDecoders;
  readonly #values = new Map<'key' | 'value', unknown>();
  #internal: ReturnType<typeof internalRecord> | undefined;
  #headers: Readonly<Record<string, string | null>> | undefined;
  readonly partition: number;

  constructor(
    place: { readonly topic: string; readonly partition: number },
    record: StoredRecord,
    decoders: RecordDecoders,
  ) {
    this.#topic = place.topic;
    this.partition = place.partition;
    this.#record = record;
    this.#decoders = decoders;
  }

  get key(): unknown {
    return this.#value('key');
  }

  get value(): unknown {
    return this.#value('value');
  }

  get headers(): Readonly<Record<string, string | null>> {
    this.#headers ??= Object.fromEntries(this.#record.headers.map(({ key, value }) => [key, textOf(value)]));
    return this.#headers;
  }

  get offset(): number {
    return this.#record.offset;
  }

  get timestamp(): number | JsonNumber {
    const { exactTimestamp } = this.#record;
    return typeof exactTimestamp === 'string' ? new JsonNumber(exactTimestamp) : exactTimestamp;
  }

  get size(): number {
    return (this.#record.key?.length ?? 0) + (this.#record.value?.length ?? 0);
  }

  /** Whether the key, value or a header contains `wanted`, which must be lower case. */
  holds(wanted: string): boolean {
    return (
      shows(this.#read('key'), wanted) ||
      shows(this.#read('value'), wanted) ||
      this.#record.headers.some(({ key, value }) => key.toLowerCase().includes(wanted) || has(textOf(value), wanted))
    );
  }

  #read(part: 'key' | 'value'): ReadText | null {
    if (this.#topic.startsWith('__')) {
      this.#internal ??= internalRecord(this.#topic, this.#record);
      if (this.#internal !== null) return plain(this.#internal[part]);
    }
    const [bytes, decoder] = [this.#record[part], this.#decoders[part]];
    const header = findSchemaHeader(part, this.#record.headers);
    return read(bytes && header && decoder.withHeader ? decoder.withHeader(bytes, header) : bytes, decoder);
  }

  #value(part: 'key' | 'value'): unknown {
    if (!this.#values.has(part)) {
      const read = this.#read(part);
      this.#values.set(part, read?.value === undefined ? parsed(read?.text ?? null) : read.value);
    }
    return this.#values.get(part);
  }
}

type ReadText = Pick<Decoded, 'text' | 'typed' | 'value'>;

const plain = (text: string | null): ReadText | null => (text === null ? null : { text });

function read(bytes: Uint8Array | null, decoder: Decoder): ReadText | null {
  if (bytes === null) return null;
  // Most searches need only the text, so avoid parsing JSON here.
  return plain(decoder.id === 'auto' ? readableText(bytes) : null) ?? decoder.decode(bytes);
}

const textOf = (bytes: Uint8Array | null): string | null => read(bytes, automatic)?.text ?? null;

/** Searches the decoded text both with and without the type names that the message list displays. */
function shows(read: ReadText | null, wanted: string): boolean {
  return read !== null && (has(read.text, wanted) || (read.typed !== undefined && has(read.typed(), wanted)));
}

function has(text: string | null, wanted: string): boolean {
  if (text === null) return false;
  if (text.toLowerCase().includes(wanted)) return true;
  // The list displays an escape such as \u5317 as its character, so search the unescaped text too.
  return text.includes('\\u') && unescapeUnicode(text).toLowerCase().includes(wanted);
}

function parsed(text: string | null): unknown {
  // .NET writes a byte-order mark before JSON, which the parser would reject.
  if (text?.startsWith('\ufeff') === true) return parsed(text.slice(1));
  if (text === null || !/^\s*[[{"\d-]|^\s*(?:true|false|null)\s*$/.test(text)) return text;
  try {
    return parseExact(text);
  } catch {
    // The text only looked like JSON.
    return text;
  }
}

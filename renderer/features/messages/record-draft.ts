// A part of a record in a form: what a person types, or bytes that are kept. Bytes that were there before and were not
// edited go out as they came, whatever text the form shows for them. Pure.

import { hexOf, readableText } from '../../../main/core/bytes.ts';
import { decode, encode, type EncoderName } from '../../../main/serde/decoders/decoders.ts';
import { schemaHeaders } from '../../../main/serde/decoders/registry-decoder.ts';
import type { MessageRecord } from '../../../main/serde/records/record-text.ts';
import type { NamedPart, Naming, SchemaWriter } from './produce/schema-writer.ts';

export type PartDraft = {
  isNull: boolean;
  text: string;
  encoder: EncoderName;
  /** The text is JSON, written by this schema; null: by the encoder. */
  schema: SchemaWriter | null;
  /** Of a Protobuf schema; null is its first one. */
  message: string | null;
  /** Where the schema is named. */
  naming: Naming;
  /** Bytes from elsewhere, and how they were first shown; `text` null: they are not, only their size is. */
  readonly given: ({ readonly text: string | null } & GivenBytes & ShownBy) | null;
};

type ShownBy = Readonly<Pick<PartDraft, 'encoder' | 'schema' | 'message' | 'naming'>>;
/** `payload` is without the schema's name. */
type GivenBytes = NamedPart & { readonly bytes: Uint8Array; readonly payload: Uint8Array };

export type HeaderDraft = {
  key: string;
  value: PartDraft;
  /** Names the schema of that part, and follows it. */
  names?: 'key' | 'value';
};

export type RecordDraft = {
  key: PartDraft;
  value: PartDraft;
  headers: HeaderDraft[];
  partition: number | null;
};

/** More is not put into an editor: it would be slow, and nobody edits it by hand. */
const editedBytesMax = 512 * 1024;

export function emptyPart(isNull: boolean): PartDraft {
  return { isNull, text: '', encoder: 'text', schema: null, message: null, naming: 'bytes', given: null };
}

export function emptyDraft(partition: number | null): RecordDraft {
  return { key: emptyPart(true), value: emptyPart(false), headers: [], partition };
}

/** The same record once more; its partition follows from the key, as for any other. */
export function draftOf({ key, value, headers }: MessageRecord): RecordDraft {
  return {
    key: draftOfBytes(key, true),
    value: draftOfBytes(value, false),
    headers: headers.map((header) => ({ key: header.key, value: draftOfBytes(header.value, true) })),
    partition: null,
  };
}

/** `oneLine`: for a field that can't show line ends. */
export function draftOfBytes(bytes: Uint8Array | null, oneLine: boolean): PartDraft {
  if (bytes === null) return emptyPart(true);
  const shown = shownAs(bytes, oneLine);
  const given = { bytes, header: null, payload: bytes };
  return givenPart(given, { ...shown, schema: null, message: null, naming: 'bytes' });
}

function givenPart(given: GivenBytes, shown: { readonly text: string | null } & ShownBy): PartDraft {
  return { isNull: false, ...shown, text: shown.text ?? '', given: { ...given, ...shown } };
}

/** As JSON of the schema that the bytes name, or a header beside them, where that can be read. */
export function withSchema(part: PartDraft, schema: SchemaWriter, header: Uint8Array | null = null): PartDraft {
  const bytes = part.given?.bytes;
  const read = bytes === undefined || isKept(part) ? null : schema.read(bytes, header);
  if (bytes === undefined || read === null) return part;
  const { text, message, payload } = read;
  const naming = header === null ? 'bytes' : 'header';
  return givenPart({ bytes, header, payload }, { text, message, encoder: 'text', schema, naming });
}

function shownAs(bytes: Uint8Array, oneLine: boolean): { text: string | null; encoder: EncoderName } {
  if (bytes.length > editedBytesMax) return { text: null, encoder: 'text' };
  const text = readableText(bytes);
  if (text !== null && !(oneLine && /[\r\n]/.test(text))) return { text, encoder: 'text' };
  if (bytes.length === 4) return { text: decode(bytes, 'int32').text, encoder: 'int32' };
  if (bytes.length === 8) return { text: decode(bytes, 'int64').text, encoder: 'int64' };
  return { text: hexOf(bytes), encoder: 'hex' };
}

/** Whether the form has only the size to show. */
export function isKept(part: PartDraft): boolean {
  return part.given !== null && part.given.text === null;
}

/** Throws with the reason when the text does not fit its encoder or schema. */
export function bytesOfPart(part: PartDraft): Uint8Array | null {
  return namedPart(part).bytes;
}

/** With the header that names the schema, where it is not in the bytes. What was not edited keeps its bytes. */
export function namedPart(part: PartDraft): NamedPart {
  const { isNull, text, encoder, schema, message, naming, given } = part;
  if (isNull) return { bytes: null, header: null };
  if (given?.text === null) return given;
  const isShownAsGiven = given?.encoder === encoder && given.schema === schema && given.message === message;
  if (given !== null && isShownAsGiven && withPlainEnds(text) === withPlainEnds(given.text)) {
    return schema === null || naming === given.naming ? given : schema.named(given.payload, message, naming);
  }
  if (schema !== null) return schema.named(schema.payloadOf(text, message), message, naming);
  if (given === null) return { bytes: encode(text, encoder), header: null };
  // Editors write all line ends as \n.
  const hadWindowsEnds = /\r\n/.test(given.text) && !/[^\r]\n/.test(given.text);
  const typed = hadWindowsEnds ? withPlainEnds(text).replaceAll('\n', '\r\n') : text;
  return { bytes: encode(typed, encoder), header: null };
}

function withPlainEnds(text: string): string {
  return text.replace(/\r\n?/g, '\n');
}

/** A line that was added and left empty is not a header. */
const isFilled = ({ key, value }: HeaderDraft): boolean => key !== '' || value.text !== '' || value.given !== null;

/** Those that name a schema stay where they were; new ones come last. */
export function headersOf(
  { headers }: RecordDraft,
  named: Readonly<Record<'key' | 'value', NamedPart>>,
): readonly { readonly key: string; readonly value: Uint8Array | null }[] {
  const placed = new Set(headers.map(({ names }) => names));
  const naming = (part: 'key' | 'value') => {
    const { header } = named[part];
    return header === null ? [] : [{ key: schemaHeaders[part], value: header }];
  };
  return [
    ...headers
      .filter(isFilled)
      .flatMap(({ key, value, names }) => (names ? naming(names) : [{ key, value: bytesOfPart(value) }])),
    ...(['key', 'value'] as const).filter((part) => !placed.has(part)).flatMap(naming),
  ];
}

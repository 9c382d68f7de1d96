// The receiver of the values that the Avro and Protobuf readers find in a record's bytes. One sink builds a tree, another
// writes JSON, and a search has one that only checks the strings. The module does no I/O.

import { encodeUtf8 } from '../../core/encoding/bytes.ts';
import { type ByteReader, formatPrefixedHex } from './byte-reader.ts';

/** JSON text that depends only on the schema, such as `,"name":`. `words` holds its UTF-8, padded to whole words. */
export type JsonFragment = { readonly length: number; readonly words: Int32Array };

export function createJsonFragment(text: string): JsonFragment {
  const bytes = encodeUtf8(text);
  const padded = new Uint8Array(4 * Math.ceil(bytes.length / 4));
  padded.set(bytes);
  const view = new DataView(padded.buffer);
  const words = Int32Array.from({ length: padded.length / 4 }, (_, index) => view.getInt32(4 * index, true));
  return { length: bytes.length, words };
}

export const punctuation = {
  openObject: createJsonFragment('{'),
  closeObject: createJsonFragment('}'),
  openList: createJsonFragment('['),
  closeList: createJsonFragment(']'),
  comma: createJsonFragment(','),
  colon: createJsonFragment(':'),
} as const;

/**
 * A reader calls its sink in the order of the JSON text. Only `treeSink` accepts every value and reports every error.
 * The others may decline a value, and their caller must then decode it to a tree.
 */
export type ValueSink = {
  /** Whether the reader must collect objects and lists from the values that it reads. */
  readonly buildsTree: boolean;
  /** Whether the reader may skip numbers, times and decimals instead of formatting them. */
  readonly ignoresScalars: boolean;
  isDeclined: boolean;
  syntax(fragment: JsonFragment): void;
  /** Consumes `length` bytes of UTF-8. Returns the text if the sink builds a tree. */
  string(reader: ByteReader, length: number): string | null;
  /** Consumes `length` bytes that are shown as hex. Returns that text if the sink builds a tree. */
  hex(reader: ByteReader, length: number, label: string): string | null;
  /** Receives a value without free text: null, a boolean, a number, a UUID, a time or a decimal. */
  scalar(value: unknown): void;
  /** Receives any value that is already decoded. */
  tree(value: unknown): void;
};

export const bytesLabel = 'a string or bytes';

export const treeSink: ValueSink = {
  buildsTree: true,
  ignoresScalars: false,
  isDeclined: false,
  syntax: () => undefined,
  string: (reader, length) => reader.string(length, 'a string'),
  hex: (reader, length, label) => formatPrefixedHex(reader.take(length, label)),
  scalar: () => undefined,
  tree: () => undefined,
};

// Decodes a captured request or response into a tree of fields with their byte positions. The captured frame may be
// incomplete: its record data or its end may have been left out. The module does no I/O.

import type { CapturedFrame, MessageField, DecodedProtocolMessage } from '../../contract/request-views.ts';
import { errorName } from '../../wire/protocol/errors.ts';
import type { Field, Fields, PrimitiveKind } from '../../wire/protocol/fields.ts';
import { requestHeaderVersion, responseHeaderVersion } from '../../wire/protocol/headers.ts';
import { requestHeaderMessage, responseHeaderMessage } from '../../wire/protocol/messages/headers.ts';
import { ProtocolError } from '../../wire/protocol/protocol-error.ts';
import type { Api, MessageSchema } from '../../wire/protocol/schema.ts';
import { includesVersion, parseVersions } from '../../wire/protocol/versions.ts';
import { WireReader } from '../../wire/protocol/wire-reader.ts';
import { RecordBatch, recordBatchOverheadBytes } from '../../wire/records/record-batch.ts';
import { previewBytesAsText } from './batch-fields.ts';
import { compressionNameOf } from './segment-batches.ts';

/** Decoding of a message stops after this many fields. */
export const fieldsShownMax = 3000;

/**
 * Returns an explanation to show next to a field's value, such as the topic name for a topic id, or null if there is
 * none.
 */
export type FieldExplainer = (name: string, value: string) => string | null;

type FieldList = MessageField[];

export function decodeRequestIntoFieldTree(
  api: Api,
  apiVersion: number,
  frame: CapturedFrame,
  explain: FieldExplainer,
): DecodedProtocolMessage {
  const header = { message: requestHeaderMessage, version: requestHeaderVersion(api, apiVersion) };
  return decodeTree(header, { message: api.request, version: apiVersion }, frame, explain);
}

export function decodeResponseTree(
  api: Api,
  apiVersion: number,
  frame: CapturedFrame,
  explain: FieldExplainer,
): DecodedProtocolMessage {
  const header = { message: responseHeaderMessage, version: responseHeaderVersion(api, apiVersion) };
  return decodeTree(header, { message: api.response, version: apiVersion }, frame, explain);
}

type Part = { readonly message: MessageSchema<unknown>; readonly version: number };

function decodeTree(header: Part, body: Part, frame: CapturedFrame, explain: FieldExplainer): DecodedProtocolMessage {
  const fields: FieldList = [];
  const reading = new TreeReader(frame, explain);
  let endsEarly = false;
  try {
    for (const { message, version } of [header, body]) {
      reading.struct(fields, message.fields, version, message.isFlexible(version));
    }
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    // The frame is truncated, is malformed, or has more than `fieldsShownMax` fields. Keep the fields that were decoded
    // so far.
    endsEarly = true;
  }
  return { fields, endsEarly, recordCount: reading.recordCount, frame };
}

class TreeReader {
  readonly #reader: WireReader;
  readonly #gaps: readonly number[];
  readonly #explain: FieldExplainer;
  recordCount = 0;
  /** The broker may capture only part of a frame. This counts the bytes omitted up to the current position. */
  #omittedBytes = 0;
  #count = 0;

  constructor(frame: CapturedFrame, explain: FieldExplainer) {
    // Read 64-bit integers without clamping, to show the values that were actually sent.
    this.#reader = new WireReader(Buffer.from(frame.bytes, 'base64'), { wide: true });
    this.#gaps = frame.gaps;
    this.#explain = explain;
  }

  struct(output: FieldList, fields: Fields, version: number, flexible: boolean): void {
    const has = (versions: string | null): boolean =>
      versions !== null && includesVersion(parseVersions(versions), version);
    const present = Object.entries(fields).filter(([, field]) => has(field.versions));
    for (const [name, field] of present) {
      if (!has(field.tagged)) this.#field(output, name, field, version, flexible, false);
    }
    if (!flexible) return;
    const tagged = present.filter(([, field]) => has(field.tagged));
    for (let left = this.#reader.unsignedVarint(); left > 0; left--) {
      const tag = this.#reader.unsignedVarint();
      const size = this.#reader.unsignedVarint();
      const known = tagged.find(([, field]) => field.tag === tag);
      if (known !== undefined) this.#field(output, known[0], known[1], version, flexible, true);
      else this.#leaf(output, `tag ${tag}`, () => previewBytesAsText(this.#reader.raw(size)));
    }
  }

  /** The current byte position in the original frame, including any bytes that were not captured. */
  get #position(): number {
    return this.#reader.position + this.#omittedBytes;
  }

  #field(
    output: FieldList,
    name: string,
    field: Field,
    version: number,
    messageFlexible: boolean,
    inTag: boolean,
  ): void {
    const flexible =
      field.flexible === null ? messageFlexible : includesVersion(parseVersions(field.flexible), version);
    const { kind, element } = field;
    if (kind === 'array') return this.#array(output, name, element, version, flexible);
    if (kind !== 'struct') return this.#primitive(output, name, kind, flexible);
    const isNullable = field.nullable !== null && includesVersion(parseVersions(field.nullable), version);
    const from = this.#position;
    const isNull = isNullable && (inTag ? this.#reader.unsignedVarint() === 0 : this.#reader.int8() < 0);
    if (isNull) return void this.#add(output, name, from, 'null');
    this.#group(output, name, '', (fields) => this.struct(fields, fieldsOf(element), version, flexible));
  }

  #array(output: FieldList, name: string, element: Field['element'], version: number, flexible: boolean): void {
    const from = this.#position;
    // Do not validate the array length against the remaining bytes. The broker truncates its copy of a large frame, so
    // elements may be missing.
    const count = flexible ? this.#reader.unsignedVarint() - 1 : this.#reader.int32();
    if (count < 0) return void this.#add(output, name, from, 'null');
    const words = count === 0 ? 'empty' : `${count}`;
    this.#group(
      output,
      name,
      words,
      (fields) => {
        for (let index = 0; index < count; index++) {
          if (typeof element === 'string') this.#primitive(fields, `${index}`, element, flexible);
          else
            this.#group(fields, `${index}`, '', (elementFields) =>
              this.struct(elementFields, fieldsOf(element), version, flexible),
            );
        }
      },
      from,
    );
  }

  #primitive(output: FieldList, name: string, kind: PrimitiveKind, flexible: boolean): void {
    const reader = this.#reader;
    switch (kind) {
      case 'records':
        return this.#records(output, name, flexible);
      case 'string':
        return this.#leaf(output, name, () => (flexible ? reader.compactString() : reader.string()) ?? 'null');
      case 'bytes':
        return this.#leaf(output, name, () => {
          const bytes = flexible ? reader.compactBytes() : reader.bytes();
          return bytes === null ? 'null' : `${bytes.length} bytes`;
        });
      default:
        return this.#leaf(output, name, () => String(reader[kind]()));
    }
  }

  /**
   * Decodes a record set. Only the batch headers are decoded, because record contents are shown on the Messages screen.
   */
  #records(output: FieldList, name: string, flexible: boolean): void {
    const from = this.#position;
    const size = flexible ? this.#reader.unsignedVarint() - 1 : this.#reader.int32();
    if (size < 0) return void this.#add(output, name, from, 'null');
    const end = this.#position + size;
    const batches: FieldList = [];
    let count = 0;
    while (this.#position < end) {
      const start = this.#position;
      const batch = this.#batchBefore(end);
      if (batch === null) break;
      count += batch.recordCount ?? 0;
      this.#skipTo(start + batch.sizeInBytes);
      const index = batches.length;
      this.#add(batches, `${index}`, start, offsetsOf(batch), describeBatch(batch));
      const added = batches[index];
      if (added !== undefined && batch.hasProducerId) batches[index] = { ...added, hasProducerId: true };
    }
    const countPrefix = this.#position === end ? '' : 'at least ';
    this.#skipTo(end);
    this.recordCount += count;
    const records = size === 0 ? 'empty' : `${countPrefix}${count} record${count === 1 ? '' : 's'}`;
    this.#add(output, name, from, records, `${size} bytes`, batches);
  }

  /**
   * Returns the record batch at the current position. Returns null if its header was not captured, or if the bytes
   * before `end` do not hold a complete v2 batch.
   */
  #batchBefore(end: number): RecordBatch | null {
    const isMissing = this.#omittedBytesBetween(this.#position, this.#position + 1) > 0;
    const isHeaderCaptured = !isMissing && this.#reader.remaining >= recordBatchOverheadBytes;
    if (!isHeaderCaptured || this.#position + recordBatchOverheadBytes > end) return null;
    const batch = new RecordBatch(this.#reader.buffer, this.#reader.position);
    const isWhole = batch.sizeInBytes >= recordBatchOverheadBytes && this.#position + batch.sizeInBytes <= end;
    return batch.isLegacy || !isWhole ? null : batch;
  }

  #group(
    output: FieldList,
    name: string,
    value: string,
    read: (fields: FieldList) => void,
    from = this.#position,
  ): void {
    const fields: FieldList = [];
    const group = this.#add(output, name, from, value, '', fields);
    read(fields);
    group.to = this.#position;
  }

  #leaf(output: FieldList, name: string, read: () => string): void {
    const from = this.#position;
    const value = read();
    this.#add(output, name, from, value, this.#explainValue(name, value));
  }

  #explainValue(name: string, value: string): string {
    if (name.endsWith('rrorCode')) return value === '0' ? 'no error' : errorName(Number(value));
    return this.#explain(name, value) ?? '';
  }

  #add(
    output: FieldList,
    name: string,
    from: number,
    value: string,
    meaning = '',
    fields: FieldList = [],
  ): { -readonly [K in keyof MessageField]: MessageField[K] } {
    if (++this.#count > fieldsShownMax) throw new ProtocolError(`more than ${fieldsShownMax} fields`);
    const field = { name, from, to: this.#position, value, meaning, fields };
    output.push(field);
    return field;
  }

  /**
   * Counts the bytes between `from` and `to` that the broker left out when it captured the frame, such as record data.
   */
  #omittedBytesBetween(from: number, to: number): number {
    let missing = 0;
    for (let index = 0; index < this.#gaps.length; index += 2) {
      const gap = this.#gaps[index] ?? 0;
      const end = gap + (this.#gaps[index + 1] ?? 0);
      missing += Math.max(0, Math.min(end, to) - Math.max(gap, from));
    }
    return missing;
  }

  /**
   * Advances to byte `position`. The position refers to the original frame, including the bytes that were not captured.
   */
  #skipTo(position: number): void {
    const from = this.#position;
    const missing = this.#omittedBytesBetween(from, position);
    this.#reader.take(position - from - missing);
    this.#omittedBytes += missing;
  }
}

function fieldsOf(element: Field['element']): Fields {
  return element === null || typeof element === 'string' ? {} : element;
}

function offsetsOf(batch: RecordBatch): string {
  const { baseOffset, lastOffset, recordCount } = batch;
  return `${recordCount ?? 0} at ${baseOffset === lastOffset ? baseOffset : `${baseOffset}–${lastOffset}`}`;
}

function describeBatch(batch: RecordBatch): string {
  const words = [
    `${batch.sizeInBytes} bytes`,
    ...(batch.compressionId === 0 ? [] : [compressionNameOf(batch)]),
    ...(batch.hasProducerId ? [`producer ${batch.producerId}/${batch.producerEpoch} from ${batch.baseSequence}`] : []),
    ...(batch.isTransactional ? ['transactional'] : []),
    ...(batch.isControl ? ['control'] : []),
  ];
  return words.join(', ');
}

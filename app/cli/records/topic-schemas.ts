// Encodes keys and values with a topic's schemas, as a producer with a registry would.

import { isDeepStrictEqual } from 'node:util';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import type { Bridge } from '../../../main/contract/contract.ts';
import type { SchemaForReading } from '../../../main/contract/endpoints/schemas.ts';
import { utf8Of } from '../../../main/core/bytes.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import { decodeFramed, type FramedKeyOrValue } from '../../../main/serde/decoders/registry-decoder.ts';
import {
  findSchemaHeader,
  schemaHeaders,
  schemaReferenceOf,
  type RecordPart,
  type SchemaReference,
} from '../../../main/serde/decoders/schema-reference.ts';
import { isJson } from '../../../main/serde/json/exact-json.ts';
import type { PackedRecord } from '../../../main/serde/records/packed-records.ts';
import { addConfluentFraming } from '../../../main/serde/schemas/framing.ts';
import { createMessageWriter, writeJson } from '../../../main/serde/schemas/message-writer.ts';

type SchemaEncoder = (text: string) => Uint8Array;

/** Returns the registry's subjects, or none if the cluster has no registry. Throws if the registry is unavailable. */
export async function listSubjects(request: Bridge['request']): Promise<readonly string[]> {
  try {
    return (await request('schemas.list', {})).subjects.map(({ subject }) => subject);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'NO_SCHEMA_REGISTRY') return [];
    throw error;
  }
}

/** `message` is the Protobuf message type, or null for the first. The encoder throws if the text does not match. */
export async function loadSchemaEncoder(
  request: Bridge['request'],
  subject: string,
  message: string | null,
): Promise<SchemaEncoder> {
  const schema = await request('schemas.forWriting', { subject });
  const writer = createMessageWriter(schema).writing(message);
  return (text) => {
    // Text that does not look like JSON, such as the key order-1, is encoded as a JSON string.
    const json = isJson(text) || /^\s*[[{]/.test(text) ? text : JSON.stringify(text);
    return addConfluentFraming(schema.id, writer.places, writeJson(writer, json));
  };
}

/** The number of schema lookups that are remembered. */
const referencesMax = 1000;

/** The JSON text that an export gives as `decoded` next to the bytes of each part, or null. */
export type DecodedJson = Readonly<Record<RecordPart, string | null>>;

type EncodeOptions = {
  /** The Protobuf message type of values, or null for the first. */
  readonly message: string | null;
  /** Encodes the `decoded` form of a part instead of keeping its bytes. */
  readonly reencodes: boolean;
};

const recordParts = ['key', 'value'] as const;
const passThroughAdvice = '--no-schema writes the bytes unchanged';

export class TopicSchemas {
  /** The subjects with which at least one key or value has been encoded. */
  readonly usedSubjects = new Set<string>();
  readonly #request: Bridge['request'];
  readonly #topic: string;
  readonly #encoders: ReadonlyMap<RecordPart, SchemaEncoder>;
  readonly #reencodes: boolean;
  readonly #schemas = new Map<string, SchemaForReading | null>();

  private constructor(
    request: Bridge['request'],
    topic: string,
    encoders: ReadonlyMap<RecordPart, SchemaEncoder>,
    reencodes: boolean,
  ) {
    this.#request = request;
    this.#topic = topic;
    this.#encoders = encoders;
    this.#reencodes = reencodes;
  }

  /** Returns null if the cluster has no schemas. Throws ClusterError if they are unknown or cannot be used. */
  static async load(request: Bridge['request'], topic: string, options: EncodeOptions): Promise<TopicSchemas | null> {
    const encoders = new Map<RecordPart, SchemaEncoder>();
    let subjects: readonly string[];
    try {
      subjects = await listSubjects(request);
      for (const part of recordParts) {
        const subject = `${topic}-${part}`;
        if (!subjects.includes(subject)) continue;
        encoders.set(part, await loadSchemaEncoder(request, subject, part === 'value' ? options.message : null));
      }
    } catch (error) {
      const text = `nothing was written, because the schemas of ${topic} could not be loaded: ${errorMessage(error)}`;
      throw new ClusterError('NO_SCHEMA', text, passThroughAdvice, error);
    }
    if (options.reencodes && encoders.size === 0) {
      const text = `nothing was written, because --reencode needs the subject ${topic}-value or ${topic}-key`;
      throw new ClusterError('NO_SCHEMA', text, 'add one with: highwater schema register SUBJECT FILE');
    }
    return subjects.length === 0 ? null : new TopicSchemas(request, topic, encoders, options.reencodes);
  }

  get subjects(): readonly string[] {
    return [...this.#encoders.keys()].map((part) => `${this.#topic}-${part}`);
  }

  /** Returns the encoded record, or the reason why it does not fit. */
  async encode(record: PackedRecord, decoded: DecodedJson): Promise<PackedRecord | string> {
    let result = record;
    for (const part of recordParts) {
      const [bytes, encode, json] = [record[part], this.#encoders.get(part), decoded[part]];
      if (bytes === null || (encode === undefined && json === null)) continue;
      const subject = `${this.#topic}-${part}`;
      const header = findSchemaHeader(part, record.headers);
      const reference = schemaReferenceOf(bytes, header);
      const isReencoded = this.#reencodes && encode !== undefined;
      if (reference !== null && !isReencoded) {
        const problem = await this.#checkEncoded({ topic: this.#topic, part, bytes, header }, reference, json);
        if (problem !== null) return problem;
        continue;
      }
      if (encode === undefined) continue;
      if (reference !== null && json === null) return `its ${part} has no "decoded" form, which --reencode needs`;
      const text = isReencoded && json !== null ? json : utf8Of(bytes);
      if (text === null) return `its ${part} is binary, but ${subject} needs JSON`;
      // A schema header takes precedence over the framing, so it would still select the original schema.
      const headers = result.headers.filter(({ key }) => reference === null || key !== schemaHeaders[part]);
      try {
        result = { ...result, headers, [part]: encode(text) };
      } catch (error) {
        return `its ${part} does not match ${subject}: ${errorMessage(error)}`;
      }
      this.usedSubjects.add(subject);
    }
    return result;
  }

  /**
   * Returns the reason why encoded bytes cannot be written unchanged, or null. A schema id is valid only in its own
   * registry, and another schema with that id may read the same bytes without an error, as different data.
   */
  async #checkEncoded(
    framed: FramedKeyOrValue,
    reference: SchemaReference,
    json: string | null,
  ): Promise<string | null> {
    const { part } = framed;
    const subject = `${this.#topic}-${part}`;
    const schema = await this.#resolve(subject, reference);
    const advice = `--reencode encodes "decoded" with ${subject}; ${passThroughAdvice}`;
    if (schema === null) {
      if (!this.#encoders.has(part)) return null;
      const problem = `its ${part} was encoded with schema ${reference}, which this registry does not have`;
      return json === null ? problem : `${problem}. ${advice}`;
    }
    if (json === null || readsAs(framed, schema, json)) return null;
    return `its ${part} differs from "decoded" when read with schema ${reference} of this registry (${schema.subject}). ${advice}`;
  }

  async #resolve(subject: string, reference: SchemaReference): Promise<SchemaForReading | null> {
    const key = `${reference} ${subject}`;
    const known = this.#schemas.get(key);
    if (known !== undefined) return known;
    const schema = await this.#request('schemas.resolve', { subject, reference });
    if (this.#schemas.size < referencesMax) this.#schemas.set(key, schema);
    return schema;
  }
}

function readsAs(framed: FramedKeyOrValue, schema: SchemaForReading, json: string): boolean {
  const { text, problem } = decodeFramed(framed, { status: 'found', schema });
  if (problem !== null) return false;
  // Compare parsed values, because a tool such as jq may have reformatted the JSON and rounded its long numbers.
  return text === json || isDeepStrictEqual(isJson(text) ? JSON.parse(text) : text, JSON.parse(json));
}

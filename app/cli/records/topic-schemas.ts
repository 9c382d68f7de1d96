// Encodes keys and values with a topic's schemas, as a producer with a registry would.

import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import type { Bridge } from '../../../main/contract/contract.ts';
import { utf8Of } from '../../../main/core/bytes.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import {
  findSchemaHeader,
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

/** The number of schema ids whose existence is remembered. */
const referencesMax = 1000;

export class TopicSchemas {
  readonly #request: Bridge['request'];
  readonly #topic: string;
  readonly #encoders: ReadonlyMap<RecordPart, SchemaEncoder>;
  readonly #isRegistered = new Map<SchemaReference, boolean>();

  private constructor(request: Bridge['request'], topic: string, encoders: ReadonlyMap<RecordPart, SchemaEncoder>) {
    this.#request = request;
    this.#topic = topic;
    this.#encoders = encoders;
  }

  /** Returns null if the topic has no schemas. Throws ClusterError if they are unknown or cannot be used. */
  static async load(request: Bridge['request'], topic: string, message: string | null): Promise<TopicSchemas | null> {
    const encoders = new Map<RecordPart, SchemaEncoder>();
    try {
      const subjects = await listSubjects(request);
      for (const part of ['key', 'value'] as const) {
        const subject = `${topic}-${part}`;
        if (!subjects.includes(subject)) continue;
        encoders.set(part, await loadSchemaEncoder(request, subject, part === 'value' ? message : null));
      }
    } catch (error) {
      const text = `nothing was written, because the schemas of ${topic} could not be loaded: ${errorMessage(error)}`;
      throw new ClusterError('NO_SCHEMA', text, '--no-schema writes the bytes unchanged', error);
    }
    return encoders.size === 0 ? null : new TopicSchemas(request, topic, encoders);
  }

  get subjects(): readonly string[] {
    return [...this.#encoders.keys()].map((part) => `${this.#topic}-${part}`);
  }

  /** Returns the encoded record, or the reason why it does not fit. Parts that are already encoded stay unchanged. */
  async encode(record: PackedRecord): Promise<PackedRecord | string> {
    const parts = { key: record.key, value: record.value };
    for (const [part, encode] of this.#encoders) {
      const bytes = record[part];
      if (bytes === null) continue;
      const subject = `${this.#topic}-${part}`;
      const reference = schemaReferenceOf(bytes, findSchemaHeader(part, record.headers));
      if (reference !== null) {
        if (await this.#exists(subject, reference)) continue;
        return `its ${part} was encoded with schema ${reference}, which this registry does not have`;
      }
      const text = utf8Of(bytes);
      if (text === null) return `its ${part} is binary, but ${subject} needs JSON`;
      try {
        parts[part] = encode(text);
      } catch (error) {
        return `its ${part} does not match ${subject}: ${errorMessage(error)}`;
      }
    }
    return { ...record, ...parts };
  }

  async #exists(subject: string, reference: SchemaReference): Promise<boolean> {
    const exists =
      this.#isRegistered.get(reference) ?? (await this.#request('schemas.resolve', { subject, reference })) !== null;
    if (this.#isRegistered.size < referencesMax) this.#isRegistered.set(reference, exists);
    return exists;
  }
}

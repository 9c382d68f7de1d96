// Encodes keys and values with a topic's schemas, as a producer with a registry would.

import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import type { EngineTransport } from '../../../main/contract/contract.ts';
import { listSubjects, RecordSchemaIdValidator } from '../../../main/contract/record-schema-id-validator.ts';
import { decodeUtf8 } from '../../../main/core/bytes.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import {
  findSchemaHeader,
  schemaHeaderNames,
  findSchemaIdOrGuid,
  type RecordPart,
} from '../../../main/serde/decoders/schema-reference.ts';
import type { DecodedRecordJson } from '../../../main/serde/import/import-records.ts';
import { isJson } from '../../../main/serde/json/exact-json.ts';
import type { RecordToProduce } from '../../../main/serde/records/packed-records.ts';
import { parseAvroDocument } from '../../../main/serde/schemas/avro/avro-document.ts';
import { addConfluentFraming } from '../../../main/serde/schemas/framing.ts';
import { createMessageWriter, encodeJsonText, type WriterSchema } from '../../../main/serde/schemas/message-writer.ts';

type SchemaEncoder = (text: string) => Uint8Array;

/**
 * Returns a function that encodes text with the subject's latest schema, and that throws if the text does not match it.
 * `message` is the Protobuf message type, or null for the first one.
 */
export async function loadSchemaEncoder(
  request: EngineTransport['request'],
  subject: string,
  message: string | null,
): Promise<SchemaEncoder> {
  const schema = await request('schemas.forWriting', { subject });
  const writer = createMessageWriter(schema).writerFor(message);
  const needsString = allowsOnlyStrings(schema);
  return (text) => {
    // Encode text that does not look like JSON, such as the key `order-1`, as a JSON string. If the schema allows only
    // strings, do the same for text that looks like a number or a boolean, such as the key `1001`.
    const isPlainText = isJson(text) ? needsString && /^\s*(?:[-\d]|true|false)/.test(text) : !/^\s*[[{]/.test(text);
    const json = isPlainText ? JSON.stringify(text) : text;
    return addConfluentFraming(schema.id, writer.messageIndexes, encodeJsonText(writer, json));
  };
}

/** Returns true if the schema's top-level type is a string or a nullable string. */
function allowsOnlyStrings(schema: WriterSchema): boolean {
  const types = listTopLevelTypes(schema);
  return types.includes('string') && types.every((type) => type === 'string' || type === 'null');
}

function listTopLevelTypes({ kind, text }: WriterSchema): readonly unknown[] {
  if (kind === 'AVRO') {
    const type = parseAvroDocument(text);
    return type.kind === 'union' ? type.branches.map((branch) => branch.kind) : [type.kind];
  }
  const document: unknown = kind === 'JSON' && isJson(text) ? JSON.parse(text) : null;
  return typeof document === 'object' && document !== null && 'type' in document ? [document.type].flat() : [];
}

type EncodeOptions = {
  /** The Protobuf message type of record values, or null to use the first message type in the schema. */
  readonly message: string | null;
  /**
   * If true, a key or value that already has a schema id is re-encoded with the topic's schema, from the `decoded` JSON
   * that `consume --json` prints. If false, it keeps its original bytes.
   */
  readonly reencodes: boolean;
};

const recordParts = ['key', 'value'] as const;
const passThroughAdvice = '--no-schema writes the bytes unchanged';

export class TopicSchemas {
  /** The subjects with which at least one key or value has been encoded. */
  readonly usedSubjects = new Set<string>();
  readonly #check: RecordSchemaIdValidator;
  readonly #topic: string;
  readonly #encoders: ReadonlyMap<RecordPart, SchemaEncoder>;
  readonly #reencodes: boolean;

  private constructor(
    check: RecordSchemaIdValidator,
    topic: string,
    encoders: ReadonlyMap<RecordPart, SchemaEncoder>,
    reencodes: boolean,
  ) {
    this.#check = check;
    this.#topic = topic;
    this.#encoders = encoders;
    this.#reencodes = reencodes;
  }

  /**
   * Loads the topic's key and value schemas from the registry. Throws ClusterError if they cannot be loaded or used, or
   * if `reencodes` is set and the topic has no schema. Otherwise, returns null if the cluster has no registry or the
   * registry is empty.
   */
  static async load(
    request: EngineTransport['request'],
    topic: string,
    options: EncodeOptions,
  ): Promise<TopicSchemas | null> {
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
    if (subjects.length === 0) return null;
    return new TopicSchemas(new RecordSchemaIdValidator(request, topic, subjects), topic, encoders, options.reencodes);
  }

  get subjects(): readonly string[] {
    return [...this.#encoders.keys()].map((part) => `${this.#topic}-${part}`);
  }

  /**
   * Encodes the record's key and value with the topic's schemas. A key or value that already has a schema id is not
   * encoded again, unless `reencodes` is set. Returns the resulting record, or an error message.
   */
  async encode(record: RecordToProduce, decoded: DecodedRecordJson): Promise<RecordToProduce | string> {
    let result = record;
    for (const part of recordParts) {
      const [bytes, encode, json] = [record[part], this.#encoders.get(part), decoded[part]];
      if (bytes === null || (encode === undefined && json === null)) continue;
      const subject = `${this.#topic}-${part}`;
      const header = findSchemaHeader(part, record.headers);
      const reference = findSchemaIdOrGuid(bytes, header);
      const isReencoded = this.#reencodes && encode !== undefined;
      if (reference !== null && !isReencoded) {
        const problem = await this.#check.findProblem(record, part, json);
        if (problem === null) continue;
        const advice = `--reencode encodes "decoded" with ${subject}; ${passThroughAdvice}`;
        return json === null ? problem : `${problem}. ${advice}`;
      }
      if (encode === undefined) continue;
      if (reference !== null && json === null) return `its ${part} has no "decoded" form, which --reencode needs`;
      const text = isReencoded && json !== null ? json : decodeUtf8(bytes);
      if (text === null) return `its ${part} is binary, but ${subject} needs JSON`;
      // Drop the old schema header from a re-encoded record. Consumers prefer the header to the schema id prefix, so
      // they would decode with the old schema.
      const headers = result.headers.filter(({ key }) => reference === null || key !== schemaHeaderNames[part]);
      try {
        result = { ...result, headers, [part]: encode(text) };
      } catch (error) {
        return `its ${part} does not match ${subject}: ${errorMessage(error)}`;
      }
      this.usedSubjects.add(subject);
    }
    return result;
  }
}

// Encodes keys and values with a topic's schemas, as a producer with a registry would.

import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import type { EngineTransport } from '../../../main/contract/contract.ts';
import { listSubjects, RecordSchemaIdValidator } from '../../../main/records/common/record-schema-id-validator.ts';
import { encodeUtf8Pooled } from '../../../main/core/encoding/bytes.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import { formatList } from '../../../main/core/text/format.ts';
import {
  findSchemaHeader,
  schemaHeaderNames,
  findSchemaIdOrGuid,
  type RecordPart,
} from '../../../main/serde/decoders/schema-reference.ts';
import type { DecodedRecordJson } from '../../../main/serde/import/import-records.ts';
import {
  createFramedEncoder,
  type FramedEncoder,
  type ImportSchema,
} from '../../../main/serde/import/schema-encoding.ts';
import type { RecordToProduce } from '../../../main/serde/records/packed-records.ts';
import { AmbiguousDecimal, type AvroJsonEncoding } from '../../../main/serde/schemas/avro/avro-writer.ts';
import { didYouMean } from '../usage.ts';
import { findRecordNameSubjects } from './record-name-subjects.ts';

type EncodeOptions = {
  /** The subject of record values, or null for `TOPIC-value`. */
  readonly subject: string | null;
  /** The versions of the key's and the value's subject. The default is the latest. */
  readonly versions?: Readonly<Record<RecordPart, number | undefined>>;
  /** The Protobuf message type of record values, or null to use the first message type in the schema. */
  readonly message: string | null;
  /**
   * If true, a key or value that already has a schema id is re-encoded with the topic's schema, from the `decoded` JSON
   * that `consume --json` prints. If false, it keeps its original bytes.
   */
  readonly reencodes: boolean;
  readonly jsonEncoding: AvroJsonEncoding;
  readonly warn: (text: string) => void;
};

/** An encoded record, or the reason why it cannot be written. */
type Encoded = RecordToProduce | string;

export const avroJsonAdvice = '--avro-json yes, or --avro-json no to read decimals in quotes as numbers';

const warningsMax = 20;
const recordParts = ['key', 'value'] as const;
const passThroughAdvice = '--no-schema writes the bytes unchanged';

export class TopicSchemas {
  /** The subjects with which at least one key or value has been encoded. */
  readonly usedSubjects = new Set<string>();
  readonly valueSchema: ImportSchema | null;
  readonly #warnings = new Set<string>();
  readonly #check: RecordSchemaIdValidator;
  readonly #subjects: Readonly<Record<RecordPart, string>>;
  readonly #encoders: ReadonlyMap<RecordPart, FramedEncoder>;
  readonly #keyVersionCount: number;
  readonly #options: EncodeOptions;

  private constructor(
    check: RecordSchemaIdValidator,
    subjects: Readonly<Record<RecordPart, string>>,
    keyVersionCount: number,
    encoders: ReadonlyMap<RecordPart, FramedEncoder>,
    valueSchema: ImportSchema | null,
    options: EncodeOptions,
  ) {
    this.#check = check;
    this.#subjects = subjects;
    this.#keyVersionCount = keyVersionCount;
    this.#encoders = encoders;
    this.valueSchema = valueSchema;
    this.#options = options;
  }

  /**
   * Loads the topic's key and value schemas from the registry. Throws ClusterError if they cannot be loaded or used, or
   * if `reencodes` is set and the topic has no schema.
   */
  static async load(request: EngineTransport['request'], topic: string, options: EncodeOptions): Promise<TopicSchemas> {
    const encoders = new Map<RecordPart, FramedEncoder>();
    let valueSchema: ImportSchema | null = null;
    let subjects: readonly string[];
    let keyVersionCount = 0;
    const names = { key: `${topic}-key`, value: options.subject ?? `${topic}-value` };
    try {
      subjects = await listSubjects(request);
      for (const part of recordParts) {
        const subject = names[part];
        const version = options.versions?.[part];
        if (!subjects.includes(subject) && version === undefined) continue;
        const registered = await request('schemas.forWriting', { subject, version });
        const message = part === 'value' ? options.message : null;
        const schema = { ...registered, message, jsonEncoding: options.jsonEncoding };
        encoders.set(part, createFramedEncoder(schema));
        if (part === 'value') valueSchema = schema;
        else if (version === undefined)
          keyVersionCount = (await request('schemas.subject', { subject })).numbers.length;
      }
    } catch (error) {
      const text = `nothing was written, because the schemas of ${topic} could not be loaded: ${errorMessage(error)}`;
      throw new ClusterError('NO_SCHEMA', text, passThroughAdvice, error);
    }
    if (options.subject !== null && valueSchema === null) {
      const text = `nothing was written, because there is no subject ${options.subject}${didYouMean(options.subject, subjects)}`;
      throw new ClusterError('NO_SCHEMA', text, 'list the subjects with: highwater schema list');
    }
    // TopicRecordNameStrategy names a subject TOPIC-RECORD. The `-key` and `-value` subjects belong to other topics.
    const unbound = valueSchema === null ? subjects.filter((name) => !/-(?:key|value)$/.test(name)) : [];
    const prefixed = unbound.filter((name) => name.startsWith(`${topic}-`));
    const related = prefixed.length > 0 ? prefixed : await findRecordNameSubjects(request, topic, unbound);
    if (related.length > 0) {
      const examples = formatList(related.slice(0, 3));
      options.warn(
        `there is no subject ${names.value}, so values are not encoded, but the registry has ${examples}. --subject chooses one.`,
      );
    }
    if (options.reencodes && encoders.size === 0) {
      const text = `nothing was written, because --reencode needs the subject ${topic}-value or ${topic}-key`;
      throw new ClusterError('NO_SCHEMA', text, 'add one with: highwater schema register SUBJECT FILE');
    }
    const check = new RecordSchemaIdValidator(request, topic, subjects);
    return new TopicSchemas(check, names, keyVersionCount, encoders, valueSchema, options);
  }

  /** Whether `encode` could change or reject a record with these decoded forms. */
  appliesTo(decoded: DecodedRecordJson): boolean {
    return this.#encoders.size > 0 || decoded.key !== null || decoded.value !== null;
  }

  get subjects(): readonly string[] {
    return [...this.#encoders.keys()].map((part) => this.#subjects[part]);
  }

  /**
   * Encodes the record's key and value with the topic's schemas. A key or value that already has a schema id is not
   * encoded again, unless `reencodes` is set. Returns the resulting record, or an error message. `isTableRow`
   * means that the value is a table row as JSON. The result is a promise only if a schema id must be checked.
   */
  encode(record: RecordToProduce, decoded: DecodedRecordJson, isTableRow: boolean): Encoded | Promise<Encoded> {
    const key = this.#encodePart('key', record, record, decoded.key, false);
    const encodeValue = (result: Encoded): Encoded | Promise<Encoded> =>
      typeof result === 'string' ? result : this.#encodePart('value', record, result, decoded.value, isTableRow);
    return key instanceof Promise ? key.then(encodeValue) : encodeValue(key);
  }

  /** Encodes one part of `original`, and returns `result` with that part replaced. */
  #encodePart(
    part: RecordPart,
    original: RecordToProduce,
    result: RecordToProduce,
    json: string | null,
    isTableRow: boolean,
  ): Encoded | Promise<Encoded> {
    const bytes = original[part];
    const encode = this.#encoders.get(part);
    if (bytes === null || (encode === undefined && json === null)) return result;
    const subject = this.#subjects[part];
    const reference = findSchemaIdOrGuid(bytes, findSchemaHeader(part, original.headers));
    const isReencoded = this.#options.reencodes && encode !== undefined;
    if (reference !== null && !isReencoded)
      return this.#checkSchemaId(part, original, json).then((problem) => problem ?? result);
    if (encode === undefined) return result;
    if (reference !== null && json === null) return `its ${part} has no "decoded" form, which --reencode needs`;
    // Drop the old schema header from a re-encoded record. Consumers prefer the header to the schema id prefix, so they
    // would decode with the old schema.
    const headers =
      reference === null ? result.headers : result.headers.filter(({ key }) => key !== schemaHeaderNames[part]);
    try {
      const encoded = encode(isReencoded && json !== null ? encodeUtf8Pooled(json) : bytes, isTableRow);
      if (encoded === null) return `its ${part} is binary, but ${subject} needs JSON`;
      this.usedSubjects.add(subject);
      if (part === 'key' && original.value === null && this.#keyVersionCount > 1) {
        this.#warnOnce(
          `the key of a tombstone is encoded with the latest version of ${subject}, so it does not delete a record written with ` +
            'an earlier version. To use the stored key, take the record from consume --json, set its value to null and add --keep-partitions.',
        );
      }
      return part === 'key' ? { ...result, headers, key: encoded } : { ...result, headers, value: encoded };
    } catch (error) {
      if (error instanceof AmbiguousDecimal) return `in its ${part}, ${error.message}; add ${avroJsonAdvice}`;
      return `its ${part} does not match ${subject}: ${errorMessage(error)}`;
    }
  }

  /** Returns the reason why a part that already has a schema id must not be written unchanged, or null. */
  async #checkSchemaId(part: RecordPart, record: RecordToProduce, json: string | null): Promise<string | null> {
    const problem = await this.#check.findProblem(record, part, json);
    if (problem === null) return null;
    if (problem.isWarning) {
      this.#warnOnce(
        `${problem.message}; such records are written unchanged, so consumers may fail or read wrong data`,
      );
      return null;
    }
    const advice = `--reencode encodes "decoded" with ${this.#subjects[part]}; ${passThroughAdvice}`;
    return json === null ? problem.message : `${problem.message}. ${advice}`;
  }

  #warnOnce(text: string): void {
    if (this.#warnings.has(text) || this.#warnings.size >= warningsMax) return;
    this.#warnings.add(text);
    this.#options.warn(text);
  }
}

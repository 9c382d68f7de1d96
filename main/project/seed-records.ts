// Yields a topic's initial records (seed records), read from a file or generated, and encoded with the topic's schemas.
// The same input always yields the same records in the same order, so an interrupted write can be resumed.

import { ClusterError } from '../cluster/cluster-error.ts';
import { decodeUtf8 } from '../core/encoding/bytes.ts';
import { seededRandom } from '../runtime/simulated/seeded-random.ts';
import { createRecordGenerator, type KeyOrValueGenerationPlan } from '../serde/generator/record-generator.ts';
import { templateExample } from '../serde/generator/text-template.ts';
import type { ImportQuestion } from '../serde/import/analyze-sample.ts';
import { scanFile, type ImportScanResult } from '../serde/import/import-job.ts';
import { rowAsJsonColumn } from '../serde/import/import-format.ts';
import { describeQuestion, type ImportNote, type ImportNoteKind } from '../serde/import/import-notes.ts';
import { rowToRecord } from '../serde/import/import-records.ts';
import { readRows, type ImportSource, type InspectedFile } from '../serde/import/read-file.ts';
import { createSchemaTextEncoder } from '../serde/import/schema-encoding.ts';
import { UnreadableFile } from '../serde/import/unreadable-file.ts';
import type { RecordToProduce } from '../serde/records/packed-records.ts';
import { addConfluentFraming } from '../serde/schemas/framing.ts';
import { AmbiguousDecimal } from '../serde/schemas/avro/avro-writer.ts';
import { InvalidSchema } from '../serde/schemas/invalid-schema.ts';
import { SchemaValueError } from '../serde/schemas/value-problem.ts';
import type { FileSeedData, GeneratedSeedData, Project, ProjectTopicSchema, ProjectTopic } from './project.ts';

export type RegisteredSchema = ProjectTopicSchema & { readonly id: number };
export type SeedRecordSchemas = { readonly key: RegisteredSchema | null; readonly value: RegisteredSchema | null };

export type SeedRecord = RecordToProduce & {
  /** Names the record in errors, such as "line 7 of orders.jsonl". */
  readonly origin: string;
};

/** Returns a topic's seed records. Each call iterates over all of them from the start. */
export type SeedRecordSource = () => AsyncIterable<SeedRecord> | Iterable<SeedRecord>;

/**
 * Builds the error for a topic whose initial records cannot be written. The message cites the line of the topic's
 * `seed` or `generate` key in the project file.
 */
export function buildTopicSeedingError(
  { locate }: Project,
  { name, seed }: ProjectTopic,
  message: string,
): ClusterError {
  const path = ['topics', name, seed?.kind === 'generate' ? 'generate' : 'seed'];
  return new ClusterError('BAD_SEED', locate(path, `topic ${name} can't be seeded: ${message}`));
}

/**
 * Returns the seed records of a topic. A seed file is first parsed and encoded in full, so that a malformed record
 * cannot leave the topic partly seeded. `onNote` receives the guesses that were made about the file. Throws
 * ClusterError.
 */
export async function openSeedRecordSource(
  project: Project,
  topic: ProjectTopic,
  schemas: SeedRecordSchemas,
  onNote: (note: ImportNote) => void = () => undefined,
): Promise<SeedRecordSource> {
  const { seed } = topic;
  if (seed === null) return () => [];
  try {
    if (seed.kind === 'generate') return generatedRecords(seed, schemas);
    const source = { blob: new Blob([(await seed.read()).slice()]), fileName: seed.path };
    const { isAvroJson } = seed.choices;
    const jsonEncoding = isAvroJson === undefined ? 'unknown' : isAvroJson ? 'avro' : 'plain';
    const forFile = (schema: RegisteredSchema | null) => schema && ({ ...schema, jsonEncoding } as const);
    const fileSchemas = { key: forFile(schemas.key), value: forFile(schemas.value) };
    const { view, notes } = await scanSeedFile(seed, source, fileSchemas.value);
    const records = () => fileRecords(source, view, fileSchemas);
    const isCompacted = topic.configs['cleanup.policy']?.includes('compact') === true;
    for await (const { key, origin } of records()) {
      if (key !== null || !isCompacted) continue;
      const fix = `name the key's field with seed: { file: ${seed.path}, key: FIELD }`;
      throw new UnreadableFile(`${origin} has no key, which a compacted topic needs; ${fix}`);
    }
    for (const { kind, text } of notes) {
      const setting = settingByNote[kind];
      const advice = setting === undefined ? '' : `; to change that, write seed: { file: ${seed.path}, ${setting} }`;
      onNote({ kind, text: `${seed.path}: ${text}${advice}` });
    }
    return records;
  } catch (error) {
    const isExpected = [UnreadableFile, InvalidSchema, SchemaValueError].some((type) => error instanceof type);
    throw isExpected && error instanceof Error ? buildTopicSeedingError(project, topic, error.message) : error;
  }
}

/** Throws ClusterError if the topic's seed is invalid. The returned records have made-up schema ids. */
export async function validateSeed(project: Project, topic: ProjectTopic): Promise<SeedRecordSource> {
  // The schemas may not be registered yet, and their ids do not affect the validation.
  const unregistered = (schema: ProjectTopicSchema | null) => schema && { ...schema, id: 1 };
  const schemas = { key: unregistered(topic.keySchema), value: unregistered(topic.schema) };
  const records = await openSeedRecordSource(project, topic, schemas);
  const limit = topic.configs['max.message.bytes'];
  if (limit === undefined || topic.seed?.kind !== 'file') return records;
  for await (const record of records()) {
    if (measureBatchBytes(record) <= Number(limit)) continue;
    throw buildTopicSeedingError(project, topic, `${record.origin} is larger than max.message.bytes (${limit})`);
  }
  return records;
}

/** A batch has a header of 61 bytes, and a record at least 7 bytes of its own. */
const batchOverheadBytes = 68;

function measureBatchBytes({ key, value, headers }: SeedRecord): number {
  const headerBytes = headers.reduce((sum, each) => sum + each.key.length + (each.value?.length ?? 0), 0);
  return batchOverheadBytes + (key?.length ?? 0) + (value?.length ?? 0) + headerBytes;
}

function generatedRecords(
  { count, keys = 1000, keyField, skew = 'even' }: GeneratedSeedData,
  schemas: SeedRecordSchemas,
) {
  if (keyField !== undefined && schemas.key !== null)
    throw new InvalidSchema('keyField and keySchema are mutually exclusive');
  const planOf = (schema: RegisteredSchema | null): KeyOrValueGenerationPlan | null =>
    schema && { kind: 'schema', schema, message: schema.message };
  const make = createRecordGenerator(
    {
      value: planOf(schemas.value) ?? { kind: 'template', template: templateExample },
      key: keyField === undefined ? (planOf(schemas.key) ?? { kind: 'number' }) : { kind: 'field', field: keyField },
      keyCount: keys,
      skew,
      seed: '1',
    },
    seededRandom,
  );
  // Generate one record now, so that an unusable schema fails the startup and not the background seeding.
  make(0);
  return function* (): Iterable<SeedRecord> {
    for (let index = 0; index < count; index++) {
      yield { ...make(index), partition: null, headers: [], timestamp: null, origin: `record ${index + 1}` };
    }
  };
}

const settingByNote: Partial<Record<ImportNoteKind, string>> = {
  encoding: 'encoding: NAME',
  'json-values': 'format: lines',
  'omitted-columns': 'wholeRow: true',
  'missing-key': 'key: FIELD',
  'unused-key': 'key: FIELD',
};

const answersByQuestion: Record<ImportQuestion, readonly [string, string]> = {
  head: ['header: true', 'header: false'],
  dates: ['dates: day-first', 'dates: month-first'],
  row: ['wholeRow: true', 'wholeRow: false'],
  headers: ['consoleHeaders: true', 'consoleHeaders: false'],
  decimals: ['avroJson: true', 'avroJson: false'],
};

/** Detects the format of a seed file. If the file is ambiguous, throws an error that names the setting that decides. */
async function scanSeedFile(
  { path, choices }: FileSeedData,
  source: ImportSource,
  valueSchema: RegisteredSchema | null,
): Promise<ImportScanResult> {
  let scan: ImportScanResult | null = null;
  for await (const each of scanFile(source, valueSchema === null ? choices : { ...choices, valueSchema })) scan = each;
  if (scan?.view.hasRows !== true) throw new UnreadableFile(`${path} has no records`);
  const [question] = scan.view.questions;
  if (question === undefined) return scan;
  const [one, other] = answersByQuestion[question];
  const fix = `write seed: { file: ${path}, ${one} } or ${other}`;
  throw new UnreadableFile(`in ${path}, ${describeQuestion(question, scan.view)}; ${fix}`);
}

async function* fileRecords(source: ImportSource, view: InspectedFile, schemas: SeedRecordSchemas) {
  const isTable = view.mapping.value === rowAsJsonColumn;
  const [encodeKey, encodeValue] = [createEncoder(schemas.key, false), createEncoder(schemas.value, isTable)];
  const keyColumn = view.mapping.key;
  let hasKeyColumn = false;
  for await (const { rows } of readRows(source, view)) {
    for (const row of rows) {
      if (row.isSkipped === true) continue;
      const { problem, line, ...record } = rowToRecord(row, view);
      const origin = `line ${line} of ${source.fileName}`;
      if (problem !== null) throw new UnreadableFile(`${origin}: ${problem}`);
      hasKeyColumn ||= keyColumn !== null && row.cells.has(keyColumn);
      yield { ...record, key: encodeKey(record.key, origin), value: encodeValue(record.value, origin), origin };
    }
  }
  // Fail if no record has the field that was chosen as the record key. The field name `key` is exempt because it is the
  // default, and a file may legitimately have no keys.
  if (keyColumn !== null && keyColumn !== 'key' && !hasKeyColumn) {
    throw new UnreadableFile(`no record of ${source.fileName} has the field "${keyColumn}" for the key`);
  }
}

/**
 * Returns a function that encodes a key or value with the schema. The function returns the bytes unchanged if they are
 * null or there is no schema.
 */
function createEncoder(schema: RegisteredSchema | null, isTable: boolean) {
  const encoder = schema && createSchemaTextEncoder(schema);
  return (bytes: Uint8Array | null, origin: string): Uint8Array | null => {
    if (bytes === null || schema === null || encoder === null) return bytes;
    try {
      const text = decodeUtf8(bytes);
      // Reject binary data. A leading zero byte suggests that it is already in a schema registry's wire format.
      if (text === null || text.startsWith('\0'))
        throw new SchemaValueError([], 'it is binary; provide the value as JSON');
      return addConfluentFraming(schema.id, encoder.messageIndexes, encoder.encode(text, isTable));
    } catch (error) {
      if (!(error instanceof SchemaValueError)) throw error;
      if (error instanceof AmbiguousDecimal)
        throw new UnreadableFile(
          `on ${origin}, ${error.message}; add ${answersByQuestion.decimals.join(' or ')} to the seed`,
        );
      throw new UnreadableFile(`${origin} does not fit the schema ${schema.subject}: ${error.message}`);
    }
  };
}

// `highwater generate`: fills a topic with generated messages, using the same generator as the app.

import { closeSync, openSync, readSync } from 'node:fs';
import type { EngineTransport, InputOf } from '../../../main/contract/contract.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import { isInternalOrSchemasTopic, internalTopicWarning } from '../../../main/core/partitions/internal-topics.ts';
import type { RecordPart } from '../../../main/serde/decoders/schema-reference.ts';
import { decodeTextFile } from '../../../main/serde/file-text.ts';
import { runRecordGenerator } from '../../../main/serde/generator/generation-run.ts';
import { keyDistributions } from '../../../main/serde/generator/key-skews.ts';
import { templateExample } from '../../../main/serde/generator/text-template.ts';
import {
  detectSchemaLanguage,
  schemaFileBytesMax,
  schemaFileLimitMessage,
} from '../../../main/serde/schemas/schema-files.ts';
import { plural } from '../../../main/core/text/format.ts';
import { listenForShutdownSignals } from '../end-signal.ts';
import { withCluster, type CliClusterConnection } from '../open-cluster.ts';
import { commands, type ArgumentsOf } from '../command-table.ts';
import { printResult, createStdioConsole, type CommandConsole } from '../console.ts';
import { choiceOption, positiveIntegerOption, rejectCombinedOptions } from '../options.ts';
import { parseArguments, type ValueOptionName } from '../parse-options.ts';
import { listSubjects } from '../../../main/records/common/record-schema-id-validator.ts';
import { partitioners } from '../../../main/serde/records/key-placement.ts';
import { PartitionerCheck } from '../records/partitioner-check.ts';
import { selectTarget } from '../target/select-target.ts';
import { UsageError } from '../usage.ts';
import { endsJob } from '../../../main/contract/previewed.ts';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';

type Plan = InputOf<'messages.generate'>['plan'];
type Result = { written: number; failed: number; problem: string | null; tookMs: number };

const exampleValues = { kind: 'template', template: templateExample } as const;

export async function run(args: string[], io = createStdioConsole()): Promise<number> {
  const parsed = parseArguments(args, commands.generate);
  const [topic, ...extraArgs] = parsed.positionals;
  if (topic === undefined || extraArgs.length > 0) throw new UsageError('generate needs the name of one topic');
  if (isInternalOrSchemasTopic(topic) && parsed.values['allow-internal'] !== true) {
    throw new UsageError(`${internalTopicWarning(topic)} Add --allow-internal to write to it anyway.`);
  }
  const pace = {
    perSecond: positiveIntegerOption(parsed, 'rate') ?? 100,
    total: positiveIntegerOption(parsed, 'count') ?? null,
  };
  const rest = parseKeyPlan(parsed);
  const given = choiceOption(parsed, 'partitioner', partitioners);
  const fromFile = valuePlanFromFile(parsed);
  const end = listenForShutdownSignals();
  return withCluster(selectTarget(parsed), { readOnly: false, needsView: false }, async (opened) => {
    const value = fromFile ?? (await planFromRegistry(parsed, topic, 'value', opened)) ?? exampleValues;
    const key = (await keyPlanFromRegistry(parsed, topic, opened, io)) ?? rest.key;
    const chosen =
      given === undefined ? await new PartitionerCheck(opened.client.request, topic).chooseDefault() : null;
    if (chosen?.note) io.note(`highwater: ${chosen.note}`);
    const generation = { topic, plan: { ...rest, key, value }, partitioner: given ?? chosen?.partitioner };
    const result = await write(opened.client, generation, pace, end.whenRequested, io);
    printResult(io, parsed, { topic, ...result }, formatResult(topic, result));
    return result.failed > 0 ? 1 : 0;
  }).finally(end.release);
}

function parseKeyPlan(parsed: ArgumentsOf<'generate'>): Omit<Plan, 'value'> {
  const field = parsed.values['key-field'];
  rejectCombinedOptions(parsed, 'key-field', 'key-subject');
  return {
    key: field === undefined ? { kind: 'number' } : { kind: 'field', field },
    keyCount: positiveIntegerOption(parsed, 'keys') ?? 1000,
    skew: choiceOption(parsed, 'skew', keyDistributions) ?? 'even',
    seed: parsed.values.seed ?? '1',
  };
}

/** Returns the value generator's settings from the file in --template or --schema, or null if neither was given. */
function valuePlanFromFile(parsed: ArgumentsOf<'generate'>): Plan['value'] | null {
  rejectCombinedOptions(parsed, 'subject', 'schema', 'template');
  const template = readFileOption(parsed, 'template');
  if (template !== null) return { kind: 'template', template };
  const schema = readFileOption(parsed, 'schema');
  if (schema === null) return null;
  const kinds = { avro: 'AVRO', protobuf: 'PROTOBUF', json: 'JSON' } as const;
  const kind = kinds[detectSchemaLanguage(parsed.values.schema ?? '', schema)];
  return {
    kind: 'schema',
    schema: { id: null, kind, text: schema, isMainFirst: false },
    message: parsed.values.message ?? null,
  };
}

function readFileOption(
  parsed: ArgumentsOf<'generate'>,
  name: ValueOptionName<ArgumentsOf<'generate'>['values']>,
): string | null {
  const file = parsed.values[name];
  if (file === undefined) return null;
  try {
    return decodeTextFile(readWithinLimit(file));
  } catch (error) {
    throw new UsageError(`--${name}: ${errorMessage(error)}`);
  }
}

/**
 * Reads a file, and throws as soon as it exceeds the size limit. The size is not checked in advance, because the file
 * may be a pipe.
 */
function readWithinLimit(file: string): Uint8Array {
  const bytes = Buffer.alloc(schemaFileBytesMax + 1);
  const descriptor = openSync(file, 'r');
  try {
    for (let length = 0; length < bytes.length;) {
      const count = readSync(descriptor, bytes, length, bytes.length - length, null);
      if (count === 0) return bytes.subarray(0, length);
      length += count;
    }
  } finally {
    closeSync(descriptor);
  }
  throw new Error(`${file} is too large: ${schemaFileLimitMessage}`);
}

/**
 * Returns the generator's settings for keys or values, based on a registry schema. The subject comes from
 * `--key-subject` or `--subject`, and defaults to TOPIC-key or TOPIC-value. Returns null if no subject was named and
 * the default one does not exist. Throws if the registry is unreachable.
 */
async function planFromRegistry(
  parsed: ArgumentsOf<'generate'>,
  topic: string,
  part: RecordPart,
  { client, registryUrl }: CliClusterConnection,
): Promise<Plan['value'] | null> {
  const option = part === 'key' ? 'key-subject' : 'subject';
  const givenSubject = parsed.values[option];
  if (registryUrl === null) {
    if (givenSubject === undefined) return null;
    throw new UsageError(`--${option} needs a cluster with a schema registry, or --registry URL`);
  }
  const subject = givenSubject ?? `${topic}-${part}`;
  if (givenSubject === undefined && !(await listSubjects(client.request)).includes(subject)) return null;
  const { id, kind, text } = await client.request('schemas.forWriting', { subject });
  const message = part === 'key' ? null : (parsed.values.message ?? null);
  return { kind: 'schema', schema: { id, kind, text }, message };
}

/** Returns the key generator's settings for the schema of `--key-subject`, or null if that option was not given. */
async function keyPlanFromRegistry(
  parsed: ArgumentsOf<'generate'>,
  topic: string,
  opened: CliClusterConnection,
  io: CommandConsole,
): Promise<Plan['key'] | null> {
  if (parsed.values['key-subject'] !== undefined) return planFromRegistry(parsed, topic, 'key', opened);
  // Without --key-subject, keys are written as plain text. Look up the topic's key schema only to suggest that option,
  // and ignore registry errors.
  const unused = await planFromRegistry(parsed, topic, 'key', opened).catch(() => null);
  if (unused !== null)
    io.note(`highwater: keys are plain text; --key-subject ${topic}-key encodes them with their schema`);
  return null;
}

async function write(
  client: EngineTransport,
  generation: Pick<InputOf<'messages.generate'>, 'topic' | 'plan' | 'partitioner'>,
  pace: { readonly perSecond: number; readonly total: number | null },
  whenEnded: Promise<unknown>,
  io: CommandConsole,
): Promise<Result> {
  const result: Result = { written: 0, failed: 0, problem: null, tookMs: 0 };
  let isRunning = true;
  void whenEnded.then(() => (isRunning = false));
  await runRecordGenerator(
    { ...pace, forMs: null, from: 0 },
    {
      nowMs: () => performance.now(),
      pause: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
      isRunning: () => isRunning,
      produceBatch: async (batch) => {
        const { written, failed, problem } = await client.request('messages.generate', { ...generation, ...batch });
        result.written += written;
        result.failed += failed;
        result.problem = problem ?? result.problem;
      },
      onBatchFailed: ({ count }, error) => {
        // If a batch is rejected before any message was written, fail the command instead of trying further batches.
        if (result.written === 0) throw error;
        result.failed += count;
        result.problem = errorMessage(error);
        if (error instanceof ClusterError && endsJob(error.code)) isRunning = false;
      },
      onBatchSettled: (tookMs) => {
        result.tookMs = Math.round(tookMs);
        io.progress(formatResult(generation.topic, result));
      },
    },
  );
  return result;
}

function formatResult(topic: string, { written, failed, problem, tookMs }: Result): string {
  const lost = failed === 0 ? '' : `; ${failed} failed: ${problem ?? 'unknown reason'}`;
  return `${plural(written, 'message')} written to ${topic} in ${(tookMs / 1000).toFixed(1)} s${lost}`;
}

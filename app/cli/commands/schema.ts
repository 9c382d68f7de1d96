// `highwater schema`: lists, prints, checks and registers the schemas of a cluster's registry.

import { createReadStream } from 'node:fs';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import type { InputOf } from '../../../main/contract/contract.ts';
import type { SchemaCheckResult, SubjectView } from '../../../main/contract/endpoints/schemas.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import { decodeTextFile } from '../../../main/serde/file-text.ts';
import {
  detectSchemaLanguage,
  schemaFileBytesMax,
  schemaFileLimitMessage,
} from '../../../main/serde/schemas/schema-files.ts';
import { isBuiltInImport } from '../../../main/serde/schemas/protobuf/proto-names.ts';
import { formatCell } from '../admin/view-gaps.ts';
import { parseSubcommand } from '../command-definition.ts';
import { commands, type ArgumentsOf } from '../command-table.ts';
import { printResult, createStdioConsole, type CommandConsole } from '../console.ts';
import { withCluster, type CliClusterConnection } from '../open-cluster.ts';
import { choiceOption, positiveIntegerOption, rejectCombinedOptions } from '../options.ts';
import { formatTable } from '../output/table.ts';
import { selectTarget } from '../target/select-target.ts';
import { UsageError } from '../usage.ts';

const subjectsPerRequest = 200;
const kinds = { avro: 'AVRO', protobuf: 'PROTOBUF', json: 'JSON' } as const;

export async function run(args: string[], io = createStdioConsole()): Promise<number> {
  const { subcommand, parsed } = parseSubcommand('schema', commands.schema, args);
  const action = { list, get, register, check }[subcommand];
  return withCluster(selectTarget(parsed), { readOnly: subcommand !== 'register', needsView: false }, (opened) => {
    if (opened.registryUrl !== null) return action(opened, parsed, io);
    const advice = 'give its address with --registry URL, or start a local cluster with --schema-registry';
    throw new ClusterError('NO_SCHEMA_REGISTRY', `no schema registry is known for ${opened.target.name}`, advice);
  });
}

async function list(
  { client }: CliClusterConnection,
  parsed: ArgumentsOf<'schema'>,
  io: CommandConsole,
): Promise<number> {
  const names = (await client.request('schemas.list', {})).subjects;
  const rows: SubjectView[] = names.filter(({ latest }) => latest !== null);
  const incomplete = names.filter(({ latest }) => latest === null).map(({ subject }) => subject);
  for (let from = 0; from < incomplete.length; from += subjectsPerRequest) {
    io.progress(`Reading subject ${from + 1} of ${incomplete.length}`);
    rows.push(
      ...(await client.request('schemas.rows', { subjects: incomplete.slice(from, from + subjectsPerRequest) })),
    );
  }
  const subjects = rows
    .map(({ subject, latest }) => ({
      subject,
      type: latest?.kind ?? null,
      version: latest?.version ?? null,
      id: latest?.id ?? null,
    }))
    .sort((a, b) => (a.subject < b.subject ? -1 : 1));
  const cells = subjects.map(({ subject, type, version, id }) => [subject, type, version, id].map(formatCell));
  printResult(io, parsed, subjects, formatTable(['subject', 'type', 'version', 'id'], cells));
  return 0;
}

async function get(
  { client }: CliClusterConnection,
  parsed: ArgumentsOf<'schema'>,
  io: CommandConsole,
): Promise<number> {
  rejectCombinedOptions(parsed, 'version', 'id');
  const [subject] = parsed.positionals;
  const [number, id] = (['version', 'id'] as const).map((name) => positiveIntegerOption(parsed, name));
  if (id !== undefined && subject === undefined) {
    const [schema] = await client.request('schemas.byIds', { ids: [id] });
    if (schema === undefined)
      throw new ClusterError('UNKNOWN_SCHEMA', `the registry has no usable schema with id ${id}`);
    const json = { subject: schema.subject, version: schema.version, id, type: schema.kind, schema: schema.text };
    printResult(io, parsed, json, schema.text);
    return 0;
  }
  if (subject === undefined || id !== undefined) throw new UsageError('schema get needs either SUBJECT or --id N');
  const described = await client.request('schemas.subject', { subject, version: number });
  const { level, versions } = described;
  const found = versions.find(({ version }) => number === undefined || version === number);
  const numbers = described.numbers.toReversed();
  if (found === undefined) {
    throw new ClusterError('UNKNOWN_SCHEMA', `${subject} has no version ${number}; it has ${numbers.join(', ')}`);
  }
  const { version, kind: type, text, references } = found;
  const json = {
    subject,
    version,
    id: found.id,
    type,
    schema: text,
    references,
    versions: numbers,
    compatibility: level,
  };
  printResult(io, parsed, json, text);
  return 0;
}

async function check(
  { client }: CliClusterConnection,
  parsed: ArgumentsOf<'schema'>,
  io: CommandConsole,
): Promise<number> {
  const schema = await readSchema(parsed, io);
  const result = await client.request('schemas.check', schema);
  const ok = result.problem === null && (result.known !== null || result.conflict === null);
  printResult(io, parsed, { subject: schema.subject, ok, ...result }, checkText(schema.subject, result));
  if (result.problem !== null) adviseOnReferences(schema, io);
  return ok ? 0 : 1;
}

/** A registry reads no files, so each imported file must be registered first. */
function adviseOnReferences({ kind, text, references }: InputOf<'schemas.register'>, io: CommandConsole): void {
  if (kind !== 'PROTOBUF') return;
  for (const [, path = ''] of text.matchAll(/(?:^|;)[ \t]*import\s+(?:public\s+)?["']([^"']+)/gm)) {
    if (isBuiltInImport(path) || references.some(({ name }) => name === path)) continue;
    io.note(
      `highwater: the schema imports ${path}: register that file first, and add --reference ${path}=SUBJECT:VERSION`,
    );
  }
}

function checkText(subject: string, { problem, known, conflict, changes }: SchemaCheckResult): string {
  if (problem !== null) return `Invalid: ${problem}`;
  if (known !== null) return `Already registered as version ${known} of ${subject}.`;
  const [heading, lines] =
    conflict === null
      ? [
          `Can be registered for ${subject}.`,
          changes.map(({ text, warning }) => (warning === null ? text : `${text}: ${warning}`)),
        ]
      : [`Incompatible with version ${conflict.version} of ${subject}:`, conflict.reasons];
  return [heading, ...lines].join('\n  ');
}

async function register(
  opened: CliClusterConnection,
  parsed: ArgumentsOf<'schema'>,
  io: CommandConsole,
): Promise<number> {
  const { client, target } = opened;
  const schema = await readSchema(parsed, io);
  const { subject } = schema;
  const { id, version } = await client.request('schemas.register', schema).catch((error: unknown) => {
    adviseOnReferences(schema, io);
    throw error;
  });
  const text = `The schema is version ${version} of ${subject} on ${target.name}, with id ${id}.`;
  printResult(io, parsed, { cluster: target.name, subject, version, id }, text);
  return 0;
}

async function readSchema(parsed: ArgumentsOf<'schema'>, io: CommandConsole): Promise<InputOf<'schemas.register'>> {
  const [subject = '', file = ''] = parsed.positionals;
  const references = (parsed.values.reference ?? []).map((given) => {
    const [, name, referenced, version] = /^([^=]+)=(.+):(\d+)$/.exec(given) ?? [];
    if (name === undefined || referenced === undefined) {
      throw new UsageError(`--reference needs NAME=SUBJECT:VERSION, not "${given}"`);
    }
    return { name, subject: referenced, version: Number(version) };
  });
  const chunks: Uint8Array[] = [];
  let length = 0;
  try {
    const input: AsyncIterable<Uint8Array> = file === '-' ? io.input() : createReadStream(file);
    for await (const chunk of input) {
      if ((length += chunk.length) > schemaFileBytesMax) throw new Error(schemaFileLimitMessage);
      chunks.push(chunk);
    }
  } catch (error) {
    throw new UsageError(`${file}: ${errorMessage(error)}`);
  }
  const text = decodeTextFile(Buffer.concat(chunks));
  const language = choiceOption(parsed, 'type', ['avro', 'protobuf', 'json']) ?? detectSchemaLanguage(file, text);
  return { subject, kind: kinds[language], text, references };
}

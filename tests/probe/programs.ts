// Sample programs for `highwater probe`, both correct and with known defects, in common languages and clients. Their
// dependencies are installed into a cache directory. A missing prerequisite throws MissingPrerequisiteError.

import { copyFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { DeliveryGuarantee } from '../../main/contract/probe-views.ts';
import { findProjectRoot } from '../benchmarks/clusters/cluster.ts';
import { matrixClients, requireCommand, runCommand, type InstallOptions } from '../compatibility/clients.ts';
import { ensureKafkaJars } from '../compatibility/programs/jvm.ts';

export type SampleProgram = {
  readonly client: keyof typeof commands;
  readonly way: string;
  readonly promise: DeliveryGuarantee;
  /** The cause that the probe must find, or null if the program is correct. */
  readonly cause: string | null;
};

const [once, exactly] = ['at-least-once', 'exactly-once'] as const;

export const samplePrograms: readonly SampleProgram[] = [
  { client: 'kafkajs', way: 'commits-first', promise: once, cause: 'commits-first' },
  { client: 'kafkajs', way: 'writes-first', promise: once, cause: null },
  { client: 'kafkajs', way: 'writes-first', promise: exactly, cause: 'two-writes' },
  { client: 'kafkajs', way: 'swallows-errors', promise: once, cause: 'goes-on-after-errors' },
  { client: 'kafkajs', way: 'transactions', promise: exactly, cause: null },
  { client: 'kafkajs', way: 'hangs', promise: exactly, cause: 'stands-still' },
  { client: 'confluent-kafka', way: 'before', promise: once, cause: 'commits-first' },
  { client: 'confluent-kafka', way: 'after', promise: once, cause: null },
  { client: 'kafka-python', way: 'before', promise: once, cause: 'commits-first' },
  { client: 'kafka-python', way: 'after', promise: once, cause: null },
  { client: 'java', way: 'before', promise: once, cause: 'commits-first' },
  { client: 'java', way: 'after', promise: once, cause: null },
  { client: 'java', way: 'auto', promise: once, cause: 'commits-first' },
  { client: 'java', way: 'transactions', promise: exactly, cause: null },
  { client: 'streams', way: 'at_least_once', promise: exactly, cause: 'two-writes' },
  { client: 'streams', way: 'exactly_once_v2', promise: exactly, cause: null },
  { client: 'franz-go', way: 'before', promise: once, cause: 'commits-first' },
  { client: 'franz-go', way: 'after', promise: once, cause: null },
];

const folder = join(findProjectRoot(), 'tests/probe/programs');
const bootstrap = '{bootstrap}';

type Command = (way: string, setting: InstallOptions) => Promise<readonly string[]>;

const commands = {
  kafkajs: (way) =>
    Promise.resolve([process.execPath, join(folder, '../../processes/probed-service.mjs'), bootstrap, way]),
  'confluent-kafka': (way, setting) => python('confluent_service.py', way, setting),
  'kafka-python': (way, setting) => python('kafka_python_service.py', way, setting),
  java: (way, setting) => java('Billing', way, setting),
  streams: async (way, setting) => [...(await java('BillingStream', way, setting)), join(setting.cache, 'probe', way)],
  'franz-go': async (way, setting) => [await goProgram(setting), bootstrap, way],
} satisfies Readonly<Record<string, Command>>;

export function prepareSampleProgramCommand(
  { client, way }: SampleProgram,
  setting: InstallOptions,
): Promise<readonly string[]> {
  return commands[client](way, setting);
}

async function python(file: string, way: string, setting: InstallOptions): Promise<readonly string[]> {
  const installed = await matrixClients.find(({ name }) => name === 'confluent-kafka')?.prepare(setting);
  return [installed?.command ?? 'python3', '-u', join(folder, file), bootstrap, way];
}

async function java(name: string, way: string, setting: InstallOptions): Promise<readonly string[]> {
  const jars = `${await ensureKafkaJars(setting)}/*`;
  await requireCommand('javac', ['-version'], 'apt-get install default-jdk-headless (17 or newer)');
  const classes = join(setting.cache, 'probe', 'classes');
  mkdirSync(classes, { recursive: true });
  await runCommand('javac', ['-cp', jars, '-d', classes, join(folder, `${name}.java`)]);
  const flags = ['-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'];
  return ['java', ...flags, '-cp', `${classes}:${jars}`, name, bootstrap, way];
}

async function goProgram({ cache }: InstallOptions): Promise<string> {
  await requireCommand('go', ['version'], 'install Go (go.dev)');
  const directory = join(cache, 'probe', 'go');
  mkdirSync(directory, { recursive: true });
  const client = join(folder, '../../compatibility/clients/franz-go');
  for (const file of ['go.mod', 'go.sum']) copyFileSync(join(client, file), join(directory, file));
  copyFileSync(join(folder, 'go/main.go'), join(directory, 'main.go'));
  await runCommand('go', ['build', '-mod=mod', '-o', 'service', '.'], directory);
  return join(directory, 'service');
}

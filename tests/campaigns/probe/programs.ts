// Builds the programs that `npm run campaign -- probes` tests, in a cache directory. A program is rebuilt only when its
// sources change. If a build tool is missing, the build throws MissingPrerequisiteError.

import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findProjectRoot } from '../benchmarks/clusters/cluster.ts';
import { requireCommand, runCommand, type InstallOptions } from '../compatibility/clients.ts';
import { ensureKafkaJars } from '../compatibility/programs/jvm.ts';
import { clientLibraries, type ClientBug, type Release } from './client-bugs.ts';

export const programsDirectory = join(findProjectRoot(), 'tests/campaigns/probe/programs');

const source = (name: string): string => join(programsDirectory, name);
const bootstrap = '{bootstrap}';
const java = ['java', '-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'];

/** For each program, a function that builds it if necessary and returns the command that starts it. */
const builders = {
  kafkajs: () => Promise.resolve([process.execPath, source('../../../processes/probed-service.mjs'), bootstrap]),
  node: () => Promise.resolve([process.execPath, source('node-service.mjs'), bootstrap]),
  shell: () => Promise.resolve(['sh', '-c']),
  python: async (options) => [await buildPython(options), '-u', source('service.py')],
  avro: async (options) => [await buildPython(options), '-u', source('avro_service.py')],
  postgres: async (options) => [await buildPython(options), '-u', source('postgres_service.py')],
  pool: async (options) => [await buildPython(options), '-u', source('pool.py'), bootstrap],
  relay: async (options) => [await buildPython(options), '-u', source('outbox_relay.py'), bootstrap],
  'confluent-kafka': async (options) => [await buildPython(options), '-u', source('confluent_service.py'), bootstrap],
  'kafka-python': async (options) => [await buildPython(options), '-u', source('kafka_python_service.py'), bootstrap],
  faststream: async (options) => {
    const faststream = join(await buildPython(options), '../faststream');
    return [faststream, 'run', '--app-dir', programsDirectory, 'faststream_app:app'];
  },
  'start-script': async (options) => ['env', `PY=${await buildPython(options)}`, source('start.sh')],
  'franz-go': async (options) => [await buildGo(options, 'go', 'franz-go'), bootstrap],
  sarama: async (options) => [await buildGo(options, 'sarama', 'sarama'), bootstrap],
  java: async (options) => [...(await buildJava(options)), 'Billing', bootstrap],
  streams: async (options) => [...(await buildJava(options)), 'BillingStream', bootstrap],
  'streams-count': async (options) => [...(await buildJava(options)), 'CountingStream', bootstrap],
  flink: async (options) => [...java, '-cp', await buildClassPath(options, 'flink'), 'BillingJob', bootstrap],
  balance: async (options) => [await buildPython(options), '-u', source('balance_service.py')],
  share: async (options) => [...(await buildJava(options)), 'Share'],
  spring: async (options) => [...java, '-jar', await buildSpring(options)],
} satisfies Readonly<Record<string, (options: InstallOptions) => Promise<readonly string[]>>>;

export type ProgramName = keyof typeof builders;

/**
 * Builds a program and returns the command that starts it. Do not call it concurrently, because programs share their
 * build directories.
 */
export function buildProgram(name: ProgramName, options: InstallOptions): Promise<readonly string[]> {
  return builders[name](options);
}

/**
 * Installs one release of a client library beside the bug's service, and returns the command that starts the service.
 * Do not call it concurrently, because bugs can share a release.
 */
export async function buildClientBug(
  bug: ClientBug,
  release: Release,
  options: InstallOptions,
): Promise<readonly string[]> {
  const { registry, package: name } = clientLibraries[bug.library];
  const [version, service] = [bug[release], `client-bugs/${bug.service}`];
  if (registry === 'go') return [await buildGo(options, service, bug.library, `${name}@${version}`), bootstrap];
  const installed = await buildOnce(options, `client-bugs/${name}-${version}`, [], async (directory) => {
    if (registry === 'npm') {
      await runCommand('npm', ['install', '--prefix', directory, '--no-audit', '--no-fund', `${name}@${version}`]);
    } else {
      await installPythonPackages(directory, [`${name}==${version}`]);
    }
  });
  if (registry === 'pypi') return [join(installed, 'bin/python'), '-u', source(service), bootstrap];
  // Node resolves packages from the script's directory, so the script must be beside the installed release.
  cpSync(source(service), join(installed, bug.service));
  return [process.execPath, join(installed, bug.service), bootstrap];
}

/**
 * Runs `build` in the directory `<cache>/probe/<name>`, and returns that directory. Skips the build if the files in
 * `sources` are unchanged since the last successful one.
 */
export async function buildOnce(
  { cache }: InstallOptions,
  name: string,
  sources: readonly string[],
  build: (directory: string) => Promise<unknown>,
): Promise<string> {
  const directory = join(cache, 'probe', name);
  const stamp = join(directory, 'sources.sha256');
  const hash = createHash('sha256');
  for (const file of sources.flatMap(listFiles)) hash.update(readFileSync(file));
  const digest = hash.digest('hex');
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === digest) return directory;
  console.log(`building ${name}`);
  mkdirSync(directory, { recursive: true });
  await build(directory);
  writeFileSync(stamp, digest);
  return directory;
}

function listFiles(path: string): string[] {
  return statSync(path).isDirectory() ? readdirSync(path).flatMap((name) => listFiles(join(path, name))) : [path];
}

async function buildPython(options: InstallOptions): Promise<string> {
  const requirements = source('requirements.txt');
  const environment = await buildOnce(options, 'python', [requirements], (directory) =>
    installPythonPackages(directory, ['-r', requirements]),
  );
  return join(environment, 'bin/python');
}

export async function installPythonPackages(directory: string, pipArguments: readonly string[]): Promise<void> {
  await requireCommand('python3', ['-c', 'import venv, ensurepip'], 'apt-get install python3-venv');
  await runCommand('python3', ['-m', 'venv', directory]);
  await runCommand(join(directory, 'bin/pip'), ['install', '--quiet', ...pipArguments]);
}

/**
 * Builds a Go program with the module versions that the compatibility tests pin for `client`. `override` replaces one
 * of those versions, and has the form `module@version`.
 */
async function buildGo(options: InstallOptions, name: string, client: string, override?: string): Promise<string> {
  const module = source(`../../compatibility/clients/${client}`);
  const buildName = override === undefined ? name : `${name}-${override.split('@').at(-1)}`;
  const built = await buildOnce(options, buildName, [source(name), join(module, 'go.mod')], async (directory) => {
    await requireCommand('go', ['version'], 'install Go (go.dev)');
    for (const file of ['go.mod', 'go.sum']) cpSync(join(module, file), join(directory, file));
    cpSync(source(name), directory, { recursive: true });
    if (override !== undefined) await runCommand('go', ['mod', 'edit', `-require=${override}`], directory);
    await runCommand('go', ['build', '-mod=mod', '-o', 'service', '.'], directory);
  });
  return join(built, 'service');
}

async function buildJava(options: InstallOptions): Promise<readonly string[]> {
  const jars = `${await ensureKafkaJars(options)}/*`;
  const sources = ['Billing.java', 'BillingStream.java', 'CountingStream.java', 'Share.java'].map(source);
  const classes = await buildOnce(options, 'classes', sources, async (directory) => {
    await requireCommand('javac', ['-version'], 'apt-get install default-jdk-headless (17 or newer)');
    await runCommand('javac', ['-proc:none', '-cp', jars, '-d', directory, ...sources]);
  });
  return [...java, '-cp', `${classes}:${jars}`];
}

/** Builds the programs of the campaign `restart-fixes`, and returns the command of each library's. */
export async function buildRelays(options: InstallOptions) {
  const [classPath, python, go] = await Promise.all([
    buildClassPath(options, 'restart-fixes/jvm'),
    buildOnce(options, 'restart-fixes/python', [], (directory) =>
      installPythonPackages(directory, ['confluent-kafka==2.17.0']),
    ),
    buildGo(options, 'restart-fixes/go', 'franz-go'),
  ]);
  const jvm = [...java, '-cp', classPath];
  return {
    java: [...jvm, 'relay.Plain'],
    spring: [...jvm, 'relay.Listener'],
    librdkafka: [join(python, 'bin/python'), source('restart-fixes/relay.py')],
    kafkajs: [process.execPath, source('restart-fixes/relay.mjs')],
    'franz-go': [go],
  };
}

function buildClassPath(options: InstallOptions, name: string): Promise<string> {
  return compileMavenProject(options, name, source(name));
}

/** Compiles a Maven project, and returns its class path. */
export async function compileMavenProject(options: InstallOptions, name: string, project: string): Promise<string> {
  const built = await buildOnce(options, name, [project], async (directory) => {
    await requireCommand('mvn', ['--version'], 'apt-get install maven');
    cpSync(project, directory, { recursive: true });
    await runCommand('mvn', ['--quiet', '--batch-mode', 'compile', 'dependency:copy-dependencies'], directory);
  });
  return `${join(built, 'target/classes')}:${join(built, 'target/dependency/*')}`;
}

async function buildSpring(options: InstallOptions): Promise<string> {
  const built = await buildOnce(options, 'spring', [source('spring')], async (directory) => {
    await requireCommand('mvn', ['--version'], 'apt-get install maven');
    cpSync(source('spring'), directory, { recursive: true });
    await runCommand('mvn', ['--quiet', '--batch-mode', 'package'], directory);
  });
  return join(built, 'target/billing-1.jar');
}

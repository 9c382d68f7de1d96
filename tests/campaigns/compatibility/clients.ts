// Lists the clients of the compatibility matrix, with their supported codecs and installation steps. Clients that need
// installing go into a cache directory. The report shows "not available" for a client whose prerequisites are missing.

import { execFile } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findProjectRoot } from '../benchmarks/clusters/cluster.ts';

export const codecs = ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const;
export type Codec = (typeof codecs)[number];

/** The command that starts a client's test program. The program implements the subcommands described in README.md. */
export type ClientCommand = { readonly command: string; readonly args: readonly string[] };

export type InstallOptions = {
  readonly cache: string;
  /** A directory of Apache Kafka's jars, or null to fetch them with Maven. */
  readonly kafkaLibs: string | null;
  /** URL of the registry for the serializer tests, or null to use Highwater's own. */
  readonly schemaRegistry: string | null;
};

export type ClientUnderTest = {
  readonly name: string;
  readonly codecs: readonly Codec[];
  readonly canDelete: boolean;
  /** Set to run the transaction test with this client. Its test program must implement the `transact` subcommand. */
  readonly hasTransactions?: true;
  /**
   * Installs the client and returns the command that runs it. Throws MissingPrerequisiteError if a required system
   * tool, such as Go or a JDK, is missing.
   */
  prepare(setting: InstallOptions): Promise<ClientCommand>;
};

export class MissingPrerequisiteError extends Error {
  override readonly name = 'MissingPrerequisiteError';
}

export const pinnedVersions = {
  python: [
    'confluent-kafka==2.16.1',
    'kafka-python==3.0.12',
    'lz4==4.4.5',
    'zstandard==0.25.0',
    'python-snappy==0.7.3',
    'aiokafka==0.14.0',
    'cramjam==2.14.0',
  ],
  java: '4.3.1',
  platformatic: '1.35.0',
};

const programOf = (name: string, file: string): string =>
  join(findProjectRoot(), 'tests/campaigns/compatibility/clients', name, file);

export const clientsUnderTest: readonly ClientUnderTest[] = [
  { name: 'kcat', codecs, canDelete: false, prepare: prepareKcat },
  {
    name: 'confluent-kafka',
    codecs,
    canDelete: true,
    hasTransactions: true,
    prepare: (setting) => preparePython(setting, 'confluent-kafka'),
  },
  {
    name: 'confluent-kafka-848',
    codecs,
    canDelete: true,
    prepare: async (setting) => inConsumerProtocol(await preparePython(setting, 'confluent-kafka')),
  },
  { name: 'kafka-python', codecs, canDelete: true, prepare: (setting) => preparePython(setting, 'kafka-python') },
  {
    name: 'aiokafka',
    codecs,
    canDelete: true,
    hasTransactions: true,
    prepare: (setting) => preparePython(setting, 'aiokafka'),
  },
  { name: 'java', codecs, canDelete: true, hasTransactions: true, prepare: prepareJava },
  {
    name: 'java-848',
    codecs,
    canDelete: true,
    prepare: async (setting) => inConsumerProtocol(await prepareJava(setting)),
  },
  {
    name: 'franz-go',
    codecs,
    canDelete: true,
    hasTransactions: true,
    prepare: (setting) => prepareGo(setting, 'franz-go'),
  },
  {
    name: 'sarama',
    codecs,
    canDelete: true,
    hasTransactions: true,
    prepare: (setting) => prepareGo(setting, 'sarama'),
  },
  { name: 'kafkajs', codecs: ['none', 'gzip'], canDelete: true, hasTransactions: true, prepare: prepareKafkajs },
  {
    name: 'platformatic',
    codecs,
    canDelete: true,
    prepare: preparePlatformatic,
  },
];

/** Wraps a client's command so that its consumer uses the KIP-848 group protocol. */
function inConsumerProtocol({ command, args }: ClientCommand): ClientCommand {
  return { command: 'env', args: ['GROUP_PROTOCOL=consumer', command, ...args] };
}

async function prepareKcat(): Promise<ClientCommand> {
  await requireCommand('kcat', ['-V'], 'apt-get install kcat');
  await requireCommand('bash', ['--version'], 'install bash');
  return { command: 'bash', args: [programOf('kcat', 'client.sh')] };
}

export async function preparePython({ cache }: InstallOptions, name: string): Promise<ClientCommand> {
  const directory = join(cache, 'python');
  const python = join(directory, 'bin/python');
  const done = join(directory, `installed-${pinnedVersions.python.join('-').replaceAll('=', '')}`);
  if (!existsSync(done)) {
    await requireCommand('python3', ['-m', 'venv', '--help'], 'apt-get install python3-venv');
    await runCommand('python3', ['-m', 'venv', '--clear', directory]);
    await runCommand(python, [
      '-m',
      'pip',
      'install',
      '--quiet',
      '--disable-pip-version-check',
      ...pinnedVersions.python,
    ]);
    writeFileSync(done, '');
  }
  return { command: python, args: ['-u', programOf(name, 'client.py')] };
}

async function prepareJava({ cache, kafkaLibs }: InstallOptions): Promise<ClientCommand> {
  await requireCommand('javac', ['-version'], 'apt-get install default-jdk-headless (17 or newer)');
  const directory = join(cache, 'java');
  const jars = kafkaLibs ?? (await fetchJars(join(directory, `kafka-clients-${pinnedVersions.java}`)));
  const classes = join(directory, 'classes');
  mkdirSync(classes, { recursive: true });
  await runCommand('javac', ['-cp', `${jars}/*`, '-d', classes, programOf('java', 'Client.java')]);
  return { command: 'java', args: ['-Xmx256m', '-cp', `${classes}:${jars}/*`, 'Client'] };
}

export async function fetchJars(directory: string): Promise<string> {
  const jars = join(directory, 'jars');
  if (existsSync(jars) && readdirSync(jars).some((file) => file.startsWith('kafka-clients-'))) return jars;
  await requireCommand('mvn', ['--version'], 'apt-get install maven, or give --kafka-libs');
  mkdirSync(directory, { recursive: true });
  const dependency = (group: string, artifact: string, version: string): string =>
    `<dependency><groupId>${group}</groupId><artifactId>${artifact}</artifactId><version>${version}</version></dependency>`;
  const project = [
    '<project xmlns="http://maven.apache.org/POM/4.0.0"><modelVersion>4.0.0</modelVersion>',
    '<groupId>highwater.test</groupId><artifactId>java-client</artifactId><version>1</version><dependencies>',
    dependency('org.apache.kafka', 'kafka-clients', pinnedVersions.java),
    dependency('org.slf4j', 'slf4j-nop', '1.7.36'),
    '</dependencies></project>',
  ];
  writeFileSync(join(directory, 'pom.xml'), project.join('\n'));
  const goal = ['-q', '-B', 'dependency:copy-dependencies', `-DoutputDirectory=${jars}`];
  await runCommand('mvn', goal, directory);
  return jars;
}

async function prepareGo({ cache }: InstallOptions, name: string): Promise<ClientCommand> {
  await requireCommand('go', ['version'], 'install Go (go.dev)');
  const directory = join(cache, name);
  mkdirSync(directory, { recursive: true });
  for (const file of ['go.mod', 'go.sum', 'main.go']) copyFileSync(programOf(name, file), join(directory, file));
  await runCommand('go', ['build', '-o', 'client', '.'], directory);
  return { command: join(directory, 'client'), args: [] };
}

function prepareKafkajs(): Promise<ClientCommand> {
  return Promise.resolve({ command: process.execPath, args: [programOf('kafkajs', 'client.mjs')] });
}

async function preparePlatformatic({ cache }: InstallOptions): Promise<ClientCommand> {
  const directory = join(cache, 'platformatic');
  const version = pinnedVersions.platformatic;
  mkdirSync(directory, { recursive: true });
  const done = join(directory, `installed-${version}`);
  if (!existsSync(done)) {
    writeFileSync(join(directory, 'package.json'), '{"private":true,"type":"module"}\n');
    await runCommand(
      'npm',
      ['install', '--silent', '--no-audit', '--no-fund', `@platformatic/kafka@${version}`],
      directory,
    );
    writeFileSync(done, '');
  }
  copyFileSync(programOf('platformatic', 'client.mjs'), join(directory, 'client.mjs'));
  return { command: process.execPath, args: [join(directory, 'client.mjs')] };
}

/**
 * Checks that a required command runs, and otherwise throws MissingPrerequisiteError with `advice` on installing it.
 */
export async function requireCommand(command: string, args: readonly string[], advice: string): Promise<void> {
  try {
    await runCommand(command, args);
  } catch {
    throw new MissingPrerequisiteError(advice);
  }
}

export function runCommand(command: string, args: readonly string[], cwd?: string): Promise<string> {
  const options = { ...(cwd === undefined ? {} : { cwd }), maxBuffer: 1 << 26, timeout: 600_000 };
  return new Promise((resolve, reject) => {
    execFile(command, args, options, (error, stdout, stderr) => {
      if (error === null) resolve(stdout);
      else reject(new Error(`${command} ${args.join(' ')}: ${(stderr + stdout).slice(-2000)}`, { cause: error }));
    });
  });
}

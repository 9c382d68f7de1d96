// Installs and starts the producers. Each reads lines with a key and a value, sends them without waiting, and prints ACKED
// or FAILED with each value. Its settings replace the comment SETTINGS in its source.

import { execFileSync, spawn } from 'node:child_process';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import type { Releases } from './releases.ts';

export type Program = {
  readonly name: string;
  /** By default, the topic has the program's name. */
  readonly topic?: string;
  readonly file: string;
  /** The title of the code that the program's author copies. Without one, the program keeps its settings. */
  readonly title?: string;
  readonly settings: readonly string[];
  /** The folder of its Python packages, unless they are those of the chosen releases. */
  readonly pythonPackages?: string;
  /** Set if the program reports no single sends. A successful exit then acknowledges all of its input. */
  readonly reportsByExit?: true;
};

export const saramaIdempotence = [
  'config.Producer.RequiredAcks = sarama.WaitForAll',
  'config.Producer.Idempotent = true',
  'config.Net.MaxOpenRequests = 1',
];

export const programs: readonly Program[] = [
  { name: 'java', file: 'Plain.java', title: 'Java', settings: ['props.put("acks", "1");'] },
  { name: 'spring', file: 'spring.properties', title: 'Spring Boot', settings: ['spring.kafka.producer.acks=1'] },
  {
    name: 'streams',
    file: 'Copy.java',
    title: 'Kafka Streams',
    settings: ['props.put("acks", "1");'],
    reportsByExit: true,
  },
  { name: 'confluent-kafka', file: 'with_confluent.py', title: 'confluent-kafka (Python)', settings: ['"acks": 1,'] },
  { name: 'kcat', file: 'kcat.sh', title: 'kcat', settings: ['-X acks=1 \\'], reportsByExit: true },
  { name: 'kafka-python', file: 'with_kafka_python.py', title: 'kafka-python', settings: ['acks=1,'] },
  {
    name: 'kafka-python-2',
    file: 'with_kafka_python.py',
    pythonPackages: 'kafka-python-2',
    title: 'kafka-python',
    settings: [],
  },
  { name: 'aiokafka', file: 'with_aiokafka.py', title: 'aiokafka', settings: [] },
  {
    name: 'franz-go',
    file: 'franz.go',
    title: 'franz-go',
    settings: ['kgo.RequiredAcks(kgo.LeaderAck()),', 'kgo.DisableIdempotentWrite(),'],
  },
  { name: 'sarama', file: 'sarama.go', title: 'sarama', settings: [] },
  { name: 'kafka-go', file: 'segmentio.go', title: 'kafka-go', settings: [] },
  {
    name: 'kafkajs',
    file: 'kafkajs.mjs',
    title: 'KafkaJS',
    settings: ['await producer.send({ topic, messages, acks: 1 });'],
  },
  { name: 'platformatic', file: 'platformatic.mjs', title: 'Platformatic', settings: [] },
  // These take no fix. They show that the failures do harm, also with settings that we do not advise.
  { name: 'confluent-kafka-unfixed', file: 'with_confluent.py', settings: ['"acks": 1,'] },
  { name: 'kafkajs-unfixed', file: 'kafkajs.mjs', settings: ['await producer.send({ topic, messages });'] },
  { name: 'kafkajs-idempotent', file: 'kafkajs.mjs', settings: ['await producer.send({ topic, messages });'] },
  { name: 'platformatic-idempotent', file: 'platformatic.mjs', settings: [] },
  {
    name: 'sarama-idempotent',
    file: 'sarama.go',
    settings: [...saramaIdempotence, 'config.Producer.Retry.Max = 1000'],
  },
];

export type Tools = { readonly directory: string };

export function installLibraries({ directory }: Tools, releases: Releases): void {
  cpSync(join(import.meta.dirname, 'clients'), directory, { recursive: true });
  const commands = {
    python: `python3 -m pip install -q --target python ${releases.pip}`,
    'kafka-python-2': 'python3 -m pip install -q --target kafka-python-2 kafka-python==2.3.3',
    ...(releases.npm !== '' && { node_modules: `npm install --silent --prefix . --ignore-scripts ${releases.npm}` }),
    jars: `mvn -q dependency:copy-dependencies -DoutputDirectory=jars -Dkafka.version=${releases.kafka}`,
  };
  for (const [folder, command] of Object.entries(commands))
    if (!existsSync(join(directory, folder))) execFileSync('sh', ['-c', command], { cwd: directory, stdio: 'inherit' });
  if (releases.go !== '') execFileSync('go', ['get', ...releases.go.split(' ')], { cwd: directory, stdio: 'inherit' });
}

export function startProgram(program: Program, settings: readonly string[], bootstrap: string, tools: Tools) {
  const { name, topic = name, file, pythonPackages = 'python' } = program;
  const source = `run-${name}${extname(file)}`;
  const template = readFileSync(join(tools.directory, file), 'utf8');
  writeFileSync(join(tools.directory, source), template.replace(/(?:#|\/\/) SETTINGS/, settings.join('\n')));
  const java = 'exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "jars/*"';
  const commands: Readonly<Record<string, string>> = {
    '.java': `${java} ${source}`,
    '.properties': `${java} Plain.java ${source}`,
    '.py': `PYTHONPATH=${pythonPackages} exec python3 -u ${source}`,
    '.go': `go build -o ${name}.bin ${source} input.go && exec ./${name}.bin`,
    '.mjs': `exec "${process.execPath}" ${source}`,
  };
  const child = spawn('sh', ['-c', commands[extname(file)] ?? `exec sh ${source}`], {
    cwd: tools.directory,
    env: { ...process.env, BOOTSTRAP: bootstrap, TOPIC: topic },
  });
  const running = { program, child, output: '', errors: '', hasEnded: false };
  child.stdout.on('data', (chunk) => (running.output += String(chunk)));
  child.stderr.on('data', (chunk) => (running.errors += String(chunk)));
  child.stdin.on('error', (error) => (running.errors += String(error)));
  child.on('close', () => (running.hasEnded = true));
  return running;
}

export type RunningProgram = ReturnType<typeof startProgram>;

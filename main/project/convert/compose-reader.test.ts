import { sep } from 'node:path';
import { expect, test } from 'vitest';
import { addImpliedFiles } from './compose-paths.ts';
import { findComposeRoles } from './compose-roles.ts';
import { convertFilesToProjectFile } from './convert-files.ts';

type Files = Readonly<Record<string, string>>;
const toPosix = (path: string): string => path.replaceAll(sep, '/');
const readerOf = (files: Files) => (path: string) => files[toPosix(path)] ?? null;

function convert(files: Files) {
  const source = { where: 'compose.yaml', text: files['compose.yaml'] ?? '' };
  const { file, skipped } = convertFilesToProjectFile([source], { read: readerOf(files) });
  return { ...file, declared: Object.keys(file.services ?? {}), skipped: skipped.join('\n') };
}

const main = { 'compose.yaml': '', 'compose.override.yaml': '', 'other.yaml': '', 'topic.yaml': 'kind: KafkaTopic' };

test.each<[string[], Files, Files, string[]]>([
  [['compose.yaml'], {}, {}, ['compose.yaml', 'compose.override.yaml']],
  [['compose.yaml'], { 'compose.override.yml': '' }, {}, ['compose.yaml', 'compose.override.yml']],
  [['topic.yaml', 'compose.yaml'], {}, {}, ['topic.yaml', 'compose.yaml', 'compose.override.yaml']],
  [['compose.yaml', 'other.yaml'], {}, {}, ['compose.yaml', 'other.yaml']],
  [['other.yaml'], {}, {}, ['other.yaml']],
  [
    ['a/compose.yml'],
    { 'a/compose.yml': '', 'a/docker-compose.override.yml': '' },
    {},
    ['a/compose.yml', 'a/docker-compose.override.yml'],
  ],
  [
    ['compose.yaml'],
    { '.env': 'COMPOSE_PATH_SEPARATOR=,\nCOMPOSE_FILE=compose.yaml,other.yaml' },
    {},
    ['compose.yaml', 'other.yaml'],
  ],
  [['compose.yaml'], { '.env': 'COMPOSE_FILE=other.yaml' }, { COMPOSE_FILE: 'compose.yaml' }, ['compose.yaml']],
])('naming %j beside %j with the variables %j converts %j', (named, more, shell, expected) => {
  expect(addImpliedFiles({ read: readerOf({ ...main, ...more }), shell }, named, ['.']).map(toPosix)).toEqual(expected);
});

test('include, extends and env_file are followed, each relative to its own file', () => {
  const converted = convert({
    'compose.yaml': `include: [{ path: [infra/kafka.yaml, local.yaml] }]
services: { app: { extends: { file: common/base.yaml, service: base } } }`,
    'infra/kafka.yaml': 'services: { kafka: { image: apache/kafka, env_file: [{ path: kafka.env }] } }',
    'infra/kafka.env': 'KAFKA_NUM_PARTITIONS=4\nKAFKA_LOG_RETENTION_HOURS="5"\nKAFKA_SSL_KEY_PASSWORD=hunter2',
    'local.yaml': 'services: { kafka: { environment: [KAFKA_NUM_PARTITIONS=6] } }',
    'common/base.yaml': 'services: { base: { build: ., env_file: base.env } }',
    'common/base.env': 'BROKERS=kafka:9092',
  });
  expect(converted).toMatchObject({
    cluster: { brokers: 1, configs: { 'num.partitions': 6, 'log.retention.hours': 5 } },
    compose: 'compose.yaml',
    declared: ['app'],
  });
  expect(JSON.stringify(converted)).not.toContain('hunter2');
});

test('files that refer to each other in a circle, or to a missing file, get a note', () => {
  const { skipped } = convert({
    'compose.yaml': `include: [compose.yaml, 'oci://registry/app']
services:
  kafka: { image: apache/kafka, env_file: missing.env }
  app: { extends: { file: compose.yaml, service: app } }`,
  });
  for (const note of ['an entry of include', 'env_file of service kafka', 'extends of service app'])
    expect(skipped).toContain(note);
});

test('a shared env_file makes no service a broker, a tool or a client', () => {
  const { cluster, declared, skipped } = convert({
    'compose.yaml': `services:
  kafka: { build: kafka, env_file: .env }
  db: { build: db, env_file: .env }
  cache: { image: redis, env_file: .env }
  app: { build: ., env_file: .env, depends_on: [kafka, db, cache] }`,
    '.env': 'KAFKA_NODE_ID=1\nKAFKA_ADVERTISED_LISTENERS=A://kafka:9092\nCONNECT_BOOTSTRAP_SERVERS=kafka:9092',
  });
  expect([cluster?.brokers, declared]).toEqual([1, ['app']]);
  expect(skipped).toContain('service db: it may use the broker through a shared');
});

const shared = { KAFKA_PROCESS_ROLES: 'controller', KAFKA_CREATE_TOPICS: 'orders:1:1' };

test.each<[string, object]>([
  ['shares the variables of a broker', { build: '.', environment: shared }],
  ['is a database', { image: 'postgres:18', environment: { KAFKA_NODE_ID: 2 } }],
  ['advertises the name of a broker', { build: '.', environment: { KAFKA_ADVERTISED_LISTENERS: 'A://kafka:1' } }],
  ['is a job that shares a list of topics', { image: 'flyway', environment: shared }],
])('a service that %s is not replaced', (_, other) => {
  const app = { build: '.', depends_on: { other: { condition: 'service_completed_successfully' } } };
  const services = { kafka: { image: 'wurstmeister/kafka', environment: shared }, other, app };
  expect([...findComposeRoles({ services }).replaced.keys()]).toEqual(['kafka']);
});

test('a variable never replaces a declared service', () => {
  const config = { services: { app: { build: '.', environment: { KAFKA_BROKER_ID: 1 } } } };
  expect([findComposeRoles(config).replaced.size, findComposeRoles(config, ['app']).replaced.size]).toEqual([1, 0]);
});

test.each([
  ['echo "waiting; please hold"; for i in $$(seq 3); do kafka-topics --list &>/dev/null && break; done', true],
  ['kafka-configs --alter --entity-type topics --entity-name orders --add-config retention.ms=1', true],
  ['psql -f schema.sql', false],
  ['echo $$(./migrate)', false],
  ['echo ready > /shared/flag', false],
  ['rpk topic produce orders', false],
  ['kafka-configs --alter --entity-type users --entity-name alice --add-config a=b', false],
])('a job that creates a topic and runs %j is replaced: %s', (more, isReplaced) => {
  const job = { image: 'apache/kafka', command: ['sh', '-c', `kafka-topics --create --topic orders\n${more}`] };
  const { replaced, keptJobs } = findComposeRoles({ services: { job } });
  expect([replaced.has('job'), keptJobs.includes('job')]).toEqual([isReplaced, !isReplaced]);
});

import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { loadProject } from '../load-project.ts';
import { rewriteService } from './compose-rewrite.ts';
import { findComposeRoles } from './compose-roles.ts';
import { convertFilesToProjectFile } from './convert-files.ts';
import { renderConvertedProject } from './project-text.ts';

const text = `name: shop
services:
  zookeeper: { image: zookeeper }
  kafka:
    image: confluentinc/cp-kafka
    container_name: broker
    networks: { default: { aliases: [events] } }
    ports: ['9092:9092']
    environment:
      KAFKA_LISTENERS: IN://:29092,OUT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: IN://kafka:29092,OUT://localhost:9092
  registry: { image: confluentinc/cp-schema-registry }
  topics: { image: confluentinc/cp-kafka, command: kafka-topics --create --topic orders }
  more: { image: confluentinc/cp-kafka, command: /scripts/go.sh, volumes: ['./scripts:/scripts'] }
  ui: { image: 'provectuslabs/kafka-ui:latest', environment: [BROKERS=kafka:29092] }
  connect: { build: connect, environment: { CONNECT_BOOTSTRAP_SERVERS: 'kafka:29092' } }
  prometheus: { image: prom/prometheus, depends_on: [kafka] }
  migrate: { build: ., environment: { BROKERS: 'kafka:29092' } }
  payments:
    build: .
    environment: { BROKERS: 'broker:29092' }
    depends_on: { migrate: { condition: service_completed_successfully } }
    deploy: { replicas: 2 }
    stop_grace_period: 1m30s
  audit: { image: example/audit, depends_on: [kafka] }
  mail: { build: mail, environment: { KAFKA_URL: '\${URL}' } }
  stock: { build: stock, command: 'sh -c "kafka-topics --bootstrap-server events:29092 --create --topic stock; ./run"' }
  load: { build: load, profiles: [test], depends_on: [kafka] }
  worker: { build: worker, env_file: .env }
  web: { build: web, depends_on: [payments], environment: { API: 'my-kafka:29092', OWN: 'localhost:9092' } }
`;
const roles = findComposeRoles(parse(text));

test('classifies the replaced services, the clients, the tools and the unread scripts', () => {
  expect(roles).toMatchObject({
    replaced: new Map([
      ['zookeeper', 'zookeeper'],
      ['kafka', 'broker'],
      ['registry', 'registry'],
      ['topics', 'topic-creator'],
    ]),
    clients: ['payments', 'audit', 'mail', 'stock', 'load'],
    tools: ['ui', 'connect'],
    scripts: ['more'],
    registryAddresses: [{ host: 'registry', port: 8081 }],
  });
});

test('the project file declares the clients, and names the compose files relative to itself', () => {
  const sources = [
    { where: 'deploy/compose.yml', text: `include: [extra/db.yml]\n${text}` },
    { where: 'deploy/extra/db.yml', text: 'services: { db: { image: postgres } }' },
  ];
  const conversion = convertFilesToProjectFile(sources, { directory: 'dev' });
  const rendered = renderConvertedProject({ name: 'shop', fileName: 'h.yaml', schemaPath: null }, conversion);
  expect(rendered).toContain('compose: ../deploy/compose.yml\n');
  expect(rendered).toContain('  mail: { compose: mail }\n');
  expect(rendered).toContain('  audit: { compose: audit } # It depends on the broker.');
  expect(loadProject({ where: 'h.yaml', text: rendered, read: () => new Uint8Array() }).services).toMatchObject([
    { name: 'payments', instances: 2, stopTimeoutMs: 90_000 },
    { name: 'audit' },
    { name: 'mail' },
    { name: 'stock' },
  ]);
  expect(conversion.composeName).toBe('shop');
  const notes = conversion.skipped.join('\n');
  expect(notes).toContain('service more: it may create topics with a script');
  expect(notes).toContain('service load: Compose starts it only on request');
  expect(notes).toContain('service worker: it may use the broker through a shared or missing env_file');
  expect(notes).toContain('3 services that are not brokers or their clients: prometheus, web, db');
  expect(notes).toContain('2 tools for Kafka: ui, connect');
});

test('three brokers get ids and ports that the file does not use', () => {
  const kafka = { image: 'apache/kafka', ports: ['9092:9092'], environment: { KAFKA_NODE_ID: 7 } };
  const registry = { image: 'confluentinc/cp-schema-registry', ports: ['9093:8081'] };
  const source = { where: 'c.yml', text: JSON.stringify({ services: { kafka, registry } }) };
  expect(convertFilesToProjectFile([source], { grows: true }).file.cluster).toMatchObject({
    brokers: 3,
    brokerIds: [7, 8, 9],
    port: undefined,
    ports: [9092, 9094, 9095],
    configs: undefined,
  });
});

const addresses = { bootstrap: 'h:1,h:2', single: 'h:9', registry: 'http://h:8' };

test.each([
  ['kafka:29092', 'h:9'],
  ['kafka:29092, broker:29092', 'h:1,h:2'],
  ['PLAINTEXT://kafka:29092,PLAINTEXT://events:9092', 'PLAINTEXT://h:1,PLAINTEXT://h:2'],
  ['["kafka:29092","broker:29092"]', '["h:9","h:9"]'],
  ['-Dservers=host.docker.internal:9092 -Durl=http://registry:8081/apis/ccompat/v7', '-Dservers=h:9 -Durl=http://h:8'],
  ['registry:8081', 'h:8'],
  ['my-kafka:29092 kafka:290921 kafka:9093 localhost:9092', undefined],
])('the setting %s becomes %s', (value, expected) => {
  expect(rewriteService({ environment: { A: value } }, roles, addresses).environment?.['A']).toBe(expected);
});

test('rewrites commands, a host and a port in two variables, and localhost on the network of the host', () => {
  const environment = { KAFKA_HOST: 'kafka', KAFKA_PORT: '29092', DB_HOST: 'db', DB_PORT: '29092' };
  const service = { network_mode: 'host', environment, entrypoint: ['run'], command: ['-b', 'localhost:9092'] };
  expect(rewriteService(service, roles, addresses)).toEqual({
    environment: { KAFKA_HOST: 'h', KAFKA_PORT: '9' },
    command: ['-b', 'h:9'],
    hasBrokerAddress: true,
  });
  expect(rewriteService({ environment: { URL: 'http://registry:8081' } }, roles, addresses).hasBrokerAddress).toBe(
    false,
  );
});

test.each([
  ['kafka-topics --create --topic orders', false],
  ['sh -c "until kafka-topics --list 2>&1; do sleep 1; done && kafka-topics --create --topic orders; echo ok"', false],
  ['sh -c "kafka-topics --create --topic orders && psql -f seed.sql"', true],
])('a topic creator is listed as not converted only if it does more: %s', (command, isListed) => {
  const services = { kafka: { image: 'apache/kafka' }, init: { image: 'apache/kafka', command } };
  const { file, skipped } = convertFilesToProjectFile([{ where: 'compose.yaml', text: JSON.stringify({ services }) }]);
  expect(Object.keys(file.topics ?? {})).toEqual(['orders']);
  expect(skipped.some((note) => note.includes('service init'))).toBe(isListed);
});

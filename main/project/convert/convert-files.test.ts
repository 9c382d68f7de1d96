import { expect, test } from 'vitest';
import { loadProject } from '../load-project.ts';
import { convertFilesToProjectFile } from './convert-files.ts';
import { renderConvertedProject, renderStarterProject } from './project-text.ts';

const header = { name: 'shop', fileName: 'highwater.yaml', schemaPath: null };
const load = (text: string) => loadProject({ where: 'highwater.yaml', text, read: () => new Uint8Array() });

/** Converts the text and reads the result back, so that every test also checks that the result is valid. */
function convert(text: string) {
  const conversion = convertFilesToProjectFile([{ where: 'in.yml', text }]);
  return { ...load(renderConvertedProject(header, conversion)), skipped: conversion.skipped.join('\n') };
}

test('the starter project file is valid, even with the example lines uncommented', () => {
  const text = renderStarterProject({ ...header, name: '2024' });
  expect(load(text)).toMatchObject({ name: '2024', topics: [{ name: 'orders' }] });
  const enabled = text.replaceAll(/^( *)# (?=racks|configs|services|users|acls| )/gm, '$1');
  expect(load(enabled)).toMatchObject({ cluster: { racks: ['a', 'b', 'c'] }, acls: { length: 2 }, warnings: [] });
});

test('converts a compose file to a project file, and lists what was not converted', () => {
  const { cluster, topics, skipped } = convert(`x-shared: &shared
  KAFKA_NUM_PARTITIONS: \${PARTITIONS:-4}
  KAFKA_LOG_RETENTION_MS: \${RETENTION}
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3
  KAFKA_HEAP_OPTS: -Xmx1g
services:
  zookeeper: { image: 'confluentinc/cp-zookeeper:7.5.0' }
  one:
    image: confluentinc/cp-kafka:7.5.0
    ports: ['127.0.0.1:9092:9092']
    environment:
      <<: *shared
      KAFKA_BROKER_ID: 101
      KAFKA_ADVERTISED_LISTENERS: INSIDE://one:29092,HOST://localhost:9092
  two:
    image: example/kafka
    ports: [{ target: 9092, published: 19092 }]
    environment:
      - KAFKA_CFG_NODE_ID=102
      - KAFKA_CFG_NUM_PARTITIONS=5
      - KAFKA_CREATE_TOPICS=events:2:1:compact
  registry: { image: confluentinc/cp-schema-registry, ports: ['8085:8081'] }
  init:
    image: confluentinc/cp-kafka:7.5.0
    command: |
      # kafka-topics --create --topic commented
      kafka-topics --bootstrap-server one:29092 --create --topic "orders" \\
        --partitions=6 --replication-factor 3 --config retention.ms=1000 && echo done
      for name in a b; do kafka-topics.sh --create --topic $$name; done
    environment: { KAFKA_BROKER_ID: ignored }
`);
  expect(cluster).toEqual({
    brokers: 2,
    controllers: 1,
    brokerIds: [101, 102],
    ports: [9092, 19_092],
    schemaRegistry: true,
    schemaRegistryPort: 8085,
    host: 'localhost',
    profile: 'kafka',
    quickRejoin: false,
    configs: { 'num.partitions': '4', 'default.replication.factor': '1', 'min.insync.replicas': '1' },
  });
  expect(topics).toMatchObject([
    { name: 'events', partitions: 2, replicationFactor: 1, configs: { 'cleanup.policy': 'compact' } },
    { name: 'orders', partitions: 6, configs: { 'retention.ms': '1000' } },
    { name: 'a' },
    { name: 'b' },
  ]);
  for (const item of [
    'line 7: service zookeeper',
    'KAFKA_LOG_RETENTION_MS: its value comes from a variable',
    'KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3 is more than',
    'KAFKA_HEAP_OPTS: it configures the JVM',
    'line 20: KAFKA_CFG_NUM_PARTITIONS: an earlier broker has a different value',
    'line 25: replication factor 3 of topic orders',
  ]) {
    expect(skipped).toContain(item);
  }
});

test('converts a Redpanda compose service and its rpk topic commands to a project file', () => {
  const { cluster, topics } = convert(`services:
  redpanda:
    image: redpandadata/redpanda:latest
    command: [redpanda, start, '--advertise-kafka-addr internal://redpanda:9092,external://localhost:19092']
    ports: ['19092:19092']
  init:
    image: redpandadata/redpanda:latest
    entrypoint: rpk topic create a b -p4 --brokers redpanda:9092
`);
  expect(cluster).toMatchObject({ brokers: 1, port: 19_092 });
  expect(topics.map(({ name, partitions }) => `${name}:${partitions}`)).toEqual(['a:4', 'b:4']);
});

test.each(['2>/dev/null', '2>&1', '1>>log 2>&1', '< answers', '&>log'])(
  'the redirection %s is not read as a topic name',
  (redirection) => {
    const { topics } = convert(`services:
  redpanda:
    image: redpandadata/redpanda:latest
  init:
    image: redpandadata/redpanda:latest
    entrypoint: sh -c "rpk topic create orders2 -p 4 ${redirection}; rpk topic create audit2>log"
`);
    expect(topics).toMatchObject([{ name: 'orders2', partitions: 4 }, { name: 'audit2' }]);
  },
);

test('converts Strimzi KafkaTopic resources, and raises the broker count to their highest replication factor', () => {
  const { cluster, topics, skipped } = convert(`kind: KafkaTopic
metadata: { name: orders-v1 }
spec: { topicName: Orders_v1, partitions: 12, replicas: 4, config: { segment.bytes: 1073741824, unknown: 1 } }
---
kind: Deployment
metadata: { name: shop }
---
kind: List
items: [{ kind: KafkaTopic, metadata: { name: events } }]
`);
  expect(cluster.brokers).toBe(4);
  expect(topics).toMatchObject([
    { name: 'Orders_v1', partitions: 12, replicationFactor: 4, configs: { 'segment.bytes': '1073741824' } },
    { name: 'events' },
  ]);
  expect(skipped).toMatch(/line 1: unknown of topic Orders_v1.*\n.*line 5: Deployment shop/);
});

test('conversion fails if the input defines neither a broker nor a topic', () => {
  expect(() => convert('services: { db: { image: postgres } }')).toThrow('no Kafka broker and no topic in in.yml');
});

test.each([
  ['deploy: { replicas: "${BROKERS:-3}" }', 3, /^(?![^]*replica count)/],
  ['scale: "${BROKERS:-2}"', 2, /^(?![^]*replica count)/],
  ['scale: "${BROKERS}"', 1, /service kafka: the replica count \$\{BROKERS\} is not a number/],
])('a compose service with %s has %i brokers', (setting, brokers, note) => {
  const { cluster, skipped } = convert(`services:\n  kafka:\n    image: apache/kafka\n    ${setting}\n`);
  expect(cluster.brokers).toBe(brokers);
  expect(skipped).toMatch(note);
});

test('a service that extends another one publishes the ports of both', () => {
  const convertWithPorts = (basePorts: string, ownPorts: string) =>
    convert(`services:
  base: { ports: [${basePorts}] }
  kafka: { extends: base, image: apache/kafka, ports: [${ownPorts}] }
`).cluster;
  const expected = convertWithPorts('', "'29092:9092', '9999:9999'");
  expect(JSON.stringify(expected)).toContain('29092');
  expect(convertWithPorts("'29092:9092'", "'9999:9999'")).toEqual(expected);
});

/** Converts a compose file whose second service runs `script` in a shell. */
function convertScript(script: string, environment = '{}') {
  const { topics, skipped } = convert(`services:
  kafka: { image: apache/kafka, ports: ['9092:9092'] }
  init: { image: apache/kafka, environment: ${environment}, command: [sh, -c, ${JSON.stringify(script)}] }`);
  return { topics: topics.map(({ name, partitions, configs }) => ({ name, partitions, ...configs })), skipped };
}

const create = 'kafka-topics.sh --bootstrap-server kafka:9092 --create --topic';

test.each([
  `/opt/kafka/bin/${create} orders --if-not-exists --partitions 4`,
  ['CMD-SHELL', `${create} orders --partitions $$COUNT || exit 1`],
  ['CMD', 'rpk', 'topic', 'create', 'orders', '-p', '4'],
])('a topic is converted from the health check %j', (command) => {
  const { topics, skipped } = convert(`services:
  kafka: { image: apache/kafka, environment: [COUNT=4], healthcheck: { test: ${JSON.stringify(command)} } }`);
  expect(topics).toMatchObject([{ name: 'orders', partitions: 4 }]);
  expect(skipped).not.toContain('the command of service');
});

test('options on the indented lines of a folded command belong to that command', () => {
  const { topics } = convert(`services:
  init:
    image: apache/kafka
    command: >
      /opt/kafka/bin/${create} orders
        --partitions 6
        --config cleanup.policy=compact
`);
  expect(topics).toMatchObject([{ name: 'orders', partitions: 6, configs: { 'cleanup.policy': 'compact' } }]);
});

test.each([
  `${create}\n  orders\n  --partitions 6\n  --config cleanup.policy=compact\necho done`,
  `${create} orders --partitions 6\nkafka-configs.sh --alter --topic orders --add-config cleanup.policy=compact`,
  `${create} orders --config retention.ms=1; kafka-topics --alter --topic orders --partitions 6
   kafka-configs --entity-type topics --entity-name orders --alter --add-config 'cleanup.policy=[compact]' --delete-config retention.ms`,
  'rpk -X brokers=kafka:9092 topic create orders -p 6 && rpk topic alter-config orders --set cleanup.policy=compact',
  `KT="kafka-topics.sh --create"\nN=6\n$$KT --topic orders --partitions $\${N} --config cleanup.policy=compact`,
  `kafka-topics --create --bootstrap-server $$(cat a | head) --topic orders --partitions 6 --config cleanup.policy=compact`,
])('partitions and settings are converted from %j', (script) => {
  expect(convertScript(script).topics).toEqual([{ name: 'orders', partitions: 6, 'cleanup.policy': 'compact' }]);
});

test.each([
  `for t in a.x b.x; do\n  ${create} $$t --partitions 6\ndone`,
  `for t in "a" 'b'\ndo echo done; ${create} "$\${t}.x" --partitions 6; done`,
  `for t in a b; do for s in x; do until ${create} $$t.$$s --partitions 6; do sleep 1; done; done; done`,
  `NAMES=(\n"a.x"\n"b.x"\n)\nfor t in "$\${NAMES[@]}"; do ${create} $$t --partitions 6; done`,
  `for t in $$TOPICS; do ${create} $$t --partitions 6; done`,
])('a loop over literal names is converted: %j', (script) => {
  expect(convertScript(script, '{ TOPICS: a.x b.x }').topics).toEqual([
    { name: 'a.x', partitions: 6 },
    { name: 'b.x', partitions: 6 },
  ]);
});

test.each([
  [`for t in $$(cat names); do ${create} $$t; done`, 'this is not a literal, valid topic name'],
  [`T=a\nif true; then T=b; fi\n${create} $$T`, 'topic "$T"'],
  [`${'for a in 1 2 3 4 5 6 7 8 9; do '.repeat(8)}${create} t$$a; ${'done; '.repeat(8)}`, 'too much text'],
  ['kafka-configs --alter --topic other --add-config retention.ms=1', 'the change of topic "other"'],
  ['kafka-configs --alter --entity-type users --entity-name alice --add-config a=b', 'does not change a topic'],
  ['kafka-acls --add --allow-principal User:alice --topic a', 'a kafka-acls command'],
  ['echo a | kafka-console-producer --topic a', 'the records written to topic "a"'],
  ['rpk cluster config set a b', 'an rpk cluster config command'],
])('what cannot be converted is named: %j', (script, note) => {
  expect(convertScript(script)).toEqual({ topics: [], skipped: expect.stringContaining(note) });
});

test.each([
  'kind: KafkaTopic\nmetadata: { name: orders }\nspec: { partitions: 6, replicas: 2, configs: SETTINGS, refs: [a] }',
  'kind: KafkaTopicList\nitems: [{ metadata: { name: orders }, spec: { partitions: 6, replicationFactor: 2, configs: SETTINGS, refs: [a] } }]',
  'kind: KafkaTopicList\nspec: { topics: [{ name: orders, partitions: 6, replication_factor: 2, configs: SETTINGS, refs: [a] }] }',
])("Jikkou's topics are converted, and an unknown field is named: %j", (text) => {
  const { topics, skipped } = convert(text.replace('SETTINGS', '{ cleanup.policy: compact }'));
  expect(topics).toMatchObject([
    { name: 'orders', partitions: 6, replicationFactor: 2, configs: { 'cleanup.policy': 'compact' } },
  ]);
  expect(skipped).toContain('refs of topic orders');
});

test.each([
  [[19_092, 29_092], { ports: [19_092, 29_092] }],
  [[9092, 9093], { port: 9092 }],
  [[9092, 9092, 9093], { ports: [9092, 9094, 9093] }],
])('brokers that publish the ports %j keep them where possible', (published, expected) => {
  const services = published.map((port, index) => `  k${index}: { image: apache/kafka, ports: ['${port}:9092'] }`);
  expect(convert(`services:\n${services.join('\n')}`).cluster).toEqual({
    brokers: published.length,
    host: 'localhost',
    profile: 'kafka',
    quickRejoin: false,
    configs: expect.objectContaining({ 'min.insync.replicas': '1' }),
    ...expected,
  });
});

test("Redpanda's built-in registry and its default partition count are converted", () => {
  const { cluster, skipped } = convert(`services:
  redpanda:
    image: redpandadata/redpanda:v24.3.6
    command: redpanda start --set redpanda.default_topic_partitions=6 --set redpanda.developer_mode=true
    ports: ['9092:9092', '8081:8081']`);
  expect(cluster).toMatchObject({ schemaRegistry: true, schemaRegistryPort: 8081, configs: { 'num.partitions': '6' } });
  expect(skipped).toContain('redpanda.developer_mode');
});

test.each([
  ['https://0.0.0.0:8081,http://0.0.0.0:8082', 8082],
  ['https://0.0.0.0:8081', undefined],
])('a registry with the listeners %s never gets its HTTPS port for HTTP', (listeners, port) => {
  const { cluster, skipped } = convert(`services:
  kafka: { image: apache/kafka }
  registry:
    image: confluentinc/cp-schema-registry
    ports: ['8081:8081', '8082:8082']
    environment: { SCHEMA_REGISTRY_LISTENERS: '${listeners}' }`);
  expect(cluster.schemaRegistryPort).toBe(port);
  expect(skipped).toContain('the HTTPS listener of service registry');
});

test('the controller services of a compose file become dedicated controllers', () => {
  const { cluster } = convert(`services:
  first: { image: apache/kafka, environment: { KAFKA_PROCESS_ROLES: controller } }
  others: { image: apache/kafka, deploy: { replicas: 2 }, environment: { KAFKA_PROCESS_ROLES: controller } }
  broker: { image: apache/kafka, ports: ['9092:9092'], environment: { KAFKA_PROCESS_ROLES: broker } }
`);
  expect(cluster).toMatchObject({ brokers: 1, controllers: 3 });
});

test('a service that creates topics with a mounted script is not listed as unrelated', () => {
  const { skipped } = convert(`services:
  kafka: { image: apache/kafka }
  setup: { image: redpandadata/redpanda, entrypoint: make-topics, volumes: ['./make-topics.sh:/bin/make-topics'] }
`);
  expect(skipped).toContain('service setup: it may create topics with a script, which is not read');
  expect(skipped).not.toContain('not a broker');
});

test('services that are unrelated to Kafka share the last note, unless they may be brokers', () => {
  const { skipped } = convert(`services:
  db: { image: postgres }
  "web\\nsite": { build: . }
  kafka: { image: apache/kafka, ports: ['9092:9092'], volumes: [data] }
  second: { extends: { file: base.yml, service: kafka } }
`);
  const notes = skipped.split('\n');
  expect(notes[0]).toContain('volumes of service kafka');
  expect(skipped).toContain('extends of service second');
  expect(notes.at(-1)).toBe('2 services that are not brokers or their clients: db, web site');
  expect(skipped).not.toContain('service db');
});

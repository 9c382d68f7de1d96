import { expect, test } from 'vitest';
import { convertFilesToProjectFile } from './convert-files.ts';

function convert(image: string, ...variables: string[]) {
  const text = `services: { kafka: { image: "${image}", environment: ${JSON.stringify(variables)} } }`;
  const { file, skipped } = convertFilesToProjectFile([{ where: 'in.yml', text }]);
  return { ...file, configs: file.cluster?.configs, skipped: skipped.join('\n') };
}

test.each([
  ['bitnami/kafka:3.7', 'KAFKA_CFG_LOG_RETENTION_MS', 'log.retention.ms'],
  ['bitnami/kafka:3.7', 'KAFKA_NUM_PARTITIONS', 'num.partitions'],
  ['bitnami/kafka:3.7', 'KAFKA_MAX_MESSAGE_BYTES', 'message.max.bytes'],
  ['docker.io/bitnamilegacy/kafka', 'KAFKA_SEGMENT_BYTES', 'log.segment.bytes'],
  ['confluentinc/cp-kafka', 'KAFKA_LOG_RETENTION_MS', 'log.retention.ms'],
  ['example/kafka', 'KAFKA_LOG_RETENTION_MS', 'log.retention.ms'],
  ['example/kafka', 'KAFKA_CFG_LOG_RETENTION_MS', 'log.retention.ms'],
])('%s reads %s as %s', (image, variable, setting) => {
  const { configs, skipped } = convert(image, `${variable}=2000000`);
  expect(configs).toMatchObject({ [setting]: 2_000_000 });
  expect(skipped).not.toContain(variable);
});

test.each([
  ['bitnami/kafka:3.7', 'KAFKA_LOG_CLEANUP_POLICY=compact'],
  ['bitnami/kafka:3.7', 'KAFKA_BROKER_RACK=a'],
  ['bitnami/kafka:3.7', 'KAFKA_ADVERTISED_HOST_NAME=localhost'],
  ['bitnami/kafka:3.7', 'KAFKA_CREATE_TOPICS=orders:1:1'],
  ['confluentinc/cp-kafka', 'KAFKA_CFG_AUTO_CREATE_TOPICS_ENABLE=false'],
  ['confluentinc/cp-kafka', 'KAFKA_CREATE_TOPICS=orders:1:1'],
  ['confluentinc/cp-kafka', 'BROKER_ID=7'],
  ['confluentinc/confluent-local', 'KAFKA_CFG_NUM_PARTITIONS=4'],
  ['apache/kafka', 'KAFKA_CFG_NUM_PARTITIONS=4'],
  ['wurstmeister/kafka', 'KAFKA_CFG_NUM_PARTITIONS=4'],
  ['wurstmeister/kafka', 'CREATE_TOPICS=orders:1:1'],
  ['redpandadata/redpanda', 'KAFKA_NUM_PARTITIONS=4'],
  ['redpandadata/redpanda', 'REDPANDA_DEFAULT_TOPIC_PARTITIONS=4'],
])('%s ignores %s, and a note names the variable', (image, variable) => {
  const { cluster, topics, skipped } = convert(image, 'KAFKA_LOG_DIRS=/data', variable);
  expect({ cluster, topics }).toEqual({ cluster: convert(image, 'KAFKA_LOG_DIRS=/data').cluster });
  expect(skipped).toContain(`${variable.split('=')[0]}: the image ${image.split(':')[0]} `);
});

test.each([
  ['wurstmeister/kafka', 'KAFKA_CREATE_TOPICS'],
  ['quay.io/debezium/kafka', 'CREATE_TOPICS'],
])('%s creates the topics in %s', (image, variable) => {
  const { topics, skipped } = convert(image, `${variable}=orders:4:1`);
  expect(topics).toMatchObject({ orders: { partitions: 4 } });
  expect(skipped).not.toContain(variable);
});

test('Bitnami’s alias overrides the variable with KAFKA_CFG_, and its own variables are not reported as ignored', () => {
  const { configs, skipped } = convert(
    'bitnami/kafka',
    'KAFKA_NUM_PARTITIONS=4',
    'KAFKA_CFG_NUM_PARTITIONS=5',
    'KAFKA_CLIENT_USERS=alice',
    'KAFKA_ZOOKEEPER_CONNECT=zookeeper:2181',
  );
  expect(configs).toMatchObject({ 'num.partitions': 4 });
  expect(skipped).toContain('KAFKA_CFG_NUM_PARTITIONS: KAFKA_NUM_PARTITIONS overrides it');
  expect(skipped).not.toContain('does not read');
});

test('Redpanda reads its addresses from variables', () => {
  const { cluster, skipped } = convert(
    'redpandadata/redpanda',
    'REDPANDA_ADVERTISE_KAFKA_ADDRESS=localhost:19092',
    'REDPANDA_SCHEMA_REGISTRY_ADDRESS=0.0.0.0:8081',
  );
  expect(cluster).toMatchObject({ host: 'localhost', port: 19_092, schemaRegistry: true });
  expect(skipped).not.toContain('REDPANDA_');
});

test.each([' ', '\n', ';', '^'])('with the topic separator %j, a comma belongs to the cleanup policy', (separator) => {
  const list = `KAFKA_CREATE_TOPICS=carts:2:1${separator}prices:3:1:compact,delete`;
  const { topics } = convert('wurstmeister/kafka', list, `KAFKA_CREATE_TOPICS_SEPARATOR=${separator}`);
  expect(Object.keys(topics ?? {})).toEqual(['carts', 'prices']);
});

test.each([
  ['KAFKA_ZOOKEEPER_CONNECT=keeper:2181', 1],
  ['KAFKA_PROCESS_ROLES=broker,controller', undefined],
])('with %s, the number of ZooKeeper nodes that become controllers is %s', (variable, controllers) => {
  const text = `services: { keeper: { image: zookeeper }, kafka: { image: confluentinc/cp-kafka, environment: ["${variable}"] } }`;
  expect(convertFilesToProjectFile([{ where: 'in.yml', text }]).file.cluster?.controllers).toBe(controllers);
});

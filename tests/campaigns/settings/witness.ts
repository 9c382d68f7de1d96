// Reads a cluster with kafkajs, and lists how it differs from the model.

import { isDeepStrictEqual } from 'node:util';
import kafkajs, { type Admin, type SASLOptions } from 'kafkajs';
import { createKafkaJsClient } from '../../support/kafkajs.ts';
import { minIsr, type Model } from './model.ts';
import { passwords, userNames, type Values } from './steps.ts';
import { eventually } from '../../support/cluster.ts';

const { ConfigResourceTypes, Kafka, logLevel, Partitioners } = kafkajs;
const group = { groupId: 'billing', topic: 'orders' };

export function compare(aspect: string, found: unknown, expected: unknown): string[] {
  return isDeepStrictEqual(found, expected)
    ? []
    : [`${aspect}: found ${JSON.stringify(found)}, expected ${JSON.stringify(expected)}`];
}

async function withAdmin<Result>(bootstrap: string, use: (admin: Admin) => Promise<Result>): Promise<Result> {
  const admin = createKafkaJsClient(bootstrap).admin();
  await admin.connect();
  return use(admin).finally(() => admin.disconnect());
}

export async function createOrders(bootstrap: string): Promise<void> {
  await withAdmin(bootstrap, (admin) => admin.createTopics({ topics: [{ topic: 'orders', numPartitions: 1 }] }));
}

/** Appends `value` to `orders`, reads the topic up to that record, and commits the offset after it. */
export async function appendAndRead(bootstrap: string, value: string): Promise<string[]> {
  const kafka = createKafkaJsClient(bootstrap);
  const producer = kafka.producer({ idempotent: true, createPartitioner: Partitioners.DefaultPartitioner });
  await producer.connect();
  await producer.send({ topic: 'orders', messages: [{ value, partition: 0 }] }).finally(() => producer.disconnect());
  const consumer = kafka.consumer({ groupId: group.groupId, maxWaitTimeInMs: 100 });
  const values: string[] = [];
  try {
    await consumer.subscribe({ topic: 'orders', fromBeginning: true });
    const running = consumer.run({
      autoCommit: false,
      eachMessage: ({ message }) => Promise.resolve(void (values[Number(message.offset)] = String(message.value))),
    });
    consumer.seek({ topic: 'orders', partition: 0, offset: '0' });
    await running;
    await eventually(`the consumer reads ${value}`, () => values.includes(value));
    await consumer.commitOffsets([{ topic: 'orders', partition: 0, offset: String(values.length) }]);
    return values;
  } finally {
    await consumer.disconnect();
  }
}

export function listDifferences(bootstrap: string, model: Model): Promise<string[]> {
  return withAdmin(bootstrap, async (admin) => {
    const { brokers } = await admin.describeCluster();
    const found = brokers.map(({ nodeId, host }) => `${nodeId}@${host}`).sort();
    const expected = model.brokers.map(({ id }) => `${id}@${model.host}`).sort();
    const others = await Promise.all([
      ...model.brokers.map((broker) => compareBroker(admin, model, broker)),
      compareTopics(admin, model),
      compareOffset(admin, model),
    ]);
    return [...compare('brokers', found, expected), ...others.flat()];
  });
}

async function describe(admin: Admin, type: 'BROKER' | 'TOPIC', name: string, configNames: string[]): Promise<Values> {
  const resources = [{ type: ConfigResourceTypes[type], name, configNames }];
  const response = await admin.describeConfigs({ resources, includeSynonyms: false });
  const entries = response.resources.flatMap(({ configEntries }) => configEntries);
  return Object.fromEntries(entries.map(({ configName, configValue }) => [configName, configValue]));
}

async function compareBroker(admin: Admin, model: Model, { id, rack }: Model['brokers'][number]): Promise<string[]> {
  const settings = [
    minIsr,
    'message.max.bytes',
    'num.partitions',
    'default.replication.factor',
    'broker.session.timeout.ms',
    'process.roles',
  ];
  const values = await describe(admin, 'BROKER', String(id), [
    ...settings,
    'broker.rack',
    'log.dirs',
    'advertised.listeners',
  ]);
  const listeners = values['advertised.listeners'] ?? '';
  const externalHost = /EXTERNAL:\/\/([^:]+)/.exec(listeners)?.[1];
  // The last listener is the one for other machines if there is one, and otherwise the secured one.
  const loginPort = listeners.split(':').at(-1);
  return [
    ...settings.flatMap((name) => compare(`${name} of broker ${id}`, values[name], model.valueOf(name))),
    ...compare(`rack of broker ${id}`, values['broker.rack'], rack),
    ...compare(`log directories of broker ${id}`, values['log.dirs']?.split(',').length, model.logDirs),
    ...compare(`address of broker ${id}`, externalHost, model.flagAddress ?? model.savedAddress),
    ...(listeners.includes('SASL')
      ? await compareLogins(`127.0.0.1:${loginPort}`, model)
      : ['listeners: none has SASL']),
  ];
}

async function compareLogins(address: string, model: Model): Promise<string[]> {
  const pairs = userNames.flatMap((username) => passwords.map((password) => ({ username, password })));
  const attempts = pairs.flatMap((pair) =>
    (['plain', 'scram-sha-256', 'scram-sha-512'] as const).map(async (mechanism) => {
      const isAccepted = await canLogIn(address, { mechanism, ...pair });
      const isValid = model.data.passwords[pair.username] === pair.password;
      return compare(`login of ${pair.username}:${pair.password} with ${mechanism}`, isAccepted, isValid);
    }),
  );
  return (await Promise.all(attempts)).flat();
}

async function canLogIn(address: string, sasl: SASLOptions): Promise<boolean> {
  const options = {
    brokers: [address],
    sasl,
    logLevel: logLevel.NOTHING,
    connectionTimeout: 10_000,
    retry: { retries: 0 },
  };
  const admin = new Kafka(options).admin();
  try {
    await admin.connect();
    return true;
  } catch (error) {
    if (/authentication failed.*invalid (?:username|credentials)/i.test(String(error))) return false;
    throw error;
  } finally {
    await admin.disconnect();
  }
}

async function compareTopics(admin: Admin, model: Model): Promise<string[]> {
  const found: Values = {};
  for (const topic of await admin.listTopics()) {
    if (topic.startsWith('_')) continue;
    const values = await describe(admin, 'TOPIC', topic, ['retention.ms']);
    found[topic] = values['retention.ms'] ?? 'unknown';
  }
  const topics = ['orders', ...Object.keys(model.data.retention)];
  return compare('retention', found, Object.fromEntries(topics.map((topic) => [topic, model.retentionOf(topic)])));
}

async function compareOffset(admin: Admin, { data }: Model): Promise<string[]> {
  const fetchOffsets = () => admin.fetchOffsets({ groupId: group.groupId, topics: [group.topic] });
  // A coordinator that is still loading returns a retriable error, which kafkajs does not retry here.
  const isFinal = (error: unknown): boolean => (error as { retriable?: boolean }).retriable !== true;
  await eventually('the coordinator has loaded', () => fetchOffsets().then(() => true, isFinal));
  const [offsets] = await fetchOffsets();
  const expected = data.records.length === 0 ? -1 : data.records.length;
  return compare('committed offset', offsets?.partitions[0]?.offset, String(expected));
}

export async function compareRegistry(url: string | null | undefined, model: Model): Promise<string[]> {
  const subjects: unknown = url ? await (await fetch(`${url}/subjects`)).json() : null;
  return compare('subjects of the registry', subjects, model.switches.schemaRegistry ? [] : null);
}

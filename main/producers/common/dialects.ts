// The lines with which each library, binding and framework sets acks and idempotence.

export type Dialect = {
  readonly title: string;
  /** The characters that start a comment, or null if the syntax has none. */
  readonly comment: string | null;
  readonly acks: Readonly<Record<0 | 1 | 'all', string>>;
  /** The line that turns idempotence on, followed by its prerequisites. */
  readonly idempotence: readonly string[];
  /** The line that turns idempotence off, in a library that has no line to turn it on. */
  readonly optOut?: string;
  readonly note?: string;
};

/** `acksLine` has a question mark in place of the value, and `values` are those for 0, 1 and all. */
function define(
  title: string,
  comment: string | null,
  acksLine: string,
  [none, leader, all]: readonly [string, string, string],
  ...idempotence: readonly string[]
): Dialect {
  const write = (value: string): string => acksLine.replace('?', value);
  return { title, comment, acks: { 0: write(none), 1: write(leader), all: write(all) }, idempotence };
}

const plain = ['0', '1', 'all'] as const;
const quoted = ['0', '1', '"all"'] as const;
const numeric = ['0', '1', '-1'] as const;

export const dialects = {
  words: {
    title: 'Any library',
    comment: null,
    acks: {
      0: 'Wait for no acknowledgement (acks=0).',
      1: 'Wait only for the leader (acks=1).',
      all: 'Wait for all in-sync replicas (acks=all, or -1).',
    },
    idempotence: ['The setting that turns idempotence on.'],
  },
  java: define('Java', '//', 'props.put("acks", "?");', plain, 'props.put("enable.idempotence", "true");'),
  properties: define('Properties file', '#', 'acks=?', plain, 'enable.idempotence=true'),
  spring: {
    ...define(
      'Spring Boot',
      '#',
      'spring.kafka.producer.acks=?',
      plain,
      'spring.kafka.producer.properties.enable.idempotence=true',
    ),
    note: 'If you build your own ProducerFactory, use the Java code instead.',
  },
  streams: define(
    'Kafka Streams',
    '//',
    'props.put("producer.acks", "?");',
    plain,
    'props.put("producer.enable.idempotence", "true");',
  ),
  connect: {
    ...define(
      'Kafka Connect',
      null,
      '"producer.override.acks": "?",',
      plain,
      '"producer.override.enable.idempotence": "true",',
    ),
    note: 'The worker must allow overrides, and a change restarts the connector’s tasks.',
  },
  confluentPython: define('confluent-kafka (Python)', '#', '"acks": ?,', quoted, '"enable.idempotence": True,'),
  confluentGo: define('confluent-kafka-go', '//', '"acks": ?,', quoted, '"enable.idempotence": true,'),
  confluentDotNet: define(
    'Confluent.Kafka (.NET)',
    '//',
    'Acks = Acks.?,',
    ['None', 'Leader', 'All'],
    'EnableIdempotence = true,',
  ),
  confluentJavaScript: {
    ...define('Confluent’s JavaScript client', '//', "'acks': ?,", numeric, "'enable.idempotence': true,"),
    note: 'Put these outside the kafkaJS block, and remove acks and idempotent from that block.',
  },
  nodeRdkafka: {
    ...define('node-rdkafka', '//', "'acks': ?,", numeric, "'enable.idempotence': true,"),
    note: 'Put these in the global configuration, and remove acks from the topic configuration.',
  },
  rust: define('rust-rdkafka', '//', '.set("acks", "?")', plain, '.set("enable.idempotence", "true")'),
  librdkafka: define('librdkafka properties', '#', 'acks=?', plain, 'enable.idempotence=true'),
  kcat: define('kcat', null, '-X acks=? \\', plain, '-X enable.idempotence=true \\'),
  kafkajs: {
    title: 'KafkaJS',
    comment: '//',
    acks: {
      0: 'await producer.send({ topic, messages, acks: 0 });',
      1: 'await producer.send({ topic, messages, acks: 1 });',
      // A retry skips every broker that has responded, even if it has since become the leader of the other records.
      all: 'for (const message of messages)\n  await producer.send({ topic, messages: [message], acks: -1 });',
    },
    idempotence: ['idempotent: true,'],
  },
  platformatic: {
    ...define('Platformatic', '//', 'acks: ?,', numeric, 'idempotent: true,'),
    note: 'Pass acks to each send(), which ignores the constructor’s value.',
  },
  kafkaPython: define('kafka-python', '#', 'acks=?,', quoted, 'enable_idempotence=True,'),
  aiokafka: define('aiokafka', '#', 'acks=?,', quoted, 'enable_idempotence=True,'),
  sarama: define(
    'sarama',
    '//',
    'config.Producer.RequiredAcks = sarama.?',
    ['NoResponse', 'WaitForLocal', 'WaitForAll'],
    'config.Producer.Idempotent = true',
    'config.Net.MaxOpenRequests = 1',
  ),
  franzGo: {
    ...define('franz-go', '//', 'kgo.RequiredAcks(kgo.?()),', ['NoAck', 'LeaderAck', 'AllISRAcks']),
    optOut: 'kgo.DisableIdempotentWrite(),',
  },
  kafkaGo: {
    ...define('kafka-go', '//', 'RequiredAcks: kafka.Require?,', ['None', 'One', 'All']),
    note: 'In a WriterConfig, write -1 instead. With Async, only Completion reports a failed write.',
  },
} as const satisfies Record<string, Dialect>;

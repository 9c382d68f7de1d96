import { expect, test } from 'vitest';
import { checkProducerConfig, findDefaultRetries } from '../producer-config/producer-config.ts';
import { fixProducer } from './fix-producer.ts';
import { clientLibraries, recognizeLibrary } from './library-table.ts';

const weak = { acks: 1, isIdempotent: false };

test.each([
  ['apache-kafka-java', 'producer-1', 'Java'],
  ['apache-kafka-java', 'billing-producer-1', 'Spring Boot'],
  ['apache-kafka-java', 'billing-1f-StreamThread-1-producer', 'Kafka Streams'],
  ['apache-kafka-java', 'connector-producer-orders-0', 'Kafka Connect'],
  ['confluent-kafka-dotnet', 'rdkafka', 'Confluent.Kafka (.NET)'],
  ['confluent-kafka-javascript', 'kafkajs', 'Confluent’s JavaScript client'],
  ['sarama', 'rdkafka-bridge', 'sarama'],
  [null, 'kafka-python-producer-1', 'kafka-python'],
  [null, 'aiokafka-producer-1', 'aiokafka'],
  [null, '', 'kafka-go'],
  [null, 'billing', 'Any library'],
])('the library %s with the client id "%s" gets the code for %s first', (software, clientId, title) => {
  expect(fixProducer(recognizeLibrary({ software, clientId }), weak)?.codes[0].title).toBe(title);
});

test('an untested library gets only words, and no advice to turn on idempotence', () => {
  const library = recognizeLibrary({ software: 'brod', clientId: 'sarama' });
  expect(fixProducer(library, weak)).toMatchObject({
    codes: [{ title: 'Any library', settingCount: 1 }],
    isIdempotent: false,
    outcome: 'duplicates',
  });
  expect(fixProducer(library, { acks: -1, isIdempotent: false })).toBeNull();
});

test('a fix contains only the settings that are wrong', () => {
  const copy = (acks: number) => fixProducer(clientLibraries['confluent-python'], { ...weak, acks })?.codes[0].copyText;
  expect(copy(1)).toBe('# Remove: "acks": 1,\n"acks": "all",\n"enable.idempotence": True,');
  expect(copy(-1)).toBe('"enable.idempotence": True,');
});

test('the fix for franz-go removes the option that turns idempotence off', () => {
  const fix = fixProducer(clientLibraries['franz-go'], { ...weak, acks: -1 });
  expect(fix?.codes[0].lines).toEqual([{ change: 'remove', text: 'kgo.DisableIdempotentWrite(),' }]);
});

test('idempotence is turned off only after the brokers have discarded records', () => {
  const settings = { acks: -1, isIdempotent: true };
  expect(fixProducer(clientLibraries.kafkajs, settings)).toBeNull();
  const fix = fixProducer(clientLibraries.kafkajs, { ...settings, discardedRecords: 1 });
  expect(fix?.codes[0].lines).toEqual([{ change: 'remove', text: 'idempotent: true,' }]);
});

test('a simulation assumes the three retries of sarama', () => {
  expect(findDefaultRetries('sarama')).toEqual({ retries: 3, retryBackoffMs: 100, retryBackoffMaxMs: 100 });
});

test.each([
  ['w := &kafka.Writer{Addr: kafka.TCP("HOST"), RequiredAcks: kafka.RequireNone}', 'RequiredAcks: kafka.RequireAll,'],
  ['w.RequiredAcks = kafka.RequireOne', 'RequiredAcks: kafka.RequireAll,'],
  ['AIOKafkaProducer(bootstrap_servers="HOST", acks=0)', 'acks="all",'],
  ['AIOKafkaProducer(**{"acks": 1})', 'acks="all",'],
  ["import '@platformatic/kafka';\nproducer.send({ messages, acks: ProduceAcks.LEADER });", 'acks: -1,'],
])('the pasted code %j is unsafe, and is fixed in its own library', (text, line) => {
  const result = checkProducerConfig({ text });
  expect(result).toMatchObject({ verdict: 'unsafe', risks: ['loss'] });
  expect(result.fix?.lines).toContain(line);
  expect(JSON.stringify(result)).not.toContain('HOST');
});

test.each([
  'AIOKafkaProducer(acks="all")  # acks=0',
  'AIOKafkaProducer(acks=1 if fast else "all")',
  'AIOKafkaProducer()\nprint("never use acks=0, please")',
  'kafka.NewWriter(kafka.WriterConfig{RequiredAcks: int(kafka.RequireNone)})',
])('the pasted code %j does not prove weak acks', (text) => {
  expect(checkProducerConfig({ text }).verdict).toBe('unknown');
});

test('pasted KafkaJS code gets advice on sending, and none to turn on idempotence', () => {
  const { fix, notes } = checkProducerConfig({ text: 'await kafka.producer().send({ topic, acks: 1 });' });
  expect(fix?.lines).toEqual([
    'for (const message of messages) await producer.send({ topic, messages: [message], acks: -1 });',
  ]);
  expect(notes).toContain(clientLibraries.kafkajs.caveat);
  expect(checkProducerConfig({ text: 'kafka.producer();' })).toMatchObject({ verdict: 'unsafe', fix: null });
  expect(checkProducerConfig({ text: 'kafka.producer({ idempotent: true });' }).dependsOnSending).toBe(true);
});

const fixSarama = (softwareVersion?: string) =>
  fixProducer(recognizeLibrary({ software: 'sarama', clientId: 'shop', softwareVersion }), weak);

test.each([undefined, 'dev', 'v1.61.0', 'v1.9.0', 'v2.3.0', 'v1.61.1-0.20260901120000-0a1b2c3d4e5f'])(
  'sarama with the version %s is told to wait for all replicas and to upgrade, without idempotence',
  (version) => {
    const fix = fixSarama(version);
    expect(fix).toMatchObject({ isIdempotent: false, outcome: 'duplicates' });
    expect(fix?.codes[0].copyText).not.toContain('Idempotent');
    expect(fix?.codes[0].notes.join(' ')).toContain('Upgrade to 1.61.1');
  },
);

test.each(['v1.61.1', 'v1.62.0', 'v1.100.0'])('sarama %s is told to turn on idempotence', (version) => {
  expect(fixSarama(version)).toMatchObject({ isIdempotent: true, outcome: 'keeps' });
  expect(fixSarama(version)?.codes[0].notes.join(' ')).toContain('check that go.mod has 1.61.1 or later');
});

test('pasted sarama code gets idempotence and an unconditional verdict only with a good version', () => {
  const plain = 'config := sarama.NewConfig()\nsarama.NewSyncProducer(brokers, config)';
  const settings =
    'config.Producer.RequiredAcks = sarama.WaitForAll\nconfig.Producer.Idempotent = true\nconfig.Net.MaxOpenRequests = 1';
  const idempotent = plain.replace('\n', `\n${settings}\n`);
  for (const comment of ['', '// sarama v1.46.3\n']) {
    expect(checkProducerConfig({ text: comment + plain }).fix?.lines).toEqual([settings.split('\n')[0]]);
    expect(checkProducerConfig({ text: comment + idempotent })).toMatchObject({
      verdict: 'safe',
      requiredVersion: '1.61.1',
      summary: expect.stringContaining('you use sarama 1.61.1 or later'),
    });
  }
  expect(checkProducerConfig({ text: `// sarama v1.61.1\n${plain}` }).fix?.lines).toEqual(settings.split('\n'));
  expect(checkProducerConfig({ text: `// sarama v1.61.1\n${idempotent}` })).not.toHaveProperty('requiredVersion');
});

test('the fix for kafka-python turns on idempotence only if it reports version 3, because version 2 reports none', () => {
  const fix = (softwareVersion?: string) =>
    fixProducer(recognizeLibrary({ clientId: 'kafka-python-producer-1', softwareVersion }), weak)?.codes[0];
  expect(fix()?.copyText).toBe('# Remove: acks=1,\nacks="all",');
  expect(fix()?.notes.join(' ')).toContain('Upgrade to 3.0.13');
  expect(fix('3.0.13')?.copyText).toContain('enable_idempotence=True,');
});

test('an old franz-go gets a fix without idempotence that names the release to upgrade to', () => {
  const fix = fixProducer(recognizeLibrary({ software: 'kgo', clientId: 'kgo', softwareVersion: 'v1.20.6' }), weak);
  expect(fix?.codes[0].copyText).not.toContain('DisableIdempotentWrite');
  expect(fix?.codes[0].notes.join(' ')).toContain('Upgrade to 1.22.2');
});

test.each([
  ['', '1.9.0', true],
  ['# librdkafka 1.8.2\n', '1.9.0', true],
  ['# confluent-kafka==1.8.2\n', '1.9.0', true],
  ['# librdkafka 1.9\n', undefined, false],
])(
  'pasted librdkafka settings after %j stay safe, and name the release that they need',
  (comment, required, isNamed) => {
    const check = checkProducerConfig({ text: `${comment}enable.idempotence=true`, library: 'librdkafka' });
    expect(check.verdict).toBe('safe');
    expect(check.requiredVersion).toBe(required);
    expect(check.summary.includes('you use librdkafka 1.9.0 or later')).toBe(isNamed);
  },
);

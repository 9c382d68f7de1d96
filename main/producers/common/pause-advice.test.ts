import { expect, test } from 'vitest';
import { advisePause, formatSettings, type PauseConditions } from './pause-advice.ts';

const java = 'apache-kafka-java';
const python = 'confluent-kafka-python';
const refresh = ['topic.metadata.refresh.interval.ms=5000'];

test.each<[string | undefined, Partial<PauseConditions>, readonly string[] | null]>([
  [python, {}, refresh],
  [python, { isIdempotent: false }, null],
  [python, { activity: 'reads', isIdempotent: false }, refresh],
  [python, { activity: 'reads' }, refresh],
  ['confluent-kafka-dotnet', {}, ['TopicMetadataRefreshIntervalMs=5000']],
  [python, { hasSeveralLeaders: false }, null],
  [python, { acks: 1 }, null],
  [java, {}, ['request.timeout.ms=10000']],
  [java, { isIdempotent: false }, null],
  [java, { timeoutMs: 10_000 }, null],
  [java, { activity: 'reads', isLeaderFrozen: false }, ['metadata.max.age.ms=5000']],
  [java, { activity: 'reads' }, null],
  [java, { activity: 'reads', hasSeveralLeaders: false }, null],
  [java, { activity: 'reads', hasSeveralLeaders: false, isLeaderFrozen: false }, null],
  [undefined, {}, null],
  ['kgo', {}, null],
  ['sarama', { activity: 'reads' }, null],
])('the advice for %s with %j is %j', (software, conditions, expected) => {
  const usual = { hasSeveralLeaders: true, isLeaderFrozen: true, acks: -1, isIdempotent: true, timeoutMs: 30_000 };
  const advice = advisePause({ activity: 'writes', software, ...usual, ...conditions });
  expect(advice.kind === 'settings' ? formatSettings(advice.settings) : null).toEqual(expected);
});

test.each<[string, Partial<PauseConditions>, boolean]>([
  [python, { isIdempotent: false }, true],
  [java, { isIdempotent: false }, true],
  [java, { acks: 1 }, true],
  [java, { timeoutMs: 10_000 }, false],
])('whether %s with %j is sent to the fix of its producer first is %s', (software, conditions, expected) => {
  const usual = { hasSeveralLeaders: true, isLeaderFrozen: true, acks: -1, isIdempotent: true };
  const advice = advisePause({ activity: 'writes', software, ...usual, ...conditions });
  expect(advice.kind === 'none' && advice.needsSafeProducer === true).toBe(expected);
});

const waited = {
  activity: 'writes',
  hasSeveralLeaders: true,
  isLeaderFrozen: true,
  acks: -1,
  isIdempotent: true,
} as const;

test.each<[Partial<PauseConditions>, RegExp]>([
  [{ library: 'KafkaJS' }, /^Keep the settings of KafkaJS/],
  [{ library: 'KafkaJS', activity: 'reads' }, /^No setting has been tested for KafkaJS\.$/],
  [{ library: 'aiokafka', program: 'relay.py' }, /^No setting has been tested for aiokafka\.$/],
  [{ program: 'relay.py' }, /^The brokers did not see its library, so no setting is advised\.$/],
  [{ program: 'relay.mjs' }, /If it is KafkaJS/],
])('a client that reports no library and is known as %j is told %s', (conditions, reason) => {
  expect(advisePause({ ...waited, software: undefined, ...conditions })).toEqual({
    kind: 'none',
    reason: expect.stringMatching(reason),
  });
});

test('a setting that is known to be in place is not advised again', () => {
  const inPlace = { kind: 'none', isInPlace: true };
  expect(advisePause({ ...waited, software: python, statedChanges: refresh })).toMatchObject(inPlace);
  expect(advisePause({ ...waited, software: java, timeoutMs: 10_000 })).toMatchObject(inPlace);
});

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

import { expect, test } from 'vitest';
import type { Episode } from '../../contract/episode-views.ts';
import { between, none, type Interval } from '../../core/interval.ts';
import type { WriterEvidence } from './episode-evidence.ts';
import { measureWriteWaits } from './write-waits.ts';

/** A steady librdkafka producer gets no acknowledgement from the failure at 0 until `toMs`. */
function measure(
  toMs: number,
  usualGapMsMax: number,
  lost: Interval,
  survivorMs = 4900,
  acknowledgedMs = toMs,
  isBlocked = false,
) {
  const span = { fromMs: 0, toMs };
  const gap = {
    ...span,
    certain: span,
    presentMs: toMs,
    hasEnded: true,
    obstacle: { atMs: 0, wasWriting: true },
    requests: null,
    lastError: null,
    slowestRequestMs: 0,
    usualIntervalMs: 67,
    restMsMax: 80,
    oldestRecord: { createdMs: toMs - survivorMs, acknowledgedMs, isConfirmed: true, usualGapMsMax },
  };
  const blocking = { ...gap, oldestRecord: { ...gap.oldestRecord, createdMs: 50 } };
  const path = { topic: 'clicks', instance: 0 };
  const writer = {
    subject: { kind: 'producer', name: 'clicks' },
    instances: [{ ...path, software: 'librdkafka', acks: [1], sharedMs: -Infinity }],
    gaps: [gap, ...(isBlocked ? [blocking] : [])].map((each, partition) => ({
      ...path,
      partition,
      scope: 'partition',
      timeoutMs: 30_000,
      gap: each,
    })),
    harms: [{ topic: 'clicks', lost, hasIgnoredAcknowledgements: false }],
  } as unknown as WriterEvidence;
  const episode = { startMs: 0, failures: [] } as unknown as Episode;
  return measureWriteWaits(writer, { episode, unmeasured: [] })[0];
}

test('a hole of the usual length is idle time only if the producer has read every response', () => {
  expect(measure(6200, 1400, none)).toMatchObject({ bounds: between(4900, 4900), expiry: 'unseenTimeout' });
  expect(measure(6200, 1400, between(0, 11))).toMatchObject({ bounds: between(4900, 6200), expiry: 'noResponse' });
});

/** A KafkaJS producer, whose timestamps prove nothing, gets no acknowledgement from the failure at 0 until `toMs`. */
function measureUnstamped(kind: string, toMs: number, restMsMax: number) {
  const span = { fromMs: 0, toMs };
  const obstacle = { atMs: 0, wasWriting: true };
  const quiet = { requests: null, lastError: null, slowestRequestMs: 0, usualIntervalMs: restMsMax, restMsMax };
  const gap = { ...span, ...quiet, certain: span, presentMs: toMs, hasEnded: true, obstacle };
  const path = { topic: 'stock', instance: 0 };
  const writer = {
    subject: { kind: 'producer', name: 'inventory' },
    instances: [{ ...path, acks: [-1], sharedMs: -Infinity }],
    gaps: [{ ...path, partition: 0, scope: 'partition', timeoutMs: 30_000, gap }],
    harms: [],
  } as unknown as WriterEvidence;
  const episode = { startMs: 0, failures: [{ kind }] } as unknown as Episode;
  return measureWriteWaits(writer, { episode, unmeasured: [] })[0];
}

test.each([
  ['killed', 13_000, 'noResponse'],
  ['frozen', 13_000, 'unseenTimeout'],
  ['frozen', 31_000, 'noResponse'],
])('judges the expiry of the sends of KafkaJS to a %s broker after %i ms', (kind, toMs, expiry) => {
  expect(measureUnstamped(kind, toMs, 200)?.expiry).toBe(expiry);
});

test('a gap of less than two rests gives no estimate', () => {
  expect(measureUnstamped('killed', 41_500, 30_000)?.bounds).toEqual(between(0, 41_500));
  expect(measureUnstamped('killed', 13_000, 200)?.bounds).toMatchObject({ estimate: 12_800 });
});

test('only the oldest survivor proves a wait if earlier sends may have expired', () => {
  expect(measure(8900, 100, none)).toMatchObject({ bounds: between(4900, 8900), expiry: 'noResponse' });
});

test.each([
  ['a wait too short for an expiry', 1500, 1450, false],
  ['a wait whose first record survived', 3800, 3750, 'unseenTimeout'],
  ['a wait beyond the request timeout whose first record survived', 35_000, 34_950, 'unseenTimeout'],
  ['a wait beyond the default limits', 61_000, 60_950, 'noResponse'],
])('judges the expiry of sends after %s', (_, toMs, survivorMs, expiry) => {
  expect(measure(toMs, 100, none, survivorMs)?.expiry).toBe(expiry);
});

test('a hole before a fresh record is a sign of expired sends, unless the sender was waiting for another partition', () => {
  expect(measure(3800, 100, none, 20)?.expiry).toBe('noResponse');
  expect(measure(3800, 100, none, 20, 3800, true)?.expiry).toBe('unseenTimeout');
});

test('a record proves its wait even if a resumed leader’s late report has ended the gap before its acknowledgement', () => {
  expect(measure(15_600, 100, none, 15_200, 15_800)?.bounds).toMatchObject({ least: 15_200, most: 15_600 });
});

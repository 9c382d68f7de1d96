import { expect, test } from 'vitest';
import type { FailureResultView } from '../../../../main/contract/episode-views.ts';
import type { JournalEntry } from '../../../../main/contract/views.ts';
import type { EventBurst } from '../../../state/bursts.ts';
import { findNotableBursts, findRowStyle, createStartupEventTest, isBusyMachineNoise } from './routine-events.ts';

const started: JournalEntry = { kind: 'process.started', brokerId: 1, pid: 7 };
const frozen: JournalEntry = { kind: 'process.paused', brokerId: 1, pid: 7 };
const ready: JournalEntry = { kind: 'cluster.ready', readyMs: 1 };
const minor: JournalEntry = { kind: 'broker.registered', brokerId: 1, brokerEpoch: 4 };

/**
 * Returns the keys of the rows that are not routine, newest first. The event for `entries[i]` has key
 * `i` and timestamp `i`.
 */
function rowsOf(entries: readonly JournalEntry[]): string[] {
  const bursts = entries.map((entry, at): EventBurst => {
    const event = {
      id: `${at}`,
      source: 'supervisor',
      sequence: at,
      wallMs: at,
      monotonicMs: at,
      cause: null,
      entry,
    } as const;
    return { key: event.id, events: [event], sinceFaultMs: entries[0] === frozen ? at : null };
  });
  const isStartup = createStartupEventTest(bursts.map(({ events }) => events[0]));
  return [...findNotableBursts(bursts.toReversed(), isStartup).keys()].map(({ key }) => key);
}

test('hides minor events', () => {
  expect(rowsOf([minor, minor, frozen, minor, started])).toEqual(['4', '2']);
});

test('hides the events of cluster startup, except for failures', () => {
  expect(rowsOf([started, started, frozen, ready, started])).toEqual(['4', '3', '2']);
});

test('a broker that is fenced during the start is also shown to recover', () => {
  const fenced = { kind: 'broker.fenced', brokerId: 1, reason: 'session timeout' } as const;
  const unfenced = (brokerId: number) => ({ kind: 'broker.unfenced', brokerId }) as const;
  expect(rowsOf([fenced, unfenced(2), unfenced(1), ready])).toEqual(['3', '2', '0']);
});

test('hides the creation of internal topics and the initial configs of a topic, but not other config changes', () => {
  const created = (topic: string): JournalEntry => ({
    kind: 'topic.created',
    topic,
    partitions: 1,
    replicationFactor: 1,
  });
  const changed = (topic: string): JournalEntry => ({
    kind: 'config.changed',
    resource: `topic ${topic}`,
    name: 'segment.bytes',
    value: '1048576',
  });
  const offsets = '__consumer_offsets';
  const entries = [ready, created('orders'), changed('orders'), created(offsets), changed(offsets), changed('older')];
  expect(rowsOf(entries)).toEqual(['5', '1', '0']);
});

test('hides a voter’s pre-votes', () => {
  const preVote: JournalEntry = { kind: 'quorum.prospective', epoch: 2, reason: 'no leader was found' };
  expect(rowsOf([preVote, preVote, preVote, frozen, preVote])).toEqual(['3']);
});

test.each([
  ['rebalances five times per second', 200, () => 1, ['Rebalance storm: group billing rebalanced 31 times in 6.0 s.']],
  ['grows member by member', 200, (index: number) => index + 1, []],
  ['rebalances once per minute', 60_000, () => 1, []],
])('a group that %s gets a row only for a storm', (_, gapMs, sizeAt, storms) => {
  const bursts = Array.from({ length: 31 }, (__, index): EventBurst => {
    const group = { groupId: 'billing', generation: index, members: sizeAt(index), protocol: 'range' };
    const times = { sequence: index, wallMs: index * gapMs, monotonicMs: index * gapMs };
    const entry = { kind: 'group.stable', ...group } as const;
    return {
      key: `${index}`,
      events: [{ id: `${index}`, source: 'broker-1', cause: null, entry, ...times }],
      sinceFaultMs: null,
    };
  });
  expect([...findNotableBursts(bursts.toReversed(), () => false).values()]).toEqual(storms);
});

test('hides the demo’s short pauses, except for the longest one after each failure', () => {
  const pauses = (...lengths: number[]) =>
    lengths.map((unavailableMs) => ({ kind: 'client.recovered', unavailableMs }) as JournalEntry);
  expect(rowsOf([frozen, ...pauses(260, 270, 900, 300, 400)])).toEqual(['3', '0']);
  expect(rowsOf([frozen, ...pauses(900), frozen, ...pauses(400, 300, 300)])).toEqual(['3', '2', '1', '0']);
  expect(rowsOf([frozen, ...pauses(5000, 3000, 3000)])).toEqual(['3', '2', '1', '0']);
});

test.each([
  [{ kind: 'quorum.timeoutsFitted', syncMs: 300, waitMs: 0, fetchTimeoutMs: 900 }, 500, true],
  [{ kind: 'client.recovered', client: 'producer', unavailableMs: 3000 }, null, true],
  [{ kind: 'client.recovered', client: 'producer', unavailableMs: 3000 }, 3500, false],
  [{ kind: 'client.recovered', client: 'producer', unavailableMs: 40_000 }, null, false],
])('%o at %s ms after a fault is only the noise of a busy machine: %s', (entry, sinceFaultMs, isNoise) => {
  expect(isBusyMachineNoise({ events: [{ entry }], sinceFaultMs } as unknown as EventBurst)).toBe(isNoise);
});

test('the end of the demo’s pause has the figure of its result', () => {
  const entry = { kind: 'client.recovered', client: 'producer', unavailableMs: 4600 } as const;
  const burst = {
    key: 'a',
    events: [{ entry, monotonicMs: 5600, wallMs: 0 }],
    sinceFaultMs: 4600,
  } as unknown as EventBurst;
  const row = {
    role: 'workload',
    pauseMs: { least: 3400, most: 4400 },
    periods: [{ kind: 'noLeader', fromMs: 0, toMs: 4400 }],
  };
  const results = [{ clients: [row], episode: { startMs: 1000 } }] as unknown as FailureResultView[];
  expect(findNotableBursts([burst], () => false, results).get(burst)).toBe(
    'The demo’s writes resumed. Its longest pause in this failure was ≈ 3.9 s.',
  );
});

test('the end of the demo’s pause keeps its label when a result supplies its sentence', () => {
  const event = { entry: { kind: 'client.recovered', unavailableMs: 821 } } as Parameters<typeof findRowStyle>[0];
  expect(findRowStyle(event, 'The demo’s writes resumed.')).toEqual(findRowStyle(event, null));
});

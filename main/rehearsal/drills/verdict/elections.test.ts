import { expect, test } from 'vitest';
import type { JournalEntry, JournalEvent } from '../../../core/journal.ts';
import { findElections, computeIsrMetrics } from './elections.ts';

test("splits an election's duration into phases using recorded cluster events and client acknowledgements", () => {
  const at = (monotonicMs: number, source: JournalEvent['source'], entry: JournalEntry): JournalEvent => {
    return { id: `${source}:${monotonicMs}`, source, sequence: 1, wallMs: 0, monotonicMs, cause: null, entry };
  };
  const partitionEpoch = { topic: 'payments', partition: 0, leaderEpoch: 4 };
  const events = [
    at(1000, 'supervisor', { kind: 'process.killed', brokerId: 1, pid: 1 }),
    at(1900, 'broker-3', { kind: 'broker.fenced', brokerId: 1, reason: 'session timeout' }),
    at(1905, 'broker-3', {
      kind: 'partition.leaderElected',
      ...partitionEpoch,
      leader: 2,
      previousLeader: 1,
      inSyncReplicas: [2, 3],
      unclean: false,
    }),
    at(1925, 'broker-2', { kind: 'replica.leading', ...partitionEpoch, logEndOffset: 10 }),
    at(4000, 'broker-3', { kind: 'partition.isrExpanded', ...partitionEpoch, changed: [1], inSyncReplicas: [1, 2, 3] }),
  ];
  const client = 'checkout';
  const input = {
    originMs: 0,
    events,
    steps: [],
    topics: new Set(['payments']),
    acknowledgements: [
      { client, partition: 'payments-0', atMs: 990 },
      { client, partition: 'payments-0', atMs: 2125 },
      { client, partition: 'payments-0', atMs: 3300 },
    ],
    refusals: [],
    notLeaderErrors: [],
  };
  expect(findElections(input)).toMatchObject([
    { of: 'payments-0', epoch: 4, detectionMs: 900, metadataMs: 20, discoveryMs: 200, totalMs: 1125, faultAtMs: 1000 },
  ]);
  const withNotice = (entry: JournalEntry) =>
    findElections({ ...input, events: events.with(1, at(1900, 'broker-3', entry)) })[0]?.trigger;
  expect(findElections(input)[0]?.trigger).toBe('sessionTimeout');
  expect(withNotice({ kind: 'broker.controlledShutdown', brokerId: 1 })).toBe('controlledShutdown');
  expect(withNotice({ kind: 'log.directoryFailed', directory: 'logs', reason: 'EIO' })).toBe('logDirectoryFailure');
  expect(withNotice({ kind: 'broker.unfenced', brokerId: 2 })).toBe('other');
  expect(computeIsrMetrics(input, new Map([['payments', 3]]), 5000)).toEqual({
    shrinks: 1,
    recoveryMs: 2095,
    offlineMs: 0,
  });
  // The old leader acknowledged one request before it rejected the next.
  const handedOver = { ...input, notLeaderErrors: [{ client, partition: 'payments-0', untilMs: 2130 }] };
  expect(findElections(handedOver)).toMatchObject([{ discoveryMs: 1375, totalMs: 2300 }]);
  // The client found the new leader quickly, but that leader rejected writes until enough replicas were in sync.
  const refused = {
    ...input,
    acknowledgements: [{ client, partition: 'payments-0', atMs: 40_000 }],
    refusals: [{ partition: 'payments-0', fromMs: 1975, toMs: 39_900 }],
  };
  expect(findElections(refused)).toMatchObject([{ discoveryMs: 50, refusedMs: 38_025, totalMs: 39_000 }]);
});

test('counts a partition that never gets a leader again as offline until the end of the run', () => {
  const entry: JournalEntry = {
    kind: 'partition.leaderElected',
    topic: 'payments',
    partition: 0,
    leaderEpoch: 4,
    leader: -1,
    previousLeader: 1,
    inSyncReplicas: [1],
    unclean: false,
  };
  const events: JournalEvent[] = [
    { id: 'broker-3:1', source: 'broker-3', sequence: 1, wallMs: 0, monotonicMs: 1000, cause: null, entry },
  ];
  const topics = new Set(['payments']);
  const input = { originMs: 0, events, steps: [], topics, acknowledgements: [], refusals: [], notLeaderErrors: [] };
  expect(computeIsrMetrics(input, new Map([['payments', 3]]), 5000).offlineMs).toBe(4000);
});

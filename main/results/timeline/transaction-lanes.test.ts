import { expect, it } from 'vitest';
import type { JournalEntry } from '../../contract/views.ts';
import { ownedByDrill } from '../../contract/ownership.test-kit.ts';
import type { TimedEvent } from './lane-types.ts';
import { buildTransactionLanes, addOpenTransactionSpans } from './transaction-lanes.ts';

const timed = (...entries: [number, JournalEntry][]): TimedEvent[] =>
  entries.map(([atMs, entry], sequence) => ({
    id: `broker-1:${sequence}`,
    source: 'broker-1',
    sequence,
    wallMs: 50_000 + atMs,
    monotonicMs: atMs,
    atMs,
    cause: null,
    entry,
  }));
const identity = { transactionalId: 'drill-exact', producerId: 4, producerEpoch: 0 };
const partitions = [{ topic: 'drill-ledger', partitions: [0] }];
const ended = {
  ...identity,
  decision: 'abort',
  by: 'successor',
  startedWallMs: 50_400,
  partitions,
  untold: 0,
} as const;

it('draws each transaction as a bar from its start to its completion, and shows producer fencing', () => {
  const lanes = buildTransactionLanes({
    topics: ['drill-ledger'],
    owned: [ownedByDrill('transactionalId', 'exact')],
    events: timed(
      // This event fences a producer from an earlier run.
      [50, { kind: 'transaction.fenced', ...identity, fencedEpoch: 0, producerEpoch: 1 }],
      [100, { kind: 'transaction.began', ...identity, partitions }],
      [150, { kind: 'transaction.completed', ...ended, decision: 'commit', by: 'client', startedWallMs: 50_100 }],
      // This transaction has no begin event, so its start time comes from its `transaction.prepared` event.
      [900, { kind: 'transaction.prepared', ...ended }],
      [920, { kind: 'transaction.completed', ...ended }],
      [930, { kind: 'transaction.fenced', ...identity, fencedEpoch: 0, producerEpoch: 2 }],
      [950, { kind: 'transaction.began', ...identity, transactionalId: 'someone-else', partitions: [] }],
    ),
  });
  expect(lanes.map(({ label }) => label)).toEqual(['txn exact']);
  expect(lanes[0]?.spans.map(({ fromMs, toMs, tone }) => [fromMs, toMs, tone])).toEqual([
    [100, 150, 'ok'],
    [400, 920, 'degraded'],
  ]);
  expect(lanes[0]?.marks.map(({ atMs, shape }) => [atMs, shape])).toEqual([
    [50, 'tick'],
    [900, 'tick'],
    [930, 'cross'],
  ]);
});

it('addOpenTransactionSpans adds open transactions that have no begin event in the journal', () => {
  const journalLanes = buildTransactionLanes({
    topics: null,
    events: timed(
      [100, { kind: 'transaction.completed', ...ended, startedWallMs: 50_050 }],
      [200, { kind: 'transaction.began', ...identity, transactionalId: 'told', partitions }],
    ),
  });
  const lanes = addOpenTransactionSpans(journalLanes, [
    { transactionalId: 'drill-exact', fromMs: 300 },
    { transactionalId: 'told', fromMs: 199 },
    { transactionalId: 'since yesterday', fromMs: -80_000 },
  ]);
  expect(lanes.map(({ label, spans }) => [label, spans.at(-1)?.fromMs, spans.at(-1)?.toMs, spans.length])).toEqual([
    ['txn drill-exact', 300, null, 2],
    ['txn told', 200, null, 1],
    ['txn since yesterday', 0, null, 1],
  ]);
});

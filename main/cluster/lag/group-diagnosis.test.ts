import { expect, it } from 'vitest';
import type { GroupView, JournalEvent } from '../../contract/views.ts';
import type { ConsumerObservation, ConsumerSignal } from '../../core/clients/consumer-signals.ts';
import { diagnoseAbsentGroup, diagnoseGroup, type DiagnosisEvidence } from './group-diagnosis.ts';
import { matchSignalsWithGroups } from './group-signals.ts';

const member = { memberId: 'a', clientId: 'app', host: '127.0.0.1', partitionCount: 1 };

function groupOf(topic = 'orders', committedOffset: number | null = null): GroupView {
  const offsets = { committedOffset, logStartOffset: 2, logEndOffset: 5, lag: null };
  const partitions = [{ topic, partition: 0, memberId: 'a', ...offsets }];
  const facts = { groupId: 'billing', protocolType: 'consumer', state: 'Stable', generation: 1, coordinator: 1 };
  return { ...facts, members: [member], partitions, totalLag: null };
}

function signal(
  observation: ConsumerObservation,
  changes: { connectionId?: string; sinceMs?: number; closedMs?: number } = {},
): ConsumerSignal {
  const source = { clientId: 'app', address: '127.0.0.1', principal: 'User:alice', connectionId: '1' };
  return { ...observation, ...source, sinceMs: 1000, closedMs: null, ...changes };
}

function evidenceOf(signals: readonly ConsumerSignal[], changes: Partial<DiagnosisEvidence> = {}): DiagnosisEvidence {
  return {
    monotonicMs: 60_000,
    signals,
    stuckClients: [],
    unmatchedDenials: [],
    partitionSignals: () => signals,
    readPartitions: [],
    events: [],
    seesAllTopics: true,
    hasTopic: (topic) => topic !== 'ordrs',
    likelyTopic: () => 'orders',
    wasWritten: (topic) => topic === 'orders',
    deliveredMs: () => -Infinity,
    ...changes,
  };
}

it('names the likely topic if the subscribed one is missing or was never written', () => {
  expect(diagnoseAbsentGroup('billing', evidenceOf([signal({ kind: 'topicMissing', topic: 'ordrs' })]))).toMatchObject({
    topics: ['ordrs'],
    diagnosis: { sentence: 'A consumer subscribes to topic ordrs, which does not exist; did you mean orders?' },
  });
  expect(diagnoseGroup(groupOf('order'), evidenceOf([]))?.sentence).toContain(
    'never had a record; did you mean orders?',
  );
  expect(diagnoseGroup(groupOf('orders2'), evidenceOf([]))).toBeUndefined();
  expect(diagnoseGroup(groupOf('order'), evidenceOf([], { wasWritten: () => null }))).toBeUndefined();
  expect(diagnoseAbsentGroup('billing', evidenceOf([signal({ kind: 'topicMissing', topic: 'orders' })]))).toBeNull();
});

it('reports a start at the end only without a committed offset, and until a record is delivered', () => {
  const start = signal({ kind: 'startedAtEnd', partition: 'orders-0', offset: 5 });
  const signals = [signal({ kind: 'uncommitted', groupId: 'billing', partitions: ['orders-0'] }), start];
  expect(diagnoseGroup(groupOf(), evidenceOf(signals))?.sentence).toContain('skipped 3 records');
  expect(diagnoseGroup(groupOf(), evidenceOf([start]))).toBeUndefined();
  expect(diagnoseGroup(groupOf(), evidenceOf(signals, { deliveredMs: () => 2000 }))).toBeUndefined();
});

it('reports a transaction only once it has held the consumer back for some time', () => {
  const signals = [signal({ kind: 'heldBack', partition: 'orders-0', offset: 3 })];
  expect(diagnoseGroup(groupOf(), evidenceOf(signals))?.sentence).toContain('holds back orders-0 from offset 3');
  expect(diagnoseGroup(groupOf(), evidenceOf(signals, { monotonicMs: 2000 }))).toBeUndefined();
  expect(diagnoseGroup(groupOf('orders', 5), evidenceOf(signals))).toBeUndefined();
});

it('reports a denial of the group’s topic, but not of another client’s topic', () => {
  const denied = (topic: string) =>
    evidenceOf([signal({ kind: 'topicDenied', topic, operation: 'Read' }, { closedMs: 2000 })]);
  expect(diagnoseGroup(groupOf(), denied('orders'))?.sentence).toBe(
    'The ACLs do not allow User:alice to read topic orders.',
  );
  expect(diagnoseGroup(groupOf(), denied('payments'))).toBeUndefined();
});

it('reports members without partitions only in a stable group', () => {
  const group = { ...groupOf(), members: [member, { ...member, memberId: 'b', partitionCount: 0 }] };
  expect(diagnoseGroup(group, evidenceOf([]))?.sentence).toBe(
    '1 of 2 members gets nothing, because the group has more members than its 1 partition.',
  );
  expect(diagnoseGroup({ ...group, state: 'Reconciling' }, evidenceOf([]))).toBeUndefined();
});

it('reports repeated rebalances, but not a burst at startup or rebalances that have ended', () => {
  const entry = { kind: 'group.rebalancing', groupId: 'billing', generation: 1, reason: '' } as const;
  const diagnose = (...times: number[]) => {
    const events = times.map((atMs): JournalEvent => ({
      id: `broker-1:${atMs}`,
      source: 'broker-1',
      sequence: atMs,
      wallMs: atMs,
      monotonicMs: atMs,
      cause: null,
      entry,
    }));
    return diagnoseGroup(groupOf(), evidenceOf([], { events }))?.sentence;
  };
  expect(diagnose(25_000, 35_000, 45_000, 55_000)).toContain('rebalanced 4 times in the last minute');
  expect(diagnose(32_000, 36_000, 40_000, 44_000, 48_000)).toBeUndefined();
  expect(diagnose(55_000, 55_100, 55_200, 55_300)).toBeUndefined();
  expect(diagnose(5000, 15_000, 25_000, 35_000)).toBeUndefined();
});

it('does not add the rebalance of a fresh start to those that had ended before it', () => {
  const at = (kind: string, monotonicMs: number) => ({ monotonicMs, entry: { kind } }) as JournalEvent;
  const rebalances = (...times: number[]) => times.map((atMs) => at('group.rebalancing', atMs));
  const diagnose = (...events: JournalEvent[]) => diagnoseGroup(groupOf(), evidenceOf([], { events }))?.cause;
  expect(diagnose(...rebalances(5000, 12_000, 20_000, 28_000, 58_000))).toBeUndefined();
  const loop = rebalances(25_000, 32_000, 40_000, 48_000);
  expect(diagnose(...loop, ...rebalances(58_000))).toBe('rebalances');
  expect(diagnose(...loop, at('group.offsetsReset', 55_000), ...rebalances(58_000))).toBeUndefined();
});

it('counts a clean restart once, but every rebalance of a member that times out', () => {
  const at = (monotonicMs: number, entry: object) => ({ monotonicMs, entry }) as JournalEvent;
  const diagnose = (removal: object, ...times: number[]) => {
    const events = times.flatMap((atMs) => [
      at(atMs, { kind: 'group.memberRemoved', reason: 'it left', ...removal }),
      at(atMs, { kind: 'group.rebalancing' }),
      at(atMs + 6000, { kind: 'group.rebalancing' }),
    ]);
    return diagnoseGroup(groupOf(), evidenceOf([], { events }))?.cause;
  };
  expect(diagnose({}, 38_000, 52_000)).toBeUndefined();
  expect(diagnose({}, 10_000, 24_000, 38_000, 52_000)).toBe('rebalances');
  expect(diagnose({ expiredSessionMs: 6000 }, 38_000, 52_000)).toBe('rebalances');
  expect(diagnose({ reason: 'consumer poll timeout has expired.' }, 38_000, 52_000)).toBe('rebalances');
});

it('reports a rebalance that waits for a member, but not one that has just started', () => {
  const diagnose = (monotonicMs: number) => {
    const events = [{ monotonicMs, entry: { kind: 'group.rebalancing' } } as JournalEvent];
    return diagnoseGroup({ ...groupOf(), state: 'PreparingRebalance' }, evidenceOf([], { events }))?.cause;
  };
  expect(diagnose(50_000)).toBe('silentMember');
  expect(diagnose(57_000)).toBeUndefined();
});

it('reports a leader that does not send its assignment, but not one whose members have just joined', () => {
  const diagnose = (monotonicMs: number) => {
    const events = [{ monotonicMs, entry: { kind: 'group.memberJoined' } } as JournalEvent];
    return diagnoseGroup({ ...groupOf(), state: 'CompletingRebalance' }, evidenceOf([], { events }))?.cause;
  };
  expect(diagnose(50_000)).toBe('assignment');
  expect(diagnose(57_000)).toBeUndefined();
});

it('matches a missing topic by its connection when groups share a client id, and drops those of earlier runs', () => {
  const missing = signal(
    { kind: 'topicMissing', topic: 'ordrs' },
    { connectionId: '2', sinceMs: 5100, closedMs: 5200 },
  );
  const signals = [
    signal({ kind: 'groupLookup', groupId: 'shipping' }, { sinceMs: 5100 }),
    signal({ kind: 'groupLookup', groupId: 'billing' }, { connectionId: '2', sinceMs: 5000 }),
    missing,
  ];
  expect(matchSignalsWithGroups(signals, 6000).get('billing')).toContain(missing);
  expect(matchSignalsWithGroups(signals, 6000).get('shipping')).not.toContain(missing);
  const restart = signal({ kind: 'groupLookup', groupId: 'billing' }, { connectionId: '4', sinceMs: 9000 });
  expect(matchSignalsWithGroups([...signals, restart], 9000).get('billing')).not.toContain(missing);
});

it('matches a missing topic on another connection only with the single consumer that has not joined', () => {
  const lookup = signal({ kind: 'groupLookup', groupId: 'billing' });
  const isMatched = (allowsCreation: boolean, ...others: ConsumerSignal[]) => {
    const missing = signal({ kind: 'topicMissing', topic: 'ordrs', allowsCreation }, { connectionId: '9' });
    return matchSignalsWithGroups([lookup, missing, ...others], 6000)
      .get('billing')
      ?.includes(missing);
  };
  expect(isMatched(false)).toBe(true);
  expect(isMatched(true)).toBe(false);
  expect(isMatched(false, signal({ kind: 'joined', groupId: 'billing' }, { closedMs: 5000 }))).toBe(false);
  expect(isMatched(false, signal({ kind: 'groupLookup', groupId: 'audit' }, { connectionId: '2' }))).toBe(false);
  expect(isMatched(false, signal({ kind: 'topicMissing', topic: 'paymnets' }))).toBe(false);
});

it('ignores the denials of other clients that share the client id', () => {
  const lookup = signal({ kind: 'groupLookup', groupId: 'billing' });
  const denial = { ...lookup, kind: 'topicDenied', topic: 'orders', operation: 'Read', connectionId: '9' } as const;
  const diagnose = (principal: string) =>
    diagnoseGroup(groupOf(), evidenceOf([lookup], { unmatchedDenials: [{ ...denial, principal }] }))?.cause;
  expect([diagnose('User:alice'), diagnose('User:bob')]).toEqual(['denied', undefined]);
  const ofOtherTopic = signal({ kind: 'topicDenied', topic: 'payments', operation: 'Read' }, { connectionId: '9' });
  expect(diagnoseGroup({ ...groupOf(), members: [] }, evidenceOf([lookup, ofOtherTopic]))).toBeUndefined();
  expect(diagnoseAbsentGroup('billing', evidenceOf([lookup, ofOtherTopic]))).toBeNull();
  const offsets = signal({ kind: 'uncommitted', groupId: 'billing', partitions: ['payments-0'] });
  expect(diagnoseAbsentGroup('billing', evidenceOf([offsets, ofOtherTopic]))?.diagnosis.cause).toBe('denied');
});

it('lists a partition as held only if the group has committed everything before the transaction', () => {
  const evidence = evidenceOf([signal({ kind: 'heldBack', partition: 'orders-0', offset: 4 })]);
  expect(diagnoseGroup(groupOf('orders', 4), evidence)?.heldPartitions).toEqual(['orders-0']);
  expect(diagnoseGroup(groupOf('orders', 2), evidence)?.heldPartitions).toEqual([]);
});

it('reports an open transaction that holds the offsets of the group', () => {
  const held = [signal({ kind: 'offsetsHeld', groupId: 'billing' })];
  expect(diagnoseGroup(groupOf(), evidenceOf(held))?.sentence).toContain('until its transaction timeout ends');
  expect(diagnoseGroup(groupOf(), evidenceOf(held, { monotonicMs: 2000 }))).toBeUndefined();
});

it('reports that a reader without membership started at the end', () => {
  const signals = [
    signal({ kind: 'uncommitted', groupId: 'billing', partitions: ['orders-0'] }),
    signal({ kind: 'startedAtEnd', partition: 'orders-0', offset: 5 }),
  ];
  const readPartitions = [{ clientId: 'app', topic: 'orders', partition: 0, logStartOffset: 0 }];
  const absent = diagnoseAbsentGroup('billing', evidenceOf(signals, { readPartitions }));
  expect(absent?.diagnosis.sentence).toContain('skipped 5 records');
});

it('states a lower bound of the skipped records until the start in every partition with records is known', () => {
  const group = groupOf();
  const partitions = group.partitions.flatMap((each) => [
    each,
    { ...each, partition: 1 },
    { ...each, partition: 2, logEndOffset: 2 },
  ]);
  const lookups = [0, 1, 2].map((index) =>
    signal({ kind: 'uncommitted', groupId: 'billing', partitions: [`orders-${index}`] }),
  );
  const diagnose = (...started: string[]) => {
    const partitionSignals = (_: string, partition: string) =>
      started.includes(partition) ? [signal({ kind: 'startedAtEnd', partition, offset: 5 })] : [];
    return diagnoseGroup({ ...group, partitions }, evidenceOf(lookups, { partitionSignals }))?.sentence;
  };
  expect(diagnose('orders-0')).toContain('skipped at least 3 records');
  expect(diagnose('orders-0', 'orders-1')).toContain('skipped 6 records');
});

it('counts the other clients that the group refused', () => {
  const diagnose = (...clientIds: string[]) => {
    const refusal = {
      subject: { kind: 'group', name: 'billing' },
      reason: 'assignors',
      api: 'JoinGroup',
      error: null,
    } as const;
    const stuckClients = clientIds.map((clientId) => ({ ...refusal, clientId, sentence: `${clientId} was refused.` }));
    return diagnoseGroup(groupOf(), evidenceOf([], { stuckClients }))?.sentence;
  };
  expect(diagnose('a', 'a')).toBe('a was refused.');
  expect(diagnose('a', 'b', 'c', 'c')).toBe('a was refused. 2 other clients were also refused.');
});

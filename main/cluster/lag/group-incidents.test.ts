import { expect, test } from 'vitest';
import type { GroupJudgment, GroupView, JournalEvent } from '../../contract/views.ts';
import { describeObservation, explainGroupStatus } from '../common/group-status-words.ts';
import { addExpiredSession, GroupIncidents } from './group-incidents.ts';
import { GroupStatusTracker } from './group-progress.ts';

function groupAt(committedOffset: number, generation = 1): GroupView {
  const offsets = { committedOffset, logEndOffset: 100, lag: 100 - committedOffset };
  const partitions = [{ topic: 'orders', partition: 0, memberId: null, ...offsets }];
  const facts = { groupId: 'billing', protocolType: 'consumer', state: 'Empty', coordinator: 1 };
  return { ...facts, generation, members: [], partitions, totalLag: offsets.lag };
}

function removal(reason: string, expiredSessionMs?: number): JournalEvent {
  const entry = { kind: 'group.memberRemoved', groupId: 'billing', memberId: 'shop-1', reason } as const;
  const times = { sequence: 1, wallMs: 7, monotonicMs: 7 };
  return {
    id: '1',
    source: 'broker-1',
    cause: null,
    ...times,
    entry: { ...entry, ...(expiredSessionMs && { expiredSessionMs }) },
  };
}

test('a member that left after a poll timeout is an incident, and one that closed is not', () => {
  const observe = (reason: string) => new GroupIncidents().observe(groupAt(100), [removal(reason)], 9);
  expect(observe('left the group: consumer poll timeout has expired.')?.sentence).toContain('max.poll.interval.ms');
  expect(observe('left the group: the consumer is being closed')).toBeUndefined();
});

test('an incident is reported only once the group has recovered', () => {
  const incidents = new GroupIncidents();
  const judgment: GroupJudgment = { coverage: 'complete', cause: 'left-group' };
  const events = [removal('no heartbeat', 6000)];
  expect(incidents.observe({ ...groupAt(40), status: 'stalled', judgment }, events, 9)).toBeUndefined();
  expect(incidents.observe({ ...groupAt(100), status: 'caught-up' }, events, 20)?.endedWallMs).toBe(20);
});

function judged(committedOffset: number, status: GroupView['status'], cause: GroupJudgment['cause']): GroupView {
  const subject = { memberId: null, partitions: ['orders-0'], partitionCount: 1, otherPartitionCount: 0 };
  return { ...groupAt(committedOffset), status: status ?? null, judgment: { coverage: 'complete', cause, subject } };
}

test('an incident keeps its most specific cause', () => {
  const incidents = new GroupIncidents();
  incidents.observe(judged(40, 'stalled', 'stale-replica'), [], 1);
  incidents.observe(judged(40, null, 'unobserved'), [], 2);
  incidents.observe(judged(40, 'falling-behind', 'no-commit'), [], 3);
  incidents.observe(judged(40, 'stalled', 'no-commit'), [], 4);
  expect(incidents.observe(judged(100, 'caught-up', 'all-read'), [], 5)?.sentence).toContain('out of sync');
});

test('an incident has not ended until the group has made progress', () => {
  const incidents = new GroupIncidents();
  incidents.observe(judged(40, 'stalled', 'left-group'), [], 1);
  expect(incidents.observe(judged(40, 'stopped', 'no-members'), [], 2)).toMatchObject({ endedWallMs: null });
  const members = [{ memberId: 'm', clientId: 'shop', host: '', partitionCount: 1 }];
  expect(incidents.observe({ ...judged(41, null, 'unobserved'), members }, [], 3)).toMatchObject({ endedWallMs: 3 });
});

test('a reset of the offsets of a crashed consumer does not end its incident', () => {
  const incidents = new GroupIncidents();
  incidents.observe(judged(40, 'stalled', 'left-group'), [], 1);
  expect(incidents.observe(judged(100, 'caught-up', 'all-read'), [], 2, true)).toMatchObject({ endedWallMs: null });
  const members = [{ memberId: 'm', clientId: 'shop', host: '', partitionCount: 1 }];
  const returned = { ...judged(100, 'caught-up', 'all-read'), members };
  expect(incidents.observe(returned, [], 3)).toMatchObject({ endedWallMs: 3 });
});

test('a session that expires on a former coordinator is no incident', () => {
  const moved = { ...groupAt(100), coordinator: 2 };
  expect(new GroupIncidents().observe(moved, [removal('no heartbeat', 6000)], 9)).toBeUndefined();
});

test('a slow handler is sent to sessionTimeout and heartbeat() if it uses KafkaJS or its session expired', () => {
  const explain = (clientId: string, event: JournalEvent) => {
    const judgment: GroupJudgment = { coverage: 'complete', cause: 'left-group', observation: { clientId, count: 1 } };
    return describeObservation(addExpiredSession(judgment, [event]));
  };
  expect(explain('kafkajs', removal('left'))).toMatch(/sessionTimeout, or call heartbeat\(\)\.$/);
  expect(explain('shop', removal('no heartbeat', 6000))).toMatch(/no heartbeat for 6 s.*sessionTimeout/);
  expect(explain('rdkafka', removal('left'))).toMatch(/max\.poll\.interval\.ms\.$/);
  expect(explain('kafka-python-3.0.13', removal('left'))).toMatch(/max_poll_interval_ms\.$/);
  expect(explain('shop', removal('left'))).toMatch(/its maximum time between polls\.$/);
});

test('a stopped group that is reset to the log end has skipped its records, unless a member read them', () => {
  const explain = (after: GroupView) => {
    const tracker = new GroupStatusTracker();
    const lookUp = () => ({ kind: 'record', offset: 40, timestamp: 0, batchMaxTimestamp: 0 }) as const;
    for (const atMs of [0, 20_000]) tracker.observe(groupAt(40), atMs, { lookUp });
    tracker.observe(after, 21_000, { lookUp });
    return explainGroupStatus({ ...after, judgment: tracker.observe(after, 22_000, { lookUp }).judgment });
  };
  expect(explain(groupAt(100))).toContain('skipped 60 offsets');
  expect(explain(groupAt(100, 3))).toBe('No record is waiting for the group.');
});

test('skipping a record or undoing that does not end an incident before a consumer has read again', () => {
  const incidents = new GroupIncidents();
  incidents.observe(judged(40, 'stalled', 'no-commit'), [], 10);
  expect(incidents.observe(judged(41, null, 'unobserved'), [], 20)?.endedWallMs).toBeNull();
  expect(incidents.observe(judged(40, 'rewound', 'rewound'), [], 25)?.endedWallMs).toBeNull();
  expect(incidents.observe(judged(90, 'catching-up', 'shrinking'), [], 30)?.endedWallMs).toBe(30);
});

test('an incident names the service of a member that timed out', () => {
  const incident = new GroupIncidents().observe(
    groupAt(100),
    [removal('no heartbeat', 6000)],
    9,
    false,
    () => 'mailer',
  );
  expect(incident?.sentence).toMatch(/^Member mailer was removed/);
});

import { expect, test } from 'vitest';
import type { Moment, RecordFate } from '../../contract/probe-views.ts';
import type { Commit } from '../program/conversation.ts';
import { causeOf, habitOf, type Evidence } from './explain.ts';
import type { FedRecord } from '../program/record-feed.ts';
import type { Copy } from '../program/results.ts';

const killed: Moment = { disturbance: 'kill', api: 'OffsetCommit', when: 'after' };
const fed = (offset: number): FedRecord => ({ id: `r${offset}`, number: offset, partition: 0, sentMs: 0, offset });
const copy = (atMs: number, producerId = 7): Copy => ({ partition: 0, offset: 0, atMs, producerId });
const commit = (atMs: number, offset: number, isTransactional = false): Commit => ({
  atMs,
  topic: 'orders',
  partition: 0,
  offset,
  isTransactional,
});
const fate = (offset: number, copies: number): RecordFate => ({
  id: `r${offset}`,
  partition: 0,
  offset,
  copies,
  handledMs: null,
});
const evidence = (change: Partial<Evidence>): Evidence => ({
  habit: 'writes first',
  from: 'orders',
  commits: [],
  copies: new Map(),
  lastMs: 100,
  ...change,
});
const lost = (moment: Moment, change: Partial<Evidence>) =>
  causeOf({ moment, stoodStill: false, lost: [fate(5, 0)], twice: [] }, evidence(change));
const twice = (moment: Moment, change: Partial<Evidence>) =>
  causeOf({ moment, stoodStill: false, lost: [], twice: [fate(5, 2)] }, evidence(change));

test('the habit is read from most records: one commit that is a moment early does not decide', () => {
  const records = [fed(0), fed(1), fed(2)];
  const copies = new Map([
    ['r0', [copy(10)]],
    ['r1', [copy(20)]],
    ['r2', [copy(30)]],
  ]);
  const after = [commit(12, 1), commit(19, 2), commit(33, 3)];
  expect(habitOf(records, copies, after, 'orders')).toBe('writes first');
  const before = [commit(8, 1), commit(18, 2), commit(33, 3)];
  expect(habitOf(records, copies, before, 'orders')).toBe('commits first');
  expect(habitOf(records, copies, [], 'orders')).toBe('never commits');
  expect(habitOf(records, copies, [commit(12, 1, true)], 'orders')).toBe('in transactions');
});

test('a record that was committed when its program died is lost by committing first', () => {
  expect(lost(killed, { commits: [commit(99, 6), commit(400, 9)] })).toBe('commits-first');
});

test('one that nobody had committed, in a partition without commits, was skipped at the next start', () => {
  expect(lost(killed, { commits: [commit(400, 9)] })).toBe('starts-at-end');
});

test('what the evidence does not show is not claimed', () => {
  expect(lost(killed, { commits: [] })).toBe('unknown-loss');
  expect(lost(killed, { commits: [commit(50, 3), commit(400, 9)] })).toBe('unknown-loss');
});

test('a program that lives on and commits a record whose write failed goes on after errors', () => {
  const failing: Moment = { disturbance: 'refuse', api: 'Produce', when: 'before' };
  expect(lost(failing, { commits: [commit(12_000, 6)] })).toBe('goes-on-after-errors');
});

test('a result that stands there twice after a lost answer tells whether its producer is idempotent', () => {
  const answerLost: Moment = { disturbance: 'drop', api: 'Produce', when: 'after' };
  expect(twice(answerLost, { copies: new Map([['r5', [copy(1, -1), copy(2, -1)]]]) })).toBe('not-idempotent');
  expect(twice(killed, { copies: new Map([['r5', [copy(1), copy(2)]]]) })).toBe('two-writes');
});

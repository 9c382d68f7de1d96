import { expect, test } from 'vitest';
import type { ProbeMoment, RecordOutcome } from '../../contract/probe-views.ts';
import type { ObservedCommit } from '../program/request-log.ts';
import { diagnoseCause, detectCommitOrder, type ProbeEvidence } from './explain.ts';
import type { InputRecord } from '../program/record-feed.ts';
import type { ProgramResult } from '../program/results.ts';

const killed: ProbeMoment = { disturbance: 'kill', api: 'OffsetCommit', when: 'after' };
const fed = (offset: number): InputRecord => ({
  id: `r${offset}`,
  number: offset,
  topic: 'orders',
  partition: 0,
  sentMs: 0,
  offset,
});
const copy = (atMs: number, producerId = 7): ProgramResult => ({
  topic: 'invoices',
  partition: 0,
  offset: 0,
  atMs,
  seenMs: atMs,
  producerId,
});
const commit = (atMs: number, offset: number, isTransactional = false): ObservedCommit => ({
  atMs,
  topic: 'orders',
  partition: 0,
  offset,
  isTransactional,
});
const fate = (offset: number, copies: number): RecordOutcome => ({
  id: `r${offset}`,
  partition: 0,
  offset,
  copies,
  handledMs: null,
});
const evidence = (change: Partial<ProbeEvidence>): ProbeEvidence => ({
  habit: 'writes first',
  from: 'orders',
  commits: [],
  copies: new Map(),
  lastMs: 100,
  ...change,
});
const lost = (moment: ProbeMoment, change: Partial<ProbeEvidence>) =>
  diagnoseCause({ moment, stoodStill: false, lost: [fate(5, 0)], twice: [] }, evidence(change));
const twice = (moment: ProbeMoment, change: Partial<ProbeEvidence>) =>
  diagnoseCause({ moment, stoodStill: false, lost: [], twice: [fate(5, 2)] }, evidence(change));

test('detectCommitOrder decides by the majority of records, so one early commit does not change the result', () => {
  const records = [fed(0), fed(1), fed(2)];
  const copies = new Map([
    ['r0', [copy(10)]],
    ['r1', [copy(20)]],
    ['r2', [copy(30)]],
  ]);
  const after = [commit(12, 1), commit(19, 2), commit(33, 3)];
  expect(detectCommitOrder(records, copies, after, 'orders')).toBe('writes first');
  const before = [commit(8, 1), commit(18, 2), commit(33, 3)];
  expect(detectCommitOrder(records, copies, before, 'orders')).toBe('commits first');
  expect(detectCommitOrder(records, copies, [], 'orders')).toBe('never commits');
  expect(detectCommitOrder(records, copies, [commit(12, 1, true)], 'orders')).toBe('in transactions');
});

test("diagnoses commits-first if a lost record's offset was committed before the program was killed", () => {
  expect(lost(killed, { commits: [commit(99, 6), commit(400, 9)] })).toBe('commits-first');
});

test('diagnoses starts-at-end if the record was lost in a partition that had no committed offset', () => {
  expect(lost(killed, { commits: [commit(400, 9)] })).toBe('starts-at-end');
});

test("diagnoses unknown-loss if the program's commits do not explain a lost record", () => {
  expect(lost(killed, { commits: [] })).toBe('unknown-loss');
  expect(lost(killed, { commits: [commit(50, 3), commit(400, 9)] })).toBe('unknown-loss');
});

test('diagnoses goes-on-after-errors if the program committed an offset after a failed write', () => {
  const failing: ProbeMoment = { disturbance: 'refuse', api: 'Produce', when: 'before' };
  expect(lost(failing, { commits: [commit(12_000, 6)] })).toBe('goes-on-after-errors');
});

test('diagnoses duplicates as not-idempotent after a lost response, and as two-writes after the program was killed', () => {
  const answerLost: ProbeMoment = { disturbance: 'drop', api: 'Produce', when: 'after' };
  expect(twice(answerLost, { copies: new Map([['r5', [copy(1, -1), copy(2, -1)]]]) })).toBe('not-idempotent');
  expect(twice(killed, { copies: new Map([['r5', [copy(1), copy(2)]]]) })).toBe('two-writes');
});

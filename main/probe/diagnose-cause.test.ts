import { expect, test } from 'vitest';
import type { ProbeMoment } from '../contract/probe-views.ts';
import { buildObservedCommit } from '../drills/program-under-test/evidence.test-kit.ts';
import { explainProgramFailure } from './advice.ts';
import type { TestedProgramTraits } from './common/program-library.ts';
import { buildFindings, diagnoseCause, type ProgramFailureEvidence } from './diagnose-cause.ts';

const killed: ProbeMoment = { disturbance: 'kill', api: 'OffsetCommit', when: 'after' };
const evidence: ProgramFailureEvidence = { commitsEarly: false, commits: [], producers: [], lastMs: 100 };
const missing = { id: 'r5', topic: 'orders', partition: 0, offset: 5, copies: 0, expected: 1, handledMs: null };
const diagnoseLoss = (moment: ProbeMoment, change: Partial<ProgramFailureEvidence>) =>
  diagnoseCause({ moment, stoodStill: false, lost: [missing] }, { ...evidence, ...change });
const diagnoseDuplicates = (moment: ProbeMoment, change: Partial<ProgramFailureEvidence>) =>
  diagnoseCause({ moment, stoodStill: false, lost: [] }, { ...evidence, ...change });
const traits: TestedProgramTraits = {
  hints: ['librdkafka'],
  hasExternalSink: false,
  usesShareGroup: false,
  onlyProduces: false,
};

test("attributes a loss to committing too early if the record's offset was committed before the kill", () => {
  expect(diagnoseLoss(killed, { commits: [buildObservedCommit(99, 6), buildObservedCommit(400, 9)] })).toBe(
    'commits-first',
  );
});

test('attributes a loss to committing too early if a share consumer acknowledged the record before the kill', () => {
  const moment = { ...killed, api: 'ShareAcknowledge' };
  expect(diagnoseLoss(moment, { commits: [buildObservedCommit(99, 6, { firstOffset: 5 })] })).toBe('commits-first');
});

test('attributes a loss to starting at the log end if the partition had no committed offset', () => {
  expect(diagnoseLoss(killed, { commits: [buildObservedCommit(400, 9)] })).toBe('starts-at-end');
});

test('reports the cause of a loss as unknown if the record was not committed before the kill', () => {
  expect(diagnoseLoss(killed, { commits: [] })).toBe('unknown-loss');
  expect(diagnoseLoss(killed, { commits: [buildObservedCommit(50, 3), buildObservedCommit(400, 9)] })).toBe(
    'unknown-loss',
  );
});

test('attributes a loss to ignoring errors if the offset was committed after a failed write', () => {
  const failing: ProbeMoment = { disturbance: 'refuse', api: 'Produce', when: 'before' };
  expect(diagnoseLoss(failing, { commits: [buildObservedCommit(12_000, 6)] })).toBe('goes-on-after-errors');
});

test('the cause is "weak-acks" if a write with acks=1 is lost when the leader dies', () => {
  const moment: ProbeMoment = { disturbance: 'unreplicated', api: 'Produce', when: 'before' };
  expect(diagnoseLoss(moment, { producers: [{ acks: 1, isIdempotent: false }] })).toBe('weak-acks');
});

test('diagnoseCause blames duplicates on missing idempotence after a lost response, and on non-atomic writes after a kill', () => {
  const producers = [{ acks: -1, isIdempotent: false }];
  expect(diagnoseDuplicates({ disturbance: 'drop', api: 'Produce', when: 'after' }, { producers })).toBe(
    'not-idempotent',
  );
  expect(diagnoseDuplicates(killed, { producers })).toBe('two-writes');
});

test('buildFindings reports a program that commits offsets before writing its output, even if no record was lost', () => {
  expect(buildFindings([], traits, true)).toMatchObject([{ cause: 'commits-first', moments: [] }]);
  expect(buildFindings([], traits, false)).toEqual([]);
});

test.each<[Partial<TestedProgramTraits>, string]>([
  [{}, 'producer.flush()'],
  [{ hasExternalSink: true }, 'database transaction'],
  [{ usesShareGroup: true }, 'acknowledge()'],
  [{ hints: ['apache-kafka-java', ':: Spring Boot ::'] }, 'kafkaTemplate'],
  [{ hints: ['aiokafka', 'faststream-0.6'] }, 'AckPolicy'],
  [{ hints: ['confluent-kafka-go'] }, 'enable.auto.offset.store'],
])('given a program with %j, the advice against committing too early mentions %s', (change, text) => {
  const { advice } = explainProgramFailure('commits-first', {
    when: null,
    traits: { ...traits, ...change },
    lastWords: null,
  });
  expect(advice).toContain(text);
});

test('does not mistake confluent-kafka-python for kafka-python', () => {
  const context = { when: null, traits: { ...traits, hints: ['confluent-kafka-python'] }, lastWords: null };
  expect(explainProgramFailure('weak-acks', context).advice).toContain('acks=all');
});

test('explains the loss of a program that keeps its own positions by where it resumed', () => {
  const resumeAt = (offset: number, isAtLogEnd = false) => ({
    resumption: { offsets: new Map([['orders-0', offset]]), isAtLogEnd },
  });
  expect(diagnoseLoss(killed, resumeAt(6))).toBe('saves-position-first');
  expect(diagnoseLoss(killed, resumeAt(6, true))).toBe('starts-at-end');
  expect(diagnoseLoss(killed, resumeAt(5))).toBe('unknown-loss');
});

test.each<[Partial<TestedProgramTraits>, string]>([
  [{ hints: ['apache-kafka-java', 'billing-enumerator-admin-client'], keepsOwnPositions: true }, 'AT_LEAST_ONCE'],
  [{ hints: ['apache-kafka-java', 'app-StreamThread-1-consumer'] }, 'only after the write is acknowledged'],
  [{ keepsOwnPositions: true }, 'Before saving a position'],
  [{ hints: ['faststream-0.7'], hasExternalSink: true }, 'ack_policy'],
])('the advice for a program with %j fits its framework: %s', (change, text) => {
  const context = { when: null, traits: { ...traits, ...change }, lastWords: null };
  expect(explainProgramFailure('commits-first', context).advice).toContain(text);
});

test('does not claim that a program without commits committed a record', () => {
  const context = { when: 'a fault', traits: { ...traits, keepsOwnPositions: true }, lastWords: null };
  expect(Object.values(explainProgramFailure('goes-on-after-errors', context)).join()).not.toContain('commit');
});

test('blames a stall on an open transaction only if one was observed', () => {
  const stall = { moment: killed, stoodStill: true, lost: [] };
  const transactional = { ...evidence, commits: [buildObservedCommit(1, 1, { isTransactional: true })] };
  expect(diagnoseCause({ ...stall, hasOpenTransaction: true }, transactional)).toBe('open-transaction');
  expect(diagnoseCause(stall, transactional)).toBe('stands-still');
});

test.each(['kafkajs', 'platformatic-kafka', 'segmentio', 'unknown'])('does not advise idempotence for %s', (hint) => {
  const context = { when: null, traits: { ...traits, hints: [hint] }, lastWords: null };
  expect(explainProgramFailure('not-idempotent', context).advice).toMatch(/^Make a repeated result harmless/);
});

import { expect, test } from 'vitest';
import type { BrokerLossImpact } from './blast-radius.ts';
import { describeBrokerLossImpact } from './blast-sentences.ts';

const count = (shown: number, hidden = 0) => ({ shown, hidden });
const noImpact: BrokerLossImpact = {
  moved: count(0),
  leaderless: count(0),
  mayBeLeaderless: count(0),
  writesRefused: count(0),
  groupsStopped: count(0),
  shrunk: count(0),
  uncommitted: 0,
  groups: count(0),
  isController: false,
  losesMajority: false,
};

test('describes a broker loss with the most severe effect first, and omits effects with a count of zero', () => {
  expect(describeBrokerLossImpact(noImpact)).toEqual(['No effect on your topics or clients.']);
  expect(
    describeBrokerLossImpact({ ...noImpact, moved: count(1200), leaderless: count(1), isController: true }),
  ).toEqual([
    'This is the active controller, so another one is elected.',
    '1 partition without a leader: no other replica is in sync.',
    '1,200 partitions get a new leader.',
  ]);
});

test('uses the singular for counts of one', () => {
  expect(describeBrokerLossImpact({ ...noImpact, moved: count(1, 1), uncommitted: 1, groups: count(1) })).toEqual([
    '1 partition gets a new leader.',
    '1 hidden partition gets a new leader.',
    '1 record not replicated yet: those written with acks=1 could be lost.',
    '1 group needs a new coordinator.',
  ]);
});

test('does not predict new leaders when the quorum would lose its majority', () => {
  const impactLines = describeBrokerLossImpact({
    ...noImpact,
    leaderless: count(3),
    isController: true,
    losesMajority: true,
  });
  expect(impactLines[0]).toContain('lose its majority');
  expect(impactLines.join(' ')).not.toContain('another');
});

test('names the hidden partitions and groups that would stop working', () => {
  const impact = { ...noImpact, leaderless: count(0, 1), writesRefused: count(3, 50), groupsStopped: count(1, 1) };
  expect(describeBrokerLossImpact(impact)).toEqual([
    '1 hidden partition without a leader: no other replica is in sync.',
    '3 partitions and 50 hidden ones on which writes with acks=all fail.',
    '1 group and 1 hidden one stop.',
  ]);
});

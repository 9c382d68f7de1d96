import { expect, test } from 'vitest';
import type { ClientResult, Episode } from '../../contract/episode-views.ts';
import { atLeast, between, exactly, none, type Interval } from '../../core/interval.ts';
import type { LiveClaim } from '../claims/claim-words.ts';
import { describeClaims } from '../episodes/episode-result.ts';
import { buildFailureCard } from './failure-card.ts';
import { buildMethodTable } from './method-table.ts';

const episode: Episode = {
  startMs: 0,
  endMs: 20_000,
  failures: [{ kind: 'killed', brokerId: 1, atMs: 0, repairedAtMs: 10_000, isStartObserved: true }],
  quorumLosses: [],
  outages: [],
  offlineMs: 0,
  elections: [],
  uncleanElections: 0,
  truncatedRecords: 0,
  isrShrinks: 0,
  isrRecoveryMs: null,
  clients: [],
};

type Wait = readonly [role: 'producer' | 'group', name: string, bounds: Interval, cause?: 'heldRequest'];

const measureOf = (role: Wait[0]) => (role === 'group' ? 'readsWaitedMs' : 'writesWaitedMs');

function buildCard(...waits: readonly Wait[]) {
  const claims: LiveClaim[] = [
    { subject: { kind: 'producers' }, measure: 'lost', bounds: none, coverage: 'complete', cause: null },
    ...waits.map(([kind, name, bounds, cause]): LiveClaim => ({
      subject: { kind, name },
      measure: measureOf(kind),
      bounds,
      coverage: bounds.most === null ? 'startedDuringFailure' : 'complete',
      cause: { kind: cause ?? 'unusableLeader' },
    })),
  ];
  const counts = { failed: 0, rejected: none, retried: 0, lost: none, duplicated: none };
  const clients = waits.map(([role, name, bounds]): ClientResult => ({
    name,
    role,
    pauseMs: bounds,
    ...(role === 'producer' && { waitBasis: 'timestamps' }),
    ...counts,
  }));
  const flags = { caveat: '', hasLoss: false, mayHaveLoss: false, isFinal: true };
  return buildFailureCard({ ...describeClaims(episode, claims, clients), ...flags, startWallMs: 0, claims, clients });
}

test('the headline names the longest wait, whatever its cause', () => {
  const card = buildCard(['producer', 'web', exactly(318), 'heldRequest'], ['producer', 'pay', exactly(575)]);
  expect(card).toMatchObject({ headline: 'No acknowledged record was lost. pay paused for 575 ms.', tone: 'ok' });
});

test('a short pause of a producer does not hide a stalled group', () => {
  const card = buildCard(['producer', 'pay', exactly(400), 'heldRequest'], ['group', 'ledger', exactly(6600)]);
  expect(card.tone).toBe('degraded');
  expect(card.headline).toContain('ledger');
  expect(card.headline).toContain('6.6 s');
});

test('a longest wait that is only a lower bound is stated with its reason', () => {
  const card = buildCard(['producer', 'pay', atLeast(2800)]);
  expect(card.tone).toBe('muted');
  expect(card.remarks?.[0]?.sentence).toMatch(/^pay may have waited much longer\. A producer that started during/);
});

test('the table of methods has the rows of a service together, and no empty column', () => {
  const card = buildCard(
    ['producer', 'pay', between(3000, 3400)],
    ['producer', 'web', exactly(500)],
    ['group', 'pay', exactly(900)],
  );
  expect(card.method).toEqual({
    columns: ['Service', 'Waited', 'Evidence'],
    rows: [
      ['pay (writes)', '3.0 s to 3.4 s', 'Timestamps of its records'],
      ['pay (reads)', '900 ms', 'Fetch responses'],
      ['web (writes)', '500 ms', 'Timestamps of its records'],
    ],
  });
});

test('the table of methods omits a gap that is shorter than the wait, and has the time without a leader', () => {
  const gap = { topic: 'payments', partition: 2, durationMs: 2300 };
  const clients = [
    { role: 'producer', name: 'pay', pauseMs: exactly(8000), waitBasis: 'timestamps', gap },
    { role: 'producer', name: 'jobs', pauseMs: between(763, 8600), waitBasis: 'requests' },
  ] as unknown as ClientResult[];
  const subject = { kind: 'producer', name: 'jobs' } as const;
  const claim: LiveClaim = {
    subject,
    measure: 'leaderUnusableMs',
    bounds: exactly(7900),
    coverage: 'complete',
    cause: null,
  };
  expect(buildMethodTable(clients, [claim])?.rows).toEqual([
    ['pay (writes)', '8.0 s', 'Timestamps of its records', ''],
    ['jobs (writes)', '763 ms to 8.6 s', 'Failed or held requests', '7.9 s'],
  ]);
});

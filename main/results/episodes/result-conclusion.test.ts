import { expect, test } from 'vitest';
import type { ClientResult, Episode } from '../../contract/episode-views.ts';
import { between, none, unknown, type Interval } from '../../core/interval.ts';
import type { LiveClaim } from '../claims/claim-words.ts';
import { writeConclusion } from './result-conclusion.ts';
import { rankClaims } from './result-headline.ts';

const pause = (name: string, bounds: Interval): LiveClaim => ({
  subject: { kind: 'producer', name },
  measure: 'writesWaitedMs',
  bounds,
  coverage: bounds.most === null ? 'sharedIdentity' : 'complete',
  cause: null,
});

test.each([
  [between(1430, 2693), ' Other producers may have waited longer.'],
  [unknown, ' Other producers may have waited longer.'],
  [between(300, 1200), ''],
])('an upper bound in the headline is qualified only if another pause (%o) may exceed it', (bounds, warning) => {
  const episode = { endMs: 1, outages: [], elections: [], failures: [] } as unknown as Episode;
  const lost: LiveClaim = { ...pause('', none), subject: { kind: 'producers' }, measure: 'lost' };
  const claims = [pause('pay', between(831, 1700)), pause('web', bounds)];
  const { headline } = writeConclusion({ episode, claims, ranked: claims, lost, clients: [], failure: 'it failed' });
  expect(headline).toBe(`No acknowledged record was lost. pay paused for ≤ 1.7 s.${warning}`);
});

test('the headline names the longest wait that a row states, even if its lower bound is smaller', () => {
  const episode = { endMs: 1, outages: [], elections: [], failures: [] } as unknown as Episode;
  const claims = [
    pause('pay', between(7700, 7700)),
    pause('web', between(7400, 8400)),
    pause('ad', between(900, 9000)),
  ];
  expect(rankClaims(claims, episode)).toEqual([claims[1], claims[0], claims[2]]);
});

test('a client that still writes to other partitions is not reported as unseen', () => {
  const episode = { endMs: null, outages: [], elections: [], failures: [] } as unknown as Episode;
  const lost: LiveClaim = { ...pause('', none), subject: { kind: 'producers' }, measure: 'lost' };
  const claims = [pause('pay', between(5000, 6000))];
  const periods = [
    { kind: 'noLeader', fromMs: 0, toMs: 939 },
    { kind: 'notBack', fromMs: 939, toMs: null },
  ];
  const clients = [{ role: 'producer', name: 'pay', periods } as unknown as ClientResult];
  const { cause } = writeConclusion({ episode, claims, ranked: claims, lost, clients, failure: 'it failed' });
  expect(cause).toBe('The failover took 939 ms, but pay has not yet returned to every partition that moved.');
});

test.each([
  [[1, -1], 'The controller moved the partitions of broker 1 once its session had expired.'],
  [[-1], 'Broker 1 was killed.'],
])('the cause names only real brokers if the previous leaders are %j', (previousLeaders, expected) => {
  const elections = [
    { of: 'orders-0', previousLeader: 1, leader: 2, metadataMs: 0, trigger: 'other' },
    ...previousLeaders.map((previousLeader) => ({
      of: 'audit-0',
      previousLeader,
      leader: 2,
      metadataMs: 0,
      trigger: 'sessionTimeout',
    })),
  ];
  const episode = { endMs: 1, outages: [], elections, failures: [] } as unknown as Episode;
  const lost: LiveClaim = { ...pause('', none), subject: { kind: 'producers' }, measure: 'lost' };
  const facts = { episode, claims: [], ranked: [], lost, clients: [], failure: 'broker 1 was killed' };
  expect(writeConclusion(facts).cause).toBe(expected);
});

test.each([
  ['another topic', { gap: { topic: 'orders' } }, 9000],
  ['a partition that is still offline', {}, null],
])('a pause that has ended is not blamed on %s', (_, row, toMs) => {
  const waits = [{ reason: 'noInSyncReplica', fromMs: 0, toMs }];
  const outages = [{ partition: 'leftover-0', fromMs: 0, toMs, waits }];
  const episode = { endMs: null, outages, elections: [], failures: [] } as unknown as Episode;
  const lost: LiveClaim = { ...pause('', none), subject: { kind: 'producers' }, measure: 'lost' };
  const claims = [pause('pay', between(1700, 1800))];
  const clients = [{ role: 'producer', name: 'pay', ...row } as unknown as ClientResult];
  const failure = 'broker 1 lost power';
  expect(writeConclusion({ episode, claims, ranked: claims, lost, clients, failure }).cause).toBe(
    'Broker 1 lost power.',
  );
});

test('a failover has the length of the outage, however little of it a client waited', () => {
  const outages = [{ partition: 'payments-0', fromMs: 1000, toMs: 1764, waits: [] }];
  const episode = { startMs: 1000, endMs: null, outages, elections: [], failures: [] } as unknown as Episode;
  const lost: LiveClaim = { ...pause('', none), subject: { kind: 'producers' }, measure: 'lost' };
  const claims = [pause('pay', between(5000, 6000))];
  const periods = [
    { kind: 'noLeader', fromMs: 117, toMs: 759 },
    { kind: 'noLeader', fromMs: 759, toMs: 764, mayBeIdle: true },
    { kind: 'notBack', fromMs: 764, toMs: null },
  ];
  const clients = [{ role: 'producer', name: 'pay', periods } as unknown as ClientResult];
  const { cause } = writeConclusion({ episode, claims, ranked: claims, lost, clients, failure: 'it failed' });
  expect(cause).toMatch(/^The failover took 764 ms, /);
});

test('a possible loss may be failed sends, and the warning names its producer', () => {
  const episode = { endMs: 1, outages: [], elections: [], failures: [] } as unknown as Episode;
  const own: LiveClaim = { ...pause('tracker', between(0, 11)), measure: 'lost' };
  const lost: LiveClaim = { ...own, subject: { kind: 'producers' } };
  const failed = ['web', 'tracker'].map((name): LiveClaim => ({
    ...pause(name, unknown),
    measure: 'failed',
    coverage: 'noResponse',
  }));
  const facts = { episode, claims: [own, ...failed], ranked: [], lost, clients: [], failure: 'it failed' };
  const { headline, cause } = writeConclusion(facts);
  expect(headline).toBe('Producers may have lost up to 11 acknowledged records, or given up on them.');
  expect(cause).toContain('tracker and 1 other producer may have given up on some sends while they waited.');
});

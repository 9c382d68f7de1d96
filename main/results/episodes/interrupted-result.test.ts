import { expect, test } from 'vitest';
import type { Episode } from '../../contract/episode-views.ts';
import { atLeast, exactly, none, unknown, upTo, type Interval } from '../../core/interval.ts';
import type { LiveClaim } from '../claims/claim-words.ts';
import { describeClaims } from './episode-result.ts';
import { describeInterruptedResult, interrupt } from './interrupted-result.ts';

const episode: Episode = {
  startMs: 0,
  endMs: null,
  failures: [{ kind: 'killed', brokerId: 1, atMs: 0, repairedAtMs: null, isStartObserved: true }],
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
const total = (measure: 'lost' | 'duplicated', bounds: Interval): LiveClaim => ({
  subject: { kind: 'producers' },
  measure,
  bounds,
  coverage: 'complete',
  cause: null,
});
const ongoing = (subject: LiveClaim['subject'], measure: LiveClaim['measure'], bounds: Interval): LiveClaim[] => [
  total('lost', none),
  { subject, measure, bounds, coverage: 'inProgress', cause: null },
];
const pay = { kind: 'producer', name: 'pay' } as const;
const partitions = { kind: 'partitions', count: 2, topics: ['orders'], topicCount: 1, areUsed: true } as const;

test.each<[string, LiveClaim[]]>([
  ['Losses are unknown.', [total('lost', none)]],
  ['Losses are unknown.', [total('lost', upTo(5))]],
  ['Producers lost at least 48 acknowledged records.', [total('lost', exactly(48))]],
  ['Producers wrote at least 2 duplicates.', [total('lost', none), total('duplicated', exactly(2))]],
  ['pay was still paused at the stop.', ongoing(pay, 'writesWaitedMs', atLeast(2000))],
  ['pay exited and did not return.', ongoing({ kind: 'service', name: 'pay' }, 'exits', atLeast(1))],
  [
    'Group “audit” left records unread for ≥ 2.0 s.',
    ongoing({ kind: 'group', name: 'audit' }, 'readsWaitedMs', atLeast(2000)),
  ],
  ['2 partitions of orders were offline at the stop.', ongoing(partitions, 'offlineMs', unknown)],
  ['The quorum was still lost at the stop.', ongoing({ kind: 'quorum' }, 'offlineMs', unknown)],
])('an interrupted result states "%s", and nothing as continuing', (sentence, claims) => {
  const words = describeClaims(episode, claims, []);
  const sentences = ['Broker 1 was killed.', ...words.sentences];
  const facts = { startWallMs: 1, claims, clients: [], caveat: '', hasLoss: false, mayHaveLoss: false, isFinal: false };
  const result = interrupt({ ...words, ...facts, sentences }, episode);
  expect(result.headline).toContain(sentence);
  expect(result.sentences[0]).toBe('Broker 1 was killed.');
  expect(JSON.stringify(result)).not.toMatch(
    /so far|No acknowledged|has been|has not|is still|is lost|are offline|inProgress/,
  );
});

test('the next launch mentions a recent result that was interrupted, and no other', () => {
  const claims = [total('lost', exactly(48))];
  const flags = { caveat: '', hasLoss: true, mayHaveLoss: false, isFinal: true };
  const final = { ...describeClaims(episode, claims, []), ...flags, startWallMs: 0, claims, clients: [] };
  const earlierResults = [interrupt(final, episode)];
  expect(describeInterruptedResult({ earlierResults, wallMs: 60_000 })).toBe(
    'The previous launch ended during a failure. Producers lost at least 48 acknowledged records after broker 1 was killed.',
  );
  expect(describeInterruptedResult({ earlierResults, wallMs: 3_600_000 })).toBe('');
  expect(describeInterruptedResult({ earlierResults: [final], wallMs: 60_000 })).toBe('');
});

test('a result that only followed a service keeps its exact counts at a stop', () => {
  const claims = [
    total('lost', exactly(48)),
    ...ongoing({ kind: 'service', name: 'pay' }, 'exits', atLeast(1)).slice(1),
  ];
  const facts = { startWallMs: 1, claims, clients: [], caveat: '', hasLoss: true, mayHaveLoss: false, isFinal: false };
  const { headline } = interrupt({ ...describeClaims(episode, claims, []), ...facts, isCounted: true }, episode);
  expect(headline).toBe('Producers lost 48 acknowledged records. pay exited and did not return.');
});

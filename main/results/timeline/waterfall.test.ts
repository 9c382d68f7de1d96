import { expect, it } from 'vitest';
import type { ClientTimelineEvent, ElectionRecord } from '../../contract/drill-views.ts';
import { findOutageAt, reconstructOutages, splitOutageIntoPhases } from './waterfall.ts';

const mark = (
  atMs: number,
  kind: ClientTimelineEvent['kind'],
  text = kind as string,
  count = 1,
): ClientTimelineEvent => ({
  atMs,
  client: 'checkout',
  kind,
  text,
  count,
  untilMs: atMs,
  partition: 'orders-0',
});
const election = (changes: Partial<ElectionRecord> = {}): ElectionRecord => ({
  of: 'orders-0',
  epoch: 3,
  leader: 2,
  previousLeader: 1,
  isUnclean: false,
  faultAtMs: 1000,
  decidedAtMs: 1900,
  detectionMs: 880,
  voteMs: null,
  metadataMs: 5,
  discoveryMs: 60,
  totalMs: 1000,
  ...changes,
});

it("reconstructOutages measures an outage up to the next acknowledgement and links it to the partition's election", () => {
  const marks = [
    mark(1050, 'error', 'NETWORK_EXCEPTION from orders-0', 4),
    mark(1100, 'refresh', 'still broker 1', 7),
    mark(1950, 'leader', 'broker 2 leads'),
    mark(2000, 'recovered'),
    // A timeline mark of the kind `note` does not start an outage.
    { ...mark(2500, 'note'), partition: 'orders-1' },
  ];
  const [outage, ...others] = reconstructOutages(marks, [election({ of: 'orders-1' }), election()]);
  expect(others).toEqual([]);
  expect(outage).toMatchObject({
    errors: 4,
    refreshes: 8,
    leaderAtMs: 1950,
    recoveredAtMs: 2000,
    election: { epoch: 3 },
  });
  expect(outage === undefined ? [] : splitOutageIntoPhases(outage, 9000)).toEqual([
    { name: 'unnoticed', fromMs: 1000, toMs: 1050 },
    { name: 'deciding', fromMs: 1050, toMs: 1900 },
    { name: 'learning', fromMs: 1900, toMs: 1950 },
    { name: 'writing', fromMs: 1950, toMs: 2000 },
  ]);
});

it('NOT_ENOUGH_REPLICAS errors get a separate "refused" phase of the outage, with or without a leader change', () => {
  const refusal = {
    ...mark(2000, 'error', 'NOT_ENOUGH_REPLICAS for orders-0', 40),
    error: 'NOT_ENOUGH_REPLICAS',
    untilMs: 9000,
  };
  const [afterDeath] = reconstructOutages(
    [mark(1050, 'error'), mark(1950, 'leader'), refusal, mark(9100, 'recovered')],
    [election()],
  );
  expect(afterDeath === undefined ? [] : splitOutageIntoPhases(afterDeath, 9999)).toEqual([
    { name: 'unnoticed', fromMs: 1000, toMs: 1050 },
    { name: 'deciding', fromMs: 1050, toMs: 1900 },
    { name: 'learning', fromMs: 1900, toMs: 2000 },
    { name: 'refused', fromMs: 2000, toMs: 9000 },
    { name: 'writing', fromMs: 9000, toMs: 9100 },
  ]);
  // The leader is unchanged, so no time is spent on finding a new one.
  const [withoutElection] = reconstructOutages([mark(1500, 'error'), refusal], []);
  expect(withoutElection === undefined ? [] : splitOutageIntoPhases(withoutElection, 9000)).toEqual([
    { name: 'unanswered', fromMs: 1500, toMs: 2000 },
    { name: 'refused', fromMs: 2000, toMs: 9000 },
  ]);
});

it('NOT_ENOUGH_REPLICAS errors count as refusals even if the producer does not retry', () => {
  const refusal = {
    ...mark(2000, 'failed', 'gave up on orders-0: NOT_ENOUGH_REPLICAS'),
    error: 'NOT_ENOUGH_REPLICAS',
    untilMs: 9000,
  };
  expect(reconstructOutages([refusal], [])[0]?.refused).toMatchObject({ fromMs: 2000, toMs: 9000 });
});

it('an outage without an election or a recovery lasts until the end of the run', () => {
  const outages = reconstructOutages(
    [mark(500, 'error')],
    [election({ decidedAtMs: 90_000, faultAtMs: 89_000, of: 'orders-9' })],
  );
  expect(outages).toMatchObject([{ election: null, recoveredAtMs: null }]);
  expect(outages[0] === undefined ? [] : splitOutageIntoPhases(outages[0], 800)).toEqual([
    { name: 'writing', fromMs: 500, toMs: 800 },
  ]);
});

it('findOutageAt returns the outage that contains the given time', () => {
  const marks = [mark(100, 'error'), mark(200, 'recovered'), mark(400, 'error'), mark(600, 'recovered')];
  const outages = reconstructOutages(marks, []);
  expect([50, 150, 300, 500].map((atMs) => findOutageAt(outages, atMs)?.errorAtMs ?? null)).toEqual([
    null,
    100,
    null,
    400,
  ]);
});

it('an outage is not linked to an election from which the client had already recovered', () => {
  const failover = [mark(1050, 'error'), mark(1950, 'leader'), mark(2000, 'recovered')];
  const refusal = [mark(30_000, 'error', 'NOT_ENOUGH_REPLICAS for orders-0'), mark(31_000, 'recovered')];
  const outages = reconstructOutages([...failover, ...refusal, mark(40_000, 'error')], [election()]);
  expect(outages.map((outage) => outage.election?.epoch ?? null)).toEqual([3, null, null]);
  expect(outages.map((outage) => splitOutageIntoPhases(outage, 50_000)[0]?.fromMs)).toEqual([1000, 30_000, 40_000]);
});

it('an outage stays linked to an election if the earlier acknowledgement came from the old leader', () => {
  const oldLeader = [mark(1050, 'error'), mark(1910, 'recovered')];
  const newLeader = [mark(1920, 'error'), mark(1950, 'leader'), mark(2000, 'recovered')];
  expect(reconstructOutages([...oldLeader, ...newLeader], [election()])[1]?.election?.epoch).toBe(3);
});

it("one client's recovery does not unlink another client's outage from the election", () => {
  const marks = [mark(1050, 'error'), mark(2000, 'recovered'), { ...mark(2500, 'error'), client: 'audit' }];
  expect(reconstructOutages(marks, [election()]).map((outage) => outage.election?.epoch)).toEqual([3, 3]);
});

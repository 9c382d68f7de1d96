import { expect, test } from 'vitest';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { formatDrillRunLog } from '../../../main/drills/report/verdict-text.ts';
import { findLongestElectionOutage } from '../../../main/results/timeline/election-phases.ts';
import { describeJournalEvent, eventStyleOf } from '../../../main/results/timeline/journal-sentences.ts';
import { buildDrillCharts } from '../../../main/results/timeline/run-charts.ts';
import { ReplayStageBuilder } from '../../../renderer/features/stage/replay/replay-stage.ts';
import { checkSeed } from './witnesses/check-seed.ts';
import { generateSimulatedDrill } from './generate-drill.ts';
import { library } from './library/library.ts';
import { simulateBundledDrill } from './shared-runs.ts';
import { runWitnessedDrill } from './witnessed-drill.ts';

async function simulate(body: string) {
  const run = await simulateDrill({ plan: planDrill(`name: case\ntitle: Case${body}`, 'case.yaml'), seed: 1 });
  const { verdict, samples } = run;
  if (verdict?.failure !== null) throw new Error(verdict?.summary);
  const charts = buildDrillCharts({ samples, gaps: verdict.gaps });
  const labelsOf = (kind: string) => charts.find((each) => each.kind === kind)?.bands.map(({ label }) => label);
  return { run, verdict, labelsOf };
}

// In seed 7001, a resumed leader acknowledges offsets that its successor has used, and retention then deletes them.
// In 7013, a batch expires in flight. In 7016, a long shutdown ends the quorum, and in 7024, a new leader fails too.
// In 81055, a refused batch waits for its backoff after an earlier one has been acknowledged.
// In 81177, a new leader reuses the offsets of lost records for records with acks=0, and retention then deletes them.
// In 82086, a retry reaches the new leader before the old one has answered all requests. In 82197, an idempotent
// producer repeats records in a new epoch, and retention deletes their first copies. In 77, retention deletes records that
// were out of order. In 7016 and 82086, two brokers are also fenced at once, for different reasons.
// In 200008, a new leader is cut off before it takes over. In 200108, a thaw restores the quorum while a voter starts.
// In 300227, an unclean election restores an older branch at offsets that retention has deleted from the newer one.
test.each([1, 2, 3, 4, 5, 6, 77, 7001, 7013, 7016, 7024, 81055, 81177, 82086, 82197, 200008, 200108, 300227])(
  'the witnesses confirm every statement of generated drill %i',
  async (seed) => {
    const statements: { isTrue: boolean; text: string }[] = [];
    await checkSeed(seed, (kind, isTrue, statement) => statements.push({ isTrue, text: `${kind}: ${statement}` }));
    expect(statements.filter(({ isTrue }) => !isTrue)).toEqual([]);
    expect(statements.length).toBeGreaterThan(10);
  },
);

test('the backoff after the ISR has recovered is not blamed on the minimum ISR', async () => {
  const { run, verdict } = await runWitnessedDrill(generateSimulatedDrill(81095), 81095);
  const recoveredMs = run.events.findLast(({ entry }) => entry.kind === 'partition.isrExpanded')?.atMs ?? NaN;
  const { toMs, waits = [] } = verdict.gaps.find(({ client }) => client === 'checkout') ?? expect.fail();
  expect(toMs - recoveredMs).toBeGreaterThan(800);
  expect(waits.findLast(({ reason }) => reason === 'refused')?.toMs).toBeLessThan(recoveredMs + 150);
  expect(findLongestElectionOutage(verdict)?.phases.map(({ setting }) => setting)).toContain('retry.backoff.ms');
});

const overtakenGroup = (preset: string): string => `
cluster: { brokers: 1, configs: { log.retention.check.interval.ms: 500, log.cleaner.backoff.ms: 500 } }
topics: { events: { configs: { segment.ms: 1000, retention.ms: 1000 } } }
producers: { shop: { topic: events, rate: 50, preset: ${preset} } }
groups: { sink: { topic: events } }
steps: [wait: { consumed: { by: sink, more: 20 } }, stopMember: sink, wait: 5s, addMember: sink, wait: 1s]`;

test('the records that retention deletes ahead of a group count as never processed', async () => {
  const { sent, consumed, skipped, lost } = (await simulate(overtakenGroup('durable'))).verdict.measures;
  expect(skipped).toBeGreaterThan(100);
  expect({ skipped, lost }).toEqual({ skipped: Number(sent) - Number(consumed), lost: 0 });
});

test('records sent with acks=0 are unverified, not lost, if retention may have deleted them', async () => {
  const { verdict } = await simulate(overtakenGroup('fire-and-forget'));
  expect(verdict.measures['lost.shop']).toBeNull();
  expect(verdict.summary).toMatch(/ losses unknown, .* \d+ unverified because their part/);
});

test('the expiry of an empty group’s offsets violates no guarantee', async () => {
  const { verdict } = await simulate(`
cluster: { brokers: 1, configs: { offsets.retention.minutes: 1, offsets.retention.check.interval.ms: 2000 } }
topics: { mail: {} }
producers: { shop: { topic: mail, rate: 50 } }
groups: { mailer: { topic: mail } }
steps: [wait: { consumed: { by: mailer, more: 50 } }, stopProducer: shop, wait: 1s, stopMember: mailer, wait: 64s, addMember: mailer, wait: 2s]`);
  expect(verdict.measures).toMatchObject({ deliveredAgain: verdict.measures['sent'], violations: 0 });
});

test('a broker that is elected without the latest records is not described as caught up', async () => {
  const { run } = await simulateBundledDrill(library.find('unclean-election-loses'));
  const election = run.verdict?.elections.find(({ isUnclean }) => isUnclean);
  const replay = new ReplayStageBuilder(run);
  const captions = replay.stops('payments').map((atMs) => replay.at(atMs, 'payments').caption.text);
  expect(captions).toContainEqual(expect.stringContaining('The election was unclean'));
  expect([...captions, formatDrillRunLog(run)].join('\n')).not.toContain(`Broker ${election?.leader} caught up`);
});

test('the restart of a partition’s only replica is not announced as a possible loss', async () => {
  const { run, verdict } = await simulate(`
cluster: { brokers: 1 }
topics: { orders: {} }
producers: { shop: { topic: orders, rate: 10 } }
steps: [wait: 500ms, kill: broker 1, start: broker 1, wait: { writesResume: shop }]`);
  expect(verdict.measures).toMatchObject({ lost: 0, uncleanElections: 1 });
  const elections = run.events.filter(({ entry }) => entry.kind === 'partition.leaderElected' && entry.unclean);
  expect(elections.map(({ entry }) => eventStyleOf(entry).label)).toEqual(['Leader returned']);
  expect([formatDrillRunLog(run), ...elections.map((each) => describeJournalEvent(each))].join()).not.toContain(
    'may be lost',
  );
});

test('the return of the last leader is not called unclean in a caption or in the figures', async () => {
  const { run } = await simulate(`
cluster: { brokers: 1 }
topics: { orders: {} }
steps: [wait: 500ms, kill: broker 1, start: broker 1, wait: 3s]`);
  const replay = new ReplayStageBuilder(run);
  const captions = replay.stops('orders').map((atMs) => replay.at(atMs, 'orders').caption.text);
  expect.soft(captions.join('\n')).not.toContain('unclean');
  expect(formatDrillRunLog(run)).toMatch(/election of orders-0: broker 1, epoch \d+, returned;/);
});

test('a leader that one step cuts off from the brokers and the clients does not wait for a repair', async () => {
  const { verdict } = await simulate(`
cluster: { controllers: 1 }
topics: { orders: {} }
producers: { shop: { topic: orders, rate: 10 } }
steps: [wait: 500ms, cutOff: { of: leader of orders-0, from: [brokers, clients] }, wait: { newLeader: orders-0 }]`);
  expect(verdict.episodes?.flatMap(({ outages }) => outages).map(({ waits }) => waits)).toEqual([[]]);
});

test('the wait for a frozen leader is attributed to request.timeout.ms, and only to its own partition', async () => {
  const { verdict, labelsOf } = await simulate(`
topics: { payments: { partitions: 3, rotateLeaders: true } }
producers: { checkout: { topic: payments, rate: 60, settings: { request.timeout.ms: 30000, delivery.timeout.ms: 60000 } } }
steps: [wait: 1s, { freeze: leader of payments-0, as: frozen }, wait: 5s, resume: frozen, wait: 1s]`);
  const phases = findLongestElectionOutage(verdict)?.phases.toSorted((one, other) => other.ms - one.ms);
  expect(phases?.[0]).toMatchObject({ name: 'Waiting for the old leader', setting: 'request.timeout.ms' });
  expect(phases?.find(({ setting }) => setting === 'retry.backoff.ms')?.ms ?? 0).toBeLessThan(200);
  expect(labelsOf('writes')).toEqual([
    expect.stringMatching(/^writes paused [45]\.\d s on 1 partition, up to .* on 2 more$/),
  ]);
});

test('writes that are acknowledged late but steadily are slow, even for less than two seconds', async () => {
  const { labelsOf } = await simulate(`
topics: { payments: {} }
producers: { checkout: { topic: payments, rate: 10 } }
steps: [wait: 1s, delay: { of: leader of payments-0, from: clients, direction: out, by: 300ms }, wait: 1500ms]`);
  expect(labelsOf('writes')).toEqual([expect.stringMatching(/^writes slow /)]);
});

test('a group that is busy with a hot partition has lag, but its reads are not stalled', async () => {
  const { verdict, labelsOf } = await simulate(`
cluster: { brokers: 1 }
topics: { payments: { partitions: 3 } }
producers: { checkout: { topic: payments, rate: 120, keys: { count: 50, hot: [{ key: shop, share: 0.85 }] } } }
groups: { billing: { topic: payments, workPerRecord: 15ms } }
steps: [wait: { consumed: { by: billing, more: 1 } }, wait: 6s]`);
  expect(verdict.measures['maxLag']).toBeGreaterThan(200);
  expect([verdict.measures['readsUnavailableMs'], labelsOf('reads')]).toEqual([0, []]);
});

test('a group resets its position at the new leader when retention has overtaken it during a failover', async () => {
  const { verdict } = await simulate(`
cluster: { configs: { offsets.topic.num.partitions: 1, log.retention.check.interval.ms: 500, log.cleaner.backoff.ms: 500 } }
topics: { events: { configs: { segment.ms: 1000, retention.ms: 500 } } }
producers: { shop: { topic: events, rate: 25, settings: { request.timeout.ms: 500 } } }
groups: { sink: { topic: events, sessionTimeout: 15s } }
steps:
  - wait: { consumed: { by: sink, more: 20 } }
  - freeze: leader of events-0
  - wait: { consumed: { by: sink, more: 30 }, within: 20s }`);
  expect(verdict.measures['skipped']).toBeGreaterThan(0);
});

test('a power loss is not blamed on an earlier failure, and the records at reused offsets are not read again', async () => {
  const { verdict } = await simulate(`
topics: { pay: { partitions: 1 } }
producers: { shop: { topic: pay, rate: 40 } }
groups: { bill: { topic: pay } }
steps:
  - wait: 1s
  - failRequests: { of: leader of pay-0, api: Produce, code: NOT_ENOUGH_REPLICAS, count: 2 }
  - wait: 2s
  - powerOff: [broker 1, broker 2, broker 3]
  - start: [broker 1, broker 2, broker 3]
  - wait: { writesResume: shop }
  - wait: 2s`);
  expect(verdict.measures['lost']).toBeGreaterThan(100);
  expect(verdict.episodes?.[0]?.clients.flatMap(({ lost }) => lost?.count ?? [])).toEqual([]);
  expect(verdict.measures['deliveredAgain']).toBe(0);
});

import { expect, test } from 'vitest';
import { planDrill } from '../../../../main/drills/planning/plan-drill.ts';
import { simulateDrill } from '../../../../main/host/simulation/simulate-drill.ts';
import { buildDrillCard } from '../../../../main/results/words/drill-card.ts';
import { buildDrillResultHeadline } from '../../../../main/results/words/verdict-headline.ts';
import { simulateCasualDrill } from './casual-run.ts';
import { checkCauses, listCauseStatements } from './witnesses/check-causes.ts';

// In seed 134, the first failure moves a partition's leadership to the broker that fails next.
// In seed 4186, a healthy follower backs off after a change of leader. The other seeds once had a wrong cause.
// The release runs more of them, in causes.sweep.ts.
test.each([12, 63, 134, 1089, 1108, 1134, 3082, 3239, 4186, 170062, 170157, 170192])(
  'the causes of casual drill %i survive their control runs',
  async (seed) => {
    const statements: { isTrue: boolean; kind: string; text: string }[] = [];
    await checkCauses(seed, (kind, isTrue, text) => statements.push({ isTrue, kind, text }));
    expect(statements.filter(({ isTrue }) => !isTrue)).toEqual([]);
    expect(statements.map(({ kind }) => kind)).toContain('harm with a cause');
  },
);

test('a pause at the end of the steps is not blamed on an earlier failure that it did not depend on', async () => {
  const statements: { isTrue: boolean; text: string }[] = [];
  await checkCauses(70163, (_kind, isTrue, text) => statements.push({ isTrue, text }));
  expect(statements.filter(({ isTrue }) => !isTrue)).toEqual([]);
  expect(statements.map(({ text }) => text)).toContain(
    'Producer “shop” was paused for 420 ms, until the clean-up. The run does not link this to a step.',
  );
});

const listStatements = async (seed: number): Promise<readonly string[]> =>
  listCauseStatements(await simulateCasualDrill(seed)).map(({ text }) => text);

test('a pause without an observed mechanism names no step', async () => {
  expect(await listStatements(80144)).toContainEqual(
    expect.stringContaining('was unable to write to orders-0 for 948 ms. The run shows no cause for this.'),
  );
});

test('a rebalance that cannot finish does not split a commit pause', async () => {
  expect(await listStatements(70032)).toContainEqual(expect.stringContaining('unable to commit offsets for 37.9 s'));
});

async function simulate(body: string) {
  const { verdict } = await simulateDrill({ plan: planDrill(`name: case\ntitle: Case${body}`, 'case.yaml'), seed: 1 });
  if (verdict?.failure !== null) throw new Error(verdict?.summary);
  const { sentence, cause, others } = buildDrillResultHeadline(verdict);
  const lines = others.map((each) => `${each.sentence} ${each.cause ?? ''}`.trim());
  return { verdict, sentence, cause, lines };
}

const belowMinimum = (clients: string): string => `
cluster: { controllers: 1, configs: { offsets.topic.num.partitions: 1 } }
topics: { orders: { replicas: [[1, 2, 3]], configs: { min.insync.replicas: 2 } } }
${clients}
steps: [wait: 2s, stop: broker 2, wait: 1s, kill: broker 3, wait: 8s, start: [broker 2, broker 3], wait: 3s]`;

test('writes that wait below the minimum ISR without being refused are not blamed on a follower', async () => {
  const { sentence, cause } = await simulate(
    belowMinimum('producers: { shop: { topic: orders, rate: 20, timeouts: preset } }'),
  );
  expect(sentence).toMatch(/was paused on orders-0 for 8\.\d s after broker 2 was shut down, then broker 3 was killed/);
  expect(cause).toMatch(
    /^The leader of orders-0 had fewer in-sync replicas than min.insync.replicas requires, [^.]*\.$/,
  );
});

test('reads that wait below the minimum ISR are not blamed on a follower', async () => {
  const { verdict } = await simulate(
    belowMinimum(
      'producers: { shop: { topic: orders, rate: 20, preset: leader-only } }\ngroups: { billing: { topic: orders } }',
    ),
  );
  expect(verdict.causes?.['readsUnavailableMs.billing']).toMatch(/^The leader of orders-0 had fewer in-sync replicas/);
});

test('a harmless fault just before a failure’s effect is not named as its cause', async () => {
  const { sentence } = await simulate(`
topics: { orders: { replicas: [[1, 2, 3]] } }
producers: { shop: { topic: orders, rate: 20 } }
steps: [wait: 1s, freeze: broker 1, clockSkew: { of: broker 2, by: 2s }, wait: 4s, resume: broker 1, heal: all, wait: 1s]`);
  expect(sentence).toMatch(/after broker 1 was frozen\.$/);
});

test('a group’s start-up stays in the measures, and the headline compares the rebalances that the steps caused', async () => {
  const { verdict, sentence, lines } = await simulate(`
cluster: { brokers: 1, profile: kafka, configs: { offsets.topic.num.partitions: 1 } }
topics: { orders: { partitions: 12 } }
producers: { shop: { topic: orders, rate: 50 } }
groups:
  eager: { topic: orders, members: 3 }
  modern: { topic: orders, members: 3, protocol: consumer }
steps: [wait: 14s, addMember: eager, addMember: modern, wait: 12s]`);
  const startUp = verdict.gaps.filter(({ client, toMs }) => client === 'modern' && toMs < 14_000);
  expect(verdict.measures['readsUnavailableMs.modern']).toBe(
    Math.max(...startUp.map(({ fromMs, toMs }) => toMs - fromMs)),
  );
  expect(sentence).toMatch(/^Group “modern” was paused on 3 partitions/);
  expect(lines).toContainEqual(expect.stringMatching(/^Group “modern” was paused .* while the group formed/));
  expect(lines).toContainEqual(
    expect.stringMatching(/revoked 12 of 12 partitions in group “eager” and 3 of 12 partitions in group “modern”/),
  );
  expect(lines).toContainEqual(
    expect.stringMatching(/^The longest pause of each group was .* for “modern” and none for “eager”/),
  );
});

test('records that a group skipped at its start are not blamed on a recreated topic', async () => {
  const { verdict, sentence } = await simulate(`
cluster: { brokers: 1 }
topics: { mail: {} }
producers: { shop: { topic: mail, rate: 50 } }
groups: { mailer: { topic: mail, offsetReset: latest } }
steps: [wait: 3s, recreateTopic: mail, wait: 3s]`);
  expect(verdict.causes?.['skipped.mailer']).toMatch(
    new RegExp(`^It began reading after ${verdict.measures['skipped']} records`),
  );
  expect(sentence).not.toContain('mailer');
});

test('the verdict states that a second process with the same transactional id fenced the first', async () => {
  const { verdict, lines } = await simulate(`
cluster: { brokers: 1 }
topics: { orders: {}, invoices: {} }
producers: { shop: { topic: orders, rate: 50 } }
copiers: { billing: { from: orders, to: invoices, mode: exactly-once } }
steps: [wait: { copied: { by: billing, more: 20 } }, startCopier: billing, wait: { copierFenced: billing }, wait: 1s]`);
  const sentence = 'A process of copier “billing” was fenced after another one started with the same transactional id.';
  expect(lines).toContain(sentence);
  expect(buildDrillCard(verdict).remarks?.map((each) => each.sentence)).toContain(sentence);
});

test('the verdict names expired offsets as the reason for reading everything again', async () => {
  const { cause, lines } = await simulate(`
cluster: { brokers: 1, configs: { offsets.retention.minutes: 1, offsets.retention.check.interval.ms: 2000 } }
topics: { mail: {} }
producers: { shop: { topic: mail, rate: 50 } }
groups: { mailer: { topic: mail } }
steps: [wait: 2s, stopProducer: shop, wait: 1s, stopMember: mailer, wait: 64s, addMember: mailer, wait: 2s]`);
  expect(cause).toBe(
    'Its committed offsets had expired, so it followed auto.offset.reset=earliest. The run does not link this to a step.',
  );
  expect(lines).toContainEqual(expect.stringContaining('expired, because it had no members for 1 min'));
});

test('the verdict states that a coordinator moved, although that did no harm', async () => {
  const { verdict, lines } = await simulate(`
cluster: { offsetsReplicas: [2, 3, 1] }
topics: { mail: { replicas: [[1, 3]] } }
producers: { shop: { topic: mail, rate: 20 } }
groups: { mailer: { topic: mail } }
steps: [wait: 2s, stop: coordinator of mailer, wait: 3s]`);
  expect(verdict.measures['rebalances']).toBe(0);
  expect(lines).toContain(
    'The coordinator of group “mailer” moved from broker 2 to broker 3, and the members kept their partitions without a rebalance.',
  );
});

test('the verdict counts the members without a partition, and explains the lag by the one that reads', async () => {
  const { cause, lines } = await simulate(`
cluster: { brokers: 1 }
topics: { requests: {} }
producers: { api: { topic: requests, rate: 100 } }
groups: { monitor: { topic: requests, workPerRecord: 20ms } }
steps: [wait: 2s, addMember: monitor, addMember: monitor, wait: 8s]`);
  expect(cause).toContain('1 member with a partition could process at most 50 records per second');
  expect(lines).toContainEqual(expect.stringContaining('2 of 3 members had no partition'));
});

test('a group that commits its old position after an unclean election, and then a lower one, violates no guarantee', async () => {
  const { verdict, lines } = await simulate(`
cluster: { controllers: 1 }
topics: { pay: { replicationFactor: 2, configs: { min.insync.replicas: 1, unclean.leader.election.enable: true } } }
producers: { app: { topic: pay, rate: 50, timeouts: preset } }
groups: { billing: { topic: pay } }
steps:
  - wait: 5s
  - { stop: follower of pay-0, as: stale }
  - wait: 5s
  - { kill: leader of pay-0, as: old }
  - start: stale
  - wait: 10s
  - start: old`);
  expect(verdict.measures['lost']).toBeGreaterThan(100);
  expect(verdict.violations).toEqual([]);
  expect(lines).toContainEqual(expect.stringMatching(/^Group “billing” had already read \d{3} of the lost records\.$/));
});

test('the brokers of a rolling restart are not described as down together', async () => {
  const { sentence } = await simulate(`
cluster: { linkDelay: 10ms }
topics: { pay: { partitions: 3, configs: { min.insync.replicas: 2 } } }
producers: { app: { topic: pay, preset: leader-only, timeouts: preset } }
steps: [wait: 3s, rollingRestart: {}, wait: 1s]`);
  expect(sentence).toMatch(/lost \d+ acknowledged records after brokers 1, 2 and 3 were shut down one at a time\.$/);
});

test('an outage of all brokers is explained by the missing replicas, and not by the quorum', async () => {
  const { verdict } = await simulate(`
topics: { orders: {} }
producers: { app: { topic: orders, rate: 20 } }
steps: [wait: 1s, stop: [broker 1, broker 2, broker 3], wait: 20s, start: [broker 1, broker 2, broker 3], wait: 2s]`);
  expect(verdict.causes?.['writesUnavailableMs.app']).toBe('All replicas of orders-0 were down.');
});

test('a request that times out fails with REQUEST_TIMED_OUT, as in Java', async () => {
  const { verdict } = await simulate(`
cluster: { brokers: 1 }
topics: { orders: {} }
producers: { app: { topic: orders, rate: 20, preset: no-retries } }
steps: [wait: 1s, cutClientsOff: broker 1, wait: 2s, heal: all, wait: 1s]`);
  expect(verdict.causes?.['failed.app']).toContain('REQUEST_TIMED_OUT');
});

test('the verdict states that the transaction of a crashed copier was aborted', async () => {
  const { lines } = await simulate(`
cluster: { brokers: 1 }
topics: { orders: {}, invoices: {} }
producers: { shop: { topic: orders, rate: 20 } }
copiers: { billing: { from: orders, to: invoices, mode: exactly-once } }
steps: [wait: { copied: { by: billing, more: 5 } }, crashCopier: billing, startCopier: billing, wait: 1s]`);
  expect(lines).toContainEqual(expect.stringMatching(/^1 transaction of copier “billing” was aborted\./));
});

test('an earlier poll timeout is not the cause of a later pause', async () => {
  const { verdict } = await simulate(`
cluster: { brokers: 1 }
topics: { mail: {} }
producers: { shop: { topic: mail, rate: 20 } }
groups: { mailer: { topic: mail, maxPollInterval: 1s } }
steps: [wait: 1s, hangMember: mailer, wait: 1500ms, restartClient: mailer, wait: 2s, stopMember: mailer, wait: 8s, addMember: mailer, wait: 2s]`);
  expect(verdict.causes?.['readsUnavailableMs.mailer']).toBe('No consumer was assigned mail-0.');
});

test.each([
  [2000, /^Group “billing” was paused on orders-0 for \d\.\d s/],
  [60_000, /^Group “billing” read \d{2} records again/],
])(
  'a long pause leads before repeated reads only if they are few, with commits every %i ms',
  async (interval, headline) => {
    const { sentence, verdict } = await simulate(`
cluster: { brokers: 1 }
topics: { orders: {} }
producers: { shop: { topic: orders, rate: 5 } }
groups: { billing: { topic: orders, settings: { auto.commit.interval.ms: ${interval} } } }
steps: [wait: 3500ms, crashMember: billing, addMember: billing, wait: 9s]`);
    expect(verdict.measures['deliveredAgain']).toBeGreaterThan(0);
    expect(sentence).toMatch(headline);
  },
);

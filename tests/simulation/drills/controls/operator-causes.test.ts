// The verdicts of drills with an operator's steps, and the facts that a verdict must not leave out.

import { expect, test } from 'vitest';
import { planDrill } from '../../../../main/drills/planning/plan-drill.ts';
import { briefVerdictText } from '../../../../main/drills/report/verdict-text.ts';
import { simulateDrill } from '../../../../main/host/simulation/simulate-drill.ts';
import { buildDrillCard } from '../../../../main/results/words/drill-card.ts';
import { buildDrillResultHeadline } from '../../../../main/results/words/verdict-headline.ts';
import { simulateCasualDrill } from './casual-run.ts';

async function simulate(body: string, seed = 1) {
  const { verdict } = await simulateDrill({ plan: planDrill(`name: case\ntitle: Case${body}`, 'case.yaml'), seed });
  if (verdict === null) throw new Error('the run has no verdict');
  return { verdict, ...buildDrillResultHeadline(verdict), text: briefVerdictText(verdict) };
}

const shop = (settings = '') => `
topics: { orders: { replicas: [[1, 2, 3]] } }
producers: { shop: { topic: orders, rate: 20, timeouts: preset, ${settings} } }`;

test('records that failed at a shutdown and at a preferred election are divided between them', async () => {
  const { verdict, sentence, cause } = await simulate(`${shop('preset: no-retries')}
steps: [wait: 1s, restart: broker 1, wait: 6s, electPreferred: orders-0, wait: 1s]`);
  expect(sentence).toBe(`Producer “shop” gave up on ${verdict.measures['failed']} records.`);
  expect(cause).toMatch(
    /^Of these, \d+ came after broker 1 was shut down, and \d+ after the preferred leader of orders-0 was elected\./,
  );
});

test('a loss at an election beside a slow link names both steps', async () => {
  const { sentence } = await simulate(`
cluster: { controllers: 1 }${shop('preset: leader-only')}
steps:
  - reassign: { of: orders-0, to: [broker 2, broker 3, broker 1] }
  - wait: 1s
  - delay: { of: broker 1, by: 100ms }
  - wait: 2s
  - electPreferred: orders-0
  - wait: 2s`);
  expect(sentence).toMatch(
    /lost \d+ acknowledged records after links of broker 1 were slowed down, then the preferred leader of orders-0 was elected\.$/,
  );
});

test.each([
  ['max.message.bytes: 70', 'max.message.bytes=70', 'MESSAGE_TOO_LARGE (they exceeded the topic’s max.message.bytes)'],
  [
    'cleanup.policy: compact',
    'cleanup.policy=compact',
    'INVALID_RECORD (they had no key, which a compacted topic requires)',
  ],
])('records that are refused after a change of %s get that step and a reason', async (setting, change, reason) => {
  const { sentence, cause, verdict } = await simulate(`${shop('keys: none')}
steps: [wait: 1s, config: { topic: orders, set: { ${setting} } }, wait: 1s]`);
  expect(sentence).toMatch(/^Producer “shop” gave up on \d+ records after /);
  expect(sentence).toContain(`after ${change} was set on orders.`);
  expect(buildDrillCard(verdict).headline).toBe(sentence);
  expect(cause).toBe(`The broker rejected them with ${reason}.`);
});

test('an injected error gets no reason that its name implies, and no config is blamed for it', async () => {
  const { sentence, cause } = await simulate(`${shop()}
steps:
  - config: { topic: orders, set: { max.message.bytes: 500000 } }
  - failRequests: { of: broker 1, api: Produce, code: MESSAGE_TOO_LARGE }
  - wait: 1s`);
  expect(sentence).not.toContain('max.message.bytes');
  expect(cause).toBe('The broker rejected them with MESSAGE_TOO_LARGE.');
});

test('a raised minimum ISR is blamed together with the failure that it needed', async () => {
  const { sentence } = await simulate(`${shop()}
steps: [wait: 1s, stop: broker 3, wait: 1s, config: { topic: orders, set: { min.insync.replicas: 3 } }, wait: 2s, start: broker 3, wait: 2s]`);
  expect(sentence).toMatch(/after broker 3 was shut down, then min.insync.replicas=3 was set on orders\.$/);
});

test.each([
  [
    'reassign: { of: orders, to: [broker 1, broker 2] }, wait: 1s, stop: broker 2, wait: 2s, start: broker 2, wait: 2s',
    'after orders was reassigned, then broker 2 was shut down.',
  ],
  [
    'stop: [broker 2, broker 3], wait: 2s, config: { topic: orders, set: { min.insync.replicas: 1 } }, wait: 2s',
    'The pause ended after min.insync.replicas=1 was set on orders.',
  ],
  [
    'stop: broker 4, reassign: { of: orders, to: [broker 1, broker 2, broker 4] }, wait: 2s',
    'The reassignment of orders-0 had not finished at the last step, when broker 4 was down.',
  ],
  ['stop: broker 1, wait: 1s, { electPreferred: orders-0, optional: true }', 'did not succeed'],
  [
    'reassign: { of: orders, to: [broker 1] }, wait: 1s, kill: broker 1, wait: 5s, start: broker 1, wait: 2s',
    'after orders was reassigned, then broker 1 was killed.',
  ],
  ['cutOff: [broker 3, broker 4], wait: 2s', 'Producer “shop” was paused on orders-0'],
])('the verdict of “%s” says “%s”', async (steps, sentence) => {
  const { text } = await simulate(
    `\ncluster: { brokers: 4, controllers: 1 }${shop()}\nsteps: [wait: 1s, ${steps}]`.replace(
      '{ replicas: [[1, 2, 3]] }',
      '{ replicas: [[1, 2, 3]], configs: { min.insync.replicas: 2 } }',
    ),
  );
  expect(text).toContain(sentence);
});

test.each([
  [
    'electUnclean: orders-0',
    /lost \d+ acknowledged records after .*, then an unclean election of orders-0 was forced\./,
  ],
  [
    'config: { topic: orders, set: { unclean.leader.election.enable: true } }',
    /Allowing unclean elections brought no leader/,
  ],
])('the verdict of an offline partition explains the step “%s”', async (step, sentence) => {
  const { text } = await simulate(`
cluster: { brokers: 2, controllers: 1 }
topics: { orders: { replicas: [[1, 2]], configs: { min.insync.replicas: 1 } } }
producers: { shop: { topic: orders, rate: 20 } }
steps: [wait: 1s, stop: broker 2, wait: 1s, kill: broker 1, start: broker 2, wait: 3s, ${step}, wait: 2s]`);
  expect(text).toMatch(sentence);
});

test('the steps of a joint cause are listed in their order', async () => {
  const { sentence } = await simulate(`
cluster: { brokers: 2, controllers: 1, configs: { unclean.leader.election.interval.ms: 500 } }
topics: { orders: { replicas: [[1, 2]], configs: { min.insync.replicas: 1 } } }
producers: { shop: { topic: orders, rate: 20 } }
steps:
  - wait: 1s
  - kill: broker 2
  - wait: 3s
  - config: { topic: orders, set: { unclean.leader.election.enable: true } }
  - kill: broker 1
  - start: broker 2
  - wait: 4s`);
  expect(sentence).toMatch(
    /after broker 2 was killed, then unclean.leader.election.enable=true was set on orders, then broker 1 was killed\.$/,
  );
});

test('the records that compaction removed are counted', async () => {
  const { text } = await simulate(`
cluster: { brokers: 1, configs: { log.cleaner.backoff.ms: 500 } }
topics: { orders: { configs: { cleanup.policy: compact, segment.ms: 500, min.cleanable.dirty.ratio: 0.01 } } }
producers: { shop: { topic: orders, rate: 20, keys: 2 } }
steps: [wait: 4s]`);
  expect(text).toMatch(/Compaction removed [1-9]\d+ records of orders/);
});

test('a quota is a cause only if the brokers throttled the producer', async () => {
  const withQuota = (bytesPerSecond: number, fault = '') =>
    simulate(`${shop()}\nsteps: [wait: 1s, quota: { of: shop, bytesPerSecond: ${bytesPerSecond} }, ${fault} wait: 5s]`);
  expect((await withQuota(300)).text).toMatch(/“shop” got a quota of 300 bytes\/s.*\nThe brokers throttled it/);
  expect((await withQuota(1_000_000, 'freeze: broker 3,')).text).not.toContain('quota');
});

test('a later failure does not hide the pause that a quota caused', async () => {
  const { verdict } = await simulate(`${shop()}
steps: [wait: 1s, quota: { of: shop, bytesPerSecond: 300 }, wait: 8s, quota: { of: shop, bytesPerSecond: null }, wait: 8s, stop: broker 3, wait: 1s]
expect: { writesUnavailableMs: { atMost: 2s } }`);
  expect(verdict.passed).toBe(false);
});

test('the records that a size limit refuses are not blamed on a quota', async () => {
  const { sentence } = await simulate(`${shop()}
steps: [quota: { of: shop, bytesPerSecond: 300 }, wait: 3s, config: { topic: orders, set: { max.message.bytes: 70 } }, wait: 2s]`);
  expect(sentence).toMatch(/gave up on \d+ records after max.message.bytes=70 was set on orders\.$/);
});

test('a harmless reassignment is named, and is no cause of a consumer’s crash', async () => {
  const move = 'reassign: { of: orders-0, to: [broker 1, broker 2] }';
  expect((await simulate(`${shop()}\nsteps: [wait: 1s, ${move}, wait: 1s]`)).cause).toBe(
    'During the run, orders-0 was reassigned.',
  );
  const { text } = await simulate(`${shop()}
groups: { billing: { topic: orders } }
steps: [wait: 2s, crashMember: billing, wait: 1s, ${move}, wait: 2s]`);
  expect(text).not.toMatch(/reassigned\b|leadership|working leader/);
});

test.each([1, 2, 3, 4, 5, 6])('leadership does not move in a cluster of one broker, with seed %i', async (seed) => {
  const { text } = await simulate(
    `
cluster: { brokers: 1 }
topics: { logs: {} }
producers: { shipper: { topic: logs, preset: fire-and-forget, timeouts: preset } }
steps: [wait: 5s, restart: leader of logs-0, wait: 2s]`,
    seed,
  );
  expect(text).toContain('after broker 1 was shut down');
  expect(text).not.toContain('moved');
});

const crashedCopier = (isolation: string) => `
cluster: { brokers: 1 }
topics: { orders: {}, invoices: {} }
producers: { shop: { topic: orders, rate: 50 }, manual: { topic: invoices, rate: 10 } }
copiers: { biller: { from: orders, to: invoices, mode: exactly-once, transactionTimeout: 6s } }
groups: { mailer: { topic: invoices, isolation: ${isolation} } }
steps: [wait: 2s, crashCopier: biller, wait: 14s]`;

test('a bystander’s long wait leads before the work that a crashed copier repeats', async () => {
  const { sentence, verdict } = await simulate(crashedCopier('read_committed'));
  expect(verdict.measures['workedAgain']).toBeGreaterThan(0);
  expect(verdict.measures['abortedRead.mailer']).toBe(0);
  expect(sentence).toMatch(/^Group “mailer” was paused on invoices-0/);
});

test('the aborted records that a group read are what it read beyond the committed ones', async () => {
  const { sentence, verdict } = await simulate(crashedCopier('read_uncommitted'));
  const { consumed, copies, 'acknowledged.manual': manual, abortedRead } = verdict.measures;
  expect(abortedRead).toBe(Number(consumed) - Number(copies) - Number(manual));
  expect(sentence).toMatch(/^Group “mailer” read [1-9]\d* records? of aborted transactions\.$/);
});

const losesZone = `
cluster: { brokers: 4, controllers: 1, racks: [a, b], offsetsReplicas: [1, 3, 2] }
topics: { orders: { replicas: [[1, 2, 3, 4]], configs: { min.insync.replicas: 2 } } }
producers: { shop: { topic: orders, rate: 20 } }
groups: { billing: { topic: orders } }
steps: [wait: 2s, powerOff: rack a, wait: 8s]`;

test('a harm from the default minimum ISR leads only if it fails an expectation', async () => {
  const { sentence, others, verdict } = await simulate(losesZone);
  expect(verdict.defaultHarms).toEqual(['commitsUnavailableMs.billing']);
  expect(sentence).toContain('was paused on orders-0');
  expect(others.map((each) => each.sentence)).toContainEqual(expect.stringContaining('unable to commit offsets'));
  const failed = await simulate(`${losesZone}\nexpect: { commitsUnavailableMs: { atMost: 2s } }`);
  expect(failed.sentence).toContain('unable to commit offsets');
});

test('the cause of skipped records begins with those that a step caused', async () => {
  const { cause } = await simulate(`
topics: { orders: { partitions: 2 } }
producers: { shop: { topic: orders } }
groups: { billing: { topic: orders, offsetReset: latest } }
steps: [wait: 2s, addPartitions: { of: orders, to: 4 }, wait: 12s]`);
  expect(cause).toMatch(/^It skipped \d+ of them after it had started\. It had no committed offset for the new/);
});

test('retention that was not due is stated, and retention that ran is not', async () => {
  const withCluster = (cluster: string) =>
    simulate(`
cluster: { brokers: 1, ${cluster} }
topics: { orders: { configs: { retention.ms: 1000, segment.ms: 500 } } }
producers: { shop: { topic: orders, rate: 20 } }
steps: [wait: 4s]`);
  expect((await withCluster('')).text).toContain(
    'Retention deleted nothing from orders. The brokers check it only every 5 min, so lower log.retention.check.interval.ms',
  );
  expect((await withCluster('configs: { log.retention.check.interval.ms: 500 }')).text).not.toContain(
    'Retention deleted nothing',
  );
});

const spareBroker = (steps: string) => `
cluster: { brokers: 4, controllers: 1 }${shop()}
steps: [wait: 1s, ${steps}, wait: 4s]`;

test('a broker that crashed without harming a client is stated', async () => {
  expect((await simulate(spareBroker('diskFull: broker 4'))).text).toContain('Broker 4 crashed on a full disk.');
});

test.each([
  'cutOff: { of: broker 4, from: broker 3 }',
  'delay: { of: broker 4, from: clients, by: 50ms }',
  'slowDisk: { of: broker 4, by: 50ms }',
])('the warning about “%s” does not depend on a later restart', async (fault) => {
  for (const steps of [fault, `${fault}, wait: 1s, restart: broker 1`]) {
    const { verdict } = await simulate(spareBroker(steps));
    expect(verdict.stepNotes).toEqual([expect.stringMatching(/^Step 2 .* probably had no effect: /)]);
  }
});

test('a harmless fault on a link in use gets no warning', async () => {
  const { verdict } = await simulate(spareBroker('delay: { of: broker 1, from: broker 3, by: 2ms }'));
  expect(verdict.stepNotes).toBeUndefined();
});

const refuses = (target: string) => `failRequests: { of: ${target}, api: Produce, code: NOT_ENOUGH_REPLICAS }`;

test.each([
  ['all brokers', true],
  ['[broker 3, leader of orders-0]', true],
  ['[broker 2, broker 3]', false],
])('a fault on %s passes only if one of them matches', async (target, passes) => {
  const { verdict, text } = await simulate(
    `${shop()}\nsteps: [wait: 1s, ${refuses(target)}, wait: 1s, heal: all, wait: 1s]`,
  );
  expect(verdict.passed).toBe(passes);
  expect(text).toContain(
    passes ? 'An injected error made the leader refuse writes' : 'a list of them or “all brokers”',
  );
});

test.each([
  ['stop', 'start', 'stopped'],
  ['freeze', 'resume', 'frozen'],
])(
  'after %s, a follower cannot be the target of %s, and the failure names the right role',
  async (fault, repair, state) => {
    const { verdict } = await simulate(
      `${shop()}\nsteps: [${fault}: follower of orders-0, ${repair}: follower of orders-0]`,
    );
    expect(verdict.failure).toContain(`write “${state} broker” instead`);
  },
);

test('a producer and a group with one name keep their pauses apart, and the card does not repeat its table', async () => {
  const { verdict, text } = await simulate(`
topics: { orders: { replicas: [[1, 2, 3]] }, stock: { replicas: [[2, 3]] } }
producers: { shop: { topic: orders, rate: 20 }, inventory: { topic: stock, rate: 20 } }
groups: { inventory: { topic: orders } }
steps: [wait: 2s, kill: broker 1, wait: 4s]`);
  expect(text).toContain('Group “inventory” was paused on orders-0');
  expect(text).toMatch(/The longest pause of each producer was .* for “shop” and none for “inventory”/);
  expect(JSON.stringify(buildDrillCard(verdict).remarks)).not.toContain('The longest pause of each');
});

test('a change that timed out and took effect later is not reported as unapplied', async () => {
  const { run, verdict, witness } = await simulateCasualDrill(160259);
  expect(witness.stateAt('orders', 2, Infinity).replicas).toHaveLength(3);
  expect(run.steps[7]?.miss).toEqual({
    kind: 'failedAction',
    reason: 'the request timed out; the change may still be applied',
  });
  expect(verdict.stepNotes).toContainEqual(expect.stringMatching(/^Step 8 .* may still be applied\.$/));
});

test('a config that got no response and took effect later is not reported as a plain failure', async () => {
  const { verdict, witness } = await simulateCasualDrill(170201);
  expect(witness.configAt('orders', 'min.insync.replicas', Infinity)).toBe('3');
  expect(verdict.stepNotes).toContainEqual(
    expect.stringMatching(/no broker in this cluster is responding; the change may still be applied\.$/),
  );
});

// Tests the steps that crash a producer, add a broker and restart members, and static members.

import { describe, expect, test } from 'vitest';
import { drawDrill } from '../../../main/drills/diagram/draw-drill.ts';
import { explainTemporaryCluster } from '../../../main/drills/user-cluster/fresh-cluster.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';
import { compareDeployment, deploymentNames } from '../../campaigns/witness/deployments.ts';

const plan = (steps: string, { cluster = '', producer = '', group = '' } = {}) =>
  planDrill(
    `name: case
title: Case
cluster: { ${cluster} }
presets: { lingering: { linger.ms: 5000, batch.size: 1000000 } }
topics: { orders: { partitions: 6 } }
producers: { shop: { topic: orders, rate: 20, ${producer} } }
groups: { billing: { topic: orders, members: 3, ${group} } }
steps: [${steps}]`,
    'case.yaml',
  );

async function simulate(...drill: Parameters<typeof plan>) {
  const run = await simulateDrill({ plan: plan(...drill), seed: 1 });
  if (run.verdict?.passed !== true) throw new Error(run.verdict?.summary);
  return { ...run.verdict, run };
}

const isStatic = 'settings: { group.instance.id: pod }';

test.each(deploymentNames)('%s has the figures that Java’s clients had on Apache Kafka', async (name) => {
  expect(await compareDeployment(name, 1)).toEqual([]);
});

describe('crashProducer', () => {
  test('counts the buffer as abandoned, and neither as failed nor as lost', async () => {
    const { measures, ledgers, gaps, causes, summary } = await simulate('wait: 3s, crashProducer: shop, wait: 5s', {
      producer: 'preset: lingering',
    });
    expect(measures['abandoned']).toBeGreaterThan(55);
    expect(measures).toMatchObject({ sent: measures['abandoned'], failed: 0, lost: 0, refusedAttempts: 0 });
    expect(ledgers?.[0]).toMatchObject({ once: 0, lostAcknowledged: 0 });
    expect(gaps).toEqual([]);
    expect(summary).toContain(`producer “shop” crashed with ${measures['abandoned']} unacknowledged records`);
    expect(causes?.['abandoned.shop']).toContain('were still in its buffer and never sent (linger.ms=5000).');
  });

  test('records whose response was in flight are abandoned although they are in the log', async () => {
    const cuts = [1, 2, 3].map((id) => `cutClientsOff: { of: broker ${id}, direction: out }`).join();
    const { measures, ledgers, causes } = await simulate(
      `wait: 2s, ${cuts}, wait: 500ms, crashProducer: shop, heal: all`,
    );
    expect(ledgers?.[0]?.once).toBeGreaterThan(measures['acknowledged'] ?? Infinity);
    expect(measures).toMatchObject({ failed: 0, failedButWritten: 0, lost: 0 });
    expect(causes?.['abandoned.shop']).toMatch(/sent but not acknowledged, and the log has \d+ of them/);
  });

  test.each(['startProducer', 'restartClient'])('%s starts the producer again', async (step) => {
    const again = `${step}: shop, wait: { acknowledged: { by: shop, more: 50 } }`;
    const { run, measures } = await simulate(`wait: 1s, crashProducer: shop, crashProducer: shop, ${again}`);
    expect(run.steps[2]?.effect).toEqual({ kind: 'none', reason: 'shop was not running' });
    expect(measures).toMatchObject({ lost: 0, duplicated: 0, skipped: 0 });
  });
});

describe('addBroker', () => {
  test('later steps can name the broker, which joins the next rack', async () => {
    const { run, measures } = await simulate(
      `{ addBroker: true, as: fresh }, reassign: { of: orders-0, to: [fresh, broker 2, broker 3] },
      wait: { reassigned: orders }, powerOff: broker 4, wait: { fenced: fresh }`,
      { cluster: 'racks: [a, b, c], linkDelay: 2ms, deadHosts: silent' },
    );
    expect(run.steps[0]).toMatchObject({ text: 'Add a broker in rack a', detail: 'broker 4' });
    expect(measures).toMatchObject({ addedBrokerReplicas: 1, lost: 0 });
  });

  test.each([
    ['wait: 2s', 'has no replica of the drill’s topics. Kafka moves no existing partition'],
    [
      'reassign: { of: orders-0, to: [broker 4] }, wait: { reassigned: orders }',
      'has 1 replica of the drill’s topics, and leads 1 partition.',
    ],
  ])('the verdict states what the broker holds after %s', async (steps, sentence) => {
    const { observations } = await simulate(`addBroker: true, ${steps}`);
    expect(observations?.join()).toContain(`The added broker 4 ${sentence}`);
  });

  test('never runs on the user’s cluster', async () => {
    const { run } = await simulate('wait: 10ms');
    expect(explainTemporaryCluster(plan('wait: 10ms'), run.snapshot)).toBeNull();
    expect(explainTemporaryCluster(plan('addBroker: true'), run.snapshot)).toBe('the broker that it adds would stay');
  });
});

describe('static members', () => {
  const replace = 'wait: 10s, crashMember: billing, wait: 1s, addMember: billing, wait: 2s';

  test('a crashed member of a classic group gets its partitions back without a rebalance', async () => {
    const { measures, run, causes } = await simulate(replace, { group: isStatic });
    expect(run.steps[3]?.detail).toBe('billing-1');
    expect(measures).toMatchObject({ rebalances: 0, partitionsMoved: 0, skipped: 0 });
    expect(measures['unownedMs']).toBeLessThan(2000);
    expect(causes?.['readsUnavailableMs.billing']).toMatch(/^The static member billing-1 was down.*returned in time/);
  });

  test('with KIP-848, the successor of a crashed member is rejected until the old session expires', async () => {
    const { measures, run } = await simulate(`${replace}, wait: 8s`, {
      cluster: 'configs: { group.consumer.min.session.timeout.ms: 6000, group.consumer.session.timeout.ms: 6000 }',
      group: `protocol: consumer, ${isStatic}`,
    });
    expect(run.marks.some(({ text }) => text.includes('UNRELEASED_INSTANCE_ID'))).toBe(true);
    expect(measures['rebalances']).toBeGreaterThan(0);
    expect(measures).toMatchObject({ commitsUnavailableMs: 0, skipped: 0 });
  });

  test('a member that returns after its session is not reported as having kept its partitions', async () => {
    const steps = 'wait: 4s, stopMember: billing, wait: 8s, addMember: billing, wait: 2s';
    const { causes } = await simulate(steps, { group: isStatic });
    expect(causes?.['readsUnavailableMs.billing']).toBe(
      'The static member billing-1 was down. The group keeps the partitions of a static member for its session timeout of 6 s.',
    );
  });

  test('restartClient keeps the ids of the members that were running', async () => {
    const steps = 'wait: 5s, stopMember: billing, wait: 10s, restartClient: billing, wait: 3s';
    const { measures } = await simulate(steps, { group: isStatic });
    expect(measures['rebalances']).toBe(1);
  });
});

describe('restartMembers', () => {
  test.each(['', 'protocol: consumer,'])(
    'as the first step, it does not count the group’s start (%s)',
    async (protocol) => {
      const { measures, run, observations } = await simulate('restartMembers: billing', {
        group: `${protocol} ${isStatic}`,
      });
      expect(run.steps[0]?.detail).toBe('3 members, 0 rebalances');
      expect(observations).toContain(
        'Group “billing” had no rebalance during the rolling restart of 3 static members.',
      );
      expect(measures).toMatchObject({ rebalances: 0, deliveredAgain: 0, skipped: 0 });
    },
  );

  test('the partitions of restarted members are not reported as kept by members that stayed', async () => {
    const source = plan('wait: 5s, restartMembers: billing, addMember: audit, wait: 3s', {
      group: '}, audit: { topic: orders',
    });
    const { verdict } = await simulateDrill({ plan: source, seed: 1 });
    expect(verdict?.observations).toContain(
      'From the members that stayed, a rebalance revoked 6 of 6 partitions in group “audit”.',
    );
  });

  test('has no effect on a group without members', async () => {
    const { run } = await simulate(`wait: 5s, ${'stopMember: billing, '.repeat(3)} restartMembers: billing`);
    expect(run.steps[4]?.effect).toEqual({ kind: 'none', reason: 'group billing had no members' });
  });
});

test.each([
  ['crashProducer: billing', {}, 'there is no producer "billing" (known: shop)'],
  ['restartMembers: { of: shop }', {}, 'there is no group "shop" (known: billing)'],
  ['kill: broker 4, addBroker: true', {}, 'there is no broker 4'],
  ['addBroker: true', { cluster: 'brokers: 9' }, 'a drill has at most 9 brokers'],
  ['wait: 1s', { group: 'settings: { group.instance.id: true }' }, 'must be a name'],
  ['wait: 1s', { group: 'settings: { group.instance.id: a b }' }, 'must be a name'],
])('rejects %s with %o', (steps, options, message) => {
  expect(() => plan(steps, options)).toThrow(message);
});

test('the diagram shows each of the steps', () => {
  expect(drawDrill(plan('crashProducer: shop'))).toMatchObject({
    caption: 'Producer killed',
    producers: [{ mark: 'killed' }],
  });
  expect(drawDrill(plan('addBroker: true')).caption).toBe('An added broker');
  expect(drawDrill(plan('restartMembers: billing', { group: isStatic })).caption).toBe(
    'Consumers restarted, one at a time, static members',
  );
});

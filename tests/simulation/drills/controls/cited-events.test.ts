// A cause may describe only events that occurred before its harm ended.

import { expect, test } from 'vitest';
import { planDrill } from '../../../../main/drills/planning/plan-drill.ts';
import { simulateDrill } from '../../../../main/host/simulation/simulate-drill.ts';
import { buildDrillResultHeadline } from '../../../../main/results/words/verdict-headline.ts';

async function listLines(body: string): Promise<readonly string[]> {
  const { verdict } = await simulateDrill({ plan: planDrill(`name: case\ntitle: Case${body}`, 'case.yaml'), seed: 1 });
  if (verdict?.failure !== null) throw new Error(verdict?.summary);
  const headline = buildDrillResultHeadline(verdict);
  return [headline, ...headline.others].map(({ sentence, cause }) => `${sentence} ${cause ?? ''}`.trim());
}

const withCopier = (options: string, steps: string): string => `
cluster: { brokers: 1 }
topics: { orders: {}, invoices: {} }
producers: { shop: { topic: orders, rate: 10 } }
copiers: { biller: { from: orders, to: invoices, ${options} } }
steps: [${steps}]`;

test('a process that only the clean-up started is no reason for a fencing, and a freeze explains only its own time', async () => {
  const lines = await listLines(
    withCopier(
      'mode: exactly-once, transactionTimeout: 2s',
      'wait: 1s, freezeCopier: biller, wait: 14s, thawCopier: biller, wait: 6s',
    ),
  );
  expect(lines).toContain(
    'A process of copier “biller” was fenced after a transaction timed out. The copier then stayed down, because no step started another process.',
  );
  expect(lines).toContainEqual(
    expect.stringMatching(
      /paused for 20\.\d s, until the clean-up\. For 14\.0 s of that time, its process was frozen\. For 6\.0 s of that time, its process had been fenced/,
    ),
  );
});

test('the duplicates of a second process are not blamed on a crash', async () => {
  const lines = await listLines(withCopier('mode: at-least-once', 'wait: 2s, startCopier: biller, wait: 2s'));
  expect(lines[0]).toMatch(/wrote \d+ duplicates\. Two of its processes ran at once/);
  expect(lines.join(' ')).not.toMatch(/crash|interrupted/);
});

test('a pause during a throttled move names the throttle, and not a follower that left the ISR', async () => {
  const [headline] = await listLines(`
cluster: { brokers: 4 }
topics: { orders: { replicas: [[1, 2, 3]] } }
producers: { shop: { topic: orders, rate: 10, valueBytes: 1000, settings: { compression.type: none } } }
steps:
  - wait: 2s
  - reassign: { of: orders, to: [broker 1, broker 2, broker 4], bytesPerSecond: 2000 }
  - stop: broker 2
  - wait: 4s
  - start: broker 2
  - wait: 1s`);
  expect(headline).toMatch(
    /after a reassignment of orders began\. With acks=all, the leader of orders-0 waited for a new replica, whose copy was throttled to 2,000 bytes\/s\.$/,
  );
});

test('a pause that lasts until a move finishes is not blamed on the replica that the move removed', async () => {
  // The leader checks its high watermark when a producer retries, so a shorter timeout would end the pause earlier.
  const [headline] = await listLines(`
cluster: { brokers: 4 }
topics: { orders: { replicas: [[1, 2, 3]] } }
producers:
  shop: { topic: orders, rate: 10, valueBytes: 1000, settings: { compression.type: none, request.timeout.ms: 30000 } }
steps:
  - wait: 2s
  - reassign: { of: orders, to: [broker 1, broker 2, broker 4], bytesPerSecond: 2000 }
  - wait: 13s`);
  expect(headline).toMatch(
    /after orders was reassigned\. With acks=all, the leader of orders-0 waited for a new replica, whose copy was throttled to 2,000 bytes\/s\.$/,
  );
});

test('a cause without a step states that the run links it to none', async () => {
  const [headline] = await listLines(`
cluster: { brokers: 1 }
topics: { users: {} }
producers: { accounts: { topic: users, rate: 10 } }
groups: { cache: { topic: users } }
steps: [wait: 2s, stopMember: cache, wait: 2s, addMember: cache, wait: 1s]`);
  expect(headline).toMatch(/No consumer was assigned users-0\. The run does not link this to a step\.$/);
});

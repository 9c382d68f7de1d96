// Checks which groups get a row, and that a failure which cannot have hidden a group's wait leaves it its upper bound.

import { expect, test } from 'vitest';
import { runScenario } from './run-scenario.ts';
import type { Failure, ReaderPlan, WriterPlan } from './scenario.ts';

const writer: WriterPlan = {
  clientId: 'pay',
  library: 'java',
  topic: 'orders',
  partition: 0,
  acks: -1,
  isIdempotent: true,
  intervalMs: 250,
  requestTimeoutMs: 10_000,
  deliveryTimeoutMs: 120_000,
  compression: 'none',
  hasEqualRecords: false,
  role: 'writer',
};
const period = { afterMs: 0, forMs: 1500 };
const kill: Failure = { ...period, kind: 'kill', brokerIds: [1] };
const delay = { kind: 'delay', peer: 'clients', direction: 'out', delayMs: 100, jitterMs: 0 } as const;
const slowDown = (brokerId: number): Failure => ({ ...period, kind: 'faults', faults: [{ ...delay, brokerId }] });

test.each([
  ['its only replica returns after a kill', [1], [kill], true],
  ['a broker without its records has a slow link', [1, 2], [kill, slowDown(3)], true],
  ['its new leader has a slow link', [1, 2], [kill, slowDown(2)], false],
  ['its only replica returns after a power loss', [1], [{ ...period, kind: 'power', brokerIds: [1] }], false],
] as const)(
  'the wait of a group is bounded as far as the evidence allows if %s',
  async (_, replicas, failures, isBounded) => {
    const { problems, results } = await runScenario(1, {
      brokers: 3,
      topics: [{ name: 'orders', replicaAssignment: [[...replicas]], configs: { 'min.insync.replicas': '1' } }],
      hasRetention: false,
      writers: [writer],
      readers: [{ groupId: 'ledger', protocol: 'consumer' }],
      acts: [{ before: 'nothing', failures }],
    });
    expect(problems).toEqual([]);
    const claim = results[0]?.claims?.find(({ measure }) => measure === 'readsWaitedMs');
    expect(claim?.coverage).toBe(isBounded ? 'complete' : 'notObserved');
  },
);

/** With acks=1, records are acknowledged even while a follower holds back the high watermark. */
async function runWithGroup(failure: Failure, reader: Pick<ReaderPlan, 'endsAfterMs'>) {
  const { problems, clients, results } = await runScenario(1, {
    brokers: 3,
    topics: [{ name: 'orders', replicaAssignment: [[1, 3]], configs: { 'min.insync.replicas': '2' } }],
    hasRetention: false,
    writers: [{ ...writer, acks: 1, isIdempotent: false, intervalMs: 50 }],
    readers: [{ ...reader, groupId: 'ledger', protocol: 'consumer' }],
    acts: [{ before: 'nothing', failures: [failure] }],
  });
  expect(problems).toEqual([]);
  return { row: clients.find(({ name }) => name === 'ledger'), isrShrinks: results[0]?.episode.isrShrinks };
}

const cut = { kind: 'cut', brokerId: 3, peer: 'brokers', direction: 'both' } as const;
const cutOffFollower = (forMs: number): Failure => ({ kind: 'faults', faults: [cut], afterMs: 0, forMs });

test('a group that leaves while a follower holds back its records has a row', async () => {
  expect((await runWithGroup(cutOffFollower(6000), { endsAfterMs: 3000 })).row).toMatchObject({ role: 'group' });
});

test('a group has a row if the follower that holds back its records returns before it has left the ISR', async () => {
  expect(await runWithGroup(cutOffFollower(1150), {})).toMatchObject({ row: { role: 'group' }, isrShrinks: 0 });
});

test('a group that leaves as soon as the failure begins has no row', async () => {
  expect((await runWithGroup(slowDown(1), { endsAfterMs: 10 })).row).toBeUndefined();
});

// Simulates the small failures in whose true results the falsehoods are planted. Each is simulated at most once.

import { assertDefined } from '../../../main/core/assert.ts';
import type { Fault } from '../../../main/core/faults/faults.ts';
import type { ActRecord } from './witnesses/act-record.ts';
import { runScenario } from './run-scenario.ts';
import type { Failure, Scenario, WriterPlan } from './scenario.ts';

export const pay: WriterPlan = {
  clientId: 'pay',
  library: 'java',
  topic: 'orders',
  partition: 0,
  acks: -1,
  isIdempotent: false,
  intervalMs: 100,
  requestTimeoutMs: 30_000,
  deliveryTimeoutMs: 120_000,
  compression: 'none',
  hasEqualRecords: false,
  role: 'writer',
};

/** The producer `pay` writes to a partition that broker 2 leads, and `audit` to one that has only a replica on broker 3. */
function plan(failures: readonly Failure[], own: Partial<WriterPlan> = {}, changes: Partial<Scenario> = {}): Scenario {
  return {
    brokers: 3,
    topics: [
      { name: 'orders', replicaAssignment: [[2, 1, 3]] },
      { name: 'audit', replicaAssignment: [[3]] },
    ],
    hasRetention: false,
    writers: [
      { ...pay, ...own },
      { ...pay, clientId: 'audit', topic: 'audit', intervalMs: 200 },
    ],
    acts: [{ before: 'nothing', failures }],
    ...changes,
  };
}

const inject = (fault: Fault, forMs = 3000, afterMs = 0): Failure => ({
  kind: 'faults',
  faults: [fault],
  afterMs,
  forMs,
});
const failResponses = (code: string): Failure =>
  inject({ kind: 'error', brokerId: 2, api: 'Produce', code, fail: 'response' });
const fail = (kind: 'kill' | 'freeze' | 'stop', brokerIds: readonly number[], forMs = 4000): Failure => ({
  kind,
  brokerIds,
  afterMs: 0,
  forMs,
});
const hold = {
  kind: 'hold',
  brokerId: 2,
  peer: 'clients',
  clientId: null,
  api: 'Fetch',
  message: 'request',
  forMs: 10_000,
} as const;

const scenarios = {
  freeze: plan([fail('freeze', [2], 6000)]),
  irregularProducer: plan([fail('freeze', [2], 6000)], { rhythm: 'random', intervalMs: 300, eventAgeMs: 60_000 }),
  kill: plan(
    [fail('kill', [1])],
    {},
    {
      topics: [
        { name: 'orders', replicaAssignment: [[1, 2, 3]] },
        { name: 'audit', replicaAssignment: [[3]] },
      ],
    },
  ),
  group: plan([fail('kill', [3])], {}, { readers: [{ groupId: 'ledger', protocol: 'consumer', topic: 'audit' }] }),
  rareProducer: plan([fail('freeze', [2], 4000)], { intervalMs: 1200 }),
  stop: plan([fail('stop', [2], 2000)]),
  loss: plan([inject({ kind: 'cut', brokerId: 2, peer: 'brokers', direction: 'both' }, 4000)], { acks: 1 }),
  duplicates: plan([failResponses('REQUEST_TIMED_OUT')]),
  rejections: plan(
    [
      inject({ kind: 'error', brokerId: 2, api: 'Produce', code: 'POLICY_VIOLATION' }),
      { ...failResponses('POLICY_VIOLATION'), afterMs: 3100, forMs: 1000 },
    ],
    { endsAfterMs: 3800 },
  ),
  heldFetch: plan([inject(hold)], {}, { readers: [{ groupId: 'ledger', protocol: 'consumer' }] }),
  rejoin: plan(
    [1, 2, 3].flatMap((brokerId) =>
      (['Heartbeat', 'OffsetCommit'] as const).map((api) =>
        inject({ kind: 'error', brokerId, api, code: 'UNKNOWN_MEMBER_ID' }, 3000),
      ),
    ),
    {},
    { readers: [{ groupId: 'ledger', protocol: 'classic' }] },
  ),
  unreachable: plan([inject({ kind: 'cut', brokerId: 2, peer: 'clients', direction: 'both' })]),
  impatientProducer: plan([inject({ kind: 'cut', brokerId: 2, peer: 'clients', direction: 'both' })], {
    requestTimeoutMs: 1000,
    deliveryTimeoutMs: 2000,
  }),
  quorum: plan([
    fail('kill', [1, 3]),
    inject({ kind: 'clock-skew', brokerId: 2, offsetMs: 1000, rate: 1 }, 1000, 600),
    inject({ kind: 'slow-disk', brokerId: 2, syncMs: 10, writeMs: 0 }, 1000, 1200),
    inject({ kind: 'delay', brokerId: 2, peer: 'brokers', direction: 'both', delayMs: 10, jitterMs: 0 }, 1000, 1800),
  ]),
} satisfies Record<string, Scenario>;

export type Situation = keyof typeof scenarios;

const simulated = new Map<Situation, Promise<ActRecord>>();

export function simulateAct(situation: Situation): Promise<ActRecord> {
  const act =
    simulated.get(situation) ??
    runScenario(1, scenarios[situation]).then(({ acts }) => assertDefined(acts[0], `the act of ${situation}`));
  simulated.set(situation, act);
  return act;
}

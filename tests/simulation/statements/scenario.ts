// Generates a cluster, its producers and its failures from a seed.

import type { Fault, FaultTarget } from '../../../main/core/faults/faults.ts';
import type { FirstTopic } from '../../../main/cluster/topics/first-topic.ts';
import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import type { UntidyGroup, UntidyProducer } from '../../support/untidy-world.ts';

/** The behavior of the lookups once the programs have started. A `late` one takes seconds, as PowerShell can. */
export type LookupMode = 'prompt' | 'slow' | 'late' | 'failing';

export type WriterPlan = Partial<Pick<UntidyProducer, 'application' | 'rhythm' | 'script'>> & {
  readonly clientId: string;
  /** The name of the program, if the operating system can see its process. */
  readonly program?: string;
  readonly library: 'java' | 'librdkafka' | 'kafkajs';
  readonly topic: string;
  /** Null if the writer spreads its records over all partitions. */
  readonly partition: number | null;
  readonly acks: -1 | 0 | 1;
  readonly isIdempotent: boolean;
  readonly intervalMs: number;
  readonly requestTimeoutMs: number;
  readonly deliveryTimeoutMs: number;
  readonly compression: 'none' | 'gzip';
  /** Whether all records have the same key and value. The witness then distinguishes them by a header. */
  readonly hasEqualRecords: boolean;
  /** Set if the application stamps each record with an event time that is up to this old. */
  readonly eventAgeMs?: number;
  /** Returns how far the application's clock is behind, after it has run for some time. */
  readonly clockLagMs?: (elapsedMs: number) => number;
  /** Set if the application waits for the outcome of each send. */
  readonly isBlocking?: true;
  /** Set if its process runs this group, and it writes one record for each that the group reads, with the same timestamp. */
  readonly relaysGroupId?: string;
  /** Set if each record is committed in a transaction. With `abortAndCommit`, an aborted transaction precedes each. */
  readonly transactions?: 'commit' | 'abortAndCommit';
  /** An idle writer stops before the first failure. A bystander writes to a broker that never fails. */
  readonly role: 'writer' | 'idle' | 'bystander';
  /** Set if the application exits this long after the first failure of the last act. */
  readonly endsAfterMs?: number;
};

export type ReaderPlan = Pick<WriterPlan, 'endsAfterMs' | 'program'> &
  Partial<UntidyGroup> & {
    readonly groupId: string;
    readonly protocol: 'classic' | 'consumer';
  };

export type Failure = { readonly afterMs: number; readonly forMs: number } & (
  | {
      readonly kind: 'kill' | 'stop' | 'freeze' | 'hang' | 'power' | 'torn' | 'wipe';
      readonly brokerIds: readonly number[];
    }
  | { readonly kind: 'faults'; readonly faults: readonly Fault[] }
  | { readonly kind: 'move'; readonly replicas: readonly number[] }
);

/** The failures of an act can overlap. The cluster recovers completely between two acts. */
export type Act = {
  readonly before: 'nothing' | 'relaunch' | 'restore';
  readonly failures: readonly Failure[];
  /** The file of a drill that causes the act's failures instead. */
  readonly drill?: string;
};

export type Scenario = {
  /** Set if clients have programs, whose names the results must then use. */
  readonly lookups?: LookupMode;
  readonly brokers: number;
  readonly topics: readonly FirstTopic[];
  readonly hasRetention: boolean;
  readonly writers: readonly WriterPlan[];
  readonly readers?: readonly ReaderPlan[];
  readonly leftoverGroupIds?: readonly string[];
  readonly acts: readonly Act[];
};

/** These seeds are part of `npm test`. */
export const quickSeeds = [1, 36];

/** Lower seeds have no event times or transactions, because the hard seeds and the mutations rely on their scenarios. */
const hiddenWaitsSeedMin = 2000;
/** For the same reason, lower seeds have no consumers and no clients that end. */
const readersSeedMin = 40_000;

export function generateScenario(seed: number): Scenario {
  const random = seededRandom('statements', seed);
  const chance = (share: number): boolean => random.next() < share;
  const within = (least: number, most: number): number => least + Math.floor(random.next() * (most - least + 1));
  const pick = <Item>(...items: readonly Item[]): Item => items[within(0, items.length - 1)] as Item;
  const brokers = pick(3, 3, 3, 4);
  const hasRetention = chance(0.15);
  const isUnclean = chance(0.3);
  const factor = pick(1, 2, 3, 3, 3, 3);
  const replicaAssignment = Array.from({ length: within(1, 3) }, (_, partition) =>
    Array.from({ length: factor }, (_unused, index) => ((partition + index) % 3) + 1),
  );
  const configs = {
    'min.insync.replicas': String(pick(1, 2)),
    'unclean.leader.election.enable': String(isUnclean),
    ...(chance(0.1) && { 'message.timestamp.type': 'LogAppendTime' }),
    ...(hasRetention && { 'retention.ms': '5000', 'segment.ms': '1000' }),
  };
  const topics = [
    { name: 'orders', replicaAssignment, configs },
    ...(brokers === 4 ? [{ name: 'audit', replicaAssignment: [[4]] }] : []),
  ];
  const planWriter = (index: number, role: WriterPlan['role']): WriterPlan => {
    const library = pick('java', 'librdkafka', 'kafkajs' as const);
    const acks = role === 'writer' && library !== 'kafkajs' && chance(0.1) ? 0 : pick(-1, 1 as const);
    const [requestTimeoutMs, deliveryTimeoutMs] = chance(0.4) ? [2000, 4000] : [10_000, 120_000];
    return {
      clientId: `${library}-${role}-${index}`,
      library,
      topic: role === 'bystander' ? 'audit' : 'orders',
      partition: role === 'bystander' || chance(0.5) ? 0 : null,
      acks,
      isIdempotent: acks === -1 && library !== 'kafkajs' && chance(0.5),
      intervalMs: pick(40, 100, 100, 250, 2500),
      requestTimeoutMs,
      deliveryTimeoutMs,
      compression: pick('none', 'none', 'gzip' as const),
      hasEqualRecords: chance(0.08),
      role,
    };
  };
  const writers = [
    ...Array.from({ length: within(2, 4) }, (_, index) => planWriter(index, 'writer')),
    ...(chance(0.3) ? [planWriter(0, 'idle')] : []),
    ...(brokers === 4 ? [planWriter(0, 'bystander')] : []),
  ];
  const planFault = (brokerId: number): Fault => {
    const link: FaultTarget = {
      brokerId,
      peer: pick('brokers', 'brokers', 'clients', 'everyone' as const),
      direction: pick('both', 'both', 'in', 'out' as const),
    };
    const error = { kind: 'error', brokerId, api: 'Produce' } as const;
    return pick<Fault>(
      { kind: 'cut', ...link },
      { kind: 'cut', ...link },
      { kind: 'cut', brokerId, peer: 'brokers', direction: 'both' },
      { kind: 'refuse', ...link },
      { kind: 'flap', ...link, everyMs: pick(300, 1500) },
      { kind: 'delay', ...link, delayMs: pick(100, 700, 1500), jitterMs: 20 },
      { kind: 'loss', ...link, share: 0.2 },
      { kind: 'bandwidth', ...link, bytesPerSecond: 4000 },
      {
        kind: 'hold',
        brokerId,
        peer: 'clients',
        clientId: null,
        api: 'Produce',
        message: pick('request', 'answer' as const),
        forMs: 10_000,
      },
      { ...error, code: pick('NOT_ENOUGH_REPLICAS', 'NOT_LEADER_OR_FOLLOWER', 'POLICY_VIOLATION') },
      { ...error, code: pick('REQUEST_TIMED_OUT', 'REQUEST_TIMED_OUT', 'POLICY_VIOLATION'), fail: 'response' },
      { ...error, code: 'REQUEST_TIMED_OUT', fail: 'response' },
      { kind: 'cut', brokerId, peer: 'clients', direction: 'out' },
      { kind: 'disk-full', brokerId, freeBytes: 0 },
      { kind: 'slow-disk', brokerId, syncMs: 300, writeMs: pick(0, 100) },
      { kind: 'disk-error', brokerId, operations: ['write'], path: null },
      { kind: 'clock-skew', brokerId, offsetMs: pick(-3000, 3000), rate: 1 },
    );
  };
  const planFailure = (afterMs: number): Failure => {
    const [brokerId, times] = [pick(1, 1, 1, 2, 3), { afterMs, forMs: pick(300, 2000, 3000, 6000) }];
    const others = [1, 2, 3].filter((id) => id !== brokerId);
    if (chance(0.45)) return { ...times, kind: 'faults', faults: [planFault(brokerId)] };
    return pick<Failure>(
      { ...times, kind: 'kill', brokerIds: [brokerId] },
      { ...times, kind: 'kill', brokerIds: [brokerId] },
      { ...times, kind: 'freeze', brokerIds: [brokerId] },
      { ...times, kind: 'freeze', brokerIds: [brokerId] },
      { ...times, kind: 'stop', brokerIds: [brokerId] },
      { ...times, kind: pick('power', 'torn' as const), brokerIds: pick([brokerId], [1, 2, 3]) },
      { ...times, kind: 'faults', faults: others.map((peer) => ({ kind: 'cut', brokerId, peer, direction: 'both' })) },
      { ...times, kind: 'move', replicas: factor === 3 ? [...others, brokerId] : others.slice(0, factor) },
    );
  };
  /** A follower falls behind and is the only replica left, and the former leader may then be the only one in turn. */
  const planUncleanElection = (): readonly Failure[] => {
    const twice = chance(0.4);
    return [
      { kind: 'kill', brokerIds: [2, 3], afterMs: 0, forMs: 3500 },
      { kind: 'kill', brokerIds: [1], afterMs: 3000, forMs: twice ? 5000 : 4000 },
      ...(twice ? [{ kind: 'kill', brokerIds: [2], afterMs: 7500, forMs: 4000 } as const] : []),
    ];
  };
  const acts = Array.from({ length: pick(1, 1, 1, 2) }, (_, index): Act => {
    const failures = Array.from({ length: pick(1, 1, 2, 2, 3) }, (_unused, position) =>
      planFailure(position * within(100, 2500)),
    );
    return {
      before: index === 0 ? 'nothing' : pick('nothing', 'relaunch', 'restore' as const),
      failures: isUnclean && chance(0.4) ? planUncleanElection() : failures,
    };
  });
  if (seed >= hiddenWaitsSeedMin) {
    const plan = { ...planWriter(0, 'writer'), library: 'java', acks: -1, isIdempotent: true } as const;
    // Retention would delete records with old event times before the witness has read them.
    writers.push(
      hasRetention || chance(0.5)
        ? { ...plan, clientId: 'transactions', transactions: 'commit' }
        : { ...plan, clientId: 'event-times', eventAgeMs: 60_000 },
    );
  }
  if (seed < readersSeedMin) return { brokers, topics, hasRetention, writers, acts };
  const planEnd = (share: number) => (chance(share) ? { endsAfterMs: within(0, 6000) } : {});
  const readers: readonly ReaderPlan[] = chance(0.5)
    ? [{ groupId: 'ledger', protocol: pick('classic', 'consumer' as const), ...planEnd(0.5) }]
    : [];
  return {
    brokers,
    topics,
    hasRetention,
    writers: writers.map((each) => ({ ...each, ...planEnd(0.2) })),
    readers,
    acts,
  };
}

/** Replaces the disks of the brokers that the scenario kills or powers off. */
export const withWipes = (scenario: Scenario): Scenario => ({
  ...scenario,
  acts: scenario.acts.map((act) => ({
    ...act,
    failures: act.failures.map((failure) =>
      failure.kind === 'kill' || failure.kind === 'power' || failure.kind === 'torn'
        ? { ...failure, kind: 'wipe' }
        : failure,
    ),
  })),
});

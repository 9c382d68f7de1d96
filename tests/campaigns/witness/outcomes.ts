// Compares the drills in which consumers clash or lose their offsets, or a log directory fails, with Java's clients on
// Apache Kafka. JavaOutcomes.java does on Kafka what these drills do.

import { readFileSync } from 'node:fs';
import type { DrillRunRecord } from '../../../main/contract/drill-views.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { simulateDrill } from '../../../main/host/simulation/simulate-drill.ts';

type Outcome = Readonly<Record<string, string>>;

export const observedOutcomesFile = new URL('observed-outcomes.json', import.meta.url);

/** These apply on both sides. */
export const outcomeBrokerConfigs = {
  'offsets.topic.num.partitions': '1',
  'offsets.topic.replication.factor': '1',
  'replica.lag.time.max.ms': '10000',
  'group.initial.rebalance.delay.ms': '0',
  'group.consumer.min.heartbeat.interval.ms': '1000',
  'group.consumer.heartbeat.interval.ms': '1000',
};

const topics = { orders: { partitions: 3 }, mails: { partitions: 3 } };

function join(protocol: string, overrides: object, settings = {}): object {
  const assignment = protocol === 'consumer' ? { protocol } : { assignor: protocol };
  return {
    groups: { billing: { topic: 'orders', ...assignment, settings } },
    steps: [{ wait: '2s' }, { addMember: { of: 'billing', ...overrides } }, { wait: '3s' }],
  };
}

const withoutReset = { billing: { topic: 'orders', offsetReset: 'none', settings: { 'metadata.max.age.ms': 500 } } };
const breakDisk = (broker: number, path: string, wait = '6s'): object[] => [
  { wait: '2s' },
  { diskError: { of: `broker ${broker}`, path } },
  { wait },
  { wait: '1s' },
];

const drills: Readonly<Record<string, object>> = {
  ...Object.fromEntries(
    ['range', 'consumer'].map((protocol) => [
      `same-instance-id-${protocol}`,
      join(protocol, { instanceId: 'pod-1' }, { 'group.instance.id': 'pod' }),
    ]),
  ),
  ...Object.fromEntries(
    ['range', 'cooperative-sticky', 'consumer'].map((each) => [`other-topic-${each}`, join(each, { topic: 'mails' })]),
  ),
  'other-assignor': join('range', { assignor: 'cooperative-sticky' }),
  'out-of-range': {
    groups: withoutReset,
    steps: [
      { wait: '1s' },
      { failRequests: { of: 'broker 1', api: 'Fetch', code: 'OFFSET_OUT_OF_RANGE' } },
      { wait: '1s' },
    ],
  },
  'no-offset': { groups: withoutReset, steps: [{ addPartitions: { of: 'orders', to: 4 } }, { wait: '3s' }] },
  'running-reset': {
    groups: { billing: { topic: 'orders' } },
    steps: [{ resetOffsets: { of: 'billing', to: 'earliest' } }],
  },
  'second-disk': { logDirs: 3, topics: { orders: topics.orders }, steps: breakDisk(1, 'disk-2') },
  'first-disk': { logDirs: 3, steps: breakDisk(1, 'node-1/') },
  'follower-disk': {
    brokers: 2,
    logDirs: 2,
    topics: {
      orders: {
        replicas: [
          [1, 2],
          [1, 2],
        ],
        configs: { 'min.insync.replicas': 1 },
      },
    },
    producers: { shop: { topic: 'orders', rate: 10, preset: 'kafka-defaults', timeouts: 'preset' } },
    steps: breakDisk(2, 'disk-2', '35s'),
  },
};
export const outcomeNames = Object.keys(drills);

export function simulateOutcome(name: string, seed: number): Promise<DrillRunRecord> {
  const { brokers = 1, logDirs = 1, ...drill }: { brokers?: number; logDirs?: number } = drills[name] ?? {};
  const cluster = { brokers, logDirs, voters: [1], configs: outcomeBrokerConfigs };
  const file = { name, title: name, cluster, topics, ...drill };
  return simulateDrill({ plan: planDrill(JSON.stringify(file), `${name}.yaml`), seed });
}

/** Returns what the verdict states, under the names that JavaOutcomes.java prints. */
function readOutcome({ verdict, deltas, steps }: DrillRunRecord): Outcome {
  if (verdict?.failure !== null) throw new Error(`the drill did not finish: ${verdict?.summary}`);
  const text = verdict.observations?.join(' ') ?? '';
  const find = (pattern: RegExp, fallback: string): string => pattern.exec(text)?.[1] ?? fallback;
  // The clean-up restarts a broker with a failed directory, which takes all of its partitions offline.
  const lastStepMs = steps.findLast(({ isCleanUp }) => !isCleanUp)?.startMs ?? 0;
  const offline = deltas
    .filter(({ atMs }) => atMs <= lastStepMs)
    .flatMap(({ delta }) => delta.partitions ?? [])
    .filter(({ leader }) => leader < 0);
  return {
    older: find(/billing-1 ended with (\w+)/, 'running'),
    newer: find(/billing-2 ended with (\w+)/, 'running'),
    rebalances: String(verdict.measures['rebalances']),
    revoked: find(/revoked (\d+)/, '0'),
    reset: text.includes('Kafka refuses to reset') ? 'refused' : 'accepted',
    broker: text.includes('crashed') ? 'exited' : 'running',
    offline: String(new Set(offline.map(({ partition }) => partition)).size),
    pauseMs: String(verdict.measures['writesUnavailableMs']),
  };
}

/** The pause begins and ends with a write, and the producers on both sides write at different moments. */
const pauseToleranceMs = 1500;

/** Returns a line for each fact in which a run of the drill differs from Java's clients. */
export function listOutcomeDifferences(name: string, run: DrillRunRecord): string[] {
  const observed = (JSON.parse(readFileSync(observedOutcomesFile, 'utf8')) as Record<string, Outcome>)[name];
  if (observed === undefined) return [`${name} was not observed on Apache Kafka`];
  const simulated = readOutcome(run);
  return Object.entries(observed).flatMap(([fact, value]) => {
    const isClose = fact === 'pauseMs' && Math.abs(Number(simulated[fact]) - Number(value)) <= pauseToleranceMs;
    return isClose || simulated[fact] === value
      ? []
      : `${fact}: ${value} in Java, ${simulated[fact]} with seed ${run.seed}`;
  });
}

export const compareOutcome = async (name: string, seed: number): Promise<string[]> =>
  listOutcomeDifferences(name, await simulateOutcome(name, seed));

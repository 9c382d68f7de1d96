// Generates a drill from a seed: kills, stops, freezes and cuts of one to three nodes, with overlaps and waits. The
// seed also chooses `acks`, `min.insync.replicas`, dedicated controllers and transactions. The same seed always gives the
// same file, which `highwater drill run` also accepts.

import { fileURLToPath } from 'node:url';
import type { Random } from '../../../main/runtime/runtime.ts';
import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';

export type RandomFault = 'kill' | 'stop' | 'pause' | 'cut';

/** The meaning of a generated step, for checks that must not rely on the drill's own interpretation of it. */
export type RandomStep =
  | { readonly verb: 'kill' | 'stop' | 'pause' | 'resume' | 'heal'; readonly brokerId: number }
  | { readonly verb: 'start'; readonly brokerIds: readonly number[] }
  | {
      readonly verb: 'cut';
      readonly brokerId: number;
      readonly from: number | 'brokers' | 'clients' | 'everyone';
      readonly direction: 'both' | 'in' | 'out';
    }
  | { readonly verb: 'wait'; readonly until: string }
  | { readonly verb: 'programWorks' };

export type RandomDrill = {
  readonly seed: number;
  /** The text of the drill file. */
  readonly source: string;
  /** One entry for each step of the file. */
  readonly steps: readonly RandomStep[];
  readonly hasProgram: boolean;
  /** Whether a copier copies `payments` to `ledger` in transactions. */
  readonly hasTransactions: boolean;
  /** The voters of the metadata quorum: the dedicated controllers, or else the brokers. */
  readonly voterIds: readonly number[];
};

export type RandomDrillOptions = {
  /** Limits the drill to one round of failures with short waits. */
  readonly isShort?: boolean;
  /** The faults to choose from. Leave out `cut` for a cluster that cannot inject network faults. */
  readonly faults?: readonly RandomFault[];
  /** The command of a service that copies `orders` to `invoices`. Every fourth seed runs it as a program. */
  readonly service?: readonly string[];
  /** Multiplies every wait, for a cluster with longer timeouts than the `laptop` profile. */
  readonly timeScale?: number;
  /** The engine that the drill file names. */
  readonly engine?: string;
};

export const brokerIds: readonly number[] = [1, 2, 3];
const controllerIds: readonly number[] = [101, 102, 103];
export const partitionCount = 3;
export const serviceCommand: readonly string[] = [
  process.execPath,
  fileURLToPath(new URL('service.cjs', import.meta.url)),
  '{bootstrap}',
];

export function generateRandomDrill(seed: number, options: RandomDrillOptions = {}): RandomDrill {
  const { isShort = false, faults = ['kill', 'stop', 'pause', 'cut'], service, timeScale = 1, engine } = options;
  const random = seededRandom(seed, 'random drill');
  const hasProgram = service !== undefined && seed % 4 === 0;
  const setup = seededRandom(seed, 'random drill setup');
  const hasControllers = setup.below(3) === 0;
  const hasTransactions = setup.below(2) === 0;
  const minInSyncReplicas = pick(setup, [1, 2, 2, 3]);
  const hastyPreset = pick(setup, ['leader-only', 'no-idempotence', 'fire-and-forget']);
  const voterIds = hasControllers ? controllerIds : brokerIds;
  const wait = (leastMs: number, mostMs: number): RandomStep => {
    return { verb: 'wait', until: `${Math.round((leastMs + random.below(mostMs - leastMs + 1)) * timeScale)}ms` };
  };
  const inSync = ['payments', 'witness'].map((topic): RandomStep => ({
    verb: 'wait',
    until: `{ inSync: { of: ${topic}, size: 3 }, within: 90s }`,
  }));
  const steps: RandomStep[] = [{ verb: 'wait', until: '{ acknowledged: { by: checkout, more: 30 } }' }];
  if (hasTransactions) steps.push({ verb: 'wait', until: '{ copied: { by: booking, more: 10 } }' });
  const rounds = isShort ? 1 : 1 + random.below(2);
  for (let round = 1; round <= rounds; round++) {
    const gap = (): RandomStep[] => (random.below(2) === 0 ? [] : [wait(50, isShort ? 300 : 1800)]);
    const failures = chooseFailures(random, faults, voterIds);
    steps.push(...failures.flatMap((step) => [step, ...gap()]), isShort ? wait(2500, 3000) : wait(300, 6000));
    steps.push(...chooseRepairs(random, failures, voterIds).flatMap((step) => [step, ...gap()]));
    // Half of the later rounds begin while the cluster is still recovering.
    if (round === rounds || random.below(2) === 0) steps.push(...inSync);
  }
  steps.push({ verb: 'wait', until: '{ answered: { by: checkout, within: 1s }, within: 90s }' });
  if (hasTransactions) steps.push({ verb: 'wait', until: '{ copied: { by: booking, more: 10 }, within: 90s }' });
  if (hasProgram) steps.push({ verb: 'programWorks' });
  // Every topic has the same assignment, so that the witness's partitions fail together with the producers'.
  const topic = `{ partitions: ${partitionCount}, replicationFactor: 3, leadBy: broker 1, rotateLeaders: true, configs: { min.insync.replicas: ${minInSyncReplicas} } }`;
  const topics = [
    'payments',
    'witness',
    ...(hasTransactions ? ['ledger'] : []),
    ...(hasProgram ? ['orders', 'invoices'] : []),
  ];
  const cluster = [
    ...(hasControllers ? [`controllers: ${controllerIds.length}`] : []),
    ...(engine === undefined ? [] : [`engine: ${engine}`]),
  ];
  const source = [
    `name: random-${seed}`,
    `title: Random failures, seed ${seed}`,
    ...(cluster.length === 0 ? [] : [`cluster: { ${cluster.join(', ')} }`]),
    'topics:',
    ...topics.map((name) => `  ${name}: ${topic}`),
    // The witness cannot decompress LZ4, which the presets use.
    'producers:',
    '  checkout: { topic: payments, preset: durable, rate: 25, keys: 60, settings: { compression.type: none } }',
    `  hasty: { topic: payments, preset: ${hastyPreset}, rate: 10, keys: 60, settings: { compression.type: none } }`,
    'groups:',
    '  billing: { topic: payments, members: 1 }',
    // A copier exits when its transaction times out, so the timeout must outlast the failures.
    ...(hasTransactions
      ? [
          'copiers:',
          '  booking: { from: payments, to: ledger, mode: exactly-once, batch: 500, transactionTimeout: 5m }',
        ]
      : []),
    ...(hasProgram
      ? ['programs:', `  invoicer: { command: ${JSON.stringify(service)}, from: orders, to: invoices }`]
      : []),
    'steps:',
    ...steps.map((step) => `  - ${formatStep(step)}`),
    'expect:',
    '  lost.checkout: 0',
    ...(hasTransactions ? ['  copiesLost: 0', '  copiesDuplicated: 0'] : []),
    '',
  ].join('\n');
  return { seed, source, steps, hasProgram, hasTransactions, voterIds };
}

function pick<Item>(random: Random, items: readonly Item[]): Item {
  const item = items[random.below(items.length)];
  if (item === undefined) throw new Error('there is nothing to choose from');
  return item;
}

function shuffle<Item>(random: Random, items: readonly Item[]): Item[] {
  const rest = [...items];
  return items.flatMap(() => rest.splice(random.below(rest.length), 1));
}

function chooseFailures(
  random: Random,
  faults: readonly RandomFault[],
  voterIds: readonly number[],
): readonly RandomStep[] {
  const nodeIds = [...new Set([...brokerIds, ...voterIds])];
  const steps: RandomStep[] = [];
  for (const brokerId of shuffle(random, nodeIds).slice(0, pick(random, [1, 1, 2, 2, 2, 3]))) {
    // A controlled shutdown waits for the controller, so the step could fail while a broker is frozen or cut off.
    const canStop = steps.every(({ verb }) => verb === 'kill' || verb === 'stop');
    const verb = pick(
      random,
      faults.filter((fault) => canStop || fault !== 'stop'),
    );
    if (verb === 'cut') {
      const peer = pick(
        random,
        nodeIds.filter((id) => id !== brokerId),
      );
      const ofClients = brokerIds.includes(brokerId) ? (['everyone', 'clients'] as const) : [];
      const from = pick(random, ['brokers', 'brokers', ...ofClients, peer] as const);
      steps.push({ verb, brokerId, from, direction: pick(random, ['both', 'both', 'in', 'out'] as const) });
    } else steps.push({ verb, brokerId });
    const isAlive = verb === 'pause' || verb === 'cut';
    if (isAlive && faults.includes('kill') && random.below(5) === 0)
      steps.push({ verb: 'wait', until: `${200 + random.below(1500)}ms` }, { verb: 'kill', brokerId });
  }
  return steps;
}

/** A `start` step waits until the broker is unfenced, so the quorum must be complete once the step's nodes run. */
function chooseRepairs(
  random: Random,
  failures: readonly RandomStep[],
  voterIds: readonly number[],
): readonly RandomStep[] {
  const targetsOf = (...verbs: readonly string[]) =>
    new Set(failures.flatMap((step) => (verbs.includes(step.verb) && 'brokerId' in step ? [step.brokerId] : [])));
  const [dead, cut] = [targetsOf('kill', 'stop'), targetsOf('cut')];
  const frozen = new Set([...targetsOf('pause')].filter((id) => !dead.has(id)));
  const steps: RandomStep[] = [];
  while (dead.size + frozen.size + cut.size > 0) {
    const completesQuorum = (started: readonly number[]): boolean =>
      voterIds.filter((id) => started.includes(id) || !(dead.has(id) || frozen.has(id))).length > voterIds.length / 2;
    const singly = [...dead].map((id) => [id]).filter(completesQuorum);
    const starts = singly.length > 0 || dead.size === 0 ? singly : [[...dead]].filter(completesQuorum);
    const step = pick<RandomStep>(random, [
      ...[...cut].map((brokerId) => ({ verb: 'heal', brokerId }) as const),
      ...[...frozen].map((brokerId) => ({ verb: 'resume', brokerId }) as const),
      ...(cut.size > 0 ? [] : starts.map((ids) => ({ verb: 'start', brokerIds: ids }) as const)),
    ]);
    steps.push(step);
    if (step.verb === 'start') for (const id of step.brokerIds) dead.delete(id);
    else if (step.verb === 'heal') cut.delete(step.brokerId);
    else if (step.verb === 'resume') frozen.delete(step.brokerId);
  }
  return steps;
}

const roleOf = (id: number): string => `${brokerIds.includes(id) ? 'broker' : 'controller'} ${id}`;

export function formatStep(step: RandomStep): string {
  switch (step.verb) {
    case 'wait':
      return `wait: ${step.until}`;
    case 'programWorks':
      return 'programWorks: invoicer';
    case 'start':
      return `start: [${step.brokerIds.map(roleOf).join(', ')}]`;
    case 'pause':
      return `freeze: ${roleOf(step.brokerId)}`;
    case 'cut': {
      const { brokerId, from, direction } = step;
      const peers = typeof from === 'number' ? roleOf(from) : from === 'everyone' ? '[brokers, clients]' : from;
      return `cutOff: { of: ${roleOf(brokerId)}, from: ${peers}, direction: ${direction} }`;
    }
    default:
      return `${step.verb}: ${roleOf(step.brokerId)}`;
  }
}

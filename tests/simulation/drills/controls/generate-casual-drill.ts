// Generates a drill as people write them: with ordinary roles, several groups, harmless steps and no careful waits.

import { seededRandom } from '../../../../main/runtime/simulated/seeded-random.ts';

/** An action on a broker has a `role`, and `format` writes it for that role or for the broker that it named. */
export type CasualAction = {
  /** Identifies the fault. Its repair has the same number. */
  readonly fault: number;
  readonly verb: string;
  readonly isRepair: boolean;
  readonly role: string | null;
  readonly format: (target: string) => string;
};

export type CasualStep = CasualAction | { readonly waitMs: number };

export type CasualDrill = {
  /** The file without its steps. */
  readonly head: string;
  readonly steps: readonly CasualStep[];
  readonly voterIds: readonly number[] | 'dedicated';
  readonly minInSyncReplicas: number;
};

type Picker = <Item>(...items: Item[]) => Item;

export const topic = 'orders';

const repairs = { kill: 'start', stop: 'start', powerOff: 'start', freeze: 'resume', cutOff: 'heal' } as const;
const harmlessFaults = {
  clockSkew: 'by: 2s',
  bandwidth: 'from: clients, bytesPerSecond: 100000000',
  delay: 'by: 3ms',
  slowDisk: 'by: 2ms',
};

/** The earlier seeds keep their drills, because tests name them. */
export const firstSeedWithOperator = 5000;
const raisedMinimum = 3;
/** Every producer sends more bytes per second than this. */
export const tightQuota = 300;
export const addedPartitions = 2;

/** Returns an operator's step, whose verb names its kind and not its key in the file. */
function generateOperatorStep(pick: Picker, partitions: number): readonly [verb: string, text: string] {
  const [first, second] = pick([1, 2], [2, 3], [3, 1], [2, 1], [3, 2], [1, 3]);
  return pick<readonly [string, string]>(
    ['elect', `electPreferred: ${topic}-0`],
    ['elect', `electPreferred: ${topic}-0`],
    ['raiseMinimum', `config: { topic: ${topic}, set: { min.insync.replicas: ${raisedMinimum} } }`],
    ['limitSize', `config: { topic: ${topic}, set: { max.message.bytes: ${pick(70, 500_000)} } }`],
    ['quota', `quota: { of: shop, bytesPerSecond: ${pick(tightQuota, 1_000_000)} }`],
    ['reassign', `reassign: { of: ${topic}-0, to: [broker ${first}, broker ${second}] }`],
    ['addPartitions', `addPartitions: { of: ${topic}, to: ${partitions + addedPartitions} }`],
  );
}

export function generateCasualDrill(seed: number): CasualDrill {
  const random = seededRandom(seed, 'casual drill');
  const pick = <Item>(...items: Item[]): Item => items[random.below(items.length)] as Item;
  const hasOperator = seed >= firstSeedWithOperator;
  const hasDedicatedController = pick(true, false);
  const minInSyncReplicas = pick(1, 2, 2, 2);
  const partitions = pick(1, 1, 3, 6);
  const producers = ['shop', 'tracker'].slice(0, pick(1, 1, 2)).map((name) => {
    const preset = pick(
      'durable',
      'durable',
      'leader-only',
      'no-idempotence',
      ...(hasOperator ? ['no-retries', 'no-retries'] : []),
    );
    return `  ${name}: { topic: ${topic}, preset: ${preset}, timeouts: ${pick('short', 'preset')}, rate: ${pick(10, 20)} }`;
  });
  const groupNames = ['billing', 'mailer'].slice(0, pick(0, 1, 1, 2));
  const groups = groupNames.map((name) => {
    const protocol = pick('assignor: range', 'assignor: cooperative-sticky', 'protocol: consumer');
    const reset = pick('earliest', 'earliest', 'latest');
    return `  ${name}: { topic: ${topic}, members: ${pick(1, 2, 3)}, ${protocol}, offsetReset: ${reset} }`;
  });

  const steps: CasualStep[] = [{ waitMs: pick(100, 1000, 3000, 8000) }];
  let openRepairs: CasualAction[] = [];
  const faultCount = pick(1, 2, 2, 3);
  for (let fault = 0; fault < faultCount; fault++) {
    const roles = ['leader', 'leader', 'follower', 'other follower'].map((role) => `${role} of ${topic}-0`);
    const role = pick(...roles, `broker ${pick(1, 2, 3)}`);
    const action = { fault, isRepair: false, role };
    const kind = pick('failure', 'failure', 'failure', 'harmless', groups.length > 0 ? 'member' : 'failure');
    if (kind === 'member') {
      const [verb, group] = [pick('addMember', 'crashMember', 'restartClient'), pick(...groupNames)];
      steps.push({ ...action, verb, role: null, format: () => `${verb}: ${group}` });
    } else if (kind === 'harmless') {
      const [verb, settings] = pick(...Object.entries(harmlessFaults));
      steps.push({ ...action, verb, format: (target) => `${verb}: { of: ${target}, ${settings} }` });
    } else {
      const [verb, repair] = pick(...Object.entries(repairs));
      steps.push({ ...action, verb, format: (target) => `${verb}: ${target}` });
      const format = (target: string): string => `${repair}: ${target}`;
      openRepairs.push({ fault, verb: repair, isRepair: true, role: `victim${fault}`, format });
    }
    steps.push({ waitMs: pick(500, 2000, 5000, 9000) });
    // People repair all failures at once, and sometimes leave that to the clean-up.
    if (openRepairs.length > 0 && pick(true, fault === faultCount - 1, false)) {
      steps.push(...openRepairs, { waitMs: pick(500, 3000) });
      openRepairs = [];
    }
    if (hasOperator && pick(true, true, false)) {
      const [verb, text] = generateOperatorStep(pick, partitions);
      const step = { fault: faultCount + fault, verb, isRepair: false, role: null, format: () => text };
      steps.push(step, { waitMs: pick(500, 3000, 8000) });
    }
  }
  const head = [
    `name: casual-${seed}`,
    `title: A casual drill, seed ${seed}`,
    `cluster: { controllers: ${hasDedicatedController ? 1 : 0}, profile: ${pick('laptop', 'laptop', 'laptop', 'kafka')}, configs: { offsets.topic.num.partitions: 3 } }`,
    `topics: { ${topic}: { partitions: ${partitions}, configs: { min.insync.replicas: ${minInSyncReplicas} } } }`,
    'producers:',
    ...producers,
    ...(groups.length > 0 ? ['groups:', ...groups] : []),
  ].join('\n');
  return { head, steps, voterIds: hasDedicatedController ? 'dedicated' : [1, 2, 3], minInSyncReplicas };
}

export const formatDrill = (head: string, steps: readonly string[]): string =>
  `${head}\nsteps:\n${steps.map((step) => `  - { ${step} }\n`).join('')}`;

/** A role can be vacant or its broker already down, so every action is optional. */
export function formatCasualDrill({ head, steps }: CasualDrill): string {
  const lines = steps.map((step) => {
    if ('waitMs' in step) return `wait: ${step.waitMs}ms`;
    const alias = step.role !== null && !step.isRepair ? `, as: victim${step.fault}` : '';
    return `${step.format(step.role ?? '')}${alias}, optional: true`;
  });
  return formatDrill(head, lines);
}

// Runs a sequence of failures on a design, and reads the harm from the drill's measures. It uses nothing from
// main/drills/common/explore.

import { planDrill } from '../../../../../main/drills/planning/plan-drill.ts';
import { simulateDrill } from '../../../../../main/host/simulation/simulate-drill.ts';
import { createDice, printDesign, type Design, type DesignFile } from './designs.ts';

export type Step = Record<string, unknown>;

/** The facts about a fault that decide whether a sound design must survive it. */
export type FaultFacts = {
  target: string;
  isPlanned?: boolean;
  stallsReplication?: boolean;
  destroysData?: boolean;
  isolatesRack?: boolean;
};
type Fault = FaultFacts & { begin: Step[]; end: Step[]; isBrief?: boolean };

export type Attack = {
  /** A single planned restart counts as no failure, and a rack as one. */
  failures: number;
  faults: readonly FaultFacts[];
  harms: string[];
  /** Why the drill ended without its counts, or null. */
  problem: string | null;
  /** The drill, which repeats with this seed. */
  source: string;
  seed: number;
};

const countedHarms = {
  lost: 'lost',
  copiesLost: 'lost',
  duplicated: 'duplicated',
  copiesDuplicated: 'duplicated',
  failed: 'failed',
  skipped: 'skipped',
};
const pauseHarms = {
  writesUnavailableMs: 'writes',
  copiesUnavailableMs: 'writes',
  readsUnavailableMs: 'reads',
  commitsUnavailableMs: 'reads',
};
const lastWaitMs = 14_000;
/** No failover takes this long with the timeouts of the laptop profile. */
const lastingPauseMs = 12_000;

export const holdFetches = (follower: number, leader: string): Step => ({
  hold: { api: 'Fetch', from: `broker ${follower}`, to: leader, client: `broker-${follower}-fetcher`, for: '10m' },
});

function chooseFault({ brokerIds, controllers, racks }: Design, { below, pick }: ReturnType<typeof createDice>): Fault {
  const id = pick(brokerIds);
  const broker = `broker ${id}`;
  const others = brokerIds.filter((each) => each !== id);
  const node = controllers.length > 0 && below(6) === 0 ? pick(controllers) : broker;
  const of = racks.length > 0 && below(4) === 0 ? pick(racks) : node;
  const takeDown = (verb: string, target = of) => ({ target, begin: [{ [verb]: target }], end: [{ start: target }] });
  const disturb = (step: Step, target = of) => ({ target, begin: [step], end: [{ heal: target }] });
  const holds = (below(3) === 0 ? [pick(others)] : others).map((follower) => holdFetches(follower, broker));
  const common: Fault[] = [
    takeDown('kill'),
    { ...takeDown('powerOff'), destroysData: true },
    { ...takeDown('stop', node), isPlanned: true },
    { target: broker, begin: [{ wipe: broker }], end: [], destroysData: true },
    { target: broker, begin: holds, end: [{ heal: 'all' }], stallsReplication: true },
    {
      ...disturb({ cutOff: { of, direction: pick(['both', 'both', 'in', 'out']) } }),
      isolatesRack: racks.includes(of),
    },
  ];
  const rare: Fault[] = [
    { target: broker, begin: [{ kill: broker }], end: [{ wipe: broker }], destroysData: true },
    { target: of, begin: [{ freeze: of }], end: [{ resume: of }] },
    { ...disturb({ cutOff: { of: broker, from: [`broker ${pick(others)}`] } }, broker), stallsReplication: true },
    disturb({ refuse: { of } }),
    disturb({ delay: { of, by: `${10 + below(80)}ms` } }),
    { ...disturb({ flap: { of, every: `${200 + below(1500)}ms` } }), isBrief: true },
    { ...disturb({ loss: { of, percent: 5 + below(25) } }), isBrief: true },
    // No design helps clients that stay cut off.
    { ...disturb({ cutClientsOff: { of: broker, direction: pick(['both', 'in', 'out']) } }, broker), isBrief: true },
    { target: broker, begin: [{ diskFull: { of: broker } }], end: [{ heal: broker }, { start: broker }] },
  ];
  return pick(below(3) === 0 ? rare : common);
}

/** Runs the random sequence that the seed selects. */
export function attack(design: Design, seed: number): Promise<Attack> {
  const dice = createDice(design.file.name, seed);
  const { below, pick } = dice;
  const faults = Array.from({ length: pick([1, 1, 1, 2, 2, 2, 2, 3]) }, () => chooseFault(design, dice));
  const isRepaired = below(faults.length === 1 ? 2 : 10) > 0;
  let lastBeginMs = 0;
  const beginnings = faults.map((_, index) => (lastBeginMs += 1 + below(index === 0 ? 300 : pick([30, 1500, 5000]))));
  const timed = faults.flatMap(({ begin, end, isBrief }, index) => {
    const beginMs = beginnings[index] ?? 0;
    // Most faults overlap with the later ones, and end in any order.
    const endMs = (below(4) === 0 ? beginMs : lastBeginMs) + 200 + below(3500);
    return [
      ...begin.map((step) => ({ step, atMs: beginMs })),
      ...(isRepaired || isBrief ? end : []).map((step) => ({ step, atMs: endMs })),
    ];
  });
  const steps = [
    ...timed.map(({ step, atMs }) => ({ ...step, after: `${atMs}ms`, optional: true })),
    { wait: `${Math.max(...timed.map(({ atMs }) => atMs)) + (isRepaired ? 500 : 3500)}ms` },
  ];
  return runAttack(design.file, faults, steps, seed);
}

export async function runAttack(
  file: DesignFile,
  faults: readonly FaultFacts[],
  steps: readonly Step[],
  seed: number,
): Promise<Attack> {
  // Such a group must join first, or it skips records without any failure.
  const startsAtEnd = file.groups?.billing.offsetReset === 'latest';
  const source = printDesign(
    { ...file, ...(startsAtEnd && { producers: { app: { ...file.producers.app, atStart: false } } }) },
    [
      ...(startsAtEnd ? [{ wait: '1.5s' }, { startProducer: 'app' }] : []),
      { wait: { clientsWork: true } },
      ...steps,
      { wait: { clientsWork: true, orAfter: `${lastWaitMs}ms` } },
    ],
  );
  const { verdict } = await simulateDrill({ plan: planDrill(source, 'the attack'), seed });
  const problem = verdict === null ? 'no verdict' : verdict.failure;
  const lasting = Object.entries(verdict?.unresolvedMs ?? {}).filter(([, ms]) => ms >= lastingPauseMs);
  const harms = [
    ...Object.entries(countedHarms).filter(([measure]) => (verdict?.measures[measure] ?? 0) > 0),
    ...Object.entries(pauseHarms).filter(([measure]) => lasting.some(([key]) => key.startsWith(measure))),
  ];
  return {
    failures: faults.length === 1 && faults[0]?.isPlanned ? 0 : faults.length,
    faults,
    harms: problem === null ? [...new Set(harms.map(([, harm]) => harm))] : [],
    problem,
    source,
    seed,
  };
}

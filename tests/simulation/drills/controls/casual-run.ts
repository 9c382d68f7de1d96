// Simulates a casual drill beside its witnesses, and derives the true state of a partition from them.

import type { DrillRunRecord, DrillVerdict } from '../../../../main/contract/drill-views.ts';
import { assertDefined } from '../../../../main/core/assert.ts';
import type { DrillPlan } from '../../../../main/drills/planning/drill-plan.ts';
import { planDrill } from '../../../../main/drills/planning/plan-drill.ts';
import { simulateDrill } from '../../../../main/host/simulation/simulate-drill.ts';
import { OffsetWitness, type SeenOffset } from '../witnesses/offset-witness.ts';
import { WireWitness, type Write } from '../witnesses/wire-witness.ts';
import { BackoffWitness } from './witnesses/backoff-witness.ts';
import { ControlRuns } from './control-runs.ts';
import { formatCasualDrill, generateCasualDrill, topic, type CasualDrill } from './generate-casual-drill.ts';
import { MetadataWitness, type TrueState } from './witnesses/metadata-witness.ts';

type Witnesses = {
  readonly witness: MetadataWitness;
  readonly backoffs: BackoffWitness;
  readonly writes: readonly Write[];
  readonly offsets: readonly SeenOffset[];
};

export type CheckedRun = Witnesses & {
  readonly drill: CasualDrill;
  readonly plan: DrillPlan;
  readonly run: DrillRunRecord;
  readonly verdict: DrillVerdict;
  readonly controls: ControlRuns;
};

/** The truth at one moment. A broker is impaired if it is down, frozen or cut off. */
export type Moment = TrueState & {
  readonly impaired: ReadonlySet<number>;
  readonly backingOff: ReadonlySet<number>;
  readonly minInSyncReplicas: number;
};

export const momentMs = 50;
/** Leaders change slightly before a client notices, and it notices a recovery slightly before the metadata does. */
export const marginMs = 600;

export async function simulateCasualDrill(seed: number): Promise<CheckedRun> {
  const drill = generateCasualDrill(seed);
  const plan = planDrill(formatCasualDrill(drill), `seed ${seed}`);
  const started: { witnesses?: Witnesses } = {};
  const run = await simulateDrill({
    plan,
    seed,
    onStart: (_run, { world, supervisor }) => {
      const ports = new Map(supervisor.topology.brokers.map(({ port, id }) => [port, id]));
      const offsets = new OffsetWitness(world);
      const { writes } = new WireWitness(world, ports, offsets);
      started.witnesses = {
        witness: new MetadataWitness(world),
        backoffs: new BackoffWitness(world),
        writes,
        offsets: offsets.seen,
      };
    },
  }).finally(() => {
    started.witnesses?.witness.close();
    started.witnesses?.backoffs.close();
  });
  const verdict = assertDefined(run.verdict, 'the verdict');
  const witnesses = assertDefined(started.witnesses, 'the witnesses');
  return { ...witnesses, drill, plan, run, verdict, controls: new ControlRuns(drill, run) };
}

export const findCleanUpMs = ({ run }: CheckedRun): number =>
  run.steps.find(({ isCleanUp }) => isCleanUp)?.startMs ?? Infinity;

export const hasWorkingLeader = ({ leader, impaired }: Moment): boolean => leader >= 0 && !impaired.has(leader);

/** `atMs` counts from the start of the run. */
export function findMoment(checked: CheckedRun, partition: number, atMs: number): Moment {
  const { run, witness, backoffs } = checked;
  const state = witness.stateAt(topic, partition, run.originMs + atMs);
  const minimum = witness.configAt(topic, 'min.insync.replicas', run.originMs + atMs);
  return {
    ...state,
    minInSyncReplicas: Math.min(state.replicas.length, Number(minimum ?? checked.drill.minInSyncReplicas)),
    impaired: findImpairedBrokers(checked, atMs, findCleanUpMs(checked)),
    backingOff: backoffs.findWaitingFollowers(topic, partition, state.leader, run.originMs + atMs),
  };
}

/** Returns the moments of a period, `momentMs` apart. */
export function listMoments(checked: CheckedRun, partition: number, fromMs: number, toMs: number): readonly Moment[] {
  const length = Math.ceil((toMs - fromMs) / momentMs);
  return Array.from({ length }, (_, index) => findMoment(checked, partition, fromMs + index * momentMs));
}

const impairingVerbs = new Set(['kill', 'stop', 'powerOff', 'freeze', 'cutOff']);

function findImpairedBrokers(
  { controls: { actions }, witness, run }: CheckedRun,
  atMs: number,
  cleanUpMs: number,
): Set<number> {
  const failures = actions.filter(({ verb, startMs }) => impairingVerbs.has(verb) && startMs <= atMs);
  const unrepaired = failures.filter(({ fault, verb, brokerId, startMs }) => {
    const repairMs = actions.find((each) => each.isRepair && each.fault === fault)?.startMs ?? cleanUpMs;
    if (verb === 'freeze' || verb === 'cutOff') return atMs < repairMs;
    // A new process works only once it has registered, for which the session of the old one must expire.
    const incarnationAt = (timeMs: number) => witness.incarnationAt(brokerId ?? -1, run.originMs + timeMs);
    return incarnationAt(atMs) === incarnationAt(startMs);
  });
  return new Set(unrepaired.flatMap(({ brokerId }) => brokerId ?? []));
}

// Tries what-ifs on the run of a drill, and compares the records of both runs.

import { expect } from 'vitest';
import type { DrillPlan } from '../../../../main/drills/planning/drill-plan.ts';
import { simulateRequest } from '../../../../main/host/simulation/simulate-request.ts';
import { seededRandom } from '../../../../main/runtime/simulated/seeded-random.ts';
import { listActions, type WhatIfChange, type SimulatedRun } from '../../../../main/drills/common/what-if/what-ifs.ts';
import { listHarms } from '../../../../main/results/words/harms.ts';

type Simulated = Pick<SimulatedRun, 'run'>;

const listOwnActions = ({ run }: Simulated) => listActions(run.steps).filter(({ state }) => state !== 'clean-up');
const listTargets = (simulatedRun: Simulated) =>
  listOwnActions(simulatedRun).map(
    ({ index, startMs }) =>
      `${Math.round(startMs)} ms: ${(simulatedRun.run.steps[index]?.roles ?? []).map(([, node]) => node).join()}`,
  );
const listOutcomes = ({ run }: Simulated) => listHarms(run.verdict).map(({ name, kind, value }) => [name, kind, value]);

/** The drills whose what-ifs the suite tries, each with another kind of step. The campaign `sweeps` tries all drills. */
export const sampledDrills: readonly string[] = [
  'acks-one-loses',
  'consumer-crash-cooperative',
  'leader-and-controller',
  'rack-power-loss',
  'rolling-restart',
];

export const hasWhatIfs = ({ incident, steps }: DrillPlan): boolean =>
  incident === null && steps.some(({ action }) => !['wait', 'pause'].includes(action.kind));

/** Repeats `parent`, which is the drill's run with seed 1, as a what-if: once without a change and once with a random one. */
export async function checkWhatIfs({ name, source }: DrillPlan, parent: Simulated): Promise<void> {
  const { below } = seededRandom('branch', name);
  const tryWhatIf = (change: WhatIfChange) =>
    simulateRequest({ source, seed: 1, whatIf: { change, steps: parent.run.steps } });
  const actions = listOwnActions(parent);
  const unchanged = await tryWhatIf({ kind: 'delay', index: actions[0]?.index ?? -1, byMs: 0 });
  expect(listTargets(unchanged)).toEqual(listTargets(parent));
  // Counts must be equal. Durations come from samples, and may differ by half of their interval.
  expect(listOutcomes(unchanged)).toEqual(
    listOutcomes(parent).map(([measure, kind, value]) => [
      measure,
      kind,
      String(measure).includes('Ms') ? expect.closeTo(Number(value), -2) : value,
    ]),
  );

  const place = below(actions.length);
  const index = actions[place]?.index ?? -1;
  const changed = listTargets(
    await tryWhatIf(below(2) === 0 ? { kind: 'skip', index } : { kind: 'delay', index, byMs: 1000 }),
  );
  expect(changed).toEqual(expect.arrayContaining(listTargets(parent).toSpliced(place, 1)));
  expect(changed).toHaveLength(actions.length);
}

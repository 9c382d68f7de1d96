// Simulates a drill file, or a branch of its run.

import { assertDefined } from '../../core/assert.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { presets } from '../../presets/producer-presets.ts';
import { branchDrill, nameBrokersByRole } from '../../drills/branch-drill.ts';
import { planDrill } from '../../drills/plan-drill.ts';
import { quoteStep, type Future, type SimulationRequest } from '../../what-if/branches.ts';
import { simulateDrill } from './simulate-drill.ts';

/** Throws if the file is invalid or cannot be simulated. Failures during the run are reported in the returned record. */
export async function simulateFuture({ source, seed, branch: wanted }: SimulationRequest): Promise<Future> {
  const branch =
    wanted === undefined
      ? null
      : branchDrill(
          source,
          wanted.steps.filter(({ isCleanUp }) => !isCleanUp),
          wanted.change,
        );
  let plan = planDrill(branch?.source ?? source, 'the drill');
  if (plan.incident !== null)
    throw new ClusterError('BAD_DRILL', `${plan.name} is an incident, which cannot be branched`);
  const run = await simulateDrill({
    plan,
    seed,
    replanStep: (position, roles) => {
      if (position !== branch?.position) return null;
      plan = planDrill(nameBrokersByRole(plan.source, position, roles), 'the branch');
      return plan.steps[position] ?? null;
    },
  });
  const opening = `with the ${quoteStep(plan.steps[branch?.position ?? -1]?.text ?? '')} at ${((branch?.atMs ?? 0) / 1000).toFixed(2)} s`;
  return {
    run: { ...run, source: plan.source, verdict: assertDefined(run.verdict, 'the verdict of a finished run') },
    fork:
      branch && wanted
        ? { change: wanted.change, atMs: branch.atMs, position: branch.position, opening: branch.opening ?? opening }
        : null,
    presets: presets.map(({ name, summary }) => ({ name, summary, definition: null })),
  };
}

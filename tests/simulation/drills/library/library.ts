// The bundled drills and incidents, read from the source tree.

import { fileURLToPath } from 'node:url';
import { findSimulationProblem } from '../../../../main/drills/planning/drill-engine.ts';
import { DrillLibrary } from '../../../../main/drills/drill-library.ts';
import type { DrillPlan } from '../../../../main/drills/planning/drill-plan.ts';
import { planDrill } from '../../../../main/drills/planning/plan-drill.ts';
import { applyRemedy } from '../../../../main/drills/common/what-if/drill-variants.ts';
import { nodeRuntime } from '../../../../main/runtime/node/node-runtime.ts';

const catalog = fileURLToPath(new URL('../../../../main/drills/catalog', import.meta.url));
export const library = new DrillLibrary(nodeRuntime().disk, catalog);

export const listSimulatedPlans = (): DrillPlan[] =>
  library.plans().filter((plan) => findSimulationProblem(plan) === null);

/** Returns the drill with its remedy, under the name `NAME-remedy`, or an empty list if it has none. */
export function planRemedy({ name, source }: DrillPlan): DrillPlan[] {
  const changed = applyRemedy(source);
  return changed === null ? [] : [{ ...planDrill(changed, name), name: `${name}-remedy` }];
}

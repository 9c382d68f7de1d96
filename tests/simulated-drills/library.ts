// The bundled drills and incidents, read from the source tree.

import { fileURLToPath } from 'node:url';
import { findSimulationProblem } from '../../main/rehearsal/drills/drill-engine.ts';
import { DrillLibrary } from '../../main/rehearsal/drills/drill-library.ts';
import type { DrillPlan } from '../../main/rehearsal/drills/drill-plan.ts';
import { nodeRuntime } from '../../main/runtime/node/node-runtime.ts';

const catalog = fileURLToPath(new URL('../../main/rehearsal/drills/catalog', import.meta.url));
export const library = new DrillLibrary(nodeRuntime().disk, catalog);

export const listSimulatedPlans = (): DrillPlan[] =>
  library.plans().filter((plan) => findSimulationProblem(plan) === null);

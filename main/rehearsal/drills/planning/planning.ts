// Types and helpers shared by the functions that convert a drill file into a plan.

import type { DrillFile } from '../drill-file.ts';
import type { DrillNameValidator, DrillProblemReporter } from './drill-names.ts';

export type PlanningContext = {
  readonly file: DrillFile;
  readonly names: DrillNameValidator;
  readonly problem: DrillProblemReporter;
};

export function stringifyConfigValues(
  values: Readonly<Record<string, string | number | boolean>>,
): Record<string, string> {
  return Object.fromEntries(Object.entries(values).map(([key, value]) => [key, String(value)]));
}

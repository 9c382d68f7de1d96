// The context shared by all planning functions: the file, its names and a callback for problems.

import type { DrillFile } from '../drill-file.ts';
import type { DrillNameValidator, ReportProblem } from './drill-names.ts';

export type PlanningContext = {
  readonly file: DrillFile;
  readonly names: DrillNameValidator;
  readonly problem: ReportProblem;
};

export function stringifyConfigValues(
  values: Readonly<Record<string, string | number | boolean>>,
): Record<string, string> {
  return Object.fromEntries(Object.entries(values).map(([key, value]) => [key, String(value)]));
}

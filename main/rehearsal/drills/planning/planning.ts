// The context shared by all planning functions: the file, its names and a callback for problems.

import type { DrillFile } from '../drill-file.ts';
import type { FileNames, TellProblem } from './file-names.ts';

export type Planning = {
  readonly file: DrillFile;
  readonly names: FileNames;
  readonly problem: TellProblem;
};

export function texts(values: Readonly<Record<string, string | number | boolean>>): Record<string, string> {
  return Object.fromEntries(Object.entries(values).map(([key, value]) => [key, String(value)]));
}

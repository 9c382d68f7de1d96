// Sorts the problems that the planner reports for a drill file by the values that they concern.

import type { DrillField } from '../contract/drill-grammar.ts';
import { capitalize } from '../core/format.ts';

const isAt = (problem: string, path: string): boolean =>
  problem.startsWith(path) && /^[.: ]/.test(problem.slice(path.length));

/** Returns the problems at or below a path, such as `steps.2`, without that path. */
export const problemsAt = (all: readonly string[], path: string): string[] =>
  all
    .map((problem) => problem.replace(/^line \d+: /, ''))
    .filter((problem) => isAt(problem, path))
    .map((problem) => problem.slice(path.length + 1).trim());

export const formatProblems = (problems: readonly string[]): string =>
  problems.map((each) => (/^is missing$|, not ""$/.test(each) ? 'Enter a value.' : capitalize(each))).join(' ');

/**
 * Assigns the problems of a map to its fields, by key. A problem of the whole map goes to its only field, or to its
 * action. Problems that belong to no field have the key ''.
 */
export function assignProblems(
  fields: readonly DrillField[],
  map: Readonly<Record<string, unknown>>,
  problems: readonly string[],
): (key: string) => string[] {
  const oneOf = fields.filter((field) => field.isOneOf);
  const assigned = problems.map((problem): { key: string; text: string } => {
    const own = fields.find(({ key }) => isAt(problem, key));
    if (own) return { key: own.key, text: problem.slice(own.key.length + 1).trim() };
    if (oneOf[0] && !oneOf.some(({ key }) => key in map))
      return { key: oneOf[0].key, text: `Fill in ${oneOf.map(({ label }) => `“${label}”`).join(' or ')}.` };
    const given = fields.filter(({ key }) => key in map);
    const [only, other] = given;
    return { key: (other ? given.find(({ group }) => group) : only)?.key ?? '', text: problem };
  });
  return (key: string): string[] => assigned.filter((each) => each.key === key).map(({ text }) => text);
}

// Where a part of a value does not fit, seen from inside of it. Pure.

import type { ValuePath } from '../../../../../main/serde/schemas/value-problem.ts';

/** Null: the problem is elsewhere. */
export function insideOf(
  problem: ValuePath | null,
  ...names: readonly (string | number | undefined)[]
): ValuePath | null {
  const [first, ...rest] = problem ?? [];
  return first !== undefined && names.includes(first) ? rest : null;
}

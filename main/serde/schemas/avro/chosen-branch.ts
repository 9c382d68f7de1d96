// Represents union values in JSON so that the writer selects the intended branch. Pure.

import type { Json } from '../../json/json-tree.ts';
import { ValueProblem } from '../value-problem.ts';
import type { AvroType } from './avro-types.ts';
import { avroWriter } from './avro-writer.ts';
import { candidateBranches, branchName, branchNamed } from './union-branches.ts';

/** Returns the bare value, or wraps it in the branch name if the writer would otherwise choose another branch. */
export function valueOfBranch(branches: readonly AvroType[], index: number, value: Json): Json {
  const branch = branches[index];
  if (branch === undefined || chosenBranch(branches, value)?.index === index) return value;
  return new Map([[branchName(branch), value]]);
}

/** Returns the branch that the writer would choose and the unwrapped value, or null if no branch matches. */
export function chosenBranch(
  branches: readonly AvroType[],
  value: Json,
): { readonly index: number; readonly value: Json } | null {
  const fitting = candidateBranches(branches, value);
  const index = fitting.find((one) => canWrite(branches[one], value));
  if (index !== undefined) return { index, value };
  const [first] = fitting;
  return branchNamed(branches, value) ?? (first === undefined ? null : { index: first, value });
}

function canWrite(branch: AvroType | undefined, value: Json): boolean {
  if (branch === undefined) return false;
  try {
    avroWriter(branch)(value);
    return true;
  } catch (error) {
    if (error instanceof ValueProblem) return false;
    throw error;
  }
}

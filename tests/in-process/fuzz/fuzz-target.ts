// A fuzz target tests one part of the code on inputs generated from a seed. It reports a failure by throwing, usually a
// FuzzFinding. Any error that it throws counts as a finding.

import type { Random } from '../../../main/runtime/runtime.ts';

export type FuzzTarget = {
  /** The fuzz target's name, such as `decode:framing`. The `--target` option selects targets by name prefix. */
  readonly name: string;
  /** Runs one seed and returns the number of cases tested. */
  run(random: Random): number | Promise<number>;
};

export class FuzzFinding extends Error {
  override readonly name = 'Finding';
}

/**
 * Whether a thrown value indicates a bug in the code under test, such as a TypeError. Invalid external input must never
 * cause such an error.
 */
export function isProgrammingError(error: unknown): boolean {
  if (!(error instanceof Error)) return true;
  return (
    error instanceof RangeError ||
    error instanceof TypeError ||
    error instanceof ReferenceError ||
    error instanceof SyntaxError ||
    error.name === 'AssertionFailure'
  );
}

export function pickRandom<T>(random: Random, values: readonly T[]): T {
  const value = values[random.below(values.length)];
  if (value === undefined) throw new Error('nothing to choose from');
  return value;
}

/**
 * The CPU time that this process has used so far. Unlike wall time, it is barely affected by other load on the machine.
 */
export function readProcessCpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

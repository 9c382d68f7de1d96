// Parses the options of the campaign scripts. An invalid value ends the process with exit code 2, because a campaign
// that runs nothing would otherwise report success.

import { randomInt } from 'node:crypto';

type SeedRange = { readonly first: number; readonly last: number };

/**
 * Chooses consecutive seeds for a campaign that was given none, and prints the option that repeats them. Fixed seeds
 * would only repeat the cases on which the code has already been corrected.
 */
export function chooseNewSeeds(count: number): string {
  const first = randomInt(10_000, 100_000_000);
  const [option, seeds] = count === 1 ? ['--seed', `${first}`] : ['--seeds', `${first}..${first + count - 1}`];
  console.error(`To repeat this run, pass ${option} ${seeds}.`);
  return seeds;
}

/** Parses a seed, such as `7`, or an inclusive range, such as `1..200`. */
export function requireSeedRange(option: string, text: string): SeedRange {
  const match = /^(\d+)(?:\.\.(\d+))?$/.exec(text.trim());
  const range = { first: Number(match?.[1]), last: Number(match?.[2] ?? match?.[1]) };
  return range.first <= range.last
    ? range
    : exitWithUsage(option, text, 'a seed or an ascending range, such as 1..200');
}

export function requireInteger(option: string, text: string): number {
  return /^-?\d+$/.test(text) ? Number(text) : exitWithUsage(option, text, 'a whole number');
}

export function requirePositiveNumber(option: string, text: string): number {
  return Number(text) > 0 ? Number(text) : exitWithUsage(option, text, 'a number above 0');
}

function exitWithUsage(option: string, text: string, expected: string): never {
  console.error(`Invalid ${option} "${text}": expected ${expected}.`);
  process.exit(2);
}

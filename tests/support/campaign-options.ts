// Parses the options of the campaign scripts. An invalid value ends the process with exit code 2, because a campaign
// that runs nothing would otherwise report success.

type SeedRange = { readonly first: number; readonly last: number };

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

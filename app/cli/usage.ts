// The errors that commands report to the user.

import { nearest } from '../../main/core/nearest.ts';

/** The command line is invalid: exit code 2. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

/** The end of a message about a misspelled name, or an empty string if no known name is close. */
export function didYouMean(written: string, names: readonly string[], format = (name: string) => `"${name}"`): string {
  const near = nearest(written, names);
  return near === null ? '' : `; did you mean ${format(near)}?`;
}

/** The error for a subcommand that is missing or unknown. */
export function unknownSubcommand(command: string, written: string | undefined, known: readonly string[]): UsageError {
  if (written === undefined) return new UsageError(`${command} needs one of ${known.join(', ')}`);
  return new UsageError(
    `${command} has no "${written}"${didYouMean(written, known) || `; it has ${known.join(', ')}`}`,
  );
}

/** Errors that carry advice. They are matched by name, because each command is a bundle chunk of its own. */
export function isRefusal(error: unknown): error is Error & { code: string; advice: string | null } {
  return error instanceof Error && error.name === 'ClusterError';
}

import { isClusterError } from '../usage.ts';

/** Prints the error that has ended a command on standard error. Only an unexpected error gets its stack trace. */
export function printError(error: unknown): void {
  if (isClusterError(error))
    console.error(`highwater: ${error.message}${error.advice === null ? '' : `\n  ${error.advice}`}`);
  // A disk error's message already names the file.
  else console.error(error instanceof Error && error.name === 'DiskError' ? `highwater: ${error.message}` : error);
}

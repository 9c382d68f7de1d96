// Translates operating system errors into DiskErrors with actionable messages.

import { errorMessage } from '../../core/error-message.ts';
import type { DiskErrorCode } from '../runtime.ts';
import { DiskError } from '../runtime.ts';

/** Returns an error's `code`, such as `ENOENT`, or null if it has no string code. */
export function systemErrorCode(error: unknown): string | null {
  if (typeof error !== 'object' || error === null || !('code' in error)) return null;
  return typeof error.code === 'string' ? error.code : null;
}

const knownErrors: Readonly<Record<string, readonly [DiskErrorCode, string]>> = {
  ENOENT: ['not-found', 'does not exist'],
  EEXIST: ['exists', 'already exists'],
  ENOTEMPTY: ['exists', 'is a directory that is not empty'],
  ENOSPC: ['no-space', 'no space left on the disk'],
  EDQUOT: ['no-space', 'the disk quota is used up'],
  EFBIG: ['no-space', 'larger than the file system allows'],
  EACCES: ['denied', 'access denied: check owner and mode'],
  EPERM: ['denied', 'not permitted: check owner and mode'],
  EROFS: ['denied', 'the file system is read-only'],
  EBUSY: ['busy', 'in use by another program'],
  EMFILE: ['exhausted', 'too many open files in this process: raise `ulimit -n`'],
  ENFILE: ['exhausted', 'too many open files on this machine'],
};

export function toDiskError(error: unknown, path: string, operation: string): DiskError {
  if (error instanceof DiskError) return error;
  const code = systemErrorCode(error);
  const known = code === null ? undefined : knownErrors[code];
  if (known !== undefined) return new DiskError(known[0], path, `${path}: ${known[1]} (${operation})`, error);
  const detail = errorMessage(error);
  return new DiskError('io', path, `${path}: ${operation} failed: ${detail}`, error);
}

// Suggests a fix for the failure that terminated a broker.

import { DiskError, type DiskErrorCode } from '../runtime/runtime.ts';
import { LogDirectoryError } from './log/log-error.ts';

const adviceByDiskError: Readonly<Partial<Record<DiskErrorCode, string>>> = {
  'no-space': 'free some space on that disk',
  exhausted: 'allow more open files (ulimit -n)',
  denied: 'make that directory writable again',
  io: 'check that disk',
};

/**
 * Returns a suggested fix if the error, or one of its causes, is a known kind of disk error or damage. Returns null otherwise.
 */
export function adviceForFailure(error: unknown): string | null {
  if (error instanceof LogDirectoryError && error.advice !== null) return error.advice;
  if (error instanceof DiskError) return adviceByDiskError[error.code] ?? null;
  return error instanceof Error && error.cause !== undefined ? adviceForFailure(error.cause) : null;
}

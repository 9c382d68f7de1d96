// Reads the variables of a folder's `.env` file.

import { readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { errorMessage } from '../../core/error-message.ts';
import { systemErrorCode } from './disk-errors.ts';

/** Each of `folders` is relative to the one before it. Throws if the file exists and cannot be read. */
export function readDotEnv(...folders: string[]): Readonly<Record<string, string | undefined>> {
  const path = resolve(...folders, '.env');
  try {
    // Python projects keep a virtual environment under this name, and reading a password manager's pipe would block.
    return statSync(path).isFile() ? parseEnv(new TextDecoder().decode(readFileSync(path))) : {};
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes(systemErrorCode(error) ?? '')) return {};
    throw new Error(`${path} can't be read: ${errorMessage(error)}`, { cause: error });
  }
}

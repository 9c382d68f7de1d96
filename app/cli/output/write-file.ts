// Writes the output files of commands, such as reports and project files.

import { writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import { makeDirectories } from '../../../main/runtime/node/make-directories.ts';

/** Writes a file, creating missing directories. Throws ClusterError on failure. */
export function writeFile(path: string, content: string, { replaces = true } = {}): void {
  try {
    makeDirectories(dirname(resolve(path)));
    writeFileSync(path, content, { flag: replaces ? 'w' : 'wx' });
  } catch (error) {
    throw new ClusterError('NOT_WRITTEN', `${path} could not be written: ${errorMessage(error)}`, null, error);
  }
}

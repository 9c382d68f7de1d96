// Finds the project file of a folder. The app and the terminal must agree on it, or a command that is typed in a
// project's folder could reach another cluster than the one that the app opens there.

import { existsSync, realpathSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';

const fileNames = ['highwater.yaml', 'highwater.yml'];

/**
 * Searches the folder and its parents, up to the root of its repository or the home directory. The `.git` of a submodule
 * is a file, and does not end the search, because a submodule is a part of the project around it.
 */
export function findProjectFile(start: string): string | null {
  const home = existsSync(homedir()) ? realpathSync.native(homedir()) : null;
  for (let folder = realpathSync.native(start); ; folder = dirname(folder)) {
    const file = fileNames.map((name) => join(folder, name)).find((path) => existsSync(path));
    if (file !== undefined) return file;
    const isRepositoryRoot = existsSync(join(folder, '.git')) && statSync(join(folder, '.git')).isDirectory();
    if (isRepositoryRoot || folder === home || folder === dirname(folder)) return null;
  }
}

// Expands a leading `~` in paths that did not pass through a shell, such as those typed into a form or read from a
// file.

import { homedir } from 'node:os';
import { join } from 'node:path';

export function expandHome(path: string): string {
  return /^~(?:[\\/]|$)/.test(path) ? join(homedir(), path.slice(1)) : path;
}

// Locates the clusters of the desktop app, which keeps them in its user data directory instead of ~/.highwater.

import { homedir } from 'node:os';
import { join } from 'node:path';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import { ClusterDirectory } from '../../../main/cluster/supervisor/cluster-directory.ts';
import { nodeProcesses } from '../../../main/runtime/node/node-processes.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { DiskError } from '../../../main/runtime/runtime.ts';
import { readEnvironmentVariable } from '../options.ts';

/** The directories in which the desktop app may keep its clusters. See app/electron/local-data-dir.ts. */
export function desktopRoots(): readonly string[] {
  const parents =
    process.platform === 'win32'
      ? [readEnvironmentVariable('APPDATA'), readEnvironmentVariable('LOCALAPPDATA')]
      : process.platform === 'darwin'
        ? [join(homedir(), 'Library', 'Application Support')]
        : [readEnvironmentVariable('XDG_CONFIG_HOME') ?? join(homedir(), '.config')];
  return parents.flatMap((parent) => (parent === undefined ? [] : [join(parent, 'Highwater', 'clusters')]));
}

/** Returns the directory of the desktop app's first cluster if that is running, unless a variable selects another home. */
export function findRunningDesktopCluster(): string | undefined {
  if ((readEnvironmentVariable('HIGHWATER_HOME') ?? readEnvironmentVariable('HIGHWATER_DATA')) !== undefined)
    return undefined;
  return desktopRoots()
    .map((root) => join(root, 'default'))
    .find(isRunning);
}

function isRunning(path: string): boolean {
  try {
    return new ClusterDirectory(path, nodeRuntime().disk).readLiveSupervisor(nodeProcesses()) !== null;
  } catch (error) {
    if (error instanceof ClusterError || error instanceof DiskError) return false;
    throw error;
  }
}

// Asks the operating system for the process behind each client connection. The code for that is loaded on first use.

import type { SocketOwners } from '../socket-owners.ts';
import { isProcessRunning, readProcessStartTicks } from './process-table.ts';
import type { OwnerFinder } from './socket-owners/owner-finder.ts';

/** `isOwnChild` recognizes the brokers and sidecars that this process has started. */
export function nodeSocketOwners(isOwnChild: (pid: number) => boolean): SocketOwners {
  let finder: OwnerFinder | null = null;
  return {
    find: async (sockets) => {
      const loaded = await import('./socket-owners/owner-finder.ts');
      finder ??= new loaded.OwnerFinder((pid) => pid === process.pid || isOwnChild(pid));
      return finder.find(sockets);
    },
    listAncestors: async (owner) => finder?.listAncestors(owner) ?? [],
    // Only Linux reports a start time cheaply. Elsewhere, a reused pid looks like the process that had it before.
    isRunning: ({ pid, startTime }) => isProcessRunning(pid) && (readProcessStartTicks(pid) ?? startTime) === startTime,
  };
}

// Asks the processes of one command to end, in the order of shutdown-order.ts. Each gets SIGTERM at most once.

import { performance } from 'node:perf_hooks';
import { setTimeout as pause } from 'node:timers/promises';
import { isBuildDaemon } from './build-daemons.ts';
import { listProcessesWithPs } from './mac-leftovers.ts';
import { isProcessRunning, listProcEntries, lookUpProcess, readProcessStartTicks } from './process-table.ts';
import { signalProcess } from './program-guardian.ts';
import { planShutdown, type TreeProcess } from './shutdown-order.ts';

const pollMs = 25;
/** A launcher usually ends by itself soon after its program. One that loops or runs a next step does not. */
const launcherGraceMs = 1000;

type Tree = {
  readonly groupId: number;
  /** Returns the command's processes that may have left its group. */
  readonly listMarked: () => readonly number[];
  readonly isCancelled: () => boolean;
};

/** Resolves when no process is left, or soon after `isCancelled` has become true. */
export async function shutDownTree(tree: Tree): Promise<void> {
  const waitForExit = async (pids: readonly number[], limitMs = Infinity): Promise<void> => {
    const deadlineMs = performance.now() + limitMs;
    const started = pids.map((pid) => ({ pid, ticks: readProcessStartTicks(pid) }));
    const isLeft = () =>
      started.some(({ pid, ticks }) => isProcessRunning(pid) && readProcessStartTicks(pid) === ticks);
    do await pause(pollMs);
    while (!tree.isCancelled() && performance.now() < deadlineMs && isLeft());
  };
  const signalled = new Set<number>();
  const terminate = (pids: readonly number[]): Promise<void> => {
    for (const pid of pids) {
      if (!signalled.has(pid)) signalProcess(pid, 'SIGTERM');
      signalled.add(pid);
    }
    return waitForExit(pids);
  };
  while (!tree.isCancelled()) {
    const { programs, launchers } = planShutdown(listTree(tree));
    if (programs.length === 0) return;
    await terminate(programs);
    if (launchers.length > 0) await waitForExit(launchers, launcherGraceMs);
    for (const launcher of launchers) {
      if (tree.isCancelled()) return;
      // The id of a launcher that has exited may belong to another process by now.
      if (isProcessRunning(launcher) && listTree(tree).some(({ pid }) => pid === launcher)) await terminate([launcher]);
    }
  }
}

/**
 * Lists the members of the group, the marked processes, and the descendants of both. A build daemon is left out with its
 * other work, and its marked children count as children of the client that started it.
 */
function listTree({ groupId, listMarked }: Tree): TreeProcess[] {
  const all = listProcEntries() ?? listProcessesWithPs();
  const marked = new Set(listMarked());
  const ofGroup = all.filter(({ group }) => group === groupId).map(({ pid }) => pid);
  const members = new Set([...ofGroup, ...marked]);
  const listed: TreeProcess[] = [];
  const clientsOfDaemons = new Map<number, number>();
  for (const member of members) {
    const entry = isProcessRunning(member) ? lookUpProcess(member) : null;
    // A daemon leaves the group, so a member of the group only mentions one in its arguments.
    if (entry !== null && !ofGroup.includes(member) && isBuildDaemon(entry.commandLine)) {
      clientsOfDaemons.set(member, entry.parent);
      continue;
    }
    if (entry !== null) listed.push({ pid: member, ...entry });
    for (const { pid, parent } of all) if (parent === member) members.add(pid);
  }
  return listed.map((each) => ({ ...each, parent: clientsOfDaemons.get(each.parent) ?? each.parent }));
}

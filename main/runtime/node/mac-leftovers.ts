// Finds the processes that a program has left behind on macOS. System Integrity Protection hides the environment of
// system programs such as /bin/sh and /bin/sleep, so the marker variable alone would miss them.

import { isBuildDaemon } from './build-daemons.ts';
import { readCommandOutputSync } from './spawn-command.ts';
import { locateSystemTool } from './system-tools.ts';

/** `line` has the command, followed by the environment if that is visible. */
export type ListedProcess = {
  readonly pid: number;
  readonly parent: number;
  readonly group: number;
  readonly line: string;
};

export function listProcessesWithPs(): readonly ListedProcess[] {
  const listed = readCommandOutputSync([locateSystemTool('ps'), '-axEww', '-o', 'pid=,ppid=,pgid=,command='], {
    maxBuffer: 2 ** 26,
  });
  return [...(listed ?? '').matchAll(/^ *(\d+) +(\d+) +(\d+) .*/gm)].map(([line, pid, parent, group]) => ({
    pid: Number(pid),
    parent: Number(parent),
    group: Number(group),
    line,
  }));
}

/**
 * Returns the processes that have `marker`, and their descendants. The search ends at a build daemon.
 *
 * `sharing` is set if the program runs in the process group of Highwater (`pid`). The group's orphans that are not
 * `older` than the program then count too, unless another job runs in the group, because they could belong to that job.
 */
export function selectLeftovers(
  processes: readonly ListedProcess[],
  marker: string,
  sharing: { readonly pid: number; readonly older: ReadonlySet<number> } | null,
): readonly number[] {
  const byPid = new Map(processes.map((each) => [each.pid, each]));
  const withAncestors = (pid: number): ListedProcess[] => {
    const found = pid > 1 ? byPid.get(pid) : undefined;
    return found === undefined ? [] : [found, ...withAncestors(found.parent)];
  };
  const withOwners = (pid: number): ListedProcess[] => {
    const ancestors = withAncestors(pid);
    const daemon = ancestors.findIndex(({ line }) => isBuildDaemon(line));
    return daemon === -1 ? ancestors : ancestors.slice(0, daemon);
  };
  const listTreesOf = (isRoot: (each: ListedProcess) => boolean): number[] =>
    [...byPid.keys()].filter((pid) => withOwners(pid).some(isRoot));
  const isMarked = ({ line }: ListedProcess): boolean => line.includes(marker);
  if (sharing === null) return listTreesOf(isMarked);
  const callers = withAncestors(sharing.pid);
  const members = processes.filter(({ group }) => group === callers[0]?.group);
  const orphans = members.filter(({ pid, parent }) => parent === 1 && !sharing.older.has(pid));
  const leftovers = listTreesOf((each) => isMarked(each) || orphans.includes(each));
  const known = new Set([
    ...leftovers,
    ...listTreesOf(({ pid }) => pid === sharing.pid),
    ...callers.map(({ pid }) => pid),
  ]);
  return members.every(({ pid }) => known.has(pid)) ? leftovers : listTreesOf(isMarked);
}

// The assignor for streams groups (KIP-1071, Kafka's StickyTaskAssignor). As far as balance allows, a task goes to a
// member that already had it, as an active or a standby task. The rest go to the least loaded processes. A standby is
// never in the same process as its active task. Pure and deterministic.

import type { TasksByRole } from './tasks.ts';

export type StreamsAssignorMember = {
  readonly memberId: string;
  readonly processId: string;
  /** The member's current target assignment. */
  readonly target: TasksByRole;
};

export type SubtopologyTasks = { readonly taskCount: number; readonly isStateful: boolean };

type Task = { readonly subtopologyId: string; readonly partition: number };
type MemberAllocation = {
  readonly memberId: string;
  readonly process: Process;
  readonly active: Task[];
  readonly standby: Task[];
};
type Process = { readonly shares: MemberAllocation[]; readonly tasks: Set<string> };

/** Returns the new target assignment of each member, keyed by member id. */
export function runStickyTaskAssignor(
  members: readonly StreamsAssignorMember[],
  subtopologies: ReadonlyMap<string, SubtopologyTasks>,
  standbyReplicas: number,
): Map<string, TasksByRole> {
  const shares = createAllocations(members);
  const active = tasksOf(subtopologies, () => true);
  const stateful = tasksOf(subtopologies, ({ isStateful }) => isStateful);
  const before = previousOwners(members, shares);
  assignActive(active, shares, before);
  if (standbyReplicas > 0) assignStandbys(stateful, standbyReplicas, active.length, shares, before);
  return new Map(
    shares.map((share) => [
      share.memberId,
      { active: groupBySubtopology(share.active), standby: groupBySubtopology(share.standby), warmup: new Map() },
    ]),
  );
}

type PreviousOwners = {
  readonly active: ReadonlyMap<string, MemberAllocation>;
  readonly standby: ReadonlyMap<string, readonly MemberAllocation[]>;
};

function createAllocations(members: readonly StreamsAssignorMember[]): MemberAllocation[] {
  const processes = new Map<string, Process>();
  return members.map(({ memberId, processId }) => {
    let process = processes.get(processId);
    if (process === undefined) processes.set(processId, (process = { shares: [], tasks: new Set() }));
    const share: MemberAllocation = { memberId, process, active: [], standby: [] };
    process.shares.push(share);
    return share;
  });
}

function tasksOf(
  subtopologies: ReadonlyMap<string, SubtopologyTasks>,
  isIncluded: (source: SubtopologyTasks) => boolean,
): Task[] {
  const tasks: Task[] = [];
  for (const [subtopologyId, source] of subtopologies) {
    if (!isIncluded(source)) continue;
    for (let partition = 0; partition < source.taskCount; partition++) tasks.push({ subtopologyId, partition });
  }
  return tasks.sort(byPartition);
}

function compareSubtopologies(a: Task, b: Task): number {
  if (a.subtopologyId === b.subtopologyId) return 0;
  return a.subtopologyId < b.subtopologyId ? -1 : 1;
}

/**
 * Sorts tasks by partition, then by subtopology. A member that has more active tasks than its quota keeps those that
 * come first in this order.
 */
const byPartition = (a: Task, b: Task): number => a.partition - b.partition || compareSubtopologies(a, b);
/**
 * Sorts tasks by subtopology, then by partition. Unassigned active tasks are handed out in this order, which spreads
 * each subtopology's tasks across the members.
 */
const bySubtopology = (a: Task, b: Task): number => compareSubtopologies(a, b) || a.partition - b.partition;

function previousOwners(
  members: readonly StreamsAssignorMember[],
  shares: readonly MemberAllocation[],
): PreviousOwners {
  const active = new Map<string, MemberAllocation>();
  const standby = new Map<string, MemberAllocation[]>();
  for (const [index, { target }] of members.entries()) {
    const share = shares[index];
    if (share === undefined) continue;
    for (const [subtopologyId, partitions] of target.active) {
      for (const partition of partitions) active.set(keyOf({ subtopologyId, partition }), share);
    }
    for (const [subtopologyId, partitions] of target.standby) {
      for (const partition of partitions) {
        const key = keyOf({ subtopologyId, partition });
        standby.set(key, [...(standby.get(key) ?? []), share]);
      }
    }
  }
  return { active, standby };
}

/**
 * The target number of tasks per member: the remaining tasks divided by the remaining members, rounded up. The target
 * is recomputed whenever a member reaches it.
 */
class Quota {
  #perMember: number;
  #tasks: number;
  #members: number;

  constructor(tasks: number, members: number) {
    this.#tasks = tasks;
    this.#members = members;
    this.#perMember = 0;
    this.#recomputePerMember();
  }

  hasRoom(count: number): boolean {
    return count < this.#perMember;
  }

  /**
   * Call this with a member's new task count. If the member has reached the per-member target, the target is recomputed
   * for the remaining members.
   */
  onTaskAssigned(count: number): void {
    if (count !== this.#perMember) return;
    this.#members--;
    this.#tasks -= count;
    this.#recomputePerMember();
  }

  #recomputePerMember(): void {
    this.#perMember = this.#members <= 0 ? 0 : Math.ceil(this.#tasks / this.#members);
  }
}

function assignActive(tasks: readonly Task[], shares: readonly MemberAllocation[], before: PreviousOwners): void {
  const quota = new Quota(tasks.length, shares.length);
  const give = (share: MemberAllocation, task: Task): void => {
    share.active.push(task);
    share.process.tasks.add(keyOf(task));
    quota.onTaskAssigned(share.active.length);
  };
  /**
   * Assigns each task to the member that `holderOf` returns, if that member is below its quota. Returns the tasks that
   * remain unassigned.
   */
  const keep = (open: readonly Task[], holderOf: (key: string) => MemberAllocation | undefined): readonly Task[] =>
    open.filter((task) => {
      const holder = holderOf(keyOf(task));
      if (holder === undefined || !quota.hasRoom(holder.active.length)) return true;
      give(holder, task);
      return false;
    });
  const moving = keep(tasks, (key) => before.active.get(key));
  // Prefer a member that had a standby copy of the task, because that member already has the task's state and need not
  // restore it.
  const left = keep(moving, (key) => leastLoaded(before.standby.get(key) ?? []));
  for (const task of [...left].sort(bySubtopology)) {
    const share = leastLoaded(shares);
    if (share !== undefined) give(share, task);
  }
}

function assignStandbys(
  tasks: readonly Task[],
  replicas: number,
  activeCount: number,
  shares: readonly MemberAllocation[],
  before: PreviousOwners,
): void {
  const quota = new Quota(activeCount + tasks.length * replicas, shares.length);
  for (const share of shares) quota.onTaskAssigned(share.active.length);
  const give = (share: MemberAllocation, task: Task): void => {
    share.standby.push(task);
    share.process.tasks.add(keyOf(task));
    quota.onTaskAssigned(taskCountOf(share));
  };
  const left: { readonly task: Task; readonly replicas: number }[] = [];
  for (const task of [...tasks].reverse()) {
    const key = keyOf(task);
    let open = replicas;
    const isFree = (share: MemberAllocation): boolean =>
      !share.process.tasks.has(key) && quota.hasRoom(taskCountOf(share));
    while (open > 0) {
      const previous = before.active.get(key);
      const isKept = previous !== undefined && isFree(previous);
      const share = isKept ? previous : leastLoaded((before.standby.get(key) ?? []).filter(isFree));
      if (share === undefined) break;
      give(share, task);
      open--;
    }
    if (open > 0) left.push({ task, replicas: open });
  }
  left.sort((a, b) => bySubtopology(b.task, a.task));
  for (const { task, replicas: open } of left) {
    for (let replica = 0; replica < open; replica++) {
      // With too few processes, a task gets fewer standbys than configured.
      const share = leastLoaded(shares.filter(({ process }) => !process.tasks.has(keyOf(task))));
      if (share !== undefined) give(share, task);
    }
  }
}

/**
 * Returns the least loaded of the given members. Members are compared by the average load of their process first, and
 * then by their own load.
 */
function leastLoaded(shares: readonly MemberAllocation[]): MemberAllocation | undefined {
  let best: MemberAllocation | undefined;
  for (const share of shares) if (best === undefined || compareLoad(share, best) < 0) best = share;
  return best;
}

function compareLoad(a: MemberAllocation, b: MemberAllocation): number {
  return loadOf(a.process) - loadOf(b.process) || taskCountOf(a) - taskCountOf(b);
}

function loadOf({ shares }: Process): number {
  return shares.reduce((sum, share) => sum + taskCountOf(share), 0) / shares.length;
}

function taskCountOf({ active, standby }: MemberAllocation): number {
  return active.length + standby.length;
}

function keyOf({ subtopologyId, partition }: Task): string {
  return `${subtopologyId}\0${partition}`;
}

function groupBySubtopology(tasks: readonly Task[]): Map<string, Set<number>> {
  const result = new Map<string, Set<number>>();
  for (const { subtopologyId, partition } of tasks) {
    result.set(subtopologyId, (result.get(subtopologyId) ?? new Set()).add(partition));
  }
  return result;
}

// Types and set operations for streams tasks (KIP-1071). A task is one subtopology's work on one partition index.

import { areOwnedPartitionsEqual, isSameTargetAssignment } from '../consumer-group-member.ts';

/** Partition indexes keyed by subtopology id. */
export type TaskSet = ReadonlyMap<string, ReadonlySet<number>>;
/** Maps subtopology id and partition index to the member epoch at which the task was assigned. */
export type TaskEpochs = ReadonlyMap<string, ReadonlyMap<number, number>>;

/** A member's target tasks or reported tasks, by role. */
export type TasksByRole = { readonly active: TaskSet; readonly standby: TaskSet; readonly warmup: TaskSet };
/**
 * A member's current tasks. Active tasks include their assignment epoch, which is used to validate late offset commits.
 */
export type TasksWithEpochs = { readonly active: TaskEpochs; readonly standby: TaskSet; readonly warmup: TaskSet };

export type StoredTasks = readonly { readonly subtopologyId: string; readonly partitions: readonly number[] }[];

export const noTasks: TasksByRole = { active: new Map(), standby: new Map(), warmup: new Map() };
export const emptyTasksWithEpochs: TasksWithEpochs = { active: new Map(), standby: new Map(), warmup: new Map() };

export function toTaskSet(stored: StoredTasks): TaskSet {
  return new Map(stored.map(({ subtopologyId, partitions }) => [subtopologyId, new Set(partitions)]));
}

/** Converts tasks to the record and wire format, sorted by subtopology id and partition. */
export function toStoredTasks(tasks: TaskSet | TaskEpochs): { subtopologyId: string; partitions: number[] }[] {
  return [...tasks]
    .map(([subtopologyId, partitions]) => ({
      subtopologyId,
      partitions: [...partitions.keys()].sort((a, b) => a - b),
    }))
    .sort((a, b) => (a.subtopologyId < b.subtopologyId ? -1 : 1));
}

export function toStoredTasksByRole({ active, standby, warmup }: TasksByRole | TasksWithEpochs) {
  return {
    activeTasks: toStoredTasks(active),
    standbyTasks: toStoredTasks(standby),
    warmupTasks: toStoredTasks(warmup),
  };
}

export function hasNoTasks({ active, standby, warmup }: TasksByRole | TasksWithEpochs): boolean {
  return active.size === 0 && standby.size === 0 && warmup.size === 0;
}

export function areTasksEqual(a: TasksByRole, b: TasksByRole): boolean {
  return (
    isSameTargetAssignment(a.active, b.active) &&
    isSameTargetAssignment(a.standby, b.standby) &&
    isSameTargetAssignment(a.warmup, b.warmup)
  );
}

export function areTasksAndEpochsEqual(a: TasksWithEpochs, b: TasksWithEpochs): boolean {
  return (
    areOwnedPartitionsEqual(a.active, b.active) &&
    isSameTargetAssignment(a.standby, b.standby) &&
    isSameTargetAssignment(a.warmup, b.warmup)
  );
}

/** Whether any task appears in both `reported` and `memberTasks` with the same role (active, standby or warm-up). */
export function hasAnyTaskInCommon(reported: TasksByRole, memberTasks: TasksWithEpochs): boolean {
  return (
    overlaps(reported.active, memberTasks.active) ||
    overlaps(reported.standby, memberTasks.standby) ||
    overlaps(reported.warmup, memberTasks.warmup)
  );
}

/** Whether every task in `reported` is also in `memberTasks` with the same role (active, standby or warm-up). */
export function isTaskSubset(reported: TasksByRole, memberTasks: TasksWithEpochs): boolean {
  return (
    isSubset(reported.active, memberTasks.active) &&
    isSubset(reported.standby, memberTasks.standby) &&
    isSubset(reported.warmup, memberTasks.warmup)
  );
}

function overlaps(a: TaskSet, b: TaskSet | TaskEpochs): boolean {
  for (const [subtopologyId, partitions] of a) {
    const others = b.get(subtopologyId);
    if (others !== undefined && [...partitions].some((partition) => others.has(partition))) return true;
  }
  return false;
}

function isSubset(a: TaskSet, b: TaskSet | TaskEpochs): boolean {
  for (const [subtopologyId, partitions] of a) {
    const others = b.get(subtopologyId);
    if (partitions.size > 0 && others === undefined) return false;
    for (const partition of partitions) if (others?.has(partition) !== true) return false;
  }
  return true;
}

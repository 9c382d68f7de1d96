// Moves one streams group member towards its target assignment (KIP-1071). A task is never active on two members, and a
// process never holds the same task twice, even in different roles.
//
// The member first revokes the tasks that it must give up (state `unrevoked`). It then receives its new tasks as their
// previous owners release them (`unreleased`), and is `stable` once it has them all.

import { ErrorCode } from '../../../../wire/protocol/errors.ts';
import { CoordinatorError } from '../../runtime/coordinator-error.ts';
import type { StreamsGroupMember } from './streams-group-member.ts';
import {
  hasAnyTaskInCommon,
  type TasksWithEpochs,
  hasNoTasks,
  emptyTasksWithEpochs,
  type TaskEpochs,
  type TasksByRole,
  type TaskSet,
} from './tasks.ts';

/**
 * Lookups for the current ownership of a task. A task that is pending revocation counts as owned, unless it belongs to
 * the member being reconciled.
 */
export type TaskOwnershipLookup = {
  /** Whether another member has the task as an active task. */
  readonly isActive: (subtopologyId: string, partition: number) => boolean;
  /** Whether the given process has the task as an active task. */
  readonly isActiveAt: (subtopologyId: string, partition: number, processId: string) => boolean;
  /** Whether the given process has the task as a standby or warm-up task. */
  readonly isStandbyAt: (subtopologyId: string, partition: number, processId: string) => boolean;
};

export type StreamsReconciliationInput = {
  readonly member: StreamsGroupMember;
  readonly targetEpoch: number;
  readonly target: TasksByRole;
  readonly holders: TaskOwnershipLookup;
  /** The tasks that the member reports as owned, or null if the heartbeat omits them. */
  readonly reported: TasksByRole | null;
};

/** Returns the member after one reconciliation step. The result may be a new object even if no field has changed. */
export function reconcileTasks(input: StreamsReconciliationInput): StreamsGroupMember {
  const { member, targetEpoch, reported } = input;
  switch (member.state) {
    case 'stable':
      return member.memberEpoch === targetEpoch ? member : computeNextAssignment(input, member.memberEpoch);
    case 'unrevoked':
      if (reported === null || hasAnyTaskInCommon(reported, member.pendingRevocation)) return member;
      return computeNextAssignment(input, member.memberEpoch + 1);
    case 'unreleased':
      return computeNextAssignment(input, member.memberEpoch);
    case 'unknown':
      if (reported === null || !hasNoTasks(reported)) {
        throw new CoordinatorError(
          ErrorCode.FENCED_MEMBER_EPOCH,
          'The streams group member is in a unknown state. The member must abandon all its tasks and rejoin.',
        );
      }
      return computeNextAssignment(input, targetEpoch);
  }
}

type Difference<Kept> = {
  readonly kept: Kept;
  readonly revoked: Kept;
  readonly added: TaskSet;
  readonly isWaiting: boolean;
};

function computeNextAssignment(
  { member, targetEpoch, target, holders, reported }: StreamsReconciliationInput,
  memberEpoch: number,
) {
  const { processId, assigned } = member;
  const active = epochDifference(
    assigned.active,
    target.active,
    (id, partition) => holders.isActive(id, partition) || holders.isStandbyAt(id, partition, processId),
  );
  const isUnreleased = (id: string, partition: number): boolean =>
    holders.isActiveAt(id, partition, processId) || holders.isStandbyAt(id, partition, processId);
  const standby = difference(assigned.standby, target.standby, isUnreleased);
  const warmup = difference(assigned.warmup, target.warmup, isUnreleased);
  const revoked: TasksWithEpochs = { active: active.revoked, standby: standby.revoked, warmup: warmup.revoked };
  const kept: TasksWithEpochs = { active: active.kept, standby: standby.kept, warmup: warmup.kept };
  const previousMemberEpoch = member.memberEpoch;
  if (!hasNoTasks(revoked) && (reported === null || hasAnyTaskInCommon(reported, revoked))) {
    return {
      ...member,
      state: 'unrevoked',
      memberEpoch,
      previousMemberEpoch,
      assigned: kept,
      pendingRevocation: revoked,
    } as const;
  }
  const isWaiting = active.isWaiting || standby.isWaiting || warmup.isWaiting;
  return {
    ...member,
    state: isWaiting ? 'unreleased' : 'stable',
    memberEpoch: targetEpoch,
    previousMemberEpoch,
    assigned: {
      active: withAdded(kept.active, active.added, targetEpoch),
      standby: unionTasks(kept.standby, standby.added),
      warmup: unionTasks(kept.warmup, warmup.added),
    },
    pendingRevocation: emptyTasksWithEpochs,
  } as const;
}

type IsUnreleased = (subtopologyId: string, partition: number) => boolean;

function difference(current: TaskSet, target: TaskSet, isUnreleased: IsUnreleased): Difference<TaskSet> {
  const kept = new Map<string, Set<number>>();
  const revoked = new Map<string, Set<number>>();
  for (const [id, partitions] of current) {
    for (const partition of partitions)
      addTask(target.get(id)?.has(partition) === true ? kept : revoked, id, partition);
  }
  return { kept, revoked, ...additions(current, target, isUnreleased) };
}

function epochDifference(current: TaskEpochs, target: TaskSet, isUnreleased: IsUnreleased): Difference<TaskEpochs> {
  const kept = new Map<string, Map<number, number>>();
  const revoked = new Map<string, Map<number, number>>();
  for (const [id, partitions] of current) {
    for (const [partition, epoch] of partitions) {
      const part = target.get(id)?.has(partition) === true ? kept : revoked;
      part.set(id, (part.get(id) ?? new Map<number, number>()).set(partition, epoch));
    }
  }
  return { kept, revoked, ...additions(current, target, isUnreleased) };
}

function additions(current: TaskSet | TaskEpochs, target: TaskSet, isUnreleased: IsUnreleased) {
  const added = new Map<string, Set<number>>();
  let isWaiting = false;
  for (const [id, partitions] of target) {
    for (const partition of partitions) {
      if (current.get(id)?.has(partition) === true) continue;
      if (isUnreleased(id, partition)) isWaiting = true;
      else addTask(added, id, partition);
    }
  }
  return { added, isWaiting };
}

function addTask(tasks: Map<string, Set<number>>, id: string, partition: number): void {
  tasks.set(id, (tasks.get(id) ?? new Set()).add(partition));
}

function unionTasks(a: TaskSet, b: TaskSet): TaskSet {
  const result = new Map(a);
  for (const [id, partitions] of b) result.set(id, new Set([...(a.get(id) ?? []), ...partitions]));
  return result;
}

function withAdded(current: TaskEpochs, added: TaskSet, epoch: number): TaskEpochs {
  const result = new Map(current);
  for (const [id, partitions] of added) {
    const epochs = new Map(current.get(id) ?? []);
    for (const partition of partitions) epochs.set(partition, epoch);
    result.set(id, epochs);
  }
  return result;
}

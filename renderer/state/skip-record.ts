// Decides when a record offers to be skipped for a stalled group, and carries that choice through page addresses.

import type { GroupStatusCause, GroupView } from '../../main/contract/views.ts';
import { partitionName } from '../../main/core/ids.ts';
import type { RouteQuery } from './route.ts';

export type RecordPosition = { readonly topic: string; readonly partition: number; readonly offset: number };

/** The causes of a stall that one bad record can explain. Skipping a record would not end any other stall. */
const recordCauses: ReadonlySet<GroupStatusCause> = new Set([
  'no-commit',
  'restarting',
  'restarted',
  'rejoining',
  'refetching',
  'left-group',
  'commits-ended',
  'last-record',
]);

/** Whether no consumer of the group is running. A member that has crashed stays until its session expires. */
export const isDown = ({ members, areMembersHidden }: GroupView): boolean =>
  areMembersHidden !== true &&
  members.every(({ exitedMs, disconnectedMs }) => (exitedMs ?? disconnectedMs) !== undefined);

/** A consumer that crashes and restarts causes rebalances and waits for its earlier member, whatever made it crash. */
const isCrashing = ({ trouble, diagnosis }: GroupView): boolean =>
  ['exited', 'restarting', 'keepsRebalancing'].includes(trouble?.kind ?? '') || diagnosis?.cause === 'deadMember';

/** Whether records wait for a member that is not merely slow. This is observed long before the status is "stalled". */
export const isNotCommitting = ({ trouble }: GroupView): boolean =>
  (trouble?.kind === 'noCommit' || trouble?.kind === 'lateCommit') && trouble.rates === undefined;

const isStuck = (group: GroupView): boolean =>
  group.status === 'stalled' || isNotCommitting(group) || isDown(group) || isCrashing(group);

/** Whether the group is stuck, and is not known to continue in the partition, which is named as `topic-partition`. */
export function isStuckIn(group: GroupView, name: string): boolean {
  if (isDown(group) || isCrashing(group)) return true;
  if (!isStuck(group)) return false;
  const { trouble, judgment } = group;
  if (trouble?.kind === 'noCommit' || trouble?.kind === 'lateCommit')
    if (trouble.partition === undefined || trouble.partition === name) return true;
  const subject = judgment?.subject;
  if (subject === undefined) return !isNotCommitting(group);
  const isListComplete = subject.partitions.length === subject.partitionCount && subject.otherPartitionCount === 0;
  return !isListComplete || subject.partitions.includes(name);
}

/** Whether one bad record can explain the group's present trouble. A group that was stopped long ago has none. */
export function mayBeStoppedByRecord(group: GroupView): boolean {
  const { trouble, status, protocolType } = group;
  const hasTrouble = trouble !== undefined || status === 'stalled';
  return hasTrouble && protocolType !== 'share' && isStuck(group) && !hasOtherCause(group);
}

function hasOtherCause(group: GroupView): boolean {
  const { status, diagnosis, judgment } = group;
  if (isCrashing(group) || (isDown(group) && diagnosis === undefined)) return false;
  if (diagnosis !== undefined && diagnosis.cause !== 'idleMembers') return true;
  if (judgment?.isHeldBack === true) return true;
  return status === 'stalled' && (judgment === undefined || !recordCauses.has(judgment.cause));
}

/**
 * Returns the parameters that a link from a group to the records of a partition adds. They do not depend on the group's
 * state, because it can become stuck while a record is open.
 */
export function queryForStall(group: GroupView, { topic, partition }: Omit<RecordPosition, 'offset'>): RouteQuery {
  return group.protocolType === 'share' ? {} : { group: group.groupId, stalled: partitionName(topic, partition) };
}

/**
 * Returns the group for which the record can be skipped, or null. The offer stays after the group's members have been
 * stopped, because Kafka requires that for a reset.
 */
export function findStalledGroup(
  groups: readonly GroupView[],
  query: RouteQuery,
  { topic, partition, offset }: RecordPosition,
): GroupView | null {
  const name = partitionName(topic, partition);
  if (query['stalled'] !== name) return null;
  const group = groups.find(({ groupId }) => groupId === query['group']);
  if (group === undefined || hasOtherCause(group)) return null;
  const position = group.partitions.find((each) => each.topic === topic && each.partition === partition);
  return isStuckIn(group, name) && offset >= (position?.committedOffset ?? 0) ? group : null;
}

/** The query of a group's page that opens the reset for skipping this record. */
export function queryForSkip({ topic, partition, offset }: RecordPosition): RouteQuery {
  return { reset: 'open', skip: `${topic}:${partition}:${offset}` };
}

export function parseSkip(text: string): RecordPosition | null {
  const [, topic, partition, offset] = /^([^:]+):(\d{1,9}):(\d{1,15})$/.exec(text) ?? [];
  return topic === undefined ? null : { topic, partition: Number(partition), offset: Number(offset) };
}

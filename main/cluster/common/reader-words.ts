// Describes consumers that read without membership. The terminal and the page use the same sentences.

import { formatDuration, formatList, plural } from '../../core/text/format.ts';
import type { ClusterView, GroupView, ReaderView } from '../../contract/views.ts';
import { describeClient } from './group-services.ts';

type Facts = Pick<ClusterView, 'readers' | 'monotonicMs'>;

const namesMax = 3;

export const findReader = ({ readers }: Pick<Facts, 'readers'>, groupId: string): ReaderView | undefined =>
  readers?.find((reader) => reader.groupId === groupId);

/** Returns the groups that a consumer reads for without membership, or undefined if they are unknown. */
export const listReadGroups = ({ readers }: Pick<Facts, 'readers'>): string[] | undefined =>
  readers?.flatMap(({ groupId }) => groupId ?? []);

export function describeLastCommit({ lastCommitMs }: ReaderView, nowMs: number): string {
  if (lastCommitMs === null) return 'no commit seen';
  return `last commit ${formatDuration(Math.max(1, Math.round((nowMs - lastCommitMs) / 1000)) * 1000)} ago`;
}

export function describeReader(reader: ReaderView, nowMs: number): string {
  const { groupId, clientIds, service, topics } = reader;
  const subject =
    clientIds.length > 1 && service === undefined
      ? `${clientIds.length} clients are`
      : `${describeClient({ clientId: clientIds[0] ?? '', service })} is`;
  const object = topics.length > namesMax ? plural(topics.length, 'topic') : formatList(topics);
  const manner = groupId === null ? 'a group' : `membership; ${describeLastCommit(reader, nowMs)}`;
  // A client library can keep fetching for an application that hangs, so the group's status may be "stalled".
  return `${subject} ${groupId === null ? 'reading' : 'fetching'} ${object} without ${manner}.`;
}

/**
 * Returns a warning for a reset or a deletion of a group's offsets, or null. Kafka refuses both only while the group has
 * members. A group without a protocol type has never had any.
 */
export function warnAboutReaders(
  { groupId, members, protocolType }: Pick<GroupView, 'groupId' | 'members' | 'protocolType'>,
  facts: Facts,
): string | null {
  const reader = findReader(facts, groupId);
  const effect = 'keeps its own position, ignores this change, and overwrites it with its next commit';
  if (reader !== undefined) return `${describeReader(reader, facts.monotonicMs)} Such a consumer ${effect}.`;
  if (facts.readers !== undefined || members.length > 0 || protocolType !== '') return null;
  return `This group has never had a member, and Kafka does not report whether a consumer reads without membership, as Flink does. Such a consumer ${effect}.`;
}

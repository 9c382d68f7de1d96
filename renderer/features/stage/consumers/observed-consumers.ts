// Builds the Consumers view from the brokers' view of a group. Brokers do not know which records were processed, and a
// connected cluster does not report fetches either.

import { countDeletedUnread, getDisplayedLogEnd, getGroupPosition } from '../../../../main/contract/lag-views.ts';
import { nameWriter, type MemberService } from '../../../../main/contract/service-views.ts';
import type { GroupPartitionView, GroupView } from '../../../../main/contract/views.ts';
import { nameService } from '../../../../main/results/history/service-trouble.ts';
import { buildMemberDisplayNames } from '../../../../main/core/clients/member-name.ts';
import { rankGroups } from '../../../state/activity.ts';
import type { ClusterModel } from '../../../state/cluster-model.ts';
import { partitionName } from '../../../../main/core/ids.ts';
import { formatCount, formatPeriod, plural } from '../../../text/format.ts';
import type { StageStatusLabel } from '../model/stage-state.ts';
import {
  arrangeMembers,
  type ConsumerMember,
  type ConsumerPicture,
  type ConsumerRow,
  findLargest,
} from './consumer-picture.ts';

type Cluster = Pick<ClusterModel, 'partitions'> & {
  readonly facts: Pick<ClusterModel['facts'], 'monotonicMs' | 'services'>;
};

/** Clients commit every 5 s by default. With room for several such intervals, a healthy row stays short. */
const extentSeconds = 20;
/** A fetch position reaches the page up to this much later than a log end. */
const fetchReportSeconds = 2;

/** Lists the groups that read a topic, beginning with those in trouble and then those that are in use. */
export function listGroupsOf(
  model: Pick<ClusterModel, 'groups' | 'partitions' | 'facts'>,
  topic: string,
): readonly GroupView[] {
  const readers = model.groups.filter(({ partitions }) => partitions.some((each) => each.topic === topic));
  return rankGroups(readers, model);
}

export function drawObservedGroup(group: GroupView, topic: string, cluster: Cluster): ConsumerPicture {
  const rates = new Map(cluster.partitions.get(topic)?.map((each) => [each.partition, each.messagesInPerSecond]));
  const partitions = group.partitions.filter((each) => each.topic === topic);
  const isShared = group.protocolType === 'share';
  const rows = partitions.map((each): ConsumerRow => ({
    partition: each.partition,
    owner: isShared ? null : (each.memberId ?? each.lastOwner?.memberId ?? null),
    start: each.logStartOffset ?? 0,
    committed: getGroupPosition(each),
    fetched: each.fetchedOffset ?? null,
    processed: null,
    end: getDisplayedLogEnd(each).offset,
    lag: each.lag,
    arrivingPerSecond: rates.get(each.partition) ?? null,
    recentFrom: (each.logEndOffset ?? 0) - (rates.get(each.partition) ?? 0) * fetchReportSeconds,
    stuckAt: each.repeatedFetch?.offset,
    notes: listNotes(each, countDeletedUnread(group, each)),
    ...(isOutsideSubject(group, each) && { isUnaffected: true }),
  }));
  const idle = group.members.filter(({ partitionCount }) => partitionCount === 0 && !isShared);
  const consumers = new Map(
    [...partitions.flatMap(({ lastOwner }) => lastOwner ?? []), ...group.members].map((each) => [each.memberId, each]),
  );
  const names = buildMemberDisplayNames([...consumers.values()]);
  const members = arrangeMembers(
    rows,
    idle.map(({ memberId }) => memberId),
    (id, owned) => {
      if (id === null) return describeUnowned(group, owned);
      const gone = partitions.find(({ lastOwner }) => lastOwner?.memberId === id)?.lastOwner;
      const disconnectedMs = consumers.get(id)?.disconnectedMs ?? gone?.disconnectedMs;
      const name = names.get(id) ?? id;
      const consumer = consumers.get(id);
      const shortName = (consumer && nameWriter(consumer)) || name;
      const exitedMs = findLatestExitMs(consumer, cluster);
      const goneMs = exitedMs ?? disconnectedMs;
      if (goneMs === undefined) return { name, shortName, isAbsent: false, status: describeMember(group, id, owned) };
      const seconds = Math.max(1, Math.round((cluster.facts.monotonicMs - goneMs) / 1000));
      const verb = exitedMs === undefined ? 'disconnected' : 'exited';
      return {
        name,
        shortName,
        isAbsent: true,
        status: { text: `${verb} ${formatPeriod(seconds * 1000)} ago`, tone: 'lost' },
      };
    },
  );
  const meanRate = rows.reduce((sum, row) => sum + (row.arrivingPerSecond ?? 0), 0) / findLargest([1, rows.length]);
  const name = nameService({ role: 'group', name: group.groupId }, cluster.facts.services);
  return {
    name: name === group.groupId ? name : `${name} (group ${group.groupId})`,
    topic,
    members,
    extent: meanRate * extentSeconds,
  };
}

/** A crashing service can exit again without being seen as a partition's owner, and its card must not show an earlier exit. */
function findLatestExitMs(
  consumer: (MemberService & { readonly clientId: string }) | undefined,
  { facts }: Cluster,
): number | undefined {
  if (consumer?.exitedMs === undefined) return undefined;
  const service = facts.services?.find(({ name }) => name === nameWriter(consumer));
  return Math.max(consumer.exitedMs, service?.exitedMs ?? -Infinity);
}

/** A consumer that assigns its own partitions is no member, so a partition without a member may still be read. */
function describeUnowned(group: GroupView, rows: readonly ConsumerRow[]): Omit<ConsumerMember, 'id' | 'rows'> {
  if (group.protocolType === 'share')
    return { name: 'Shared', isAbsent: false, status: { text: plural(group.members.length, 'member'), tone: 'plain' } };
  if (group.areMembersHidden === true)
    return { name: 'Unknown member', isAbsent: true, status: { text: 'hidden from this login', tone: 'plain' } };
  return { name: 'No member', isAbsent: true, status: describeMember(group, null, rows) };
}

/** A judgment names only the first few partitions, so the others are known to be unaffected only if it names all. */
function isOutsideSubject({ judgment }: GroupView, { topic, partition, lag }: GroupPartitionView): boolean {
  const { partitions = [], partitionCount = Infinity } = judgment?.subject ?? {};
  if (partitions.includes(partitionName(topic, partition)) || judgment?.subject === undefined) return false;
  return partitions.length === partitionCount || lag === 0;
}

/** Repeats the group's status only for the members to which it applies. */
function describeMember(
  { status, judgment, diagnosis, trouble }: GroupView,
  id: string | null,
  rows: readonly ConsumerRow[],
): StageStatusLabel {
  if (rows.length === 0) return { text: 'has no partition', tone: 'plain' };
  if (status === 'caught-up' && trouble?.kind !== 'lateCommit') return { text: 'caught up', tone: 'plain' };
  if (judgment?.cause === 'old-commit') return { text: 'no recent commit', tone: 'degraded' };
  if (!status || judgment?.subject?.memberId !== id) return { text: plural(rows.length, 'partition'), tone: 'plain' };
  if (status === 'falling-behind' && judgment.cause === 'no-commit') {
    if (judgment.isHeldBack === true) return { text: 'held back', tone: 'degraded' };
    if (diagnosis?.cause === 'transaction') return { text: 'not committing', tone: 'degraded' };
    return { text: judgment.observedCommits === 'elsewhere' ? 'partly stuck' : 'may be hung', tone: 'degraded' };
  }
  const isProgressing = status === 'catching-up' || status === 'reading';
  return {
    text: status.replace('-', ' '),
    tone: status === 'stalled' ? 'lost' : isProgressing ? 'accent' : 'degraded',
  };
}

function listNotes(partition: GroupPartitionView, deletedUnread: number): StageStatusLabel[] {
  const { repeatedFetch, isBeyondEnd, isOld } = partition;
  const notes: StageStatusLabel[] = [];
  if (repeatedFetch)
    notes.push({
      text: `fetched ${formatCount(repeatedFetch.count)} times from ${formatCount(repeatedFetch.offset)}`,
      tone: 'lost',
    });
  if (deletedUnread) notes.push({ text: `${formatCount(deletedUnread)} deleted unread`, tone: 'lost' });
  if (isBeyondEnd) notes.push({ text: 'committed beyond the end', tone: 'degraded' });
  if (isOld) notes.push({ text: 'the log end is outdated', tone: 'degraded' });
  if (getGroupPosition(partition) === null) {
    notes.push({ text: 'no committed offset', tone: 'plain' });
    // Such a row has no position from which its cells could be drawn, so it would look nearly empty.
    const count = (partition.logEndOffset ?? 0) - (partition.firstFetchOffset ?? partition.logStartOffset ?? Infinity);
    if (count > 0) notes.push({ text: `up to ${formatCount(count)} unread`, tone: 'plain' });
  }
  return notes;
}

/** A topic can have thousands of abandoned groups. */
const groupsMax = 8;

export function drawObservedGroups(cluster: ClusterModel, topic: string): readonly ConsumerPicture[] {
  return listGroupsOf(cluster, topic)
    .slice(0, groupsMax)
    .map((group) => drawObservedGroup(group, topic, cluster));
}

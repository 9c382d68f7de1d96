// The checks of consumer groups. They detect records that are deleted before they are read, groups that make no
// progress, and committed offsets that may expire.

import { judgeGroup, type PartitionEvidence } from '../cluster/lag/judge-group.ts';
import type { CheckFinding } from '../contract/findings.ts';
import type { DiagnosedGroup } from '../contract/stuck-clients.ts';
import type { GroupStatus } from '../contract/views.ts';
import { partitionName } from '../core/ids.ts';
import { formatCount, formatDuration, formatList, formatPeriod, plural } from '../core/text/format.ts';
import { commitStallMsMin } from '../core/clients/pauses.ts';
import { defineCheck, type Evidence, type GroupWith, type PartitionWithTopic, type TopicWith } from './define-check.ts';
import { checkDiagnosed, explainsStatus } from './diagnosed-groups.ts';
import { maxBrokerSetting, timeBetweenSamplesMs, retentionOf, retentionLagWarningFraction } from './evidence.ts';
import {
  formatCountWithPlural,
  distinct,
  buildFindingsFromDraft,
  buildFix,
  kafkaCommand,
  formatPartitionLines,
  buildTopicSettingsFixAction,
  topicsOf,
} from './finding.ts';
import {
  hasUnreadRecordsBeforeOffset,
  positionData,
  trackGroupPositions,
  type GroupPosition,
  type TrackedPosition,
} from './group-positions.ts';

const offsetsRetentionMinutesDefault = 7 * 24 * 60;
/**
 * Offset expiry is not reported if `offsets.retention.minutes` is a year or more, because offsets are then unlikely to
 * expire by accident.
 */
const longRetentionMinutes = 365 * 24 * 60;

type GroupPartition = PartitionWithTopic & { readonly group: GroupWith<never> };

const retentionData = [...positionData, 'progress', 'record-ages', 'topic-settings', 'log-dirs'] as const;
const progressData = [...positionData, 'progress', 'record-ages'] as const;
const expiryData = [...positionData, 'progress', 'timestamps', 'broker-settings'] as const;
type RetentionData = (typeof retentionData)[number];
type ProgressData = (typeof progressData)[number];
type RetainedPosition = TrackedPosition<TopicWith<RetentionData>>;

export const retentionCheck = defineCheck({ needs: retentionData, worstLevel: 'critical', run: checkRetention });

export const stalledGroupCheck = defineCheck({
  needs: progressData,
  worstLevel: 'warning',
  run: (evidence) => [...checkProgress(evidence), ...checkUnassigned(evidence), ...checkUncommitted(evidence)],
});

export const offsetExpiryCheck = defineCheck({ needs: expiryData, worstLevel: 'warning', run: checkExpiry });

/**
 * Finds the groups whose committed offsets changed between the two reads of the cluster. Such a group is active even if
 * it has no members, because a consumer with manually assigned partitions commits without joining.
 */
function findCommittingGroups(positions: readonly TrackedPosition[]): ReadonlySet<GroupWith<never>> {
  return new Set(positions.filter(hasMoved).map(({ group }) => group));
}

const hasMoved = ({ before, committed }: TrackedPosition): boolean =>
  before !== undefined && before.committed !== committed;
const groupCount = (items: readonly GroupPartition[]): number => distinct(items.map(({ group }) => group)).length;

/** Returns a finding's `affected` and `details` fields. The details have one line per group and topic. */
function groupFields<Item extends GroupPartition>(
  items: readonly Item[],
  describe: (topicItems: readonly Item[]) => string,
) {
  const details = [...Map.groupBy(items, ({ group }) => group.groupId)].flatMap(([groupId, ofGroup]) =>
    [...Map.groupBy(ofGroup, ({ topic }) => topic).values()].flatMap((topicItems) => {
      const description = describe(topicItems);
      return formatPartitionLines(topicItems, () => description).map((line) => `${groupId} on ${line}`);
    }),
  );
  const affected = {
    groups: items.map(({ group }) => group.groupId),
    topics: items.map(({ topic }) => topic.name),
    partitions: items.map(({ topic, partition }) => partitionName(topic.name, partition.partition)),
  };
  return { details, affected, areGroupsInDetails: true as const };
}

const sum = (items: readonly GroupPosition[], valueOf: (position: GroupPosition) => number): number =>
  items.reduce((total, each) => total + valueOf(each), 0);
const lagText = (items: readonly GroupPosition[]): string =>
  `lag ${formatCount(sum(items, ({ highWatermark, next }) => highWatermark - next))}`;

function checkRetention(evidence: Evidence<RetentionData>): CheckFinding[] {
  const positions = trackGroupPositions(evidence);
  const deleting = positions.filter(({ topic }) => retentionOf(topic)?.deletes !== false);
  const lost = deleting.filter(({ committed, logStartOffset }) => committed < logStartOffset);
  const intact = deleting.filter(({ committed, logStartOffset }) => committed >= logStartOffset);
  const byTime = intact.filter((each) =>
    hasUnreadRecordsBeforeOffset(evidence, each, evidence.expiringBelow.get(each.name)),
  );
  const bySize = intact.filter(isNearSizeLimit);
  const beyond = positions.filter(({ committed, highWatermark }) => committed > highWatermark);
  const doubled = (items: readonly RetainedPosition[], setting: string, limit: 'retentionMs' | 'retentionBytes') =>
    buildFix(
      `Let the consumers catch up. To gain time, the fix doubles ${setting}, which needs up to twice the disk space.`,
      topicsOf(items).map((topic) =>
        buildTopicSettingsFixAction(topic.name, { [setting]: String(2 * (retentionOf(topic)?.[limit] ?? 0)) }),
      ),
    );
  const soon = 'Unless the group catches up, retention deletes records that it has not read.';
  const reset =
    'the consumer follows its offset reset policy: it skips every remaining record if it starts at the end, and fails if it has no policy.';
  return [
    ...buildFindingsFromDraft('retention-overtakes-group:lost', {
      // Lower the severity to a warning if every affected group is empty. Such groups may have been abandoned.
      level: lost.some(({ group }) => group.memberCount !== 0) ? 'critical' : 'warning',
      title: `Records were deleted before ${plural(groupCount(lost), 'group')} read them`,
      consequence: `The committed offset is below the log start. After a restart, ${reset}`,
      ...groupFields(lost, (topicPositions) => {
        return `${plural(
          sum(topicPositions, ({ logStartOffset, committed }) => logStartOffset - committed),
          'offset',
        )} deleted unread`;
      }),
      fix: resetFix('Recover the missing records from their source, and raise the retention.', lost),
    }),
    ...buildFindingsFromDraft('retention-overtakes-group:time', {
      level: 'warning',
      title: `${formatCountWithPlural(groupCount(byTime), 'group is', 'groups are')} about to lose records to retention.ms`,
      consequence: `The oldest unread record has used up over ${retentionLagWarningFraction * 100} % of its retention. ${soon}`,
      ...groupFields(byTime, (topicPositions) => {
        const periods = topicsOf(topicPositions).map((topic) => formatPeriod(retentionOf(topic)?.retentionMs ?? 0));
        return `${lagText(topicPositions)}, retention ${periods.join()}`;
      }),
      fix: doubled(byTime, 'retention.ms', 'retentionMs'),
    }),
    ...buildFindingsFromDraft('retention-overtakes-group:size', {
      level: 'warning',
      title: `${formatCountWithPlural(groupCount(bySize), 'group is', 'groups are')} about to lose records to retention.bytes`,
      consequence: `The unread records fill most of the size limit, or the log start is gaining on the group. ${soon}`,
      ...groupFields(bySize, lagText),
      fix: doubled(bySize, 'retention.bytes', 'retentionBytes'),
    }),
    ...buildFindingsFromDraft('retention-overtakes-group:beyond-end', {
      level: 'warning',
      title: `${formatCountWithPlural(groupCount(beyond), 'group has', 'groups have')} offsets beyond the log end`,
      consequence:
        'The topic was probably created again or truncated. If the log grows past the offset before a consumer ' +
        `resumes, the records below it are silently skipped. Otherwise ${reset}`,
      ...groupFields(beyond, (topicPositions) => {
        return `${plural(
          sum(topicPositions, ({ committed, highWatermark }) => committed - highWatermark),
          'offset',
        )} beyond the end`;
      }),
      fix: resetFix('Decide where the group should continue.', beyond),
    }),
  ];
}

function isNearSizeLimit({ topic, partition, before, next, logStartOffset, highWatermark }: RetainedPosition): boolean {
  const limit = retentionOf(topic)?.retentionBytes ?? -1;
  if (limit < 0 || highWatermark - next <= 1) return false;
  const unreadBytes = ((partition.sizeBytes ?? 0) * (highWatermark - next)) / (highWatermark - logStartOffset);
  if (unreadBytes >= limit * retentionLagWarningFraction) return true;
  if (before === undefined || topic.name.endsWith('-repartition')) return false;
  // `margin` is how far the group is ahead of the log start offset. Warn if the margin has shrunk by half or more since
  // the previous measurement.
  const margin = next - logStartOffset;
  const gain = before.next - before.logStartOffset - margin;
  return gain > 0 && gain >= margin;
}

/**
 * Builds a fix that suggests offset reset commands. It has no automatic action, because the user must choose the new
 * offsets and stop the consumers first.
 */
function resetFix(advice: string, positions: readonly GroupPosition[]): CheckFinding['fix'] {
  const commands = [...Map.groupBy(positions, ({ group }) => group)].map(([{ groupId, type }, groupPositions]) => {
    const topics = [...Map.groupBy(groupPositions, ({ topic }) => topic.name)].flatMap(([name, same]) => [
      '--topic',
      `${name}:${same
        .map(({ partition }) => partition.partition)
        .sort((a, b) => a - b)
        .join(',')}`,
    ]);
    const tool = type === 'share' ? 'share-groups' : type === 'streams' ? 'streams-groups' : 'consumer-groups';
    const args = type === 'streams' ? topics.map((word) => (word === '--topic' ? '--input-topic' : word)) : topics;
    return kafkaCommand(tool, `--group=${groupId}`, '--reset-offsets', '--to-earliest', ...args, '--execute');
  });
  const text = `${advice} To continue from the oldest remaining record, stop the consumers and reset the offsets. The group then processes every remaining record, including any that it has processed before.`;
  return { text, commands, actions: [] };
}

const isDiagnosed = ({ diagnosedGroups = [] }: Evidence<ProgressData>, group: GroupWith<never>): boolean =>
  diagnosedGroups.some((each) => each.groupId === group.groupId && explainsStatus(each));

/** Highwater's own brokers know more about a transaction than the check can find, such as the consumer's isolation. */
const findHold = ({ heldGroups, stuckClients }: Evidence<ProgressData>, groupId: string) =>
  stuckClients === undefined ? heldGroups?.get(groupId) : undefined;

const isHeld = (evidence: Evidence<ProgressData>, { groupId }: GroupWith<never>, name: string): boolean =>
  findHold(evidence, groupId)?.heldPartitions?.includes(name) === true;

/** Whether each partition of the position's member has exactly one uncommitted record. `all` are those of its group. */
function isOneShort({ group, name }: GroupPosition, all: readonly GroupPosition[]): boolean {
  const owned = new Set(group.partitionsByMember?.find((names) => names.includes(name)));
  const own = all.filter((each) => owned.has(each.name));
  return own.length > 0 && own.every(({ next, highWatermark }) => highWatermark - next === 1);
}

/** Judges the positions of one group from the two samples. Records that arrived between them do not count. */
function judgePositions(evidence: Evidence<ProgressData>, positions: readonly TrackedPosition[]) {
  const group = positions[0]?.group;
  if (group === undefined || isDiagnosed(evidence, group)) return [];
  const isBehind = (each: TrackedPosition) => hasUnreadRecordsBeforeOffset(evidence, each, each.before?.highWatermark);
  const draining = new Set(positions.filter((each) => hasMoved(each) && isBehind(each)).map(({ name }) => name));
  const ofBusyMembers = new Set(
    group.partitionsByMember?.filter((names) => names.some((name) => draining.has(name))).flat(),
  );
  const isMemberless =
    group.memberCount === 0 &&
    positions.some(({ before }) => before?.group.memberCount === 0) &&
    !positions.some(hasMoved);
  const { partitions } = judgeGroup({
    // The check reports missing data by itself, and never claims that a group is caught up.
    coverage: 'partial',
    abandonedMs: isMemberless ? Infinity : undefined,
    isReadWithoutMembership: isMemberless && evidence.readGroups?.includes(group.groupId) === true,
    partitions: positions.map((each): PartitionEvidence => {
      const hasOldRecords = hasUnreadRecordsBeforeOffset(evidence, each, evidence.waitingBelow.get(each.name));
      const waitedMs = Math.max(timeBetweenSamplesMs(evidence), hasOldRecords ? commitStallMsMin : 0);
      const sinceBacklogCommitMs = ofBusyMembers.has(each.name) ? 0 : Infinity;
      return {
        name: each.name,
        member: { memberId: null, overdueMs: commitStallMsMin, stallMs: commitStallMsMin, sinceBacklogCommitMs },
        unread: isBehind(each) ? 'records' : 'none',
        waitedMs: hasMoved(each) ? 0 : waitedMs,
      };
    }),
  });
  return positions.map((each, index) => ({ ...each, status: partitions[index]?.status }));
}

function checkProgress(evidence: Evidence<ProgressData>): CheckFinding[] {
  const all = trackGroupPositions(evidence);
  const committing = findCommittingGroups(all);
  const { readGroups } = evidence;
  const byGroup = Map.groupBy(all, ({ group }) => group);
  const judged = [...byGroup.values()].flatMap((each) => judgePositions(evidence, each));
  const withStatus = (wanted: GroupStatus) => judged.filter(({ status }) => status === wanted);
  const [read, stopped] = [withStatus('reading'), withStatus('stopped')];
  const caveat =
    readGroups === undefined
      ? 'Kafka does not report consumers that read without membership, such as those of Flink and Spark. Without one, the'
      : 'The';
  // A group that has never had a member belongs to such a consumer, which may only be between two runs.
  const isDeletable = readGroups !== undefined && stopped.every(({ group }) => group.protocolType !== '');
  const isLongEnough = timeBetweenSamplesMs(evidence) >= commitStallMsMin;
  const waiting = withStatus('stalled').filter(({ group }) => (group.memberCount ?? 0) > 0);
  const unheld = waiting.filter(({ group, name }) => !isHeld(evidence, group, name));
  const short = new Set(unheld.filter((each) => isOneShort(each, byGroup.get(each.group) ?? [])));
  const stuck = unheld.filter((each) => !short.has(each));
  // Treat a stall as certain if the group's offset did not move for `commitStallMsMin`, or if the group committed
  // other partitions in the meantime. Otherwise the group may just have a long commit interval.
  const isCertain = ({ group }: GroupPosition): boolean => isLongEnough || committing.has(group);
  const [certain, possible] = [stuck.filter(isCertain), stuck.filter((each) => !isCertain(each))];
  const held = evidence.shape.groups.flatMap((group): DiagnosedGroup | [] => {
    const hold = findHold(evidence, group.groupId);
    if (hold === undefined || isDiagnosed(evidence, group)) return [];
    const isStalled = waiting.some(
      (each) => each.group === group && isCertain(each) && isHeld(evidence, group, each.name),
    );
    return { groupId: group.groupId, isStalled, reason: hold.sentence, cause: 'transaction' };
  });
  const observed = formatDuration(timeBetweenSamplesMs(evidence));
  const inspect = 'Check the consumers’ logs for a record that fails repeatedly, or for a blocked handler.';
  return [
    ...checkDiagnosed([...(evidence.diagnosedGroups ?? []), ...held]),
    ...buildFindingsFromDraft('stalled-group:no-members', {
      level: 'warning',
      title: `${formatCountWithPlural(groupCount(stopped), 'group has', 'groups have')} unread records and no members`,
      consequence: `No committed offset changed in ${observed}. ${caveat} records wait until retention deletes them.`,
      ...groupFields(stopped, lagText),
      fix: isDeletable
        ? 'Start the consumers, or delete the group if it is no longer used. Deleting it also deletes its offsets.'
        : 'Check whether the consumers are running. If they commit rarely, look again with highwater check --observe 60s.',
    }),
    ...buildFindingsFromDraft('stalled-group:reading', {
      level: 'info',
      title: `${formatCountWithPlural(groupCount(read), 'group is', 'groups are')} reading without membership`,
      consequence: `No committed offset changed in ${observed}, but the consumers are fetching. The lag shows only their last commit.`,
      ...groupFields(read, lagText),
      fix: 'If the lag should be more current, commit or checkpoint more often.',
    }),
    ...buildFindingsFromDraft('stalled-group:stuck', {
      level: 'warning',
      title: `${formatCountWithPlural(groupCount(certain), 'group has', 'groups have')} members, but an offset is not advancing`,
      consequence: `Records have waited for over ${formatPeriod(commitStallMsMin)}, and the offset did not move in ${observed}.`,
      ...groupFields(certain, lagText),
      fix: inspect,
    }),
    ...buildFindingsFromDraft('stalled-group:last-record', {
      level: 'info',
      title: `${formatCountWithPlural(groupCount([...short]), 'group stays', 'groups stay')} one record behind`,
      consequence:
        'Only the last record of each of a member’s partitions is uncommitted. The member may be stuck there, or commit a record’s offset instead of the next offset.',
      ...groupFields([...short], lagText),
      fix: 'Commit the offset of the next record to read. If the consumers already do, check their logs for a record that fails.',
    }),
    ...buildFindingsFromDraft('stalled-group:possibly-stuck', {
      level: 'info',
      title: `${plural(groupCount(possible), 'group')} may be stalled`,
      consequence:
        `Records have waited for over ${formatPeriod(commitStallMsMin)}, and no committed offset changed in ${observed}. A ` +
        'consumer that commits less often than that looks the same.',
      ...groupFields(possible, lagText),
      fix: `Confirm it with highwater check --observe 60s. ${inspect}`,
    }),
  ];
}

function checkUnassigned({ shape, earlier }: Evidence<ProgressData>): CheckFinding[] {
  const topics = new Map(shape.topics.map((topic) => [topic.name, topic]));
  const unassignedIn = (group: GroupWith<'group-members'> | undefined): GroupPartition[] => {
    if (group?.state !== 'Stable') return [];
    return group.subscribedTopics.flatMap((name) => {
      const topic = topics.get(name);
      const assigned = new Set(group.assignment.find((each) => each.topic === name)?.partitions);
      const partitions = topic?.partitions.filter(({ partition }) => !assigned.has(partition)) ?? [];
      return topic === undefined ? [] : partitions.map((partition) => ({ group, topic, partition }));
    });
  };
  const earlierGroups = new Map(earlier?.shape.groups.map((group) => [group.groupId, group]));
  const unassigned = shape.groups.flatMap((group) => {
    // Report only partitions that were unassigned in both reads of the cluster. The Set can compare by identity,
    // because `unassignedIn` always returns partition objects from `shape`.
    const before = new Set(unassignedIn(earlierGroups.get(group.groupId)).map(({ partition }) => partition));
    return unassignedIn(group).filter(({ partition }) => before.has(partition));
  });
  return buildFindingsFromDraft('stalled-group:unassigned', {
    level: 'warning',
    title: `${formatCountWithPlural(groupCount(unassigned), 'group leaves', 'groups leave')} partitions unassigned`,
    consequence: 'The group is stable and subscribes to the topic, but no member reads these partitions.',
    ...groupFields(unassigned, () => 'assigned to no member'),
    fix: 'Restart one consumer to force a rebalance, which can pause the group and repeat uncommitted records. If that does not help, check the assignor and the subscriptions.',
  });
}

/** Reports assigned partitions that hold records but have no offset, because `checkProgress` cannot judge them. */
function checkUncommitted(evidence: Evidence<ProgressData>): CheckFinding[] {
  const { shape } = evidence;
  const topics = new Map(shape.topics.map((topic) => [topic.name, topic]));
  const uncommitted = shape.groups.flatMap((group): GroupPartition[] => {
    if (group.type === 'share' || group.offsets === null || isDiagnosed(evidence, group)) return [];
    const committed = new Set(group.offsets.map(({ topic, partition }) => partitionName(topic, partition)));
    return group.assignment.flatMap(({ topic: name, partitions }) => {
      const topic = topics.get(name);
      return partitions.flatMap((index) => {
        const partition = topic?.partitions[index];
        if (topic === undefined || partition === undefined || committed.has(partitionName(name, index))) return [];
        if (isHeld(evidence, group, partitionName(name, index))) return [];
        const hasRecords = (partition.highWatermark ?? 0) > (partition.logStartOffset ?? Infinity);
        return hasRecords ? [{ group, topic, partition }] : [];
      });
    });
  });
  return buildFindingsFromDraft('stalled-group:no-offset', {
    level: 'info',
    title: `${formatCountWithPlural(groupCount(uncommitted), 'group has', 'groups have')} no offset for partitions that hold records`,
    consequence:
      'The members may be stalled. A consumer that has just started, began at the log end or stores its offsets ' +
      'elsewhere looks the same.',
    ...groupFields(uncommitted, () => 'assigned, but no committed offset'),
    fix: 'Check in the consumers’ logs whether they process records and whether their commits succeed.',
  });
}

/**
 * Reports committed offsets that may expire. The findings are not certain, because OffsetFetch does not report when an
 * offset was committed.
 */
function checkExpiry(evidence: Evidence<(typeof expiryData)[number]>): CheckFinding[] {
  const all = trackGroupPositions(evidence);
  const committing = findCommittingGroups(all);
  const { shape, maxTimestamps } = evidence;
  const minutes = maxBrokerSetting(shape, 'offsets.retention.minutes') ?? offsetsRetentionMinutesDefault;
  if (minutes >= longRetentionMinutes) return [];
  const retentionMs = minutes * 60_000;
  const period = formatPeriod(retentionMs);
  const idle = all.filter(
    ({ group, name }) =>
      group.type === 'consumer' &&
      (group.memberCount ?? 0) > 0 &&
      (maxTimestamps.get(name) ?? Infinity) < shape.readWallMs - retentionMs,
  );
  const unprotected = shape.groups.flatMap((group) => {
    const { groupId, type, protocolType, memberCount, subscribedTopics, offsets } = group;
    const isEmpty = memberCount === 0 && !committing.has(group);
    if (type === 'share' || (!isEmpty && subscribedTopics.length === 0)) return [];
    const topics = distinct((offsets ?? []).map(({ topic }) => topic)).filter(
      (name) => !subscribedTopics.includes(name),
    );
    const since =
      isEmpty && type === 'classic' && protocolType !== '' ? 'when the last member left' : 'the last commit';
    const cause = isEmpty ? 'no members' : 'no longer subscribed';
    const line = `${groupId} on ${formatList(topics)}: ${cause}, counted from ${since}`;
    return topics.length === 0 ? [] : [{ groupId, topics, line }];
  });
  const reset = 'A consumer that starts later then follows its offset reset policy, and skips or repeats records.';
  const raise = 'raise offsets.retention.minutes on the brokers, which needs a restart.';
  return [
    ...buildFindingsFromDraft('offsets-expire:on-restart', {
      level: 'warning',
      title: `${plural(groupCount(idle), 'group')} may lose offsets at the next deployment`,
      consequence:
        `With the consumer protocol (KIP-848), offsets expire ${period} after their last commit, as soon as the group ` +
        `has no members. These partitions have had no record for longer than that. ${reset}`,
      ...groupFields(idle, () => `no record for over ${period}`),
      fix: `Commit idle partitions regularly, keep one member running during deployments, or ${raise}`,
    }),
    ...buildFindingsFromDraft('offsets-expire', {
      level: 'info',
      title: `The offsets of ${plural(unprotected.length, 'group')} may expire`,
      consequence: `Kafka deletes offsets after ${period} unless a member subscribes to their topic. ${reset}`,
      affected: {
        groups: unprotected.map(({ groupId }) => groupId),
        topics: unprotected.flatMap(({ topics }) => topics),
      },
      areGroupsInDetails: true,
      details: unprotected.map(({ line }) => line),
      fix: `If the offsets are still needed, start the consumers in time, or ${raise}`,
    }),
  ];
}

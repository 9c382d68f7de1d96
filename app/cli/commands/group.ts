// `highwater group`: lists, describes, waits for, resets and deletes groups.

import { findGroupExitMs, nameGroupServices } from '../../../main/cluster/common/group-services.ts';
import { describeFirstRead } from '../../../main/cluster/common/reset-words.ts';
import {
  coverageOf,
  stoppedGroupsReason,
  visibleTopicsPhrase,
  warnAboutUnseenOffsets,
} from '../../../main/contract/coverage.ts';
import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import { groupsPerDeletionBatch } from '../../../main/cluster/groups/group-deletion.ts';
import type { OffsetResetTarget } from '../../../main/contract/endpoints/groups.ts';
import { describeReader, findReader, warnAboutReaders } from '../../../main/cluster/common/reader-words.ts';
import {
  describeIncident,
  describeMemberCount,
  explainGroupStatus,
} from '../../../main/cluster/common/group-status-words.ts';
import { isGroupGap } from '../../../main/records/common/record-readers.ts';
import type { OffsetResetRow } from '../../../main/contract/group-views.ts';
import { isGapOfGroup, listLagWarnings, listGroupTopics, getGroupPosition } from '../../../main/contract/lag-views.ts';
import type { ClusterView, GroupView, PollGap } from '../../../main/contract/views.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import { formatDuration, plural } from '../../../main/core/text/format.ts';
import { describeGroup, type GroupDescription } from '../admin/describe-group.ts';
import { requireTopic } from '../admin/describe-topic.ts';
import { addObservedStatuses, explainCrash, qualifyCaughtUp } from '../admin/group-statuses.ts';
import { formatDurationCell, formatExpiryCell, formatLogEndCell } from '../admin/lag-cells.ts';
import { formatCell, reportMissingData } from '../admin/view-gaps.ts';
import { waitForGroup } from '../admin/wait-for-group.ts';
import { parseSubcommand } from '../command-definition.ts';
import { commands, type ArgumentsOf } from '../command-table.ts';
import { confirmChange, printResult, createStdioConsole, type CommandConsole, bindToPrompt } from '../console.ts';
import { durationOption } from '../duration-option.ts';
import { withCluster, type CliClusterConnection } from '../open-cluster.ts';
import { partitionsOption, positiveIntegerOption, rejectCombinedOptions } from '../options.ts';
import { formatTable } from '../output/table.ts';
import { escapeToOneLine } from '../output/terminal.ts';
import { parsePositionOption, rejectTimeGivenAsOffset } from '../records/log-position.ts';
import { fetchRunningClusterView, sendRequestToRunningCluster } from '../running.ts';
import { selectTarget } from '../target/select-target.ts';
import { isClusterError, UsageError } from '../usage.ts';
import { identifyTopics } from '../../../main/contract/previewed.ts';

export async function run(args: string[], io = createStdioConsole()): Promise<number> {
  const { subcommand, parsed } = parseSubcommand('group', commands.group, args);
  if (subcommand === 'wait') return wait(parsed, io);
  if (subcommand === 'dismiss') return dismiss(parsed, io);
  const action = { list, describe, reset, delete: remove }[subcommand];
  const readOnly = subcommand === 'list' || subcommand === 'describe';
  const target = selectTarget(parsed);
  const needsView = subcommand !== 'delete' || target.kind !== 'local' || !isConfirmed(parsed);
  return withCluster(target, { readOnly, needsView }, (opened) => action(opened, parsed, io));
}

async function dismiss(parsed: ArgumentsOf<'group'>, io: CommandConsole): Promise<number> {
  const [target, groupId = ''] = [selectTarget(parsed), parsed.positionals[0]];
  if (target.kind !== 'local') throw new UsageError('only the app counts the missed records of a connected cluster');
  const { count } = await sendRequestToRunningCluster(target.dataDir, 'groups.dismissMissed', { groupId });
  const text = count === 0 ? 'has no missed records' : `no longer reports its ${plural(count, 'missed record')}`;
  printResult(io, parsed, { groupId, dismissed: count }, `${escapeToOneLine(groupId)} ${text}.`);
  return 0;
}

const isConfirmed = ({ values }: ArgumentsOf<'group'>): boolean => values.yes === true && values['dry-run'] !== true;

/** Only a local cluster has a `running` view. */
type Views = { readonly view: ClusterView; readonly running?: ClusterView };

async function fetchViewWithStatuses({ client, target }: CliClusterConnection): Promise<Views> {
  const { view } = await client.request('cluster.snapshot', {});
  if (target.kind !== 'local') return { view };
  const running = await fetchRunningClusterView(target.dataDir);
  return { view: addObservedStatuses(view, running), running };
}

function hasExited(groupId: string, { running }: Views): boolean {
  const observed = running?.groups.find((each) => each.groupId === groupId);
  return observed !== undefined && findGroupExitMs(observed, running?.services) !== null;
}

/** Kafka reports a group as stable until the sessions of its exited members expire. */
const formatState = ({ groupId, state }: Pick<GroupView, 'groupId' | 'state'>, views: Views): string =>
  state !== 'Empty' && hasExited(groupId, views) ? 'Exited' : state;

function formatStatus(group: Pick<GroupView, 'groupId' | 'status' | 'judgment'>, views: Views): string {
  const { status, judgment } = group;
  const { running } = views;
  if (hasExited(group.groupId, views)) return 'exited';
  const qualified = qualifyCaughtUp(group, running);
  if (qualified !== undefined) return escapeToOneLine(qualified.status);
  return judgment?.cause === 'caught-up-where-visible' ? 'caught-up (visible topics)' : formatCell(status);
}

/** Whether a group's row needs its reason. A single poll normally observes too few commits, so that is left out. */
function needsReason({ status, judgment }: Pick<GroupView, 'status' | 'judgment'>): boolean {
  if (judgment?.cause === 'one-short' || judgment?.cause === 'started-at-end') return true;
  if (judgment?.cause === 'last-record' || judgment?.cause === 'disconnected') return true;
  return status === 'stalled' || status === 'falling-behind' || judgment?.coverage === 'old';
}

function noteReaders(
  io: CommandConsole,
  { readers = [], monotonicMs }: ClusterView,
  isListed: (groupId: string | null) => boolean,
): void {
  for (const reader of readers.filter(({ groupId }) => isListed(groupId))) {
    const prefix = reader.groupId === null ? '' : `${reader.groupId}: `;
    io.note(escapeToOneLine(`highwater: ${prefix}${describeReader(reader, monotonicMs)}`));
  }
}

function warnAboutChange(
  io: CommandConsole,
  view: ClusterView,
  groupId: string,
  polled = view.groups.find((each) => each.groupId === groupId),
): void {
  const group = polled ?? {
    groupId,
    members: [],
    protocolType: 'consumer',
  };
  const warning = warnAboutReaders(group, view);
  if (warning !== null) io.note(escapeToOneLine(`highwater: warning: ${groupId}: ${warning}`));
}

/** The total leaves out the partitions in which a group without members has no offset. */
function formatLag({
  totalLag,
  uncommittedPartitions = 0,
}: {
  totalLag: number | null;
  uncommittedPartitions?: number;
}) {
  return `${totalLag !== null && uncommittedPartitions > 0 ? '≥ ' : ''}${formatCell(totalLag)}`;
}

function noteDiagnoses(io: CommandConsole, groups: readonly Pick<GroupView, 'groupId' | 'diagnosis'>[]): void {
  for (const { groupId, diagnosis } of groups)
    if (diagnosis !== undefined) io.note(escapeToOneLine(`highwater: ${groupId}: ${diagnosis.sentence}`));
}

async function list(opened: CliClusterConnection, parsed: ArgumentsOf<'group'>, io: CommandConsole): Promise<number> {
  const views = await fetchViewWithStatuses(opened);
  const { view } = views;
  const groups = view.groups
    .map(({ partitions, members, ...group }) => ({
      ...group,
      status: group.status ?? null,
      statusReason: explainCrash(group.groupId, views.running) ?? explainGroupStatus({ ...group, partitions, members }),
      warnings: listLagWarnings({ ...group, partitions }),
      members: group.areMembersHidden === true ? null : members.length,
      topics: listGroupTopics({ ...group, partitions }),
      ...(views.running && { services: nameGroupServices(group.groupId, views.running.services) }),
    }))
    .sort((a, b) => (a.groupId < b.groupId ? -1 : 1));
  const hasServices = groups.some(({ services = [] }) => services.length > 0);
  const rows = groups.map((each) =>
    [
      ...[each.groupId, formatState(each, views), each.members, formatLag(each), each.topics.join(',')],
      formatStatus(each, views),
      ...(hasServices ? [each.services?.join(', ') || null] : []),
    ].map(formatCell),
  );
  const heads = ['group', 'state', 'members', 'lag', 'topics', 'status', ...(hasServices ? ['service'] : [])];
  printResult(io, parsed, groups, formatTable(heads, rows));
  if (coverageOf(view, 'groups') === 'partial' || groups.some(({ judgment }) => judgment?.coverage === 'partial'))
    io.note('highwater: this list covers the groups and topics that this login can see');
  if (view.external?.omitsStoppedGroups === true)
    io.note(`highwater: ${stoppedGroupsReason}; "group describe NAME" shows such a group`);
  for (const { groupId, statusReason } of groups.filter(needsReason))
    io.note(escapeToOneLine(`highwater: ${groupId}: ${statusReason ?? ''}`));
  for (const group of groups) {
    const reason = qualifyCaughtUp(group, views.running)?.reason;
    if (reason !== undefined) io.note(escapeToOneLine(`highwater: ${group.groupId}: ${reason}`));
  }
  for (const { groupId, warnings } of groups)
    for (const each of warnings) io.note(`highwater: ${escapeToOneLine(groupId)}: ${each}`);
  noteReaders(io, view, (id) => !groups.some(({ groupId, status }) => groupId === id && status === 'stalled'));
  noteDiagnoses(io, [...groups, ...(view.absentGroups ?? [])]);
  return reportMissingData(io, view, isGroupGap);
}

async function describe(
  opened: CliClusterConnection,
  parsed: ArgumentsOf<'group'>,
  io: CommandConsole,
): Promise<number> {
  const { client } = opened;
  const views = await fetchViewWithStatuses(opened);
  const { view } = views;
  const isAll = parsed.positionals.length === 0;
  const names = isAll ? view.groups.map(({ groupId }) => groupId).sort() : parsed.positionals;
  const groups: GroupDescription[] = [];
  for (const name of names) {
    io.progress(`Describing group ${groups.length + 1} of ${names.length}`);
    try {
      const group = await describeGroup(client.request, view, name);
      const statusReason = explainCrash(name, views.running);
      groups.push(statusReason === undefined || group.partitions === null ? group : { ...group, statusReason });
    } catch (error) {
      if (names.length === 1 || !isClusterError(error)) throw error;
      io.note(
        escapeToOneLine(`highwater: ${name}: ${error.message}${error.advice === null ? '' : `; ${error.advice}`}`),
      );
    }
  }
  printResult(
    io,
    parsed,
    groups,
    groups.map((group) => groupText(group, views)).join('\n\n') ||
      (coverageOf(view, 'groups') === 'partial' ? 'No groups that this login can see.' : 'No groups.'),
  );
  if (isAll) noteReaders(io, view, (groupId) => groupId === null || !names.includes(groupId));
  if (isAll && view.external?.omitsStoppedGroups === true) io.note(`highwater: ${stoppedGroupsReason}`);
  if (isAll) noteDiagnoses(io, view.absentGroups ?? []);
  const unknown = groups.filter(({ partitions }) => partitions === null);
  for (const { groupId } of unknown) io.note(`highwater: the offsets of ${escapeToOneLine(groupId)} are unknown`);
  const isRelevantGap = (gap: PollGap): boolean =>
    isGroupGap(gap) && (isAll || unknown.length > 0 || groups.some((group) => isGapOfGroup(gap, group)));
  return reportMissingData(io, view, isRelevantGap) + unknown.length > 0 || groups.length < names.length ? 1 : 0;
}

function groupText(group: GroupDescription, views: Views): string {
  const { view, running } = views;
  const reader = findReader(view, group.groupId);
  const { groupId, type, coordinator, members, partitions, timeBehindMs, warnings } = group;
  const statusReason = qualifyCaughtUp(group, running)?.reason ?? group.statusReason;
  const { lastIncident } = group;
  const bound = group.isTimeBehindPartial && timeBehindMs !== null ? 'at least ' : '';
  const progress = `status ${formatStatus(group, views)}, time behind ${bound}${formatDurationCell(timeBehindMs)}`;
  const clientOf = new Map(members.map(({ memberId, clientId, service }) => [memberId, service ?? clientId]));
  const offsets = (partitions ?? []).map((each) =>
    [
      each.topic,
      each.partition,
      getGroupPosition(each),
      formatLogEndCell(each),
      each.lag,
      clientOf.get(each.memberId ?? ''),
      formatDurationCell(each.timeBehindMs),
      formatExpiryCell(each),
    ].map(formatCell),
  );
  const memberRows = members.map(({ memberId, clientId, service, host, assignment }) => [
    memberId,
    service === undefined ? clientId : `${service} (${clientId})`,
    host,
    assignment.map((each) => `${each.topic}:${each.partitions.join(',')}`).join(' '),
  ]);
  return [
    `${escapeToOneLine(groupId)}: ${formatState(group, views)}, ${type} group, ${describeMemberCount(group)}, coordinator ${coordinator}, lag ${formatLag(group)}, ${progress}`,
    ...(group.diagnosis === undefined ? [] : [escapeToOneLine(group.diagnosis.sentence)]),
    ...(statusReason === null ? [] : [escapeToOneLine(statusReason)]),
    ...(reader === undefined ? [] : [escapeToOneLine(describeReader(reader, view.monotonicMs))]),
    ...(lastIncident === undefined ? [] : [escapeToOneLine(describeIncident(lastIncident, view.wallMs))]),
    ...(warnings.length === 0 ? [] : [warnings.join('\n')]),
    ...(offsets.length === 0
      ? []
      : [
          formatTable(
            [
              'topic',
              'partition',
              type === 'share' ? 'start' : 'committed',
              'end',
              'lag',
              'client',
              'behind',
              'expires',
            ],
            offsets,
          ),
        ]),
    ...(members.length === 0 ? [] : [formatTable(['member', 'client', 'host', 'assignment'], memberRows)]),
  ].join('\n\n');
}

async function wait(parsed: ArgumentsOf<'group'>, io: CommandConsole): Promise<number> {
  const [groupId = ''] = parsed.positionals;
  const isCaughtUp = parsed.values['caught-up'] === true;
  const members = positiveIntegerOption(parsed, 'members') ?? (isCaughtUp ? 0 : 1);
  const timeoutMs = durationOption(parsed, 'timeout') ?? 60_000;
  const { missing, warning, isPartial } = await waitForGroup(
    selectTarget(parsed),
    { groupId, members, isCaughtUp },
    timeoutMs,
  );
  const goal = isCaughtUp ? 'caught up' : 'ready';
  const scope = isPartial === true ? ` on ${visibleTopicsPhrase}` : '';
  const text =
    missing === null ? `is ${goal}${scope}.` : `is not ${goal} after ${formatDuration(timeoutMs)}: ${missing}`;
  if (warning !== null) io.note(`highwater: warning: ${escapeToOneLine(warning)}`);
  printResult(
    io,
    parsed,
    {
      groupId,
      isReady: missing === null,
      missing,
      warning: isPartial === true ? `this covers only ${visibleTopicsPhrase}` : warning,
    },
    escapeToOneLine(`${groupId} ${text}`),
  );
  return missing === null ? 0 : 1;
}

function offsetTarget(parsed: ArgumentsOf<'group'>): OffsetResetTarget {
  rejectCombinedOptions(parsed, 'to', 'shift');
  const [position, shift] = [parsePositionOption(parsed, 'to'), parsed.values.shift];
  if (position === undefined) {
    if (shift === undefined) throw new UsageError('group reset needs --to POSITION or --shift N');
    if (!/^[-+]?\d{1,15}$/.test(shift)) throw new UsageError(`--shift must be a whole number, not "${shift}"`);
    return { to: 'shift', by: Number(shift) };
  }
  if (position.kind === 'offset') return { to: 'offset', offset: position.offset };
  if (position.kind === 'time') return { to: 'timestamp', timestampMs: position.wallMs };
  return { to: position.kind === 'oldest' ? 'earliest' : 'latest' };
}

async function reset(opened: CliClusterConnection, parsed: ArgumentsOf<'group'>, io: CommandConsole): Promise<number> {
  const { client, target } = opened;
  const [groupId = ''] = parsed.positionals;
  const [topic, partitions] = [parsed.values.topic ?? null, partitionsOption(parsed)];
  if (topic === null && partitions !== null) throw new UsageError('--partition needs --topic');
  const input = { groupId, target: offsetTarget(parsed), topic, partitions };
  const { view } = await fetchViewWithStatuses(opened);
  const partitionCount = topic === null ? 0 : requireTopic(view, topic).partitionCount;
  const missing = partitions?.find((partition) => partition >= partitionCount);
  if (missing !== undefined)
    throw new ClusterError('UNKNOWN_TOPIC_OR_PARTITION', `${topic} has no partition ${missing}`);
  // With a topic, the reset creates a missing group, as kafka-consumer-groups does.
  const missingGroup = await describeGroup(client.request, view, groupId).then(
    () => null,
    (error: unknown) => {
      if (topic !== null && error instanceof ClusterError && error.code === 'GROUP_ID_NOT_FOUND') return error.message;
      throw error;
    },
  );
  const plan = await client.request('groups.previewReset', input);
  if (plan.blocked !== null)
    throw new ClusterError('NON_EMPTY_GROUP', escapeToOneLine(plan.blocked), 'stop its members first');
  if (plan.rows.length === 0) {
    const scope = coverageOf(view, 'topics') === 'partial' ? ` in ${visibleTopicsPhrase}` : '';
    throw new ClusterError('NOTHING_TO_RESET', `${groupId} has no offsets${scope}`, 'specify a topic with --topic');
  }
  if (input.target.to === 'offset')
    rejectTimeGivenAsOffset(
      'to',
      input.target.offset,
      plan.rows.map(({ logEndOffset }) => logEndOffset),
    );
  if (missingGroup !== null) io.note(`highwater: this reset creates the group, because ${missingGroup}`);
  warnAboutChange(io, view, groupId);
  const effect = `skips ${plural(plan.skipped, 'offset')} and reads ${plural(plan.readAgain, 'offset')} again`;
  const firstRead = describeFirstRead(plan.rows);
  const preview = {
    text: `After this reset, ${groupId} on ${target.name} ${effect}${firstRead === null ? '' : `. ${firstRead}`}:\n${resetTable(plan.rows)}`,
    json: { cluster: target.name, groupId, partitions: plan.rows },
    question: `Reset ${groupId}?`,
  };
  if (!(await confirmChange(io, parsed, target, preview))) return 0;
  const topics = identifyTopics(
    view,
    plan.rows.map((row) => row.topic),
  );
  const previewed = bindToPrompt(parsed, { topics, offsets: plan.rows });
  const { rows } = await client.request('groups.reset', { ...input, previewed });
  for (const { topic: name, partition, error } of rows) {
    if (error !== null) io.note(`highwater: ${name}-${partition} was not reset: ${error}`);
  }
  const done = rows.filter(({ error }) => error === null);
  // Print the table again if the result differs from the preview, for example because "latest" has moved or a partition
  // was not reset.
  const table = resetTable(done) === resetTable(plan.rows) ? '' : `\n${resetTable(done)}`;
  const text = `Reset ${plural(done.length, 'partition')} of ${groupId} on ${target.name}.${table}`;
  printResult(io, parsed, { cluster: target.name, groupId, partitions: rows }, text);
  return done.length < rows.length ? 1 : 0;
}

function resetTable(rows: readonly OffsetResetRow[]): string {
  return formatTable(
    ['topic', 'partition', 'before', 'after', 'log start', 'end'],
    rows.map((row) =>
      [row.topic, row.partition, row.before, row.after, row.logStartOffset, row.logEndOffset].map(formatCell),
    ),
  );
}

async function remove(opened: CliClusterConnection, parsed: ArgumentsOf<'group'>, io: CommandConsole): Promise<number> {
  const { client, target } = opened;
  // A preview on which the user decides needs a new poll. Otherwise a local cluster's own view is recent enough.
  const view = await (target.kind === 'local' && isConfirmed(parsed)
    ? fetchRunningClusterView(target.dataDir)
    : fetchViewWithStatuses(opened).then((views) => views.view));
  const given = [...new Set(parsed.positionals)];
  const polled = new Map(view.groups.map((group) => [group.groupId, group]));
  // Only the JSON of a dry run prints the whole descriptions, each of which takes several requests.
  const needsDetails = parsed.values['dry-run'] === true && parsed.values.json === true;
  const groups: (GroupDescription | GroupView)[] = [];
  const refused: { groupId: string; message: string }[] = [];
  for (const name of given) {
    io.progress(`Describing group ${groups.length + 1} of ${given.length}`);
    try {
      groups.push((needsDetails ? undefined : polled.get(name)) ?? (await describeGroup(client.request, view, name)));
    } catch (error) {
      // The list of an interrupted command names groups that are already gone, and the others must still be deleted.
      const isMissing = isClusterError(error) && error.code === 'GROUP_ID_NOT_FOUND';
      if (isMissing) refused.push({ groupId: name, message: `there is no group ${name}` });
      if (isMissing && refused.length < given.length) continue;
      if (given.length > 1) io.note('highwater: no group was deleted; "highwater group list" shows which ones exist');
      throw error;
    }
  }
  const names = groups.map(({ groupId }) => groupId);
  for (const groupId of names) warnAboutChange(io, view, groupId, polled.get(groupId));
  const lines = groups.map((group) => {
    const { groupId, coordinator, partitions } = group;
    const gap = view.external?.gaps.find((each) => isGapOfGroup(each, { groupId, coordinator }));
    const offsets =
      partitions === null || gap !== undefined
        ? `unknown offsets${gap === undefined ? '' : ` (${gap.reason})`}`
        : `offsets of ${plural(partitions.length, 'partition')}`;
    return `  ${escapeToOneLine(groupId)}: ${describeMemberCount(group)}, ${offsets}`;
  });
  for (const { groupId } of refused) lines.push(`${escapeToOneLine(groupId)} does not exist, and is skipped.`);
  const unseenOffsets = warnAboutUnseenOffsets(view);
  if (unseenOffsets !== null) lines.push(unseenOffsets);
  const preview = {
    text: [`This deletes from ${target.name}:`, ...lines].join('\n'),
    json: { cluster: target.name, groups },
    question: `Delete ${plural(groups.length, 'group')}?`,
  };
  if (!(await confirmChange(io, parsed, target, preview))) return refused.length > 0 ? 1 : 0;
  const deleted: string[] = [];
  for (let from = 0; from < names.length; from += groupsPerDeletionBatch) {
    io.progress(`Deleted ${deleted.length} of ${names.length} groups`);
    const groupIds = names.slice(from, from + groupsPerDeletionBatch);
    const failures = await client.request('groups.deleteMany', { groupIds, skipsPoll: true }).then(
      (response) => response.refused.map(({ groupId, message }) => ({ groupId, message })),
      (error: unknown) => groupIds.map((groupId) => ({ groupId, message: errorMessage(error) })),
    );
    refused.push(...failures);
    deleted.push(...groupIds.filter((id) => !failures.some(({ groupId }) => groupId === id)));
  }
  for (const { groupId, message } of refused) io.note(`highwater: ${groupId} was not deleted: ${message}`);
  const text = `Deleted ${plural(deleted.length, 'group')} on ${target.name}.`;
  printResult(io, parsed, { cluster: target.name, deleted, refused }, text);
  return refused.length > 0 ? 1 : 0;
}

// Builds the description of a group for the `highwater group` commands and for the MCP server.

import { ClusterError } from '../../../main/cluster/cluster-error.ts';
import type { EngineTransport } from '../../../main/contract/contract.ts';
import { listLagWarnings } from '../../../main/contract/lag-views.ts';
import { describeMissedRecords, explainGroupStatus } from '../../../main/cluster/common/group-status-words.ts';
import { describeReader, findReader } from '../../../main/cluster/common/reader-words.ts';
import type { ClusterView, GroupView } from '../../../main/contract/views.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import { escapeToOneLine } from '../output/terminal.ts';
import { didYouMean } from '../usage.ts';
import { addFirstFetches, chooseStatus, findDiagnosis, findMemberService } from './group-statuses.ts';

export type GroupDescription = Awaited<ReturnType<typeof describeGroup>>;

/**
 * Returns a group's members, offsets and lag. The result's `partitions` is null if the group is missing from the
 * cluster view. Throws ClusterError if the group does not exist.
 */
export async function describeGroup(request: EngineTransport['request'], view: ClusterView, groupId: string) {
  let obstacle: string | undefined;
  let detail = await request('groups.describe', { groupId }).catch((error: unknown) => {
    if (!(error instanceof ClusterError)) throw error;
    const diagnosis = findDiagnosis(view, groupId);
    if (error.code === 'COORDINATOR_NOT_AVAILABLE' && diagnosis !== undefined)
      throw new ClusterError(error.code, error.message, escapeToOneLine(diagnosis), error);
    if (error.code !== 'GROUP_ID_NOT_FOUND') throw error;
    obstacle = error.advice ?? undefined;
    return null;
  });
  // The request above has added the group to the view if it has offsets, although the service does not list it.
  const isUnlisted =
    view.external?.omitsStoppedGroups === true && !view.groups.some((each) => each.groupId === groupId);
  const { groups } = isUnlisted ? (await request('cluster.snapshot', {})).view : view;
  const polled = groups.find((group) => group.groupId === groupId);
  if (isUnlisted && polled?.state === 'Empty') {
    const { protocolType, state, coordinator } = polled;
    detail = { groupId, type: 'classic', protocol: '', protocolType, state, coordinator, members: [] };
  }
  // Before Kafka 4.0, a group that does not exist is reported as "Dead".
  if (detail === null || detail.state === 'Dead') {
    const reason = findDiagnosis(view, groupId) ?? obstacle;
    const reader = findReader(view, groupId);
    if (reader !== undefined) {
      const detail = escapeToOneLine(`${describeReader(reader, view.monotonicMs)} ${reason ?? ''}`.trim());
      throw new ClusterError(
        'GROUP_ID_NOT_FOUND',
        `Kafka has no group ${groupId}, because nothing was committed`,
        detail,
      );
    }
    if (reason !== undefined)
      throw new ClusterError('GROUP_ID_NOT_FOUND', `no consumer has joined group ${groupId}`, escapeToOneLine(reason));
    const names = groups.map((group) => group.groupId);
    throw new ClusterError('GROUP_ID_NOT_FOUND', `there is no group ${groupId}${didYouMean(groupId, names)}`);
  }
  const lag = polled === undefined ? unknownLag : await measureLag(request, polled, view);
  const members = detail.members.map((member) => ({ ...member, ...findMemberService(polled, member.memberId) }));
  // The time of a trouble has a meaning only inside the engine.
  return { ...polled, ...detail, ...lag, members, trouble: undefined };
}

const unknownLag = {
  status: null,
  diagnosis: undefined,
  statusReason: null,
  totalLag: null,
  timeBehindMs: null,
  isTimeBehindPartial: true,
  expiresInMs: null,
  warnings: [],
  partitions: null,
};

/**
 * Returns the group's lag, both in offsets and in time, and how soon retention may delete unread records. Unknown
 * values are null.
 */
export async function measureLag(request: EngineTransport['request'], polled: GroupView, view: ClusterView) {
  // Brokers that report refused clients also report the transactions that hold a group back.
  const findsTransactions = polled.diagnosis?.cause !== 'transaction' && view.stuckClients === undefined;
  const failures: string[] = [];
  const [times] = await request('groups.lagTimes', { groupIds: [polled.groupId], findsTransactions }).catch(
    (error: unknown) => {
      failures.push(`The time behind is unknown: ${errorMessage(error)}`);
      return [];
    },
  );
  const group = times?.group ?? polled;
  const partitions = group.partitions.map((partition, index) => ({ ...partition, ...times?.partitions[index] }));
  const problem = partitions.find((each) => each.lag !== null && typeof each.problem === 'string')?.problem;
  const { missedRecords } = polled;
  const judged = chooseStatus(polled, group);
  return {
    ...judged,
    diagnosis: findsTransactions && group.diagnosis?.cause === 'transaction' ? group.diagnosis : polled.diagnosis,
    statusReason: explainGroupStatus({
      ...group,
      ...judged,
      members: group.members.map((each) => ({ ...each, ...findMemberService(polled, each.memberId) })),
    }),
    totalLag: group.totalLag,
    timeBehindMs: times?.timeBehindMs ?? null,
    isTimeBehindPartial: times?.isPartial ?? true,
    expiresInMs: times?.expiresInMs ?? null,
    warnings: [
      ...(missedRecords === undefined ? [] : [describeMissedRecords(missedRecords)]),
      ...listLagWarnings({ ...group, ...judged, missedRecords, partitions: addFirstFetches(group, polled) }),
      ...failures,
      ...(problem === undefined ? [] : [`Some times are unknown: ${problem}.`]),
    ],
    partitions,
  };
}

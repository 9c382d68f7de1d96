// Gives the terminal and MCP the group statuses that the app shows for a local cluster. The process that runs the
// cluster observes its groups continuously, whereas a command polls only once, which cannot show a trend or a stall.

import {
  explainGroupStatus,
  explainLastFetch,
  listDiagnosedGroups,
} from '../../../main/cluster/common/group-status-words.ts';
import { nameGroupServices } from '../../../main/cluster/common/group-services.ts';
import { describeGroupTrouble, lateCommitSentences } from '../../../main/cluster/common/group-trouble-words.ts';
import { listReadGroups } from '../../../main/cluster/common/reader-words.ts';
import type { ClusterView, GroupView } from '../../../main/contract/views.ts';
import { describeActiveFault } from '../../../main/core/faults/fault-text.ts';
import { nodeNamerOf } from '../../../main/core/nodes.ts';

/** Returns the status from the longer observation, unless the newer reading decides it without any history. */
export function chooseStatus(
  observed: GroupView,
  newer: GroupView,
): Pick<GroupView, 'judgment'> & Required<Pick<GroupView, 'status'>> {
  const cause = newer.judgment?.cause;
  const refutes = observed.status === 'caught-up' && (cause === 'unassigned' || newer.judgment?.coverage === 'old');
  // Commits can be refused in a topic that no member subscribes to, which a single poll does not judge.
  const isAllRead =
    cause === 'all-read' && observed.judgment?.cause !== 'commits-refused' && observed.judgment?.cause !== cause;
  const { status = null, judgment } = isAllRead || refutes || observed.judgment === undefined ? newer : observed;
  // Records may have arrived since the longer observation found none.
  const hasNewRecords = judgment?.cause === 'all-read' && cause !== 'all-read';
  return { status, judgment: hasNewRecords ? { ...judgment, cause: 'keeping-up' } : judgment };
}

/**
 * Returns the words that replace "caught-up" and its reason in the text, if the `running` cluster has observed a cause
 * that the group's card names instead. The reason is absent if the group's diagnosis gives it.
 */
export function qualifyCaughtUp(
  { groupId, status, judgment }: Pick<GroupView, 'groupId' | 'status' | 'judgment'>,
  running: Pick<ClusterView, 'groups' | 'monotonicMs'> | undefined,
): { readonly status: string; readonly reason?: string } | undefined {
  if (running === undefined || status !== 'caught-up') return undefined;
  const observed = running.groups.find((each) => each.groupId === groupId);
  if (observed?.trouble === undefined || observed.status !== 'caught-up') return undefined;
  const { text } = describeGroupTrouble(observed.trouble, running.monotonicMs);
  const cause = text.charAt(0).toLowerCase() + text.slice(1);
  if (observed.trouble.kind !== 'lateCommit') return { status: cause };
  // The commit may have arrived since that observation.
  if (judgment?.cause === 'all-read') return undefined;
  return { status: cause, reason: `${lateCommitSentences.headline} ${lateCommitSentences.explanation}` };
}

const crashes: ReadonlySet<string> = new Set(['exited', 'disconnected', 'timedOut']);

/** Returns the reason that replaces the judge's possible causes, if the `running` cluster saw the consumer go away. */
export function explainCrash(
  groupId: string,
  running: Pick<ClusterView, 'groups' | 'monotonicMs' | 'services'> | undefined,
): string | undefined {
  const { trouble, status, judgment } = running?.groups.find((each) => each.groupId === groupId) ?? {};
  const isExplained = status === 'stopped' || (judgment?.cause === 'disconnected' && trouble?.kind !== 'exited');
  if (running === undefined || trouble === undefined || !crashes.has(trouble.kind) || isExplained) return undefined;
  const [service, other] = nameGroupServices(groupId, running.services);
  return `${service !== undefined && other === undefined ? service : 'Its consumer'} ${describeGroupTrouble(trouble, running.monotonicMs).clause}.${judgment ? explainLastFetch(judgment) : ''}`;
}

/** Returns the partitions of `newer`, with the offsets at which members without a commit were observed to start. */
export function addFirstFetches(newer: GroupView, observed: GroupView): GroupView['partitions'] {
  const started = observed.partitions.filter(({ firstFetchOffset }) => firstFetchOffset !== undefined);
  return newer.partitions.map((each) => {
    const { firstFetchOffset } =
      started.find(({ topic, partition }) => topic === each.topic && partition === each.partition) ?? {};
    return firstFetchOffset === undefined || each.committedOffset !== null ? each : { ...each, firstFetchOffset };
  });
}

/** Returns why a consumer of the group gets nothing, even if the group does not exist. */
export function findDiagnosis({ groups, absentGroups = [] }: ClusterView, groupId: string): string | undefined {
  return [...groups, ...absentGroups].find((each) => each.groupId === groupId && each.diagnosis)?.diagnosis?.sentence;
}

/** Returns the group's diagnosis, the cause of its stall if it is stalled, and the faults that may have affected it. */
export function explainFailedWait(view: ClusterView, groupId: string): string | undefined {
  const group = view.groups.find((each) => each.groupId === groupId);
  const diagnosis = findDiagnosis(view, groupId);
  // The diagnosis already names the transaction that holds a group back.
  const isExplained = diagnosis !== undefined && group?.judgment?.isHeldBack === true;
  const stall = group?.status === 'stalled' && !isExplained ? explainGroupStatus(group) : undefined;
  return [diagnosis, stall, ...describeErrorFaults(view)].filter(Boolean).join(' ') || undefined;
}

/** An injected error can be one that is routine in a failover, so no diagnosis of the group would mention it. */
function describeErrorFaults(view: ClusterView): string[] {
  return view.faults
    .filter(({ fault, failedRequests = 0 }) => fault.kind === 'error' && fault.api !== 'Produce' && failedRequests > 0)
    .map((each) => `An injected fault is active: ${describeActiveFault(each, nodeNamerOf(view))}.`);
}

/** Returns the input of `check.run` that only the `running` cluster has observed. */
export function listObservedClients(running: ClusterView) {
  const { groups, stuckClients } = running;
  return { readGroups: listReadGroups(running), diagnosedGroups: listDiagnosedGroups(groups), stuckClients };
}

/** Returns the field that names the service of a member, if the running cluster has `observed` one. */
export function findMemberService(observed: GroupView | undefined, memberId: string): { service?: string } {
  const service = observed?.members.find((each) => each.memberId === memberId)?.service;
  return service === undefined ? {} : { service };
}

/** Adds the statuses, diagnoses and readers that the `running` cluster has observed to a view that was just polled. */
export function addObservedStatuses(polled: ClusterView, running: ClusterView): ClusterView {
  const observedGroups = new Map(running.groups.map((group) => [group.groupId, group]));
  const groups = polled.groups.map((group) => {
    const observed = observedGroups.get(group.groupId) ?? group;
    const { diagnosis, lastIncident, missedRecords, unassignedTopics } = observed;
    return {
      ...group,
      ...chooseStatus(observed, group),
      members: group.members.map((member) => ({ ...member, ...findMemberService(observed, member.memberId) })),
      partitions: addFirstFetches(group, observed),
      diagnosis,
      missedRecords,
      ...(lastIncident && { lastIncident }),
      ...(unassignedTopics && { unassignedTopics }),
    };
  });
  const { absentGroups = [], readers, stuckClients, monotonicMs } = running;
  return {
    ...polled,
    groups,
    absentGroups,
    monotonicMs,
    ...(readers && { readers }),
    ...(stuckClients && { stuckClients }),
  };
}

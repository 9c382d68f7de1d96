// Reads the present trouble of the services from a cluster's state: the judge's verdict on each group, the brokers'
// refusals and rejections, and the processes that have exited. `observe-writes.ts` has the waits of producers.

import { findGroupExitMs } from '../../cluster/common/group-services.ts';
import { describeGroupTrouble } from '../../cluster/common/group-trouble-words.ts';
import type { ClientHistory, ClientStateName, HistoryPeriod, ObservedWords } from '../../contract/client-history.ts';
import { isRebalancing } from '../../contract/group-status.ts';
import type { GroupTrouble } from '../../contract/group-trouble.ts';
import { isGroupInUse } from '../../contract/ranking.ts';
import { listServiceWrites, nameWriter, type ServiceView } from '../../contract/service-views.ts';
import type { StuckClient } from '../../contract/stuck-clients.ts';
import type { GroupView } from '../../contract/views.ts';
import { formatAge } from '../../core/text/format.ts';
import type { ClusterState } from '../episodes/episode-journal.ts';
import { formatRejected } from '../words/producer-errors.ts';
import { findRecentEffects } from '../words/recent-effects.ts';

export type ObservedState = Pick<ClusterState, 'facts' | 'groups' | 'brokers'>;
type Facts = ClusterState['facts'];

/** The state of a group for each cause, and the label of its bar. */
const troubleStates: Readonly<Record<GroupTrouble['kind'], readonly [ClientStateName, string]>> = {
  exited: ['exited', 'exited'],
  disconnected: ['exited', 'disconnected'],
  timedOut: ['exited', 'timed out'],
  left: ['stopped', 'left its group'],
  noMembers: ['stopped', 'no members'],
  stoppedPolling: ['stuck', 'left, but still connected'],
  restarting: ['stuck', 'restarts without a commit'],
  repeating: ['stuck', 'fetches the same records'],
  commitsRefused: ['stuck', 'commits are refused'],
  staleReplica: ['stuck', 'reads a stale replica'],
  unassigned: ['stuck', 'a partition has no member'],
  heldByTransaction: ['stuck', 'held by a transaction'],
  awaitsMember: ['stuck', 'waits for a member'],
  awaitsAssignment: ['stuck', 'waits for its assignment'],
  keepsRebalancing: ['stuck', 'keeps rebalancing'],
  noCommit: ['stuck', 'commits nothing'],
  lateCommit: ['late', 'late commit'],
  refused: ['refused', 'refused'],
  missingTopic: ['refused', 'its topic does not exist'],
  unwrittenTopic: ['refused', 'its topic is empty'],
  noCoordinator: ['obstructed', 'no coordinator'],
  rebalancing: ['obstructed', 'rebalance'],
  missedRecords: ['stuck', 'missed deleted records'],
  slow: ['slow', 'slower than its topic'],
};

const openPeriod = (state: ClientStateName, fromMs: number, words: ObservedWords): HistoryPeriod => ({
  state,
  fromMs,
  toMs: null,
  words,
});

const accountsByFacts = new WeakMap<Facts, { readonly state: ObservedState; readonly accounts: ClientHistory[] }>();

/** Returns an account with open periods for each client that is not simply working or idle. */
export function observeServices(state: ObservedState): readonly ClientHistory[] {
  const { facts, groups, brokers } = state;
  const known = accountsByFacts.get(facts);
  if (known?.state.groups === groups && known.state.brokers === brokers) return known.accounts;
  const ofGroup = (name: string, periods: readonly HistoryPeriod[]): ClientHistory[] =>
    periods.length === 0 ? [] : [{ role: 'group', name, periods }];
  const accounts = [
    ...groups.flatMap((group) => ofGroup(group.groupId, listGroupPeriods(group, state))),
    ...(facts.absentGroups ?? []).flatMap(({ groupId, trouble, diagnosis }) =>
      ofGroup(groupId, trouble ? [toTroublePeriod(trouble, facts.monotonicMs, diagnosis.sentence)] : []),
    ),
    ...(facts.stuckClients ?? []).flatMap((each) => observeRefusal(each, facts)),
    ...observeRejections(facts),
    ...(facts.services ?? []).flatMap((service): ClientHistory[] => {
      const exit = findExit([service], facts.monotonicMs);
      const isWriter = service.writtenTopics.length > 0;
      return exit === null || !isWriter ? [] : [{ role: 'producer', name: service.name, periods: [exit] }];
    }),
  ];
  accountsByFacts.set(facts, { state: { facts, groups, brokers }, accounts });
  return accounts;
}

function toTroublePeriod(trouble: GroupTrouble, nowMs: number, tip: string | undefined): HistoryPeriod {
  const [state, label] = troubleStates[trouble.kind];
  const { text, clause } = describeGroupTrouble(trouble, nowMs);
  const isRoutine = trouble.kind === 'rebalancing' || trouble.kind === 'lateCommit';
  return openPeriod(state, Math.min(nowMs, trouble.sinceMs), {
    text,
    label,
    tip,
    predicate: isRoutine ? undefined : clause,
  });
}

function listGroupPeriods(group: GroupView, { facts, brokers }: ObservedState): HistoryPeriod[] {
  const { groupId, trouble, diagnosis, coordinator } = group;
  const { monotonicMs: nowMs, services = [] } = facts;
  // The judge can report a rebalance or missing commits before it notices an exit. A crash loop keeps its own state.
  const isUnexplained = trouble ? !['exited', 'restarting'].includes(trouble.kind) : isRebalancing(group.state);
  const sinceMs = isUnexplained && group.members.length > 0 ? findGroupExitMs(group, services) : null;
  if (sinceMs !== null) return [toTroublePeriod({ kind: 'exited', sinceMs }, nowMs, undefined)];
  if (trouble !== undefined) return [toTroublePeriod(trouble, nowMs, diagnosis?.sentence)];
  const isInUse = isGroupInUse(group);
  // A group that is still in use can have a consumer whose process is unknown.
  const exit = isInUse
    ? null
    : findExit(
        services.filter(({ groupIds }) => groupIds.includes(groupId)),
        nowMs,
      );
  // In a group's lane, "exited" means a crash, and this consumer may have left cleanly.
  if (exit !== null) return [{ ...exit, words: { text: 'Exited', ...exit.words, label: 'no members' } }];
  const isCoordinatorDown = brokers.some(({ id, process }) => id === coordinator && downProcesses.has(process));
  const kind = isInUse && isCoordinatorDown ? 'noCoordinator' : findKindByStatus(group);
  if (kind !== null) return [toTroublePeriod({ kind, sinceMs: nowMs }, nowMs, diagnosis?.sentence)];
  const tip = diagnosis?.sentence;
  if (group.status === 'stalled')
    return [openPeriod('stuck', nowMs, { text: 'Stalled', label: 'stalled', predicate: 'is stalled', tip })];
  // A rewind is no trouble by itself, because a group that fails to read on gets a cause of its own.
  return group.status === 'rewound' ? [openPeriod('late', nowMs, { text: 'Rewound', tip })] : [];
}

const downProcesses: ReadonlySet<string> = new Set(['paused', 'stopped', 'killed', 'crashed', 'absent', 'unreachable']);

/** The recordings of earlier versions have a status, but no cause. */
function findKindByStatus({ status, state, diagnosis, unattendedLag }: GroupView) {
  if (status === 'stalled') return null;
  if (diagnosis?.cause === 'rebalances') return 'keepsRebalancing';
  if (isRebalancing(state)) return 'rebalancing';
  if (status === 'falling-behind') return 'slow';
  return status === 'stopped' && unattendedLag === 'recent' ? 'noMembers' : null;
}

/** Returns the period since the last of the services exited, or null unless all have. */
export function findExit(services: readonly Pick<ServiceView, 'exitedMs'>[], nowMs: number): HistoryPeriod | null {
  const exitedMs = Math.max(...services.map((each) => each.exitedMs ?? Infinity));
  if (!Number.isFinite(exitedMs)) return null;
  const text = `Exited ${formatAge(Math.max(1000, nowMs - exitedMs))}`;
  return openPeriod('stopped', Math.min(nowMs, exitedMs), { text, label: 'exited' });
}

/**
 * Without a known process, a refused write has only a client id, which several services can share. It then belongs to those that got its
 * error, and otherwise to the client id.
 */
function observeRefusal(
  { clientId, service, subject, api, error, sentence }: StuckClient,
  facts: Facts,
): ClientHistory[] {
  const words = { text: 'Refused', predicate: 'is refused by the brokers', tip: sentence };
  const periods = [openPeriod('refused', facts.monotonicMs, words)];
  if (subject.kind === 'group') return [{ role: 'group', name: subject.name, periods }];
  if (subject.kind !== 'transactionalId' && api !== 'Produce') return [];
  if (service !== undefined) return [{ role: 'producer', name: service, periods }];
  const refused = listServiceWrites(facts)
    .filter((each) => each.clientId === clientId && (subject.kind !== 'topic' || subject.name === each.topic))
    .filter(({ lastError }) => error !== null && lastError === error);
  const names = refused.length > 0 ? refused.map(nameWriter) : [clientId ?? ''];
  return names.map((name) => ({ role: 'producer', name, periods }));
}

function observeRejections(facts: Facts): ClientHistory[] {
  return [...Map.groupBy(listServiceWrites(facts), nameWriter)].flatMap(([name, views]): ClientHistory[] => {
    const recent = findRecentEffects(facts, 'producer', name);
    const text = formatRejected(views, recent) ?? (recent?.areFailedSendsUnknown ? 'sends may have failed' : null);
    return text === null
      ? []
      : [{ role: 'producer', name, periods: [openPeriod('affected', facts.monotonicMs, { text })] }];
  });
}

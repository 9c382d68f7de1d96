// Builds a card for each group, and for each consumer that reads without one.

import { describeMemberCount } from '../../../../main/cluster/common/group-status-words.ts';
import { describeLastCommit, findReader, listReadGroups } from '../../../../main/cluster/common/reader-words.ts';
import { hasUnknownLag, sumKnownLag } from '../../../../main/contract/lag-views.ts';
import { isExperimentGroup } from '../../../../main/contract/ownership.ts';
import type { GroupDiagnosis, GroupPartitionView, GroupView } from '../../../../main/contract/views.ts';
import { findConsumerFailure } from '../../../../main/results/recording/consumer-failure.ts';
import { findRecentEffects } from '../../../../main/results/words/recent-effects.ts';
import { findGroupConcern } from '../../../../main/contract/ranking.ts';
import type { ClusterModel } from '../../../state/cluster-model.ts';
import { lagStatusStyles } from '../../../state/status-styles.ts';
import { formatRate } from '../../../text/format.ts';
import { groupStatusStyle, lagText } from '../../groups/group-rows.ts';
import { formatClientId } from '../../topics/active-producers/producer-totals.ts';
import type { CommitRates } from './commit-rates.ts';
import {
  buildUnmeasuredRead,
  findMostSerious,
  type MapClient,
  type MapLink,
  type MapProblem,
  toPlainState,
} from './map-nodes.ts';
import { findUnavailable, type Outage } from './outage.ts';

const diagnosisLabels: Readonly<Record<GroupDiagnosis['cause'], string>> = {
  denied: 'Denied by ACLs',
  refused: 'Refuses a client',
  coordinator: 'Has no coordinator',
  topic: 'Wrong topic?',
  deadMember: 'Waits for a dead member',
  silentMember: 'Waits for a member to rejoin',
  assignment: 'Waits for its assignment',
  rebalances: 'Rebalances constantly',
  transaction: 'Held back by a transaction',
  latest: 'Started at the end',
  idleMembers: 'Has idle members',
};

const affectedMs = 60_000;
const crashProblem: MapProblem = { tone: 'degraded', text: 'A consumer stopped responding' };

export function buildConsumers(cluster: ClusterModel, outage: Outage, rates: CommitRates): readonly MapClient[] {
  const idleCards = findIdleCards(cluster, outage);
  const failure = findConsumerFailure(cluster.events, cluster.facts);
  const groups = cluster.groups
    .filter(({ groupId, members }) => members.length > 0 || !isExperimentGroup(cluster.facts, groupId))
    .map((group) => {
      const card = idleCards.get(group) ?? buildGroup(group, cluster, outage, rates);
      const isIdle = group.members.length === 0 && card.clientIds.length === 0 && !card.wasAffected;
      if (isIdle && card.links.every(({ perSecond }) => perSecond === 0)) idleCards.set(group, card);
      if (failure?.groupId !== group.groupId) return card;
      // A service that Highwater runs reports its own exits, so the expiry of a member that it has replaced is no news.
      const isDeclared = cluster.facts.declaredServices?.some(({ groupIds }) => groupIds.includes(group.groupId));
      if (isDeclared === true && failure.isRepaired) return card;
      // The headline names this failure, so the group counts as affected for as long as the headline is prominent.
      const wasAffected = card.wasAffected || cluster.facts.monotonicMs < failure.atMs + affectedMs;
      const isUnexplained = !failure.isRepaired && group.trouble === undefined;
      return { ...card, wasAffected, problem: card.problem ?? (isUnexplained ? crashProblem : null) };
    });
  return [...groups, ...buildUngrouped(cluster)];
}

let idleCardCache = { inputs: [] as readonly unknown[], cards: new WeakMap<GroupView, MapClient>() };

/** Returns the reusable cards of abandoned groups. Beside its group, such a card depends only on the inputs below. */
function findIdleCards({ topics, brokers, facts }: ClusterModel, outage: Outage): WeakMap<GroupView, MapClient> {
  const unavailable = [...outage.partitions]
    .flatMap(([topic, list]) => (list.length > 0 ? `${topic} ${list.join()}` : []))
    .join();
  const inputs = [
    topics,
    unavailable,
    facts.results,
    listReadGroups(facts)?.join(),
    brokers.map(({ process }) => process).join(),
  ];
  if (inputs.some((input, index) => input !== idleCardCache.inputs[index]))
    idleCardCache = { inputs, cards: new WeakMap() };
  return idleCardCache.cards;
}

/** Builds the consumers for which Kafka has no group, because they never commit or could not join. */
function buildUngrouped({ facts: { readers = [], absentGroups = [] }, groups, partitions }: ClusterModel): MapClient[] {
  if (readers.length + absentGroups.length === 0) return [];
  const known = new Set<string | null>(groups.map(({ groupId }) => groupId));
  const common = { kind: 'group', problem: null, wasAffected: false, writers: [] } as const;
  const reading = readers
    .filter(({ groupId }) => !known.has(groupId))
    .map(({ groupId, clientIds, topics }): MapClient => {
      const id = groupId === null ? `reader ${clientIds.join()}` : `group ${groupId}`;
      return {
        ...common,
        id,
        name: groupId ?? formatClientId(clientIds.join()),
        state: toPlainState('Reading'),
        detail: `without ${groupId === null ? 'a group' : 'membership'}`,
        clientIds,
        groupIds: groupId === null ? [] : [groupId],
        links: topics.flatMap((topic) =>
          partitions.has(topic) ? buildUnmeasuredRead(id, topic, 'lag unknown', groupId ?? undefined) : [],
        ),
      };
    });
  const absent = absentGroups
    .filter(({ groupId }) => !known.has(groupId) && !reading.some(({ groupIds }) => groupIds.includes(groupId)))
    .map(({ groupId, topics, diagnosis: { cause, sentence } }): MapClient => ({
      ...common,
      id: `group ${groupId}`,
      name: groupId,
      state: { tone: 'degraded', word: cause, text: diagnosisLabels[cause], tip: sentence },
      detail: '',
      clientIds: [],
      groupIds: [groupId],
      links: topics.map((topic) => buildUnmeasuredRead(`group ${groupId}`, topic, 'gets nothing', groupId)),
    }));
  return [...reading, ...absent];
}

function buildGroup(group: GroupView, cluster: ClusterModel, outage: Outage, rates: CommitRates): MapClient {
  const { groupId, members, status } = group;
  const reader = findReader(cluster.facts, groupId);
  const isAbandoned = findGroupConcern(group) === 'idle' && reader === undefined;
  const buildLink = (topic: string, partitions: readonly GroupPartitionView[]): MapLink => {
    const perSecond = rates.perSecond(group, partitions);
    const totalLag = partitions.some(hasUnknownLag) ? null : sumKnownLag({ partitions });
    const rate = perSecond === null ? `rate ${formatRate(null)}` : `${perSecond ? '≈ ' : ''}${formatRate(perSecond)}/s`;
    return {
      id: `${topic} group ${groupId}`,
      isWrite: false,
      topic,
      groupId,
      perSecond,
      ...(isAbandoned && { silentMs: Infinity }),
      figures: `${rate} · lag ${lagText({ partitions, totalLag })}`,
      problem: findUnavailable(
        topic,
        partitions.map(({ partition }) => partition),
        outage,
        'read',
      ),
    };
  };
  const links = [...Map.groupBy(group.partitions, ({ topic }) => topic)]
    .filter(([topic]) => cluster.partitions.has(topic))
    .map(([topic, partitions]) => buildLink(topic, partitions));
  const missing = group.diagnosis?.cause === 'topic' ? (group.unassignedTopics ?? []) : [];
  for (const topic of missing.filter((each) => !cluster.partitions.has(each)))
    links.push(buildUnmeasuredRead(`group ${groupId}`, topic, 'gets nothing', groupId));
  const { word } = status ? lagStatusStyles[status] : groupStatusStyle(group, cluster.brokers);
  return {
    id: `group ${groupId}`,
    kind: 'group',
    name: groupId,
    state: { ...toPlainState(word), tip: group.diagnosis?.sentence },
    detail: reader ? describeLastCommit(reader, cluster.facts.monotonicMs) : describeMemberCount(group),
    problem: findMostSerious<MapProblem>([
      ...links.map(({ problem }) => problem),
      group.diagnosis && !group.trouble ? { tone: 'degraded', text: diagnosisLabels[group.diagnosis.cause] } : null,
    ]),
    wasAffected: findRecentEffects(cluster.facts, 'group', groupId)?.wait !== undefined,
    clientIds: isExperimentGroup(cluster.facts, groupId)
      ? []
      : (reader?.clientIds ?? members.map(({ clientId }) => clientId)),
    groupIds: [groupId],
    writers: [],
    links,
  };
}

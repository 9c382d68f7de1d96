// Finds the consumers that read without being members of a group, as those of Flink and Spark do. The module does no I/O.

import { listGroupTopics } from '../../contract/lag-views.ts';
import type { GroupView, ReaderView } from '../../contract/views.ts';
import type { ConsumerSignal } from '../../core/clients/consumer-signals.ts';
import { isDemoProducer, isExperimentTopic, type Ownership } from '../../contract/ownership.ts';
import { isHighwaterClientId, readingToolClientIds } from '../../core/clients/own-clients.ts';
import { clientOf } from './group-signals.ts';

/** Returns one reader for each group that such consumers name, and one for each client id that names none. */
export function findReaders(
  signals: readonly ConsumerSignal[],
  all: readonly GroupView[],
  facts: Ownership = {},
): readonly ReaderView[] {
  const fetchers = new Set(signals.filter(({ kind }) => kind === 'fetching').map(({ clientId }) => clientId));
  if (fetchers.size === 0) return [];
  const ofFetchers = signals.filter(({ clientId }) => fetchers.has(clientId));
  const named = new Set(ofFetchers.flatMap((signal) => ('groupId' in signal ? signal.groupId : [])));
  const groups = all.filter(({ groupId, members }) => members.length > 0 || named.has(groupId));
  const groupsById = new Map(groups.map((group) => [group.groupId, group]));
  const members = groups.flatMap(({ groupId, members: own }) => own.map(({ clientId }) => ({ groupId, clientId })));
  const memberships = Map.groupBy(members, ({ clientId }) => clientId);
  const open = ofFetchers.filter(
    ({ closedMs, clientId }) =>
      closedMs === null && !isHighwaterClientId(clientId) && !readingToolClientIds.has(clientId),
  );
  const found = [...Map.groupBy(open, clientOf).values()].flatMap((own) =>
    findReadersOfClient(own, groupsById, memberships, facts),
  );
  return [...Map.groupBy(found, ({ groupId, clientIds }) => JSON.stringify([groupId, groupId === null && clientIds]))]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([, same]) => {
      const commitsMs = same.flatMap(({ lastCommitMs }) => lastCommitMs ?? []);
      return {
        groupId: same[0]?.groupId ?? null,
        clientIds: [...new Set(same.flatMap(({ clientIds }) => clientIds))].sort(),
        topics: [...new Set(same.flatMap(({ topics }) => topics))].sort(),
        lastCommitMs: commitsMs.length === 0 ? null : Math.max(...commitsMs),
      };
    });
}

/** A Fetch request names no group, and unrelated services can share a default client id. */
function findReadersOfClient(
  signals: readonly ConsumerSignal[],
  groups: ReadonlyMap<string, GroupView>,
  memberships: ReadonlyMap<string, readonly { readonly groupId: string }[]>,
  facts: Ownership,
): readonly ReaderView[] {
  const clientId = signals[0]?.clientId ?? '';
  const fetched = signals
    .flatMap((signal) => (signal.kind === 'fetching' ? signal.topics : []))
    .filter(
      (topic) =>
        !topic.startsWith('_') && !isExperimentTopic(facts, topic) && !isDemoProducer(facts, { clientId, topic }),
    );
  if (fetched.length === 0) return [];
  const clientIds = [clientId];
  const topicsOf = (groupId: string): readonly string[] => {
    const group = groups.get(groupId);
    return group === undefined || group.partitions.length === 0 ? fetched : listGroupTopics(group);
  };
  // A member that has reconnected sends only heartbeats, so the groups themselves are evidence too.
  const joined = new Set([
    ...signals.flatMap((signal) => (signal.kind === 'joined' ? signal.groupId : [])),
    ...(memberships.get(clientId) ?? []).map(({ groupId }) => groupId),
  ]);
  // After its last member has left, a group no longer shows the subscription that explains that member's last fetches.
  const hasLeft = [...joined].some((groupId) => groups.get(groupId)?.members.length === 0);
  const ofMembers = new Set(hasLeft ? fetched : [...joined].flatMap(topicsOf));
  const named = Map.groupBy(signals, (signal) => ('groupId' in signal ? signal.groupId : ''));
  const readers = [...named].flatMap(([groupId, own]): readonly ReaderView[] => {
    if (groupId === '' || joined.has(groupId) || (groups.get(groupId)?.members.length ?? 0) > 0) return [];
    const commitsMs = own.flatMap((signal) => (signal.kind === 'committed' ? signal.sinceMs : []));
    // If a member explains the fetches, only a commit shows that the client also reads for this group.
    const topics = topicsOf(groupId).filter(
      (topic) => fetched.includes(topic) && (commitsMs.length > 0 || !ofMembers.has(topic)),
    );
    const lastCommitMs = commitsMs.length === 0 ? null : Math.max(...commitsMs);
    return topics.length === 0 ? [] : [{ groupId, clientIds, topics, lastCommitMs }];
  });
  const topics = fetched.filter(
    (topic) => !ofMembers.has(topic) && !readers.some((each) => each.topics.includes(topic)),
  );
  return topics.length === 0 ? readers : [...readers, { groupId: null, clientIds, topics, lastCommitMs: null }];
}

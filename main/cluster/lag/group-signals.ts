// Matches the brokers' consumer signals with groups. Unrelated services often share a default client id, such as
// `rdkafka`, so the client id alone is not enough. The module does no I/O.

import type { GroupJudgment } from '../../contract/views.ts';
import type { GroupDetail } from '../../contract/group-views.ts';
import { closedSignalRetentionMs, type ConsumerSignal } from '../../core/clients/consumer-signals.ts';

type GroupSignal = Extract<ConsumerSignal, { groupId: string }>;
type TopicLookup = Extract<ConsumerSignal, { kind: 'topicMissing' | 'topicDenied' }>;

/** A signal on another connection belongs to a group if the same client named that group within this time. */
export const startupMs = 10_000;
/** A connection that closed this long before a group was last looked up belongs to an earlier run of the consumer. */
const earlierRunMs = 1000;
/** A broker that stops closes all of its connections within this time. */
const brokerClosingMs = 1000;
/** These signals only identify readers, and their times do not indicate the start of a consumer. */
const readerKinds = new Set<ConsumerSignal['kind']>([
  'joined',
  'offsetsRead',
  'committed',
  'fetching',
  'listed',
  'shareFetched',
]);

/** Returns the signals of each group's current or latest consumers. */
export function matchSignalsWithGroups(
  all: readonly ConsumerSignal[],
  nowMs: number,
): ReadonlyMap<string, readonly ConsumerSignal[]> {
  const signals = all.filter(
    ({ kind, closedMs }) =>
      kind !== 'refused' &&
      kind !== 'accepted' &&
      !readerKinds.has(kind) &&
      nowMs - (closedMs ?? nowMs) < closedSignalRetentionMs,
  );
  const named = signals.filter((signal): signal is GroupSignal => 'groupId' in signal);
  const namedByClient = Map.groupBy(named, clientOf);
  const lastLookupMs = new Map<string, number>();
  for (const { groupId, sinceMs } of named)
    lastLookupMs.set(groupId, Math.max(sinceMs, lastLookupMs.get(groupId) ?? 0));
  const ownersOfLookups = findOwnersOfLookups(all, signals, namedByClient);
  const byGroup = new Map<string, ConsumerSignal[]>();
  for (const signal of signals) {
    const groupId =
      'groupId' in signal
        ? signal.groupId
        : isTopicLookup(signal)
          ? (ownersOfLookups.get(signal) ?? null)
          : findGroupId(signal, namedByClient.get(clientOf(signal)) ?? []);
    if (groupId === null || (signal.closedMs ?? Infinity) < (lastLookupMs.get(groupId) ?? 0) - earlierRunMs) continue;
    const matched = byGroup.get(groupId) ?? [];
    byGroup.set(groupId, matched);
    matched.push(signal);
  }
  return byGroup;
}

/**
 * Returns a partition of `uncommitted` for which no member has sent ListOffsets since it read the group's offsets, or
 * from which no member of a share group has fetched.
 */
export function findUnpositioned(all: readonly ConsumerSignal[], group: GroupDetail, uncommitted: readonly string[]) {
  const own = all.filter((each) => 'groupId' in each && each.groupId === group.groupId && each.closedMs === null);
  if (group.type === 'share')
    return uncommitted.find((name) => !own.some((each) => each.kind === 'shareFetched' && each.partition === name));
  const reads = own.filter(({ kind }) => kind === 'offsetsRead');
  const owners = group.members.filter(({ assignment }) => assignment.some(({ partitions }) => partitions.length > 0));
  if (reads.length < owners.length) return uncommitted[0];
  return uncommitted.find((name) => {
    const misses = own.filter((each) => each.kind === 'uncommitted' && each.partitions.includes(name));
    const startMs = Math.max(0, ...misses.map(({ sinceMs }) => sinceMs));
    const listed = all.filter((each) => each.kind === 'listed' && each.partition === name && each.sinceMs >= startMs);
    return !listed.some((each) => reads.some((read) => clientOf(read) === clientOf(each)));
  });
}

/** Whether all connections on which a client id named the group have closed, and the last one well after `sinceMs`. */
export function hasClientExited(all: readonly ConsumerSignal[], groupId: string, clientId: string, sinceMs: number) {
  const own = all.filter((each) => 'groupId' in each && each.groupId === groupId && each.clientId === clientId);
  if (own.some(({ closedMs }) => closedMs === null)) return false;
  return own.some(({ closedMs }) => (closedMs ?? 0) > sinceMs + brokerClosingMs);
}

/** Adds to an observation the name that its client reported, unless the group's clients with that id reported several. */
export function addClientSoftware(
  judgment: GroupJudgment,
  groupId: string,
  all: readonly ConsumerSignal[],
): GroupJudgment {
  const { observation } = judgment;
  if (observation === undefined) return judgment;
  const own = all.filter(
    (each) => 'groupId' in each && each.groupId === groupId && each.clientId === observation.clientId,
  );
  const [software, ...others] = new Set(own.flatMap((each) => each.software ?? []));
  return software === undefined || others.length > 0
    ? judgment
    : { ...judgment, observation: { ...observation, software } };
}

export function clientOf({ address, principal, clientId }: ConsumerSignal): string {
  return `${address} ${principal} ${clientId}`;
}

function isTopicLookup(signal: ConsumerSignal): signal is TopicLookup {
  return signal.kind === 'topicMissing' || (signal.kind === 'topicDenied' && signal.operation === 'Describe');
}

/**
 * Producers send Metadata requests too, so a failed one belongs to a group only if its connection has named that group.
 * The exception is a librdkafka consumer, which does not join while its topic is missing, and may use two connections.
 * Unlike a producer, it does not request the creation of the topic. It is matched if a single group waits like this.
 */
function findOwnersOfLookups(
  all: readonly ConsumerSignal[],
  signals: readonly ConsumerSignal[],
  namedByClient: ReadonlyMap<string, readonly GroupSignal[]>,
): ReadonlyMap<ConsumerSignal, string> {
  const owners = new Map<ConsumerSignal, string>();
  const lookups = signals.filter(isTopicLookup);
  if (lookups.length === 0) return owners;
  const startsByGroup = Map.groupBy(
    all.filter((each): each is GroupSignal => each.kind === 'joined' || each.kind === 'offsetsRead'),
    ({ groupId }) => groupId,
  );
  const isWaiting = ({ groupId, sinceMs }: GroupSignal): boolean =>
    !startsByGroup.get(groupId)?.some(({ closedMs }) => (closedMs ?? Infinity) >= sinceMs);
  for (const [client, own] of Map.groupBy(lookups, clientOf)) {
    const named = namedByClient.get(client) ?? [];
    const groupByConnection = new Map(named.map(({ connectionId, groupId }) => [connectionId, groupId]));
    const explainedIds = new Set(own.map(({ connectionId }) => groupByConnection.get(connectionId)));
    const ownerByTopic = new Map<string, string>();
    for (const lookup of own) {
      const groupId = groupByConnection.get(lookup.connectionId);
      if (groupId === undefined) continue;
      owners.set(lookup, groupId);
      ownerByTopic.set(lookup.topic, groupId);
    }
    const waiting = named.filter((each) => !explainedIds.has(each.groupId) && isWaiting(each));
    for (const lookup of own) {
      if (owners.has(lookup) || lookup.allowsCreation === true) continue;
      const near = waiting.filter(({ sinceMs }) => Math.abs(sinceMs - lookup.sinceMs) <= startupMs);
      const [first, ...others] = new Set(near.map(({ groupId }) => groupId));
      const groupId = ownerByTopic.get(lookup.topic) ?? (others.length === 0 ? first : undefined);
      if (groupId !== undefined) owners.set(lookup, groupId);
    }
  }
  return owners;
}

function findGroupId(signal: ConsumerSignal, named: readonly GroupSignal[]): string | null {
  const sameConnection = named.findLast(({ connectionId }) => connectionId === signal.connectionId);
  if (sameConnection !== undefined) return sameConnection.groupId;
  const distanceMs = ({ sinceMs }: GroupSignal): number => Math.abs(sinceMs - signal.sinceMs);
  const near = named.filter((each) => distanceMs(each) <= startupMs);
  return near.sort((a, b) => distanceMs(a) - distanceMs(b))[0]?.groupId ?? null;
}

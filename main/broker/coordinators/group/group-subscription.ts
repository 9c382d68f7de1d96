// Computes the combined subscription of a consumer or share group, including member changes whose records are not
// replayed yet. Also computes the metadata hash that detects changes to the subscribed topics.

import type { MetadataImage } from '../../metadata/metadata-image.ts';
import type { TopicImage } from '../../metadata/topics-image.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import type { ConsumerGroupMember } from './consumer-group-member.ts';
import type { ResolvedRegex } from './consumer-group-records.ts';
import { xxh3 } from './xxh3.ts';

/**
 * The interval between periodic checks of a group's subscribed topics. As in Kafka, it is about 25 days, so in practice
 * checks are triggered by events, such as a topic or subscription change.
 */
export const metadataRefreshIntervalMs = 2_147_483_647;

/** A change to one member that has not been applied to the group yet. `after` is null if the member leaves. */
export type MemberChange = { readonly before: ConsumerGroupMember | null; readonly after: ConsumerGroupMember | null };

export type ConsumerGroupSubscription = {
  /** The topics subscribed to by name, plus those matched by resolved regexes. */
  readonly topicNames: ReadonlySet<string>;
  /** The number of members that subscribe to each regex. */
  readonly regexCounts: ReadonlyMap<string, number>;
  readonly isHomogeneous: boolean;
};

export function membersAfterChanges(group: ConsumerGroup, changes: readonly MemberChange[]): ConsumerGroupMember[] {
  const members = new Map(group.members);
  for (const { before, after } of changes) {
    if (before !== null) members.delete(before.memberId);
    if (after !== null) {
      // A static member that rejoins with a new id replaces its previous incarnation.
      const replaced = group.staticMember(after.instanceId);
      if (replaced !== null) members.delete(replaced.memberId);
      members.set(after.memberId, after);
    }
  }
  return [...members.values()];
}

export function computeGroupSubscription(
  members: readonly Pick<ConsumerGroupMember, 'subscribedTopicNames' | 'subscribedTopicRegex'>[],
  regexes: ReadonlyMap<string, ResolvedRegex>,
): ConsumerGroupSubscription {
  const nameCounts = new Map<string, number>();
  const regexCounts = new Map<string, number>();
  for (const { subscribedTopicNames, subscribedTopicRegex } of members) {
    for (const name of subscribedTopicNames) nameCounts.set(name, (nameCounts.get(name) ?? 0) + 1);
    if (subscribedTopicRegex !== '') {
      regexCounts.set(subscribedTopicRegex, (regexCounts.get(subscribedTopicRegex) ?? 0) + 1);
    }
  }
  const topicNames = new Set(nameCounts.keys());
  for (const regex of regexCounts.keys()) for (const topic of regexes.get(regex)?.topics ?? []) topicNames.add(topic);
  const memberCount = members.length;
  const isHomogeneous =
    regexCounts.size === 0
      ? [...nameCounts.values()].every((count) => count === memberCount)
      : regexCounts.size === 1 && nameCounts.size === 0 && [...regexCounts.values()][0] === memberCount;
  return { topicNames, regexCounts, isHomogeneous };
}

export function memberSubscribedTopics(
  member: ConsumerGroupMember,
  regexes: ReadonlyMap<string, ResolvedRegex>,
): Set<string> {
  const names = new Set(member.subscribedTopicNames);
  for (const topic of regexes.get(member.subscribedTopicRegex)?.topics ?? []) names.add(topic);
  return names;
}

/** Returns the ids of the named topics, skipping topics that do not exist. */
export function resolveTopicIds(names: Iterable<string>, image: MetadataImage): Set<string> {
  const ids = new Set<string>();
  for (const name of names) {
    const topic = image.topics.byName.get(name);
    if (topic !== undefined) ids.add(topic.id);
  }
  return ids;
}

/** The maximum number of cached topic hashes. The cache is cleared when it is full. */
const topicHashesMax = 10_000;
const hashFormat = 0;

type CachedHash = { readonly topic: TopicImage; readonly cluster: MetadataImage['cluster']; readonly hash: bigint };

/**
 * Computes topic metadata hashes exactly as Kafka does, so that a hash stored by Kafka is valid in Highwater and vice
 * versa.
 */
export class TopicMetadataHasher {
  readonly #known = new Map<string, CachedHash>();

  /**
   * Returns the combined hash of the named topics that exist, or 0 if none exists. The hash is a signed value, as
   * stored in the records.
   */
  of(names: ReadonlySet<string>, image: MetadataImage): bigint {
    const hashes: bigint[] = [];
    for (const name of [...names].sort()) {
      const topic = image.topics.byName.get(name);
      if (topic !== undefined) hashes.push(this.#hashTopic(topic, image));
    }
    if (hashes.length === 0) return 0n;
    const input = Buffer.alloc(hashes.length * 8);
    for (const [index, hash] of hashes.entries()) input.writeBigUInt64LE(hash, index * 8);
    return BigInt.asIntN(64, xxh3(input));
  }

  #hashTopic(topic: TopicImage, image: MetadataImage): bigint {
    const known = this.#known.get(topic.name);
    if (known?.topic === topic && known.cluster === image.cluster) return known.hash;
    if (this.#known.size >= topicHashesMax) this.#known.clear();
    const hash = topicHash(topic, image);
    this.#known.set(topic.name, { topic, cluster: image.cluster, hash });
    return hash;
  }
}

function topicHash({ id, name, partitions }: TopicImage, image: MetadataImage): bigint {
  // The topic id is hashed as two little-endian 64-bit numbers.
  const chunks = [
    Buffer.from([hashFormat]),
    Buffer.from(id, 'base64url').swap64(),
    encodeString(name),
    int32(partitions.size),
  ];
  for (let partition = 0; partition < partitions.size; partition++) {
    chunks.push(int32(partition));
    const racks: string[] = [];
    for (const replica of partitions.get(partition)?.replicas ?? []) {
      const rack = image.cluster.brokers.get(replica)?.rack;
      if (rack !== null && rack !== undefined) racks.push(rack);
    }
    for (const rack of racks.sort()) chunks.push(int32(rack.length), encodeString(rack));
  }
  return xxh3(Buffer.concat(chunks));
}

function int32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32LE(value);
  return bytes;
}

/** Encodes a string as UTF-16LE followed by its length. */
function encodeString(value: string): Buffer {
  return Buffer.concat([Buffer.from(value, 'utf16le'), int32(value.length)]);
}

// Resolves a streams topology (KIP-1071) against the cluster's topics. The result is the task count of each
// subtopology, the missing internal topics, and the reason why the topology cannot run yet, if any. The module does no
// I/O.

import type { MetadataImage } from '../../../metadata/metadata-image.ts';
import type { StreamsGroupTopologyValue } from '../../../../wire/protocol/messages/streams-group-records.ts';
import { ErrorCode } from '../../../../wire/protocol/errors.ts';
import { CoordinatorError } from '../../runtime/coordinator-error.ts';

export type StreamsTopology = StreamsGroupTopologyValue;
type Subtopology = StreamsTopology['subtopologies'][number];
type TopicInfo = Subtopology['stateChangelogTopics'][number];

/** Status codes in StreamsGroupHeartbeat responses. */
export const StreamsStatusCode = {
  STALE_TOPOLOGY: 0,
  MISSING_SOURCE_TOPICS: 1,
  INCORRECTLY_PARTITIONED_TOPICS: 2,
  MISSING_INTERNAL_TOPICS: 3,
  SHUTDOWN_APPLICATION: 4,
  ASSIGNMENT_DELAYED: 5,
} as const;

export type StreamsHeartbeatStatus = { readonly statusCode: number; readonly statusDetail: string };

export type InternalTopic = {
  readonly name: string;
  readonly partitions: number;
  /** The topic's replication factor, or −1 to use the cluster's default. */
  readonly replicationFactor: number;
  readonly configs: readonly { readonly name: string; readonly value: string }[];
};

export type ConfiguredSubtopology = {
  readonly taskCount: number;
  readonly isStateful: boolean;
  readonly sourceTopics: readonly string[];
  readonly repartitionSinkTopics: readonly string[];
  readonly repartitionSourceTopics: readonly InternalTopic[];
  readonly stateChangelogTopics: readonly InternalTopic[];
};

export type ConfiguredTopology = {
  readonly epoch: number;
  /**
   * The resolved subtopologies, keyed and sorted by subtopology id. Null if source topics are missing or partition
   * counts conflict.
   */
  readonly subtopologies: ReadonlyMap<string, ConfiguredSubtopology> | null;
  readonly missingTopics: readonly InternalTopic[];
  /** The reason why the topology cannot run yet, or null if it is ready. */
  readonly problem: StreamsHeartbeatStatus | null;
};

type PartitionCounts = Map<string, number>;

class TopologyConfigError extends Error {
  readonly statusCode: number;
  constructor(statusCode: number, message: string) {
    super(message);
    this.statusCode = statusCode;
  }
}

const namesShownMax = 3;

/** Returns the source, repartition source and changelog topics, all of which must exist before the topology can run. */
export function listRequiredTopics({ subtopologies }: StreamsTopology): Set<string> {
  const names = new Set<string>();
  for (const { sourceTopics, repartitionSourceTopics, stateChangelogTopics } of subtopologies) {
    for (const name of sourceTopics) names.add(name);
    for (const { name } of [...repartitionSourceTopics, ...stateChangelogTopics]) names.add(name);
  }
  return names;
}

/** Returns the id of the subtopology that reads a topic, or null if none does. */
export function subtopologyForTopic({ subtopologies }: StreamsTopology, topic: string): string | null {
  const found = subtopologies.find(
    ({ sourceTopics, repartitionSourceTopics }) =>
      sourceTopics.includes(topic) || repartitionSourceTopics.some(({ name }) => name === topic),
  );
  return found?.subtopologyId ?? null;
}

export function subtopologyInputTopics({ subtopologies }: StreamsTopology, subtopologyId: string): string[] {
  const found = subtopologies.find((each) => each.subtopologyId === subtopologyId);
  return found === undefined ? [] : [...found.sourceTopics, ...found.repartitionSourceTopics.map(({ name }) => name)];
}

export function isSameTopology(a: StreamsTopology, b: StreamsTopology): boolean {
  const sorted = ({ epoch, subtopologies }: StreamsTopology): string =>
    JSON.stringify([epoch, [...subtopologies].sort((x, y) => (x.subtopologyId < y.subtopologyId ? -1 : 1))]);
  return sorted(a) === sorted(b);
}

/**
 * Resolves the topology against the topics in `image`. Missing or wrongly partitioned topics are reported in the
 * result's `problem`. A structural error, such as a subtopology without source topics, throws STREAMS_INVALID_TOPOLOGY.
 */
export function configureTopology(topology: StreamsTopology, image: MetadataImage): ConfiguredTopology {
  const { epoch } = topology;
  try {
    rejectMissingSources(topology, image);
    const counts = decidePartitionCounts(topology, image);
    const subtopologies = new Map(
      [...topology.subtopologies]
        .sort((a, b) => (a.subtopologyId < b.subtopologyId ? -1 : 1))
        .map((each) => [each.subtopologyId, configureSubtopology(each, counts, image)]),
    );
    const missingTopics = missingInternalTopics(subtopologies.values(), image);
    const problem =
      missingTopics.length === 0
        ? null
        : {
            statusCode: StreamsStatusCode.MISSING_INTERNAL_TOPICS,
            statusDetail: `Internal topics are missing: ${summarizeTopicNames(missingTopics.map(({ name }) => name))}`,
          };
    return { epoch, subtopologies, missingTopics, problem };
  } catch (error) {
    if (!(error instanceof TopologyConfigError)) throw error;
    const problem = { statusCode: error.statusCode, statusDetail: error.message };
    return { epoch, subtopologies: null, missingTopics: [], problem };
  }
}

function rejectMissingSources({ subtopologies }: StreamsTopology, image: MetadataImage): void {
  const missing = new Set<string>();
  for (const { sourceTopics } of subtopologies) {
    for (const name of sourceTopics) if (!image.topics.byName.has(name)) missing.add(name);
  }
  if (missing.size === 0) return;
  const names = summarizeTopicNames([...missing].sort());
  throw new TopologyConfigError(StreamsStatusCode.MISSING_SOURCE_TOPICS, `Source topics ${names} are missing.`);
}

// ── partition counts of internal topics ──

function decidePartitionCounts({ subtopologies }: StreamsTopology, image: MetadataImage): PartitionCounts {
  const counts: PartitionCounts = new Map();
  const countOf = (topic: string): number | null =>
    image.topics.byName.get(topic)?.partitions.size ?? counts.get(topic) ?? null;
  for (const [name, count] of repartitionCounts(subtopologies, image)) counts.set(name, count);
  const repartition = subtopologies.flatMap((each) => each.repartitionSourceTopics);
  const fixed = new Set(repartition.filter(({ partitions }) => partitions !== 0).map(({ name }) => name));
  const flexible = new Set(repartition.filter(({ partitions }) => partitions === 0).map(({ name }) => name));
  for (const subtopology of subtopologies) {
    for (const group of copartitionedTopics(subtopology))
      enforceCopartitioning(group, fixed, flexible, countOf, counts);
  }
  for (const { sourceTopics, repartitionSourceTopics, stateChangelogTopics, subtopologyId } of subtopologies) {
    const sources = [...sourceTopics, ...repartitionSourceTopics.map(({ name }) => name)];
    if (sources.length === 0) throw invalidTopologyError(`No source topics found for subtopology ${subtopologyId}`);
    const maxPartitionCount = Math.max(...sources.map((name) => countOf(name) ?? 0));
    for (const { name } of stateChangelogTopics) counts.set(name, maxPartitionCount);
  }
  return counts;
}

/**
 * Computes the partition counts of repartition topics, before co-partitioning is applied. If a topic has no explicit
 * count, the count comes from the subtopology that writes to it: the largest known partition count among that
 * subtopology's inputs.
 */
function repartitionCounts(subtopologies: readonly Subtopology[], image: MetadataImage): PartitionCounts {
  const counts: PartitionCounts = new Map();
  for (const { repartitionSourceTopics } of subtopologies) {
    for (const { name, partitions } of repartitionSourceTopics) if (partitions !== 0) counts.set(name, partitions);
  }
  const fromSources = ({ sourceTopics, repartitionSourceTopics }: Subtopology): number | null => {
    const known = [
      ...repartitionSourceTopics.map(({ name }) => counts.get(name)),
      ...sourceTopics.map((name) => image.topics.byName.get(name)?.partitions.size),
    ].filter((count) => count !== undefined);
    return known.length === 0 ? null : Math.max(...known);
  };
  for (let isOpen = true; isOpen;) {
    isOpen = false;
    let madeProgress = false;
    for (const subtopology of subtopologies) {
      for (const sink of subtopology.repartitionSinkTopics) {
        if (counts.has(sink)) continue;
        const count = fromSources(subtopology);
        if (count === null) isOpen = true;
        else {
          counts.set(sink, count);
          madeProgress = true;
        }
      }
    }
    if (isOpen && !madeProgress) {
      throw invalidTopologyError(
        'Failed to compute number of partitions for all repartition topics. There may be loops in the topology that cannot be resolved.',
      );
    }
  }
  const isDecided = subtopologies.every(({ repartitionSourceTopics }) =>
    repartitionSourceTopics.every(({ name }) => counts.has(name)),
  );
  if (isDecided) return counts;
  throw invalidTopologyError(
    'Failed to compute number of partitions for all repartition topics, because a repartition source topic is never used as a sink topic.',
  );
}

function copartitionedTopics({ copartitionGroups, sourceTopics, repartitionSourceTopics }: Subtopology): Set<string>[] {
  return copartitionGroups.map((group) => {
    const names = [
      ...group.sourceTopics.map((index) => sourceTopics[index]),
      ...group.repartitionSourceTopics.map((index) => repartitionSourceTopics[index]?.name),
    ];
    return new Set(names.filter((name) => name !== undefined));
  });
}

/** Enforces that co-partitioned topics, such as the inputs of a join, have the same partition count. */
function enforceCopartitioning(
  group: ReadonlySet<string>,
  fixed: ReadonlySet<string>,
  flexible: ReadonlySet<string>,
  countOf: (topic: string) => number | null,
  counts: PartitionCounts,
): void {
  const internal = [...group].filter((name) => fixed.has(name) || flexible.has(name));
  const external = [...group].filter((name) => !internal.includes(name));
  const count = (name: string): number => countOf(name) ?? 0;
  const same = (names: readonly string[], reported = names): number => {
    const [first, ...rest] = names.map(count);
    if (first !== undefined && rest.every((each) => each === first)) return first;
    const listed = [...reported].sort().map((name) => `${name}=${count(name)}`);
    throw new TopologyConfigError(
      StreamsStatusCode.INCORRECTLY_PARTITIONED_TOPICS,
      `Following topics do not have the same number of partitions: [{${listed.join(', ')}}]`,
    );
  };
  if (group.size === 0) return;
  let wanted: number;
  if (external.length > 0) wanted = same(external);
  // This copartition group has only repartition topics. As in Kafka's CopartitionedTopicsEnforcer, all repartition
  // topics with an explicit partition count must agree, even those outside this group. The error message lists only
  // this group's topics, as Kafka's does.
  else if (fixed.size > 0) wanted = same([...fixed], internal);
  else wanted = Math.max(...internal.map(count));
  for (const name of internal) {
    if (fixed.has(name) && count(name) !== wanted) {
      throw new TopologyConfigError(
        StreamsStatusCode.INCORRECTLY_PARTITIONED_TOPICS,
        `Number of partitions [${count(name)}] of repartition topic [${name}] doesn't match number of partitions [${wanted}] of the source topic.`,
      );
    }
    counts.set(name, wanted);
  }
}

// ── subtopologies ──

function configureSubtopology(
  subtopology: Subtopology,
  counts: PartitionCounts,
  image: MetadataImage,
): ConfiguredSubtopology {
  const { sourceTopics, repartitionSourceTopics, repartitionSinkTopics, stateChangelogTopics } = subtopology;
  const sources = [...sourceTopics, ...repartitionSourceTopics.map(({ name }) => name)];
  const countOf = (topic: string): number => image.topics.byName.get(topic)?.partitions.size ?? counts.get(topic) ?? 0;
  return {
    taskCount: Math.max(...sources.map(countOf)),
    isStateful: stateChangelogTopics.length > 0,
    sourceTopics,
    repartitionSinkTopics,
    repartitionSourceTopics: repartitionSourceTopics.map((topic) => internalTopic(topic, counts)),
    stateChangelogTopics: stateChangelogTopics.map((topic) => internalTopic(topic, counts)),
  };
}

function internalTopic(
  { name, partitions, replicationFactor, topicConfigs }: TopicInfo,
  counts: PartitionCounts,
): InternalTopic {
  return {
    name,
    partitions: partitions === 0 ? (counts.get(name) ?? 0) : partitions,
    replicationFactor: replicationFactor === 0 ? -1 : replicationFactor,
    configs: topicConfigs.map(({ key, value }) => ({ name: key, value })),
  };
}

function missingInternalTopics(subtopologies: Iterable<ConfiguredSubtopology>, image: MetadataImage): InternalTopic[] {
  const missing = new Map<string, InternalTopic>();
  for (const { repartitionSourceTopics, stateChangelogTopics } of subtopologies) {
    for (const topic of [...repartitionSourceTopics, ...stateChangelogTopics]) {
      const existing = image.topics.byName.get(topic.name);
      if (existing === undefined) missing.set(topic.name, topic);
      else if (existing.partitions.size !== topic.partitions) {
        throw new TopologyConfigError(
          StreamsStatusCode.INCORRECTLY_PARTITIONED_TOPICS,
          `Existing topic ${topic.name} has different number of partitions: expected ${topic.partitions}, found ${existing.partitions.size}`,
        );
      }
    }
  }
  return [...missing.values()];
}

function summarizeTopicNames(names: readonly string[]): string {
  const rest = names.length - namesShownMax;
  return `${names.slice(0, namesShownMax).join(', ')}${rest > 0 ? ` and ${rest} additional topics` : ''}`;
}

function invalidTopologyError(message: string): CoordinatorError {
  return new CoordinatorError(ErrorCode.STREAMS_INVALID_TOPOLOGY, message);
}

import { describe, expect, it } from 'vitest';
import { GroupHarness } from '../../coordinators.test-kit.ts';
import { configureTopology, isSameTopology, type StreamsTopology } from './topology.ts';

type PartialSubtopology = Partial<StreamsTopology['subtopologies'][number]>;

function topologyOf(...parts: PartialSubtopology[]): StreamsTopology {
  return {
    epoch: 0,
    subtopologies: parts.map((part, index) => ({
      subtopologyId: String(index),
      sourceTopics: [],
      sourceTopicRegex: [],
      stateChangelogTopics: [],
      repartitionSinkTopics: [],
      repartitionSourceTopics: [],
      copartitionGroups: [],
      ...part,
    })),
  };
}

function internalTopic(name: string, partitions = 0) {
  return { name, partitions, replicationFactor: 0, topicConfigs: [{ key: 'cleanup.policy', value: 'compact' }] };
}

function copartitionGroup(sources: readonly number[], repartition: readonly number[]) {
  return { sourceTopics: [...sources], sourceTopicRegex: [], repartitionSourceTopics: [...repartition] };
}

function configureWithTopics(topology: StreamsTopology, topics: Readonly<Record<string, number>>) {
  const harness = new GroupHarness();
  harness.createTopics(topics);
  return configureTopology(topology, harness.image);
}

/** A word count topology with a repartition topic and a changelog. */
const countingTopology = topologyOf(
  { sourceTopics: ['words'], repartitionSinkTopics: ['app-repartition'] },
  {
    repartitionSourceTopics: [internalTopic('app-repartition')],
    stateChangelogTopics: [internalTopic('app-changelog')],
  },
);

describe('configureTopology', () => {
  it('derives the partition counts of internal topics from their inputs and lists the missing ones', () => {
    const { subtopologies, missingTopics, problem } = configureWithTopics(countingTopology, { words: 6 });
    expect(subtopologies?.get('1')).toMatchObject({ taskCount: 6, isStateful: true });
    expect(subtopologies?.get('0')).toMatchObject({ taskCount: 6, isStateful: false });
    expect(missingTopics).toMatchObject([
      { name: 'app-repartition', partitions: 6, replicationFactor: -1 },
      { name: 'app-changelog', partitions: 6, configs: [{ name: 'cleanup.policy', value: 'compact' }] },
    ]);
    expect(problem).toEqual({
      statusCode: 3,
      statusDetail: 'Internal topics are missing: app-repartition, app-changelog',
    });
  });

  it('reports no problem when all topics exist', () => {
    const { problem, missingTopics } = configureWithTopics(countingTopology, {
      words: 2,
      'app-repartition': 2,
      'app-changelog': 2,
    });
    expect(problem).toBeNull();
    expect(missingTopics).toEqual([]);
  });

  it('reports only the missing source topics when both source and internal topics are missing', () => {
    const { problem, subtopologies } = configureWithTopics(countingTopology, {});
    expect(problem).toEqual({ statusCode: 1, statusDetail: 'Source topics words are missing.' });
    expect(subtopologies).toBeNull();
  });

  it('lists the first three missing topics by name and gives a count of the others', () => {
    const sourceTopics = ['a', 'b', 'c', 'd', 'e'];
    expect(configureWithTopics(topologyOf({ sourceTopics }), {}).problem?.statusDetail).toBe(
      'Source topics a, b, c and 2 additional topics are missing.',
    );
  });

  it('reports an existing internal topic with the wrong partition count', () => {
    expect(configureWithTopics(countingTopology, { words: 6, 'app-repartition': 4 }).problem).toEqual({
      statusCode: 2,
      statusDetail: 'Existing topic app-repartition has different number of partitions: expected 6, found 4',
    });
  });

  it('requires equal partition counts for co-partitioned sources, and sizes repartition topics to match', () => {
    const join = topologyOf({ sourceTopics: ['a', 'b'], copartitionGroups: [copartitionGroup([0, 1], [])] });
    expect(configureWithTopics(join, { a: 2, b: 3 }).problem).toEqual({
      statusCode: 2,
      statusDetail: 'Following topics do not have the same number of partitions: [{a=2, b=3}]',
    });
    const flexible = topologyOf(
      { sourceTopics: ['big'], repartitionSinkTopics: ['app-r'] },
      {
        sourceTopics: ['small'],
        repartitionSourceTopics: [internalTopic('app-r')],
        copartitionGroups: [copartitionGroup([0], [0])],
      },
    );
    expect(configureWithTopics(flexible, { big: 8, small: 3 }).missingTopics).toMatchObject([
      { name: 'app-r', partitions: 3 },
    ]);
  });

  it('sizes co-partitioned repartition topics from an explicit count outside their group, as Kafka does', () => {
    const joinBeside = (partitionsOfA: number) =>
      topologyOf(
        { sourceTopics: ['in'], repartitionSinkTopics: ['a', 'b', 'other'] },
        {
          repartitionSourceTopics: [internalTopic('a', partitionsOfA), internalTopic('b')],
          copartitionGroups: [copartitionGroup([], [0, 1])],
        },
        { repartitionSourceTopics: [internalTopic('other', 5)] },
      );
    expect(configureWithTopics(joinBeside(0), { in: 3 }).missingTopics.map(({ partitions }) => partitions)).toEqual([
      5, 5, 5,
    ]);
    expect(configureWithTopics(joinBeside(2), { in: 3 }).problem).toEqual({
      statusCode: 2,
      statusDetail: 'Following topics do not have the same number of partitions: [{a=2, b=3}]',
    });
  });

  it('throws if a repartition source topic is never used as a sink', () => {
    const broken = topologyOf({ repartitionSourceTopics: [internalTopic('app-r')] });
    expect(() => configureWithTopics(broken, {})).toThrow(/a repartition source topic is never used as a sink topic/);
  });

  it('isSameTopology ignores the order of subtopologies', () => {
    const reversed = { ...countingTopology, subtopologies: [...countingTopology.subtopologies].reverse() };
    expect(isSameTopology(countingTopology, reversed)).toBe(true);
    expect(isSameTopology(countingTopology, topologyOf({ sourceTopics: ['words'] }))).toBe(false);
  });
});

// Scenarios for Metadata, CreateTopics and its validation errors, DeleteTopics, CreatePartitions and
// DescribeTopicPartitions.

import { createPartitionsApi } from '../../../../main/wire/protocol/messages/create-partitions.ts';
import { createTopicsApi, type CreateTopicsRequest } from '../../../../main/wire/protocol/messages/create-topics.ts';
import { deleteTopicsApi } from '../../../../main/wire/protocol/messages/delete-topics.ts';
import { describeTopicPartitionsApi } from '../../../../main/wire/protocol/messages/describe-topic-partitions.ts';
import { metadataApi } from '../../../../main/wire/protocol/messages/metadata.ts';
import type { Encodable } from '../../../../main/wire/protocol/schema.ts';
import { zeroUuid } from '../../../../main/wire/protocol/uuid.ts';
import type { RequestScenario, ScenarioClient } from '../side.ts';

const unknownId = 'Zm9yZXZlci1ub3QtaGVyZQ';
const oddNames = ['', '.', '..', 'a/b', 'a b', 'größe', 'x'.repeat(249), 'x'.repeat(250), '__cluster_metadata'];

const named = (name: string): string => (name.length > 40 ? `${name.length} letters` : `"${name}"`);

const metadata: RequestScenario = {
  name: 'Metadata',
  async run(side) {
    const topicId = await side.createTopic('known', 2);
    const asked =
      (name: string, allowAutoTopicCreation = false) =>
      () => ({ topics: [{ name }], allowAutoTopicCreation });
    await side.requestEachVersion('one topic', metadataApi, asked('known', true));
    await side.requestEachVersion('no such topic', metadataApi, asked('nowhere'), { from: 4 });
    await side.requestEachVersion('none', metadataApi, () => ({ topics: [] }), { from: 1 });
    for (const name of oddNames) await side.request(`a topic named ${named(name)}`, metadataApi, 9, asked(name)());
    for (const name of oddNames.slice(0, 6)) {
      await side.request(`${named(name)}, to be made`, metadataApi, 9, asked(name, true)());
    }
    await side.request('made by being asked for', metadataApi, 9, asked('made', true)());
    await side.untilServed('made', 3);
    await side.request('made', metadataApi, 9, asked('made', true)());
    await side.requestEachVersion(
      'what it may',
      metadataApi,
      () => ({
        topics: [{ name: 'known' }],
        includeTopicAuthorizedOperations: true,
      }),
      { from: 8 },
    );
    await side.request('what it may of nowhere', metadataApi, 9, {
      topics: [{ name: 'nowhere' }],
      allowAutoTopicCreation: false,
      includeTopicAuthorizedOperations: true,
    });
    await side.request('what it may of the cluster', metadataApi, 9, {
      topics: [],
      includeClusterAuthorizedOperations: true,
    });
    await side.request('a topic twice', metadataApi, 9, { topics: [{ name: 'known' }, { name: 'known' }] });
    await side.requestEachVersion('by id', metadataApi, () => ({ topics: [{ name: null, topicId }] }), { from: 12 });
    await side.requestEachVersion(
      'by an unknown id',
      metadataApi,
      () => ({ topics: [{ name: null, topicId: unknownId }] }),
      {
        from: 12,
      },
    );
    await side.requestEachVersion('by id and name', metadataApi, () => ({ topics: [{ name: 'known', topicId }] }), {
      from: 10,
    });
    await side.request('by neither', metadataApi, 12, { topics: [{ name: null, topicId: zeroUuid }] });
    await side.request('one by id, one by name', metadataApi, 12, {
      topics: [{ name: null, topicId }, { name: 'known' }],
    });
    await describeInPages(side);
  },
};

async function describeInPages(side: ScenarioClient): Promise<void> {
  const pages = (topics: readonly string[], more: object = {}) => ({
    topics: topics.map((name) => ({ name })),
    ...more,
  });
  const ask = (what: string, body: ReturnType<typeof pages>) => side.request(what, describeTopicPartitionsApi, 0, body);
  await ask('two topics', pages(['made', 'known']));
  await ask('one is not there', pages(['known', 'nowhere']));
  await ask('an odd name', pages(['a/b', '']));
  await ask('three rows at most', pages(['made', 'known'], { responsePartitionLimit: 3 }));
  await ask('no rows at all', pages(['known'], { responsePartitionLimit: 0 }));
  await ask('less than no rows', pages(['known'], { responsePartitionLimit: -5 }));
  await ask('from a row on', pages(['made', 'known'], { cursor: { topicName: 'known', partitionIndex: 1 } }));
  await ask(
    'from a topic that is not asked for',
    pages(['known'], { cursor: { topicName: 'made', partitionIndex: 0 } }),
  );
  await ask('from behind the end', pages(['known'], { cursor: { topicName: 'known', partitionIndex: 9 } }));
  await ask('from a negative row', pages(['known'], { cursor: { topicName: 'known', partitionIndex: -1 } }));
}

type NewTopic = Encodable<CreateTopicsRequest['topics'][number]>;

const creations: RequestScenario = {
  name: 'CreateTopics',
  async run(side) {
    const ask = (what: string, topics: readonly NewTopic[], validateOnly = false, version = 7) =>
      side.request(what, createTopicsApi, version, { topics, timeoutMs: 5000, validateOnly });
    const plain = { numPartitions: 1, replicationFactor: 1 };
    for (let version = 2; version <= 7; version++) {
      await ask(
        'one',
        [{ name: `new-${version}`, ...plain, configs: [{ name: 'retention.ms', value: '77' }] }],
        false,
        version,
      );
      await ask('there already', [{ name: `new-${version}`, ...plain }], false, version);
      await ask('only tried', [{ name: `tried-${version}`, ...plain }], true, version);
      await ask('too many replicas', [{ name: 'x1', numPartitions: 1, replicationFactor: 5 }], false, version);
    }
    for (const name of oddNames) await ask(`named ${named(name)}`, [{ name, ...plain }]);
    await ask('a name that collides', [{ name: 'new.7', ...plain }]);
    await ask('a name that collides, too', [{ name: 'new_7', ...plain }]);
    for (const numPartitions of [0, -1, -2, 2_000_000]) {
      await ask(
        `${numPartitions} partitions`,
        [{ name: `p${numPartitions}`, numPartitions, replicationFactor: 1 }],
        true,
      );
    }
    for (const replicationFactor of [0, -1, -2, 2, 32_767]) {
      await ask(
        `${replicationFactor} replicas`,
        [{ name: `r${replicationFactor}`, numPartitions: 1, replicationFactor }],
        true,
      );
    }
    await ask('no numbers at all', [{ name: 'defaults', numPartitions: -1, replicationFactor: -1 }]);
    await ask('a topic twice', [
      { name: 'twice', ...plain },
      { name: 'twice', ...plain },
      { name: 'once', ...plain },
    ]);
    await ask('no topics', []);
    const half = { numPartitions: 6000, replicationFactor: 1 };
    const odd = { name: 'half-2', ...half, configs: [{ name: 'nothing.like.this', value: '1' }] };
    await ask('too many together', [{ name: 'half-1', ...half }, odd], true);
    await assignments(ask);
    await configs(ask, plain);
  },
};

type Ask = (what: string, topics: readonly NewTopic[], validateOnly?: boolean) => Promise<unknown>;

async function assignments(ask: Ask): Promise<void> {
  const none = { numPartitions: -1, replicationFactor: -1 };
  const cases: [string, NonNullable<NewTopic['assignments']>, object][] = [
    ['assigned by hand', [{ partitionIndex: 0, brokerIds: [1] }], none],
    [
      'assigned, and numbers as well',
      [{ partitionIndex: 0, brokerIds: [1] }],
      { numPartitions: 1, replicationFactor: 1 },
    ],
    [
      'assigned, and a number of partitions',
      [{ partitionIndex: 0, brokerIds: [1] }],
      { numPartitions: 1, replicationFactor: -1 },
    ],
    ['assigned to nobody', [{ partitionIndex: 0, brokerIds: [] }], none],
    ['assigned to a broker that is not there', [{ partitionIndex: 0, brokerIds: [9] }], none],
    ['assigned twice to one', [{ partitionIndex: 0, brokerIds: [1, 1] }], none],
    ['assigned from 1 on', [{ partitionIndex: 1, brokerIds: [1] }], none],
    ['assigned with a gap', [0, 2].map((partitionIndex) => ({ partitionIndex, brokerIds: [1] })), none],
    ['one partition assigned twice', [0, 0].map((partitionIndex) => ({ partitionIndex, brokerIds: [1] })), none],
    ['a negative partition', [{ partitionIndex: -1, brokerIds: [1] }], none],
    ['assigned to a negative broker', [{ partitionIndex: 0, brokerIds: [-1] }], none],
    [
      'of different sizes',
      [
        { partitionIndex: 0, brokerIds: [1] },
        { partitionIndex: 1, brokerIds: [1, 9] },
      ],
      none,
    ],
  ];
  for (const [index, [what, rows, numbers]] of cases.entries()) {
    await ask(what, [{ name: `assigned-${index}`, assignments: rows, ...numbers }], true);
  }
}

const oddConfigs: readonly (readonly [string, string | null])[] = [
  ['nothing.like.this', '1'],
  ['retention.ms', 'soon'],
  ['retention.ms', '-2'],
  ['retention.ms', ''],
  ['retention.ms', null],
  ['retention.ms', '99999999999999999999'],
  ['retention.ms', ' 5 '],
  ['cleanup.policy', 'shred'],
  ['cleanup.policy', ''],
  ['cleanup.policy', 'compact,delete'],
  ['cleanup.policy', 'delete,delete'],
  ['cleanup.policy', 'delete,none'],
  ['compression.type', 'rar'],
  ['compression.gzip.level', '0'],
  ['compression.gzip.level', '10'],
  ['compression.lz4.level', '99'],
  ['compression.zstd.level', '99'],
  ['min.insync.replicas', '0'],
  ['segment.bytes', '1'],
  ['segment.bytes', '1048576'],
  ['internal.segment.bytes', '1'],
  ['max.message.bytes', '-1'],
  ['min.cleanable.dirty.ratio', '1.5'],
  ['min.cleanable.dirty.ratio', 'half'],
  ['preallocate', 'maybe'],
  ['preallocate', 'TRUE'],
  ['unclean.leader.election.enable', 'yes'],
  ['message.timestamp.type', 'Never'],
  ['message.format.version', '3.0'],
  ['message.downconversion.enable', 'true'],
  ['message.timestamp.difference.max.ms', '5'],
  ['remote.storage.enable', 'true'],
  ['remote.log.copy.disable', 'true'],
  ['local.retention.ms', '999999999999'],
  ['leader.replication.throttled.replicas', '0:1'],
  ['leader.replication.throttled.replicas', '*'],
  ['leader.replication.throttled.replicas', 'all'],
  ['follower.replication.throttled.replicas', '0:'],
  ['index.interval.bytes', '-1'],
  ['file.delete.delay.ms', '-1'],
  ['flush.messages', '0'],
  ['segment.ms', '0'],
  ['segment.jitter.ms', '-1'],
  ['segment.index.bytes', '3'],
  ['delete.retention.ms', '-1'],
  ['min.compaction.lag.ms', '-1'],
  ['max.compaction.lag.ms', '0'],
];

async function configs(ask: Ask, plain: object): Promise<void> {
  for (const [index, [name, value]] of oddConfigs.entries()) {
    const topic = { name: `config-${index}`, ...plain, configs: [{ name, value }] };
    await ask(`${name}=${value ?? 'null'}`, [topic], true);
  }
  const both = [
    { name: 'min.compaction.lag.ms', value: '10' },
    { name: 'max.compaction.lag.ms', value: '5' },
  ];
  await ask('two that contradict each other', [{ name: 'both', ...plain, configs: both }], true);
  const twice = ['1', '2'].map((value) => ({ name: 'retention.ms', value }));
  await ask('one setting twice', [{ name: 'double', ...plain, configs: twice }], true);
}

const deletions: RequestScenario = {
  name: 'DeleteTopics',
  async run(side) {
    for (let version = 1; version <= 5; version++) {
      await side.createTopic(`gone-${version}`);
      const names = (topicNames: readonly string[]) => ({ topicNames, timeoutMs: 5000 });
      await side.request('one that is there', deleteTopicsApi, version, names([`gone-${version}`]));
      await side.request('one that is not', deleteTopicsApi, version, names(['nowhere']));
    }
    await side.request('one twice', deleteTopicsApi, 5, { topicNames: ['nowhere', 'nowhere'], timeoutMs: 5000 });
    const topicId = await side.createTopic('gone-6');
    const ask = (what: string, topics: readonly { name?: string | null; topicId?: string }[]) =>
      side.request(what, deleteTopicsApi, 6, { topics, timeoutMs: 5000 });
    await ask('by name and id', [{ name: 'gone-6', topicId }]);
    await ask('by neither', [{ name: null }]);
    await ask('by id, twice', [
      { name: null, topicId },
      { name: null, topicId },
    ]);
    await ask('by id and by name', [{ name: null, topicId }, { name: 'gone-6' }]);
    await ask('by an unknown id', [{ name: null, topicId: unknownId }]);
    await ask('by a name that is not there', [{ name: 'nowhere' }]);
    await ask('by an odd name', [{ name: '' }, { name: 'a/b' }]);
    await ask('the metadata log', [{ name: '__cluster_metadata' }]);
    await ask('by id', [{ name: null, topicId }]);
    await ask('none', []);
  },
};

const growth: RequestScenario = {
  name: 'CreatePartitions',
  async run(side) {
    await side.createTopic('growing', 2);
    const ask = (
      what: string,
      name: string,
      count: number,
      brokerIds: readonly (readonly number[])[] | null = null,
    ) => {
      const assignments = brokerIds?.map((ids) => ({ brokerIds: ids })) ?? null;
      return side.request(what, createPartitionsApi, 3, {
        topics: [{ name, count, assignments }],
        timeoutMs: 5000,
        validateOnly: true,
      });
    };
    for (const count of [0, -1, 1, 2, 3, 2_000_000]) await ask(`to ${count}`, 'growing', count);
    await ask('no such topic', 'nowhere', 3);
    await ask('an odd name', '', 3);
    await ask('assigned', 'growing', 3, [[1]]);
    await ask('assigned too many', 'growing', 3, [[1], [1]]);
    await ask('assigned too few', 'growing', 4, [[1]]);
    await ask('assigned none', 'growing', 4, []);
    await ask('assigned to nobody', 'growing', 3, [[]]);
    await ask('assigned to a broker that is not there', 'growing', 3, [[9]]);
    await ask('assigned with two replicas', 'growing', 3, [[1, 9]]);
    await ask('assigned twice to one', 'growing', 3, [[1, 1]]);
    const twice = ['growing', 'growing'].map((name) => ({ name, count: 3, assignments: null }));
    await side.request('a topic twice', createPartitionsApi, 3, { topics: twice, timeoutMs: 5000, validateOnly: true });
    await side.requestEachVersion('one more', createPartitionsApi, (version) => ({
      topics: [{ name: 'growing', count: version + 3, assignments: null }],
      timeoutMs: 5000,
    }));
    await side.untilServed('growing', 6);
    await side.request('grown', metadataApi, 12, { topics: [{ name: 'growing' }] });
  },
};

export const topicScenarios: readonly RequestScenario[] = [metadata, creations, deletions, growth];

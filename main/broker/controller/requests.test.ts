// Tests the controller's decision functions against a metadata image: their results, and Kafka's error codes and
// messages.

import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../core/assert.ts';
import type { JournalEntry } from '../../core/journal.ts';
import { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import { supportedFeatures, bootstrapRecords } from '../metadata/features.ts';
import { MetadataDelta } from '../metadata/metadata-delta.ts';
import { emptyMetadataImage, type MetadataImage } from '../metadata/metadata-image.ts';
import { elrFeature, featureRecord } from '../metadata/settings-image.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { CreateTopicsRequest } from '../../wire/protocol/messages/create-topics.ts';
import type { MetadataRecord } from '../../wire/protocol/messages/metadata-records.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { controllerView } from './decision.test-kit.ts';
import { alterConfigs, incrementalAlterConfigs } from './configuration-control.ts';
import { registerBroker } from './cluster-control.ts';
import { addMetadataChangeToJournal } from './controller-journal.ts';
import type { ControllerDecisionContext, ControllerResult } from './decision.ts';
import { updateFeatures } from './feature-control.ts';
import { basePartitionChangeOptions, electLeaders } from './leadership-control.ts';
import { buildPartitionChangeRecord } from './partition-change.ts';
import { alterPartitionReassignments, listPartitionReassignments } from './reassignment-control.ts';
import { allocateProducerIds } from './producer-id-control.ts';
import { createPartitions, createTopics, deleteTopics } from './topic-control.ts';

const zeroUuid = 'AAAAAAAAAAAAAAAAAAAAAA';
const directory = (id: number): string => `broker-0${id}-directory-AA`;

function registration(brokerId: number): MetadataRecord {
  return {
    name: 'RegisterBrokerRecord',
    version: 4,
    value: {
      brokerId,
      isMigratingZkBroker: false,
      incarnationId: directory(brokerId),
      brokerEpoch: 10 + brokerId,
      endPoints: [],
      features: supportedFeatures,
      rack: null,
      fenced: false,
      inControlledShutdown: false,
      logDirs: [directory(brokerId)],
      cordonedLogDirs: [],
    },
  };
}

/** A fake controller that commits every decision immediately. */
class Cluster {
  image: MetadataImage = emptyMetadataImage;
  readonly #random = seededRandom(1, 'cluster');

  constructor(brokerIds: readonly number[] = [1, 2, 3]) {
    this.replay([...bootstrapRecords(), ...brokerIds.map(registration)]);
  }

  replay(records: readonly MetadataRecord[]): void {
    const provenance = { lastContainedOffset: 100, lastContainedEpoch: 1, lastContainedLogTimeMs: 0 };
    this.image = new MetadataDelta(this.image).replayAll(records).apply(provenance);
  }

  replicasMax = Infinity;

  get view(): ControllerDecisionContext {
    const { image, replicasMax } = this;
    const settings = new BrokerSettings({ 'node.id': '1', 'default.replication.factor': '3', 'num.partitions': '4' });
    return controllerView({ image, settings, random: this.#random, nextOffset: 101, replicasMax });
  }

  run<Response>(decide: (view: ControllerDecisionContext) => ControllerResult<Response>): Response {
    const { records, response } = decide(this.view);
    this.replay(records);
    return response;
  }

  create(topic: Partial<CreateTopicsRequest['topics'][number]> & { name: string }, validateOnly = false) {
    const full = { numPartitions: -1, replicationFactor: -1, assignments: [], configs: [], ...topic };
    const response = this.run((view) => createTopics(view, { topics: [full], timeoutMs: 1, validateOnly }));
    const [result] = response.topics;
    return { code: result?.errorCode, message: result?.errorMessage, result };
  }
}

describe('CreateTopics', () => {
  it('rejects a topic whose replicas would exceed broker memory, and explains what to do', () => {
    const cluster = new Cluster();
    cluster.replicasMax = 10;
    expect(cluster.create({ name: 'a', numPartitions: 9 }).code).toBe(0);
    const { code, message } = cluster.create({ name: 'b', numPartitions: 3 });
    expect(code).toBe(ErrorCode.POLICY_VIOLATION);
    expect(message).toMatch(/^Each broker would hold \d+ replicas, but has memory for only about 10\. Delete topics/);
    expect(cluster.create({ name: 'c', numPartitions: 1 }).code).toBe(0);
  });

  it('uses the broker defaults when the partition count and replication factor are −1', () => {
    const cluster = new Cluster();
    const { result } = cluster.create({ name: 'a', configs: [{ name: 'retention.ms', value: '5' }] });
    expect(result).toMatchObject({ errorCode: 0, numPartitions: 4, replicationFactor: 3 });
    expect(result?.configs?.find((each) => each.name === 'retention.ms')).toMatchObject({
      value: '5',
      configSource: 1,
    });
    expect(cluster.image.topics.byName.get('a')?.partitions.size).toBe(4);
  });

  it.each([
    [{ name: '' }, 17, 'Topic name is invalid: the empty string is not allowed'],
    [{ name: '..' }, 17, "Topic name is invalid: '..' is not allowed"],
    [
      { name: 'a b' },
      17,
      "Topic name is invalid: 'a b' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'",
    ],
    [{ name: '__cluster_metadata' }, 42, 'Creation of internal topic __cluster_metadata is prohibited.'],
    [{ name: 'x', numPartitions: 0 }, 37, 'Number of partitions was set to an invalid non-positive value.'],
    [
      { name: 'x', replicationFactor: 0 },
      38,
      'Replication factor must be larger than 0, or -1 to use the default value.',
    ],
    [
      { name: 'x', replicationFactor: 9 },
      38,
      'Unable to replicate the partition 9 time(s): The target replication factor of 9 cannot be reached because only 3 broker(s) are registered or some brokers have all their log directories cordoned.',
    ],
    [{ name: 'x', configs: [{ name: 'nope', value: '1' }] }, 40, 'Unknown topic config name: nope'],
    [
      { name: 'x', configs: [{ name: 'flush.ms', value: null }] },
      40,
      'Null value not supported for topic configs: flush.ms',
    ],
    [
      { name: 'x', numPartitions: 1, assignments: [{ partitionIndex: 0, brokerIds: [1] }] },
      42,
      'A manual partition assignment was specified, but numPartitions was not set to -1.',
    ],
    [
      { name: 'x', assignments: [{ partitionIndex: 0, brokerIds: [1, 1] }] },
      39,
      'The manual partition assignment includes the broker 1 more than once.',
    ],
    [
      { name: 'x', assignments: [{ partitionIndex: 0, brokerIds: [7] }] },
      39,
      'The manual partition assignment includes broker 7, but no such broker is registered.',
    ],
    [
      { name: 'x', assignments: [{ partitionIndex: 1, brokerIds: [1] }] },
      39,
      'partitions should be a consecutive 0-based integer sequence',
    ],
    [
      {
        name: 'x',
        assignments: [
          { partitionIndex: 0, brokerIds: [1] },
          { partitionIndex: 1, brokerIds: [1, 2] },
        ],
      },
      39,
      'The manual partition assignment includes a partition with 2 replica(s), but this is not consistent with previous partitions, which have 1 replica(s).',
    ],
  ])('rejects %j with error code %i', (topic, code, message) => {
    const cluster = new Cluster();
    const reply = cluster.create(topic);
    expect([reply.code, reply.message]).toEqual([code, message]);
    expect(cluster.image.topics.byName.size).toBe(0);
  });

  it('changes nothing with validateOnly', () => {
    const cluster = new Cluster();
    expect(cluster.create({ name: 'a' }, true).code).toBe(0);
    expect(cluster.image.topics.byName.size).toBe(0);
  });

  it("rejects a topic name that appears twice, or that differs from another only in '.' and '_'", () => {
    const cluster = new Cluster();
    cluster.create({ name: 'a.b' });
    expect(cluster.create({ name: 'a_b' }).message).toBe("Topic 'a_b' collides with existing topic: a.b");
    const topic = { numPartitions: -1, replicationFactor: -1, assignments: [], configs: [] };
    const topics = ['c.d', 'c_d', 'e', 'e'].map((name) => ({ ...topic, name }));
    const response = cluster.run((view) => createTopics(view, { topics, timeoutMs: 1, validateOnly: false }));
    expect(response.topics.map(({ name, errorCode }) => [name, errorCode])).toEqual([
      ['c.d', 0],
      ['c_d', ErrorCode.INVALID_TOPIC_EXCEPTION],
      ['e', ErrorCode.INVALID_REQUEST],
    ]);
  });
});

describe('CreatePartitions and DeleteTopics', () => {
  it('adds partitions after the last one', () => {
    const cluster = new Cluster();
    cluster.create({ name: 'a', numPartitions: 2 });
    const add = (count: number) =>
      cluster.run((view) =>
        createPartitions(view, {
          topics: [{ name: 'a', count, assignments: null }],
          timeoutMs: 1,
          validateOnly: false,
        }),
      );
    expect(add(2).results[0]).toMatchObject({ errorCode: 37, errorMessage: 'Topic already has 2 partition(s).' });
    expect(add(1).results[0]?.errorMessage).toBe(
      'The topic a currently has 2 partition(s); 1 would not be an increase.',
    );
    expect(add(5).results[0]?.errorCode).toBe(0);
    expect([...(cluster.image.topics.byName.get('a')?.partitions.keys() ?? [])]).toEqual([0, 1, 2, 3, 4]);
  });

  it('CreatePartitions applies the per-broker replica limit to the total of all topics in the request', () => {
    const cluster = new Cluster();
    cluster.replicasMax = 10;
    for (const name of ['a', 'b']) cluster.create({ name, numPartitions: 1 });
    const topics = ['a', 'b'].map((name) => ({ name, count: 8, assignments: null }));
    const { results } = cluster.run((view) => createPartitions(view, { topics, timeoutMs: 1, validateOnly: false }));
    expect(results.map(({ errorCode }) => errorCode)).toEqual([ErrorCode.NONE, ErrorCode.POLICY_VIOLATION]);
  });

  it('deletes a topic by id, and rejects an unknown topic or an entry with neither name nor id', () => {
    const cluster = new Cluster();
    const { result } = cluster.create({ name: 'a' });
    const topics = [
      { name: null, topicId: result?.topicId ?? zeroUuid },
      { name: 'b', topicId: zeroUuid },
      { name: null, topicId: zeroUuid },
    ];
    const response = cluster.run((view) => deleteTopics(view, { topics, topicNames: [], timeoutMs: 1 }, 6));
    // DeleteTopics does not guarantee the order of its results.
    expect(new Set(response.responses.map(({ name, errorCode }) => [name, errorCode]))).toEqual(
      new Set([
        ['a', 0],
        ['b', ErrorCode.UNKNOWN_TOPIC_OR_PARTITION],
        [null, ErrorCode.INVALID_REQUEST],
      ]),
    );
    expect(cluster.image.topics.byId.size).toBe(0);
  });
});

describe('IncrementalAlterConfigs', () => {
  const alter = (
    cluster: Cluster,
    resourceType: number,
    resourceName: string,
    configs: readonly (readonly [string, number, string | null])[],
  ) => {
    const entries = configs.map(([name, configOperation, value]) => ({ name, configOperation, value }));
    const request = { resources: [{ resourceType, resourceName, configs: entries }], validateOnly: false };
    return cluster.run((view) => incrementalAlterConfigs(view, request)).responses[0];
  };

  it('applies the SET, APPEND, SUBTRACT and DELETE operations', () => {
    const cluster = new Cluster();
    cluster.create({ name: 'a' });
    expect(alter(cluster, 2, 'a', [['cleanup.policy', 2, 'compact']])?.errorCode).toBe(0);
    expect(cluster.image.configs.get('2:a')?.values.get('cleanup.policy')).toBe('delete,compact');
    alter(cluster, 2, 'a', [
      ['cleanup.policy', 3, 'delete'],
      ['flush.ms', 0, '7'],
    ]);
    expect(Object.fromEntries(cluster.image.configs.get('2:a')?.values ?? [])).toEqual({
      'cleanup.policy': 'compact',
      'flush.ms': '7',
    });
    alter(cluster, 2, 'a', [
      ['cleanup.policy', 1, null],
      ['flush.ms', 1, null],
    ]);
    expect(cluster.image.configs.has('2:a')).toBe(false);
  });

  it.each([
    [2, 'missing', [['flush.ms', 0, '7']], 3, "The topic 'missing' does not exist."],
    [2, '', [['flush.ms', 0, '7']], 42, 'Default topic resources are not allowed.'],
    [2, 'a', [['flush.ms', 2, '7']], 40, "Can't APPEND to key flush.ms because its type is not LIST."],
    [2, 'a', [['flush.ms', 0, null]], 42, 'Null value not supported for : flush.ms'],
    [
      2,
      'a',
      [
        ['flush.ms', 0, '1'],
        ['flush.ms', 0, '2'],
      ],
      42,
      'Error due to duplicate config keys',
    ],
    [
      2,
      'a',
      [
        ['max.compaction.lag.ms', 0, '5'],
        ['min.compaction.lag.ms', 0, '6'],
      ],
      40,
      'conflict topic config setting min.compaction.lag.ms (6) > max.compaction.lag.ms (5)',
    ],
    [
      2,
      'a',
      [['remote.storage.enable', 0, 'true']],
      40,
      'Tiered Storage functionality is disabled in the broker. Topic cannot be configured with remote log storage.',
    ],
    [4, '1', [['broker.rack', 0, 'r']], 42, 'Cannot update these configs dynamically: [broker.rack]'],
    [4, '9', [['log.retention.ms', 0, '5']], 102, 'No node with id 9 found.'],
    [
      4,
      '1',
      [['min.insync.replicas', 0, '1']],
      40,
      'Broker-level min.insync.replicas cannot be altered while ELR is enabled.',
    ],
    [
      4,
      '',
      [['min.insync.replicas', 1, null]],
      40,
      'Cluster-level min.insync.replicas cannot be removed while ELR is enabled.',
    ],
    [
      4,
      '',
      [['replica.lag.time.max.ms', 0, '400']],
      42,
      'Cannot update these configs dynamically: [replica.lag.time.max.ms]',
    ],
    [
      4,
      '1',
      [['log.cleaner.dedupe.buffer.size', 0, '1048576']],
      42,
      'requirement failed: log.cleaner.dedupe.buffer.size must be at least 1MB per cleaner thread.',
    ],
    [32, 'g', [['nope', 0, '1']], 40, 'Unknown group config name: nope'],
    [
      32,
      'g',
      [
        ['streams.heartbeat.interval.ms', 0, '15000'],
        ['streams.session.timeout.ms', 0, '45000'],
      ],
      0,
      null,
    ],
    [
      32,
      'g',
      [
        ['consumer.session.timeout.ms', 0, '45000'],
        ['consumer.heartbeat.interval.ms', 0, '15001'],
      ],
      40,
      'consumer.heartbeat.interval.ms must be less than or equal to group.consumer.max.heartbeat.interval.ms',
    ],
    [99, 'g', [['nope', 0, '1']], 42, 'Unknown resource type 99'],
  ] as const)(
    'for resource type %i named "%s", the changes %j return error code %i',
    (type, name, configs, code, message) => {
      const cluster = new Cluster();
      cluster.create({ name: 'a' });
      expect(alter(cluster, type, name, configs)).toMatchObject({ errorCode: code, errorMessage: message });
    },
  );

  it('clears the ELR when min.insync.replicas changes', () => {
    const cluster = new Cluster();
    cluster.create({ name: 'a' });
    const configs = [{ name: 'min.insync.replicas', configOperation: 0, value: '2' }];
    const request = { resources: [{ resourceType: 2, resourceName: 'a', configs }], validateOnly: false };
    const { records } = incrementalAlterConfigs(cluster.view, request);
    expect(records.map((record) => record.name)).toEqual(['ConfigRecord', 'ClearElrRecord']);
  });

  it('unlike an incremental change, a legacy AlterConfigs request removes the configs that it omits', () => {
    const cluster = new Cluster();
    cluster.create({ name: 'a', configs: [{ name: 'flush.ms', value: '7' }] });
    const resources = [{ resourceType: 2, resourceName: 'a', configs: [{ name: 'retention.ms', value: '8' }] }];
    cluster.run((view) => alterConfigs(view, { resources, validateOnly: false }));
    expect(Object.fromEntries(cluster.image.configs.get('2:a')?.values ?? [])).toEqual({ 'retention.ms': '8' });
  });
});

describe('other requests', () => {
  it('ElectLeaders reports ELECTION_NOT_NEEDED only for explicitly requested partitions', () => {
    const cluster = new Cluster();
    cluster.create({ name: 'a', numPartitions: 1 });
    const elect = (electionType: number, partitions: number[] | null) => {
      const topicPartitions = partitions === null ? null : [{ topic: 'a', partitions }];
      const response = cluster.run((view) => electLeaders(view, { electionType, topicPartitions, timeoutMs: 1 }));
      return response.replicaElectionResults[0]?.partitionResult.map((result) => result.errorCode);
    };
    expect(elect(0, [0, 5])).toEqual([ErrorCode.ELECTION_NOT_NEEDED, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION]);
    expect(elect(1, [0])).toEqual([ErrorCode.ELECTION_NOT_NEEDED]);
    expect(elect(0, null)).toEqual([]);
    expect(() => elect(5, [0])).toThrow('Unknown election type 5');
  });

  it('a second reassignment must keep the replication factor of the first one’s target', () => {
    const cluster = new Cluster([1, 2, 3, 4]);
    cluster.create({ name: 'a', assignments: [{ partitionIndex: 0, brokerIds: [1, 2] }] });
    const reassign = (replicas: number[], allowReplicationFactorChange: boolean) => {
      const topics = [{ name: 'a', partitions: [{ partitionIndex: 0, replicas }] }];
      const request = { timeoutMs: 1, allowReplicationFactorChange, topics };
      return cluster.run((view) => alterPartitionReassignments(view, request)).responses[0]?.partitions[0]?.errorCode;
    };
    expect(reassign([1, 2, 3], true)).toBe(ErrorCode.NONE);
    expect(reassign([1, 4], false)).toBe(ErrorCode.INVALID_REPLICATION_FACTOR);
    expect(reassign([1, 2, 4], false)).toBe(ErrorCode.NONE);
  });

  it('a reassignment can be listed and cancelled', () => {
    const cluster = new Cluster([1, 2, 3, 4]);
    cluster.create({ name: 'a', assignments: [{ partitionIndex: 0, brokerIds: [1, 2] }] });
    const reassign = (replicas: number[] | null) => {
      const topics = [{ name: 'a', partitions: [{ partitionIndex: 0, replicas }] }];
      const request = { timeoutMs: 1, allowReplicationFactorChange: true, topics };
      const response = cluster.run((view) => alterPartitionReassignments(view, request));
      return response.responses[0]?.partitions[0]?.errorCode;
    };
    expect(reassign(null)).toBe(ErrorCode.NO_REASSIGNMENT_IN_PROGRESS);
    expect(reassign([9])).toBe(ErrorCode.INVALID_REPLICA_ASSIGNMENT);
    expect(reassign([3, 4])).toBe(0);
    const listed = listPartitionReassignments(cluster.view, { timeoutMs: 1, topics: null }).response;
    expect(listed.topics[0]?.partitions[0]).toMatchObject({ addingReplicas: [3, 4], removingReplicas: [1, 2] });
    // As in Kafka, a move back to the original replicas keeps the added ones, so only a cancellation ends it.
    expect(reassign([1, 2])).toBe(0);
    const movedBack = listPartitionReassignments(cluster.view, { timeoutMs: 1, topics: null }).response;
    expect(movedBack.topics[0]?.partitions[0]).toMatchObject({ addingReplicas: [3, 4], removingReplicas: [3, 4] });
    expect(reassign(null)).toBe(0);
    expect(cluster.image.topics.byName.get('a')?.partitions.get(0)).toMatchObject({
      replicas: [1, 2],
      addingReplicas: [],
    });
  });

  it.each([
    { inSyncReplicas: [3], unclean: true },
    { inSyncReplicas: [3, 1], unclean: false },
  ])('cancelling a reassignment with ISR $inSyncReplicas journals unclean: $unclean', ({ inSyncReplicas, unclean }) => {
    const cluster = new Cluster([1, 2, 3, 4]);
    const configs = [{ name: 'unclean.leader.election.enable', value: 'true' }];
    cluster.create({ name: 'a', assignments: [{ partitionIndex: 0, brokerIds: [2, 1] }], configs });
    const reassign = (replicas: number[] | null) => {
      const topics = [{ name: 'a', partitions: [{ partitionIndex: 0, replicas }] }];
      const request = { timeoutMs: 1, allowReplicationFactorChange: true, topics };
      return alterPartitionReassignments(cluster.view, request).records;
    };
    cluster.replay(reassign([3, 4]));
    const topic = assertDefined(cluster.image.topics.byName.get('a'), 'topic');
    const options = basePartitionChangeOptions(cluster.view, topic, 0, assertDefined(topic.partitions.get(0), 'a-0'));
    cluster.replay([assertDefined(buildPartitionChangeRecord({ ...options, inSyncReplicas }), 'ISR change')]);
    const records = reassign(null);
    const delta = new MetadataDelta(cluster.image).replayAll(records);
    cluster.replay(records);
    const events: JournalEntry[] = [];
    const journal = { record: (entry: JournalEntry) => `broker-1:${events.push(entry)}` };
    addMetadataChangeToJournal(journal, { delta, after: cluster.image, cause: 'cancellation' });
    expect(events[0]).toMatchObject({ kind: 'partition.leaderElected', previousLeader: 3, unclean });
  });

  it('UpdateFeatures rejects unsupported levels, unknown features, and a downgrade requested as an upgrade', () => {
    const cluster = new Cluster();
    const update = (feature: string, maxVersionLevel: number, upgradeType = 1) => {
      const featureUpdates = [{ feature, maxVersionLevel, upgradeType, allowDowngrade: false }];
      return cluster.run((view) => updateFeatures(view, { timeoutMs: 1, featureUpdates, validateOnly: false }, 1));
    };
    expect(update('metadata.version', 31).errorMessage).toBe(
      'The update failed for all features since the following feature had an error: Invalid update version 31 for feature metadata.version. Local controller 1 only supports versions 7-30',
    );
    expect(update('nope', 1).errorCode).toBe(ErrorCode.INVALID_UPDATE_VERSION);
    expect(update('share.version', 0).errorCode).toBe(ErrorCode.INVALID_UPDATE_VERSION);
    expect(update('share.version', 0, 2)).toMatchObject({ errorCode: 0, results: [{ errorMessage: 'NONE' }] });
    expect(cluster.image.features.finalized.has('share.version')).toBe(false);
  });

  it('UpdateFeatures names both levels when it rejects an unsafe downgrade of metadata.version', () => {
    const featureUpdates = [
      { feature: 'metadata.version', maxVersionLevel: 29, upgradeType: 3, allowDowngrade: false },
    ];
    const { response } = updateFeatures(new Cluster().view, { timeoutMs: 1, featureUpdates, validateOnly: false }, 1);
    expect(response.errorMessage).toContain(
      'Unsupported metadata.version downgrade from 30 to 29. Unsafe metadata downgrade is not supported in this version.',
    );
  });

  it('UpdateFeatures enables eligible leader replicas only from metadata.version 23, which the same request may set', () => {
    const cluster = new Cluster();
    cluster.replay([featureRecord('metadata.version', 22), featureRecord(elrFeature, 0)]);
    const upgrade = (levels: Record<string, number>) => {
      const featureUpdates = Object.entries(levels).map(([feature, maxVersionLevel]) => ({
        feature,
        maxVersionLevel,
        upgradeType: 1,
        allowDowngrade: false,
      }));
      return cluster.run((view) => updateFeatures(view, { timeoutMs: 1, featureUpdates, validateOnly: false }, 1));
    };
    expect(upgrade({ [elrFeature]: 1 }).errorMessage).toContain(
      'eligible.leader.replicas.version could not be set to 1 because it depends on metadata.version level 23',
    );
    expect(upgrade({ [elrFeature]: 1, 'metadata.version': 23 }).errorCode).toBe(ErrorCode.NONE);
    expect(cluster.image.features.finalized.get(elrFeature)).toBe(1);
  });

  it('AllocateProducerIds returns non-overlapping blocks and rejects a stale broker epoch', () => {
    const cluster = new Cluster();
    const allocate = () => cluster.run((view) => allocateProducerIds(view, { brokerId: 1, brokerEpoch: 11 }));
    expect([allocate().producerIdStart, allocate().producerIdStart]).toEqual([0, 1000]);
    expect(() => allocateProducerIds(cluster.view, { brokerId: 1, brokerEpoch: 10 })).toThrow(
      'Expected broker epoch 11, but got broker epoch 10',
    );
  });

  it('BrokerRegistration rejects another broker’s directory, a wrong cluster id and unsupported features', () => {
    const cluster = new Cluster();
    const request = {
      brokerId: 4,
      clusterId: 'cluster',
      incarnationId: directory(4),
      listeners: [],
      features: supportedFeatures,
      rack: null,
      isMigratingZkBroker: false,
      logDirs: [directory(1)],
      previousBrokerEpoch: -1,
    };
    expect(() => registerBroker(cluster.view, request)).toThrow(/Broker 1 is already registered with directory/);
    expect(() => registerBroker(cluster.view, { ...request, clusterId: 'other' })).toThrow(
      'Expected cluster ID cluster, but got cluster ID other',
    );
    expect(() => registerBroker(cluster.view, { ...request, features: [], logDirs: [directory(4)] })).toThrow(
      /does not support finalized version/,
    );
  });
});

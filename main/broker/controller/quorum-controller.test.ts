// Tests the controller on a real metadata log in a simulated world.

import { describe, expect, it } from 'vitest';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { incrementalAlterConfigs } from './configuration-control.ts';
import { ControllerHarness } from './controller.test-kit.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import type { PartitionRegistration } from '../metadata/topics-image.ts';
import { createTopics, deleteTopics } from './topic-control.ts';
import type { CreateTopicsRequest } from '../../wire/protocol/messages/create-topics.ts';
import { alterPartition } from './isr-control.ts';
import { electLeaders } from './leadership-control.ts';
import { alterPartitionReassignments } from './reassignment-control.ts';
import { updateFeatures } from './feature-control.ts';

function topicRequest(
  name: string,
  numPartitions: number,
  replicationFactor: number,
  configs: Readonly<Record<string, string>> = {},
): CreateTopicsRequest {
  const entries = Object.entries(configs).map(([key, value]) => ({ name: key, value }));
  return {
    topics: [{ name, numPartitions, replicationFactor, assignments: [], configs: entries }],
    timeoutMs: 1000,
    validateOnly: false,
  };
}

async function startThreeBrokers(seed = 1, properties: Readonly<Record<string, string>> = {}) {
  const cluster = new ControllerHarness(seed, properties);
  await cluster.start();
  const epochs = [];
  for (const id of [1, 2, 3]) epochs.push(await cluster.startBroker(id));
  const create = (request: CreateTopicsRequest) =>
    cluster.settle(cluster.controller.perform('CreateTopics', (view) => createTopics(view, request)));
  const partition = (topic: string, index: number) => {
    const found = cluster.loader.image.topics.byName.get(topic)?.partitions.get(index);
    if (found === undefined) throw new Error(`no partition ${topic}-${index}`);
    return found;
  };
  return { cluster, epochs, create, partition };
}

describe('a new cluster', () => {
  it('starts with the feature levels of Kafka 4.3 and a cluster-level min.insync.replicas', async () => {
    const cluster = new ControllerHarness(1);
    await cluster.start();
    const { features, configs } = cluster.loader.image;
    expect(features.metadataVersion).toBe(30);
    expect(Object.fromEntries(features.finalized)).toEqual({
      'eligible.leader.replicas.version': 1,
      'group.version': 1,
      'share.version': 1,
      'streams.version': 1,
      'transaction.version': 2,
    });
    expect(configs.get('4:')?.values.get('min.insync.replicas')).toBe('2');
  });

  it("uses the offset of a broker's registration record as its broker epoch", async () => {
    const { cluster, epochs } = await startThreeBrokers();
    expect(new Set(epochs).size).toBe(3);
    for (const [index, epoch] of epochs.entries()) {
      expect(cluster.loader.image.cluster.brokers.get(index + 1)?.epoch).toBe(epoch);
    }
  });
});

describe('an idle cluster', () => {
  it('commits exactly one no-op record every 500 ms', async () => {
    const cluster = new ControllerHarness(1);
    await cluster.start();
    const before = cluster.loader.lastOffset;
    await cluster.world.runFor(10_000);
    expect(cluster.loader.lastOffset - before).toBe(20);
  });
});

describe('controller journal', () => {
  it('hides the value of a changed password config', async () => {
    const { cluster } = await startThreeBrokers(8);
    const name = 'listener.name.ssl.ssl.keystore.password';
    const set = async (value: string): Promise<void> => {
      const configs = [{ name, configOperation: 0, value }];
      const request = { resources: [{ resourceType: 4, resourceName: '1', configs }], validateOnly: false };
      const change = cluster.controller.perform('IncrementalAlterConfigs', (view) =>
        incrementalAlterConfigs(view, request),
      );
      expect((await cluster.settle(change)).responses[0]?.errorCode).toBe(ErrorCode.NONE);
    };
    await set('first-secret');
    await set('second-secret');
    const reported = cluster.events.filter(({ entry }) => entry.kind === 'config.changed' && entry.name === name);
    expect(reported.map(({ entry }) => entry)).toEqual([
      { kind: 'config.changed', resource: 'broker 1', name, value: '[hidden]' },
      { kind: 'config.changed', resource: 'broker 1', name, value: '[hidden]' },
    ]);
  });
});

describe('leader rebalance', () => {
  it('moves leaders in batches of 1,000 without waiting a full interval between batches', async () => {
    const interval = { 'leader.imbalance.check.interval.seconds': '10' };
    const { cluster, create } = await startThreeBrokers(7, interval);
    const indexes = Array.from({ length: 2500 }, (_, partitionIndex) => partitionIndex);
    const assignments = indexes.map((partitionIndex) => ({ partitionIndex, brokerIds: [1, 2, 3] }));
    const topic = { name: 'orders', numPartitions: -1, replicationFactor: -1, assignments, configs: [] };
    await create({ topics: [topic], timeoutMs: 1000, validateOnly: false });
    const partitions = indexes.map((partitionIndex) => ({ partitionIndex, replicas: [2, 1, 3] }));
    const request = { timeoutMs: 1000, allowReplicationFactorChange: true, topics: [{ name: 'orders', partitions }] };
    const reorder = cluster.controller.perform('AlterPartitionReassignments', (view) =>
      alterPartitionReassignments(view, request),
    );
    await cluster.settle(reorder);
    const countLedByBroker2 = (): number =>
      [...(cluster.loader.image.topics.byName.get('orders')?.partitions.values() ?? [])].filter(
        ({ leader }) => leader === 2,
      ).length;
    expect(countLedByBroker2()).toBe(0);
    await cluster.world.runUntil(() => countLedByBroker2() > 0, 20_000);
    expect(countLedByBroker2()).toBe(1000);
    await cluster.world.runFor(1000);
    expect(countLedByBroker2()).toBe(2500);
  });
});

describe('a broker that stops heartbeating', () => {
  it('is fenced when its session expires, and the partitions that it led get new leaders', async () => {
    const { cluster, create, partition } = await startThreeBrokers(2, { 'broker.session.timeout.ms': '5000' });
    await create(topicRequest('orders', 6, 3));
    const ledByBroker2 = [...(cluster.loader.image.topics.byName.get('orders')?.partitions ?? [])].filter(
      ([, each]) => each.leader === 2,
    );
    expect(ledByBroker2.length).toBeGreaterThan(0);
    cluster.stopHeartbeats(2);
    const startMs = cluster.world.nowMs;
    await cluster.world.runUntil(() => cluster.loader.image.cluster.brokers.get(2)?.isFenced === true, 20_000);
    expect(cluster.world.nowMs - startMs).toBeLessThanOrEqual(5001);
    for (const [index, before] of ledByBroker2) {
      const now = partition('orders', index);
      expect(now.leader).not.toBe(2);
      expect(now.leaderEpoch).toBe(before.leaderEpoch + 1);
      expect(now.inSyncReplicas).not.toContain(2);
    }
    const fencing = cluster.events.find(({ entry }) => entry.kind === 'broker.fenced');
    const elections = cluster.events.filter(({ entry }) => entry.kind === 'partition.leaderElected');
    expect(elections).toHaveLength(ledByBroker2.length);
    expect(elections.every(({ cause }) => cause === fencing?.id)).toBe(true);
  });

  it('is removed from thousands of partitions in several batches before it is fenced', async () => {
    const { cluster, create } = await startThreeBrokers(5);
    await create(topicRequest('orders', 3000, 3));
    const partitions = (): PartitionRegistration[] => [
      ...(cluster.loader.image.topics.byName.get('orders')?.partitions.values() ?? []),
    ];
    const seen: { led: number; inSync: number; isFenced: boolean }[] = [];
    cluster.loader.install({
      name: 'witness',
      onUpdate: (_delta, image) => {
        const leaderCount = partitions().filter(({ leader }) => leader === 2).length;
        const inSync = partitions().filter(({ inSyncReplicas }) => inSyncReplicas.includes(2)).length;
        seen.push({ led: leaderCount, inSync, isFenced: image.cluster.brokers.get(2)?.isFenced === true });
      },
    });
    cluster.stopHeartbeats(2);
    await cluster.world.runUntil(() => cluster.loader.image.cluster.brokers.get(2)?.isFenced === true, 20_000);
    expect(seen.filter(({ inSync }, index) => inSync !== seen[index - 1]?.inSync)).toEqual([
      { led: 1000, inSync: 3000, isFenced: false },
      { led: 0, inSync: 2000, isFenced: false },
      { led: 0, inSync: 1000, isFenced: false },
      { led: 0, inSync: 0, isFenced: true },
    ]);
  });

  it('is removed from ISRs as a follower only after the partitions that it led have new leaders', async () => {
    const { cluster, create } = await startThreeBrokers(5);
    await create(topicRequest('orders', 3600, 3));
    const countIn = (image: MetadataImage | null, isCounted: (partition: PartitionRegistration) => boolean) =>
      [...(image?.topics.byName.get('orders')?.partitions.values() ?? [])].filter(isCounted).length;
    cluster.stopHeartbeats(2);
    await cluster.world.runUntil(() => countIn(cluster.loader.image, ({ leader }) => leader === 2) === 0, 20_000);
    expect(countIn(cluster.controller.activeImage, ({ inSyncReplicas }) => inSyncReplicas.includes(2))).toBe(2400);
  });

  it('is not fenced if its heartbeats resume while the controller is still removing it from ISRs', async () => {
    const { cluster, create } = await startThreeBrokers(6);
    await create(topicRequest('orders', 3000, 3));
    const epoch = cluster.loader.image.cluster.brokers.get(2)?.epoch ?? -1;
    const inSync = (): number =>
      [...(cluster.controller.activeImage?.topics.byName.get('orders')?.partitions.values() ?? [])].filter(
        ({ inSyncReplicas }) => inSyncReplicas.includes(2),
      ).length;
    cluster.stopHeartbeats(2);
    await cluster.world.runUntil(() => inSync() < 3000, 20_000);
    await cluster.heartbeat(2, epoch);
    await cluster.world.runFor(1000);
    expect(inSync()).toBe(2000);
    expect(cluster.loader.image.cluster.brokers.get(2)?.isFenced).toBe(false);
  });

  it('can restart, rejoin the ISR and regain leadership in a preferred election', async () => {
    const { cluster, create, partition } = await startThreeBrokers(3);
    await create(topicRequest('orders', 3, 3));
    cluster.stopHeartbeats(2);
    await cluster.world.runUntil(() => cluster.loader.image.cluster.brokers.get(2)?.isFenced === true, 20_000);
    await cluster.startBroker(2);
    const index = [0, 1, 2].find((each) => partition('orders', each).replicas[0] === 2) ?? 0;
    const now = partition('orders', index);
    const epochOf = (id: number): number => cluster.loader.image.cluster.brokers.get(id)?.epoch ?? -1;
    const request = {
      brokerId: now.leader,
      brokerEpoch: epochOf(now.leader),
      topics: [
        {
          topicId: cluster.loader.image.topics.byName.get('orders')?.id ?? '',
          partitions: [
            {
              partitionIndex: index,
              leaderEpoch: now.leaderEpoch,
              newIsr: [],
              newIsrWithEpochs: [1, 2, 3].map((brokerId) => ({ brokerId, brokerEpoch: epochOf(brokerId) })),
              leaderRecoveryState: 0,
              partitionEpoch: now.partitionEpoch,
            },
          ],
        },
      ],
    };
    const response = await cluster.settle(
      cluster.controller.perform('AlterPartition', (view) => alterPartition(view, request, 3)),
    );
    expect(response.topics[0]?.partitions[0]).toMatchObject({
      errorCode: 0,
      isr: [1, 2, 3],
      partitionEpoch: now.partitionEpoch + 1,
    });
    const stale = await cluster.settle(
      cluster.controller.perform('AlterPartition', (view) => alterPartition(view, request, 3)),
    );
    expect(stale.topics[0]?.partitions[0]?.errorCode).toBe(ErrorCode.INVALID_UPDATE_VERSION);
    const elect = { electionType: 0, topicPartitions: null, timeoutMs: 1000 };
    await cluster.settle(cluster.controller.perform('ElectLeaders', (view) => electLeaders(view, elect)));
    expect(partition('orders', index).leader).toBe(2);
  });

  it('is not fenced if the controller itself was stalled', async () => {
    const { cluster } = await startThreeBrokers(4, { 'broker.session.timeout.ms': '5000' });
    // Simulate a controller stopped with SIGSTOP: its timers fire a minute late, and no heartbeats reach it.
    cluster.timerLagMs = 60_000;
    await cluster.world.runFor(5000);
    for (const id of [1, 2, 3]) cluster.stopHeartbeats(id);
    await cluster.world.runFor(58_000);
    const fenced = (): unknown[] => cluster.events.filter(({ entry }) => entry.kind === 'broker.fenced');
    expect(fenced()).toEqual([]);
    cluster.timerLagMs = 0;
    await cluster.world.runFor(70_000);
    expect(fenced()).toHaveLength(3);
  });
});

describe('controlled shutdown', () => {
  it('moves all leaderships before the broker stops, and lets the broker register again immediately', async () => {
    const { cluster, create, partition } = await startThreeBrokers(5);
    await create(topicRequest('orders', 6, 3));
    const epoch = cluster.loader.image.cluster.brokers.get(3)?.epoch ?? -1;
    cluster.stopHeartbeats(3);
    let reply = await cluster.heartbeat(3, epoch, { wantShutDown: true });
    cluster.stopHeartbeats(3);
    for (let tries = 0; !reply.shouldShutDown && tries < 20; tries++) {
      await cluster.world.runFor(500);
      reply = await cluster.heartbeat(3, epoch, { wantShutDown: true });
      cluster.stopHeartbeats(3);
    }
    expect(reply.shouldShutDown).toBe(true);
    for (let index = 0; index < 6; index++) {
      expect(partition('orders', index).leader).not.toBe(3);
      expect(partition('orders', index).inSyncReplicas).not.toContain(3);
    }
    await cluster.startBroker(3, { previousBrokerEpoch: epoch });
    expect(cluster.loader.image.cluster.brokers.get(3)?.isFenced).toBe(false);
  });
});

describe('kraft.version', () => {
  it('is raised by UpdateFeatures, is unchanged by validateOnly, and cannot be downgraded', async () => {
    const cluster = new ControllerHarness(1);
    await cluster.start();
    const update = (maxVersionLevel: number, upgradeType: number, validateOnly = false) => {
      const featureUpdates = [{ feature: 'kraft.version', maxVersionLevel, upgradeType, allowDowngrade: false }];
      const request = { timeoutMs: 1000, featureUpdates, validateOnly };
      return cluster.settle(cluster.controller.perform('UpdateFeatures', (view) => updateFeatures(view, request, 2)));
    };
    const noError = { errorCode: ErrorCode.NONE, errorMessage: null };
    expect(await update(1, 1, true)).toMatchObject(noError);
    expect(cluster.raft.kraftVersion).toBe(0);
    const before = cluster.raft.logEndOffset;
    expect(await update(1, 1)).toMatchObject(noError);
    expect(cluster.raft.kraftVersion).toBe(1);
    // The upgrade appends three records: kraft.version, the voter set and a no-op.
    expect(cluster.raft.logEndOffset).toBe(before + 3);
    expect(cluster.loader.image.features.finalized.has('kraft.version')).toBe(false);
    const refusal =
      'The update failed for all features since the following feature had an error: Invalid update version';
    expect(await update(0, 1)).toMatchObject({
      errorCode: ErrorCode.INVALID_UPDATE_VERSION,
      errorMessage:
        `${refusal} 0 for feature kraft.version. Can't downgrade the version of this feature without setting the ` +
        'upgrade type to either safe or unsafe downgrade.',
    });
    expect(await update(0, 3)).toMatchObject({
      errorMessage: `${refusal} 0 for feature kraft.version. Can't downgrade the version of this feature.`,
    });
    expect(await update(2, 1)).toMatchObject({
      errorMessage: `${refusal} 2 for feature kraft.version. Local controller 1 only supports versions 0-1`,
    });
  });
});

describe('controller requests', () => {
  it('succeed if their appended records get committed, even though the controller has lost leadership by then', async () => {
    const { cluster } = await startThreeBrokers(6);
    const request = topicRequest('in-between', 1, 1);
    const pending = cluster.controller.perform('CreateTopics', (view) => createTopics(view, request));
    cluster.controller.onLeaderChange({ leaderId: null, epoch: cluster.raft.leaderAndEpoch().epoch });
    const late = cluster.controller.perform('any', () => ({ records: [], response: 1 }));
    await expect(late).rejects.toMatchObject({ code: ErrorCode.NOT_CONTROLLER });
    expect((await cluster.settle(pending)).topics[0]?.errorCode).toBe(ErrorCode.NONE);
    expect(cluster.loader.image.topics.byName.has('in-between')).toBe(true);
  });

  it('see the uncommitted metadata changes of earlier requests', async () => {
    const { cluster } = await startThreeBrokers(7);
    const request = topicRequest('twice', 1, 1);
    const first = cluster.controller.perform('CreateTopics', (view) => createTopics(view, request));
    const second = cluster.controller.perform('CreateTopics', (view) => createTopics(view, request));
    const [one, two] = await cluster.settle(Promise.all([first, second]));
    expect(one.topics[0]?.errorCode).toBe(ErrorCode.NONE);
    expect(two.topics[0]?.errorCode).toBe(ErrorCode.TOPIC_ALREADY_EXISTS);
  });

  it("DeleteTopics also removes the topic's configs", async () => {
    const { cluster, create } = await startThreeBrokers(8);
    await create(topicRequest('brief', 1, 1, { 'retention.ms': '1000' }));
    expect(cluster.loader.image.configs.has('2:brief')).toBe(true);
    const request = { topics: [{ name: 'brief', topicId: 'AAAAAAAAAAAAAAAAAAAAAA' }], topicNames: [], timeoutMs: 1000 };
    const response = await cluster.settle(
      cluster.controller.perform('DeleteTopics', (view) => deleteTopics(view, request, 6)),
    );
    expect(response.responses[0]?.errorCode).toBe(ErrorCode.NONE);
    expect(cluster.loader.image.topics.byName.has('brief')).toBe(false);
    expect(cluster.loader.image.configs.has('2:brief')).toBe(false);
  });
});

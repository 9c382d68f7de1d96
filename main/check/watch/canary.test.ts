// Starts the canary on a scripted broker that is stricter or older than Highwater's own.

import { expect, test } from 'vitest';
import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { createApiVersionsHandler } from '../../wire/net/api-versions-handler.ts';
import { defineRoute } from '../../wire/net/route.ts';
import { RpcServer } from '../../wire/net/server.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { apiVersionsApi } from '../../wire/protocol/messages/api-versions.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { fetchApi } from '../../wire/protocol/messages/fetch.ts';
import { initProducerIdApi } from '../../wire/protocol/messages/init-producer-id.ts';
import { listOffsetsApi } from '../../wire/protocol/messages/list-offsets.ts';
import { metadataApi } from '../../wire/protocol/messages/metadata.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import { zeroUuid } from '../../wire/protocol/uuid.ts';
import { buildTestClusterShape } from '../../contract/cluster-shape.test-kit.ts';
import { createCanaryTopic, planNewTopic } from './canary-topic.ts';
import { Canary } from './canary.ts';
import { WatchClock } from './watch-clock.ts';

type ErrorCodes = { readonly initProducerId?: number; readonly fetch?: number };

/** The broker assigns no topic ids, and its creation policy requires a replication factor. */
async function startBroker(codes: ErrorCodes = {}) {
  const world = new SimulatedWorld({ seed: 1 });
  const [address, name] = [{ host: 'node-1', port: 9092 }, 'orders'];
  const created: unknown[] = [];
  const topic = { name, topicId: zeroUuid, partitions: [{ partitionIndex: 0, leaderId: 1 }] };
  const features = () => ({ supported: [], finalized: [], finalizedEpoch: -1 });
  const server: RpcServer = new RpcServer({
    ...world.runtimeFor(1),
    ...address,
    listener: 'client',
    onProblem: () => undefined,
    routes: [
      defineRoute(
        apiVersionsApi,
        {},
        createApiVersionsHandler({ advertised: () => server.router.advertised, features }),
      ),
      defineRoute(metadataApi, {}, () => ({
        brokers: [{ nodeId: 1, ...address }],
        controllerId: 1,
        topics: [topic],
      })),
      defineRoute(createTopicsApi, {}, (_, { topics, validateOnly }) => {
        const isRefused = topics.some(({ replicationFactor }) => replicationFactor < 0);
        if (!isRefused && !validateOnly) created.push(...topics);
        return { topics: [{ name, errorCode: isRefused ? ErrorCode.POLICY_VIOLATION : ErrorCode.NONE }] };
      }),
      defineRoute(initProducerIdApi, {}, () => ({ errorCode: codes.initProducerId ?? 0, producerId: 7 })),
      defineRoute(produceApi, {}, ({ apiVersion }) => {
        const errorCode = apiVersion >= 13 ? ErrorCode.UNKNOWN_TOPIC_ID : ErrorCode.NONE;
        return { responses: [{ name, partitionResponses: [{ index: 0, errorCode }] }] };
      }),
      defineRoute(listOffsetsApi, {}, () => ({ topics: [{ name, partitions: [{ partitionIndex: 0, offset: 0 }] }] })),
      defineRoute(fetchApi, {}, ({ apiVersion }) => {
        const errorCode = apiVersion >= 13 ? ErrorCode.UNKNOWN_TOPIC_ID : (codes.fetch ?? ErrorCode.NONE);
        return { responses: [{ topic: name, partitions: [{ partitionIndex: 0, errorCode }] }] };
      }),
    ],
  });
  await world.settle(server.listen());
  const runtime = world.runtimeFor(200);
  const connect = () => new ClusterClient({ runtime, bootstrap: [address], clientId: 'canary' });
  const startCanary = async () => {
    const plan = { topic: name, replicas: null, partitions: [0], intervalMs: 200, leftovers: [] };
    const time = new WatchClock(runtime.clock);
    const canary = new Canary({ runtime, time, plan, name, writingClient: connect(), readingClient: connect() });
    await world.settle(
      canary.start(() => false),
      60_000,
    );
    return canary;
  };
  return { world, clock: runtime.clock, connect, created, topic, startCanary };
}

test('the canary uses a topic that has no id, and reads it back after an upgrade has assigned one', async () => {
  const { world, topic, startCanary } = await startBroker();
  const canary = await startCanary();
  await world.settle(canary.stop());
  topic.topicId = 'JK3_VuqyQ_6fC4IthG0mmw';
  expect(await world.settle(canary.readBack())).toEqual([]);
});

test.each<[ErrorCodes, string]>([
  [{ initProducerId: ErrorCode.CLUSTER_AUTHORIZATION_FAILED }, 'InitProducerId failed: CLUSTER_AUTHORIZATION_FAILED'],
  [{ fetch: ErrorCode.TOPIC_AUTHORIZATION_FAILED }, 'reading failed: this user lacks a permission on the topic'],
])('a missing permission is named at once: %j', async (codes, reason) => {
  const { world, startCanary } = await startBroker(codes);
  await expect(startCanary()).rejects.toMatchObject({
    message: expect.stringContaining(reason) as unknown,
    advice: expect.stringContaining('IdempotentWrite') as unknown,
  });
  expect(world.nowMs).toBeLessThan(5000);
});

test('the topic is created with plain counts if a policy refuses the manual assignment', async () => {
  const { world, clock, connect, created } = await startBroker();
  const { canary } = await world.settle(planNewTopic(connect(), clock, buildTestClusterShape(), '00000000'));
  if (canary !== null) await world.settle(createCanaryTopic(connect(), canary));
  expect(created).toMatchObject([{ numPartitions: 3, replicationFactor: 3, assignments: [] }]);
});

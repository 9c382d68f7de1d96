// Tests that topic configs take effect after a broker restart. This could go wrong, because a broker opens its logs
// before it has read the configs, and applies the metadata of many partitions in several steps.

import { expect, it } from 'vitest';
import { ErrorCode } from '../../main/wire/protocol/errors.ts';
import { NodeConnections } from '../../main/wire/net/node-connections.ts';
import { createTopicsApi } from '../../main/wire/protocol/messages/create-topics.ts';
import { metadataApi } from '../../main/wire/protocol/messages/metadata.ts';
import { produceApi } from '../../main/wire/protocol/messages/produce.ts';
import { buildBatch } from '../../main/wire/records/batch-builder.ts';
import { replicaChangesPerLoopIteration } from '../../main/broker/replication/assignment-queue.ts';
import { SimulatedWorld } from '../../main/runtime/simulated/simulated-world.ts';
import { clientPortOf } from './ports.ts';
import { SimulatedBrokers } from './simulated-brokers.ts';

const clientNode = 50;
const timeoutMs = 10_000;
const name = 'small-messages';

it('applies topic configs after a restart of a broker with many partitions', async () => {
  const problems: string[] = [];
  const world = new SimulatedWorld({ seed: 18, onFailure: (failure) => brokers.onNodeFailure(failure) });
  const noop = (): void => undefined;
  const brokers: SimulatedBrokers = new SimulatedBrokers({
    world,
    brokerCount: 1,
    properties: {},
    onTelemetry: noop,
    onRegistered: noop,
    onStart: noop,
    note: noop,
    onBrokenBroker: (id, error) => problems.push(`broker ${id}: ${String(error)}`),
  });
  const { clock, network, random } = world.runtimeFor(clientNode);
  const endpointOf = (id: number): { host: string; port: number } => ({ host: `node-${id}`, port: clientPortOf(id) });
  const client = new NodeConnections({ clock, network, random, clientId: 'test', endpointOf, negotiate: true });

  const write = async (): Promise<number | undefined> => {
    const found = await world.settle(client.send(1, metadataApi, { topics: null }, { timeoutMs }), timeoutMs);
    const topicId = found.topics.find((each) => each.name === name)?.topicId ?? '';
    const value = Buffer.alloc(5000, 'x');
    const records = Buffer.from(buildBatch({}, [{ key: null, value, timestamp: 1_767_225_600_000 }]));
    const topicData = [{ topicId, name, partitionData: [{ index: 0, records }] }];
    const response = client.send(1, produceApi, { acks: -1, timeoutMs, topicData }, { timeoutMs });
    const { responses } = await world.settle(response, timeoutMs);
    return responses[0]?.partitionResponses[0]?.errorCode;
  };

  brokers.ensureStarted(1);
  await world.runFor(5000);
  const topic = { replicationFactor: 1, assignments: [] };
  const topics = [
    { ...topic, name: 'others', numPartitions: replicaChangesPerLoopIteration + 1, configs: [] },
    { ...topic, name, numPartitions: 1, configs: [{ name: 'max.message.bytes', value: '1000' }] },
  ];
  await world.settle(client.send(1, createTopicsApi, { topics, timeoutMs }, { timeoutMs }), timeoutMs);
  await world.runFor(1000);
  expect(await write()).toBe(ErrorCode.MESSAGE_TOO_LARGE);
  brokers.kill(1);
  await world.runFor(100);
  brokers.ensureStarted(1);
  await world.runFor(5000);
  expect(await write()).toBe(ErrorCode.MESSAGE_TOO_LARGE);
  expect(problems).toEqual([]);
});

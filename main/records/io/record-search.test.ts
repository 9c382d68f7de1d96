// Tests which records a read counts as affected by a failed schema lookup, against a simulated broker.

import { expect, test } from 'vitest';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { produceApi } from '../../wire/protocol/messages/produce.ts';
import { buildBatch } from '../../wire/records/batch-builder.ts';
import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { RecordEndpointHandlers } from './record-handlers.ts';

const topic = 'orders';
const framed = Buffer.from('000000000102', 'hex');
const binary = Buffer.from('fffe01', 'hex');

test('only records that needed an unavailable schema count as failed lookups', async () => {
  const cluster = new SimulatedCluster(1, 1, { 'min.insync.replicas': '1' });
  await cluster.startAll();
  const topics = [{ name: topic, numPartitions: 1, replicationFactor: 1 }];
  await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
  await cluster.waitForPartitions(1, topic, ([only]) => only?.leaderId === 1);
  const { topicId } = await cluster.metadata(1, topic);
  const records = buildBatch({}, [
    { key: null, value: framed, timestamp: 1 },
    { key: null, value: binary, timestamp: 1 },
    { key: framed, value: binary, timestamp: 1 },
  ]);
  const topicData = [{ topicId, partitionData: [{ index: 0, records }] }];
  await cluster.sendWithRetry(1, produceApi, { acks: -1, timeoutMs: 5000, topicData });
  const runtime = cluster.world.runtimeFor(200);
  const client = new ClusterClient({ runtime, bootstrap: [{ host: 'node-1', port: 19092 }], clientId: 'page' });
  const { search } = new RecordEndpointHandlers(client, runtime, () => ({
    'schemas.resolve': () => Promise.reject(new ClusterError('REGISTRY_UNREACHABLE', 'it does not respond')),
  }));

  const range = { topic, positions: [{ partition: 0, offset: 0 }], until: [{ partition: 0, offset: 3 }] };
  const countsFor = async (expression: string) => {
    const options = { isolation: 'read_committed', waitMs: 0, format: 'values', countMax: null } as const;
    const copy = await cluster.world.settle(search.readCommittedRecords({ ...range, expression, limit: 10 }));
    const lines = await cluster.world.settle(search.readLines({ ...range, ...options, expression }));
    return { copy: copy.failedLookups, lines: lines.failedLookups };
  };
  expect(await countsFor('value == "a"')).toEqual({ copy: 1, lines: 1 });
  expect(await countsFor('value != "a"')).toEqual({ copy: 1, lines: 1 });
  expect(await countsFor('offset > 0 and value == "a"')).toEqual({ copy: 0, lines: 0 });
  client.close();
});

import { expect, test } from 'vitest';
import { SimulatedCluster } from '../../broker/simulated/simulated-cluster.test-kit.ts';
import { createTopicsApi } from '../../wire/protocol/messages/create-topics.ts';
import { ClusterClient } from '../client/cluster-client.ts';
import { ReassignmentThrottle, type SavedReassignmentThrottles } from './move-throttle.ts';
import { describeConfigsApi } from '../../wire/protocol/messages/describe-configs.ts';
import { incrementalAlterConfigsApi } from '../../wire/protocol/messages/incremental-alter-configs.ts';
import { alterBrokerConfig } from '../admin/alter-broker-config.ts';
import { fetchBrokerSettings } from '../admin/broker-settings.ts';

const planFor = (topic: string, follower = '0:3') => ({
  topics: new Map([[topic, ['0:1,0:2', follower] as const]]),
  brokerIds: [1, 2, 3],
});

async function setUp() {
  const cluster = new SimulatedCluster(1);
  await cluster.startAll();
  const { world } = cluster;
  const topics = ['orders', 'payments'].map((name) => ({ name, numPartitions: 1, replicationFactor: 3 }));
  await cluster.sendWithRetry(1, createTopicsApi, { topics, timeoutMs: 5000 });
  const bootstrap = [{ host: 'node-1', port: 19092 }];
  const client = new ClusterClient({ runtime: world.runtimeFor(200), bootstrap, clientId: 'screens' });
  let saved: SavedReassignmentThrottles = { topics: {}, rates: {} };
  const throttle = new ReassignmentThrottle(client, { read: () => saved, write: (record) => void (saved = record) });
  const settle = async <T>(work: Promise<T>): Promise<T> => {
    const result = await world.settle(work);
    // Let every broker apply the config changes.
    await world.runFor(1000);
    return result;
  };
  await world.runFor(1000);
  return { client, throttle, settle, readSaved: () => saved };
}

test('setting a throttle replaces an old rate that could not be removed while its broker was unreachable', async () => {
  const { client, throttle, settle, readSaved } = await setUp();
  await settle(throttle.set(planFor('orders'), 1000));
  client.setUnresponsive(3, true);
  await settle(throttle.release('orders', new Set()));
  client.setUnresponsive(3, false);
  expect(await settle(throttle.set(planFor('orders'), 2000))).toEqual(new Map());
  await settle(throttle.release('orders', new Set()));
  expect(readSaved()).toEqual({ topics: {}, rates: {} });
});

test('rates that were left in place for another tool’s reassignment are removed with the next throttle', async () => {
  const { client, throttle, settle, readSaved } = await setUp();
  const otherTool = new ReassignmentThrottle(client, {
    read: () => ({ topics: {}, rates: {} }),
    write: () => undefined,
  });
  await settle(throttle.set(planFor('orders'), 1000));
  await settle(otherTool.set(planFor('payments'), 5000));
  await settle(throttle.release('orders', new Set(['payments'])));
  expect(readSaved()).toEqual({ topics: {}, rates: { 1: '1000', 2: '1000', 3: '1000' } });
  await settle(otherTool.release('payments', new Set()));
  expect(await settle(throttle.set(planFor('orders'), 2000))).toEqual(new Map());
  await settle(throttle.release('orders', new Set()));
  // `set` returns any existing rates from another tool. An empty result therefore shows that the old rates were
  // removed.
  expect(await settle(otherTool.set(planFor('payments'), 5000))).toEqual(new Map());
});

test('releasing a topic that was never throttled keeps the throttle that another tool set', async () => {
  const { client, throttle, settle } = await setUp();
  const otherTool = new ReassignmentThrottle(client, { read: () => ({ topics: {} }), write: () => undefined });
  await settle(throttle.set(planFor('orders'), 1000));
  await settle(otherTool.release('orders', new Set()));
  expect([...(await settle(otherTool.set(planFor('payments'), 5000))).values()]).toEqual([1000, 1000, 1000]);
});

test('a throttle that is set while another is being released keeps its rates and is saved', async () => {
  const { throttle, settle, readSaved } = await setUp();
  await settle(throttle.set(planFor('orders'), 1000));
  await settle(Promise.all([throttle.release('orders', new Set()), throttle.set(planFor('payments'), 1000)]));
  expect(readSaved()).toEqual({
    topics: { payments: [null, null] },
    lists: { payments: ['0:1,0:2', '0:3'] },
    rates: { 1: '1000', 2: '1000', 3: '1000' },
  });
});

const names = ['leader.replication.throttled.replicas', 'follower.replication.throttled.replicas'];
async function fetchLists(client: ClusterClient) {
  const resources = [{ resourceType: 2, resourceName: 'orders', configurationKeys: names }];
  const { results } = await client.sendToAny(describeConfigsApi, { resources, includeSynonyms: false });
  return names.map((name) => results[0]?.configs.find((config) => config.name === name)?.value);
}

test('the user’s lists return after overlapping moves, and a wildcard from 0.6.0 is removed', async () => {
  const { client, throttle, settle } = await setUp();
  const openWith = (topics: SavedReassignmentThrottles['topics']) =>
    new ReassignmentThrottle(client, { read: () => ({ topics, rates: {} }), write: () => undefined });
  await settle(openWith({}).set({ topics: new Map([['orders', ['*', '*']]]), brokerIds: [] }, 1));
  await settle(throttle.set(planFor('orders'), 1000));
  await settle(throttle.set(planFor('orders', ''), 1000));
  expect(await settle(fetchLists(client))).toEqual(['0:1,0:2', '']);
  await settle(throttle.release('orders', new Set()));
  expect(await settle(fetchLists(client))).toEqual(['*', '*']);
  await settle(openWith({ orders: ['0:1', null] }).release('orders', new Set()));
  expect(await settle(fetchLists(client))).toEqual(['0:1', '']);
});

test.each([
  ['9000', ['1000', '1000']],
  ['500', ['1000', '500']],
])(
  'a move is limited in both directions despite a follower rate of %s, which returns afterwards',
  async (value, during) => {
    const { client, throttle, settle } = await setUp();
    const keys = ['leader.replication.throttled.rate', 'follower.replication.throttled.rate'] as const;
    const broker = { resourceType: 4, resourceName: '1' };
    const fetchRates = async () => {
      const { results } = await settle(
        client.send(1, describeConfigsApi, { resources: [{ ...broker, configurationKeys: [...keys] }] }),
      );
      return keys.map(
        (key) => results[0]?.configs.find(({ name, configSource }) => name === key && configSource === 2)?.value,
      );
    };
    await settle(client.refresh(['orders']));
    await settle(
      client.send(1, incrementalAlterConfigsApi, {
        resources: [{ ...broker, configs: [{ name: keys[1], configOperation: 0, value }] }],
      }),
    );
    await settle(throttle.set(planFor('orders'), 2000));
    await settle(throttle.set(planFor('orders'), 1000));
    expect(await fetchRates()).toEqual(during);
    await settle(throttle.release('orders', new Set()));
    expect(await fetchRates()).toEqual([undefined, value]);
  },
);

test('a lower cluster-wide rate is not overridden', async () => {
  const { client, throttle, settle } = await setUp();
  const name = 'leader.replication.throttled.rate';
  await settle(alterBrokerConfig(client, null, { name, value: '1000' }));
  expect([...(await settle(throttle.set(planFor('orders'), 5000))).values()]).toEqual([1000, 1000, 1000]);
  const settings = await settle(fetchBrokerSettings(client, 1, [name, 'follower.replication.throttled.rate']));
  const own = settings.filter(({ source }) => source === 'broker');
  expect(own).toMatchObject([{ name: 'follower.replication.throttled.rate', value: '5000' }]);
});

import { expect, test } from 'vitest';
import { SimulatedCluster } from '../../../broker/simulated/simulated-cluster.test-kit.ts';
import { describeConfigsApi } from '../../../wire/protocol/messages/describe-configs.ts';
import { alterBrokerConfig } from '../../admin/alter-broker-config.ts';
import { configResourceType } from '../../admin/config-views.ts';
import { ClusterClient } from '../../client/cluster-client.ts';
import { BrokerCordonManager, type SavedCordonSettings } from './leaving-cordon.ts';

const name = 'cordoned.log.dirs';
const id = 2;

/**
 * Starts a simulated cluster. Each call of the returned `begin` imitates an app restart: it creates a new
 * `BrokerCordonManager` with the same saved state.
 */
async function startCluster() {
  const cluster = new SimulatedCluster(1, 3, { 'log.dirs': '/data,/data-b' });
  await cluster.startAll();
  const runtime = cluster.world.runtimeFor(200);
  const bootstrap = [1, 2, 3].map((each) => ({ host: `node-${each}`, port: 19091 + each }));
  const client = new ClusterClient({ runtime, bootstrap, clientId: 'test' });
  let savedCordons: SavedCordonSettings = {};
  const memory = { read: () => savedCordons, write: (record: SavedCordonSettings) => void (savedCordons = record) };
  const settle = <Found>(work: Promise<Found>): Promise<Found> => cluster.world.settle(work);
  return {
    begin: () => new BrokerCordonManager(client, runtime.clock, memory),
    settle,
    give: async (value: string | null) => {
      await settle(alterBrokerConfig(client, id, { name, value }));
      await cluster.world.runFor(1000);
    },
    given: async (): Promise<string | null | undefined> => {
      await cluster.world.runFor(1000);
      const resources = [
        { resourceType: configResourceType.broker, resourceName: String(id), configurationKeys: [name] },
      ];
      const { results } = await settle(client.send(id, describeConfigsApi, { resources }));
      return results[0]?.configs[0]?.value;
    },
  };
}

test('lifting a cordon restores the user’s cordoned.log.dirs value, even after an app crash', async () => {
  const { begin, settle, give, given } = await startCluster();
  await give('/data-b');
  await settle(begin().cordon(id));
  expect(await given()).toBe('*');
  const next = begin();
  expect(next.brokerIds).toEqual([id]);
  // Cordon the broker again without lifting the first cordon. This must not overwrite the saved copy of the user's
  // `cordoned.log.dirs`.
  await settle(next.cordon(id));
  await settle(next.uncordon(id));
  expect([await given(), next.brokerIds]).toEqual(['/data-b', []]);
  await give(null);
  await settle(next.cordon(id));
  await settle(next.uncordon(id));
  expect(await given()).toBe('');
});

test('lifting a cordon does not overwrite a cordoned.log.dirs value that the user set in the meantime', async () => {
  const { begin, settle, give, given } = await startCluster();
  const cordon = begin();
  await settle(cordon.cordon(id));
  await give('/data');
  await settle(cordon.uncordon(id));
  expect([await given(), cordon.brokerIds]).toEqual(['/data', []]);
  await settle(cordon.clearInherited(id));
  expect(await given()).toBe('');
});

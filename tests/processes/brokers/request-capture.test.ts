// Tests that the supervisor gets request reports from a broker that starts while requests are being watched.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { prepareCluster } from '../../../main/cluster/supervisor/launch.ts';
import { plaintextBootstrapServers } from '../../../main/cluster/supervisor/topology.ts';
import { nodeProcesses } from '../../../main/runtime/node/node-processes.ts';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { ApiKey } from '../../../main/wire/protocol/api-keys.ts';
import { listGroupsApi } from '../../../main/wire/protocol/messages/list-groups.ts';
import { brokerScript, createTemporaryDirectory, eventually } from '../../support/cluster.ts';
import { RawClient } from '../../support/raw-client.ts';

test('a restarted broker reports its first request without another call to watchRequests', async ({
  onTestFinished,
}) => {
  const { path, remove } = createTemporaryDirectory();
  const { supervisor, directory } = await prepareCluster(nodeRuntime(), nodeProcesses(), {
    dataDir: path,
    brokers: 1,
    port: 0,
    brokerScript,
    socketDirectory: join(path, 'sockets'),
  });
  onTestFinished(async () => {
    await supervisor.stopAll();
    directory.release();
    remove();
  });
  const apiKeys: number[] = [];
  supervisor.requestListener = {
    report: (_, { requests }) => void apiKeys.push(...requests.map(({ apiKey }) => apiKey)),
    onBrokerExit: () => undefined,
  };
  await supervisor.startAll();
  supervisor.watchRequests(600_000, false);
  await supervisor.stop(1);
  await supervisor.start(1);

  const client = await RawClient.connect(plaintextBootstrapServers(supervisor.topology));
  await client.request(listGroupsApi, 0, {});
  client.close();
  await eventually('the request is reported', () => apiKeys.length > 0);
  expect(apiKeys).toContain(ApiKey.ListGroups);
});

import { createServer, type AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import { commands } from './command-table.ts';
import { connectToCluster } from './open-cluster.ts';
import { parseArguments } from './parse-options.ts';
import { selectTarget } from './target/select-target.ts';

test('suggests `highwater doctor` when the cluster is unreachable', async () => {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  await new Promise((resolve) => server.close(resolve));
  const parsed = parseArguments(['--bootstrap', address], commands.mcp);
  await expect(connectToCluster(selectTarget(parsed), { readOnly: false })).rejects.toMatchObject({
    advice: `find out why with: highwater doctor --bootstrap ${address}`,
  });
});

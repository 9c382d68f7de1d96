import { createServer, type AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import { commands } from './command-table.ts';
import { openCluster } from './open-cluster.ts';
import { parseArguments } from './parse-options.ts';

test('rejects login options without --bootstrap instead of using the local cluster', async () => {
  const parsed = parseArguments(['--user', 'ann'], commands.mcp);
  await expect(openCluster(parsed, { readOnly: false })).rejects.toThrow('--user needs --bootstrap HOST:PORT');
});

test('suggests `highwater doctor` when the cluster is unreachable', async () => {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  await new Promise((resolve) => server.close(resolve));
  const parsed = parseArguments(['--bootstrap', address], commands.mcp);
  await expect(openCluster(parsed, { readOnly: false })).rejects.toMatchObject({
    advice: `find out why with: highwater doctor --bootstrap ${address}`,
  });
});

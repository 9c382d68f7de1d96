import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { Relay } from './relay.ts';

/** This address is reserved for documentation. It is only bound, and never contacted. */
const absentAddress = '203.0.113.77';

test.skipIf(process.platform !== 'linux').each([
  ['0.0.0.0', 'refused'],
  ['127.0.0.1', 'waiting'],
])('beside a listener on %s, a relay for an address that does not exist yet is %s', async (host, expected) => {
  const other = createServer().listen(0, host);
  await once(other, 'listening');
  const { port } = other.address() as AddressInfo;
  const relay = new Relay({ host: absentAddress, port, listRules: () => [], choosePorts: () => Promise.resolve([]) });
  onTestFinished(() => void (relay.close(), other.close()));
  expect(
    await relay.open().then(
      () => relay.state,
      () => 'refused',
    ),
  ).toBe(expected);
});

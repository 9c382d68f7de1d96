import { expect, test } from 'vitest';
import type { McpClusterConnection } from './assistant-server.ts';
import { ReconnectingClusterConnection } from './reconnecting-cluster-connection.ts';

/** Fakes a bootstrap address. Setting `at.clusterId` replaces the cluster behind it, and null makes it unreachable. */
function fakeAddress() {
  const at = { clusterId: 'first' as string | null };
  const events: string[] = [];
  const open = (): Promise<McpClusterConnection> => {
    const { clusterId } = at;
    if (clusterId === null) return Promise.reject(new Error('nobody answers'));
    events.push(`open ${clusterId}`);
    return Promise.resolve({
      bootstrap: clusterId,
      refresh: () => Promise.resolve(at.clusterId === clusterId),
      stop: () => Promise.resolve(void events.push(`stop ${clusterId}`)),
    } as unknown as McpClusterConnection);
  };
  return { at, events, kept: new ReconnectingClusterConnection(open) };
}

test('reconnects when a different cluster takes over the same address', async () => {
  const { at, events, kept } = fakeAddress();
  expect((await kept.get()).bootstrap).toBe('first');
  expect((await kept.get()).bootstrap).toBe('first');
  at.clusterId = null;
  await expect(kept.get()).rejects.toThrow('nobody answers');
  at.clusterId = 'second';
  const both = await Promise.all([kept.get(), kept.get()]);
  expect(both.map(({ bootstrap }) => bootstrap)).toEqual(['second', 'second']);
  await kept.stop();
  expect(events).toEqual(['open first', 'stop first', 'open second', 'stop second']);
});

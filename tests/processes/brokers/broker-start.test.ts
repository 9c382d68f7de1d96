// Tests `highwater broker start` after all brokers were killed.

import { expect, onTestFinished, test } from 'vitest';
import { runHighwaterCli, TestCluster } from '../../support/cluster.ts';

test('broker start reports a missing quorum, leaves the broker running, and accepts several ids', async () => {
  const cluster = await TestCluster.up('--ephemeral');
  onTestFinished(async () => void (await cluster.down()));
  const start = (...ids: string[]) => runHighwaterCli('broker', 'start', ...ids, '--data', cluster.ready.dataDir);
  for (const id of [1, 2, 3]) await cluster.broker('kill', id);

  const first = await start('1');
  expect(first).toMatchObject({ code: 0, stdout: 'broker 1 is running and waits for a quorum\n' });
  expect(first.stderr).toContain('a quorum needs 2 of the 3 voters; start or resume 2 and 3');
  const again = await start('1');
  expect(again).toMatchObject({ stdout: '', stderr: expect.stringContaining('already running') });
  expect(again.code).not.toBe(0);

  expect(await start('2', '3')).toEqual({ code: 0, stdout: 'broker 2 started\nbroker 3 started\n', stderr: '' });
  await cluster.until('all brokers are active', ({ brokers }) =>
    brokers.every(({ registration }) => registration === 'active'),
  );
}, 120_000);

// Tests adding a broker to a cluster of real broker processes.

import { expect, onTestFinished, test } from 'vitest';
import { Engine } from '../../../main/host/local-cluster/engine.ts';
import { brokerScript, createTemporaryDirectory } from '../../support/cluster.ts';

test('a new broker starts serving while another broker is stopped', async () => {
  const directory = createTemporaryDirectory();
  const engine = await Engine.prepare({ dataDir: directory.path, port: 0, brokers: 3, brokerScript });
  onTestFinished(async () => {
    await engine.stop();
    directory.remove();
  });
  await engine.start();
  await engine.supervisor.stop(3);
  const { serving } = await engine.supervisor.addBroker(null);
  await serving;
  const running = engine.supervisor.brokers().filter(({ state }) => state === 'running');
  expect(running.map(({ id }) => id)).toEqual([1, 2, 4]);
});

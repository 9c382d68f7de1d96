// Tests that `highwater app` does not start a cluster or a demo workload that the user stopped in an earlier launch.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { cliPath, createTemporaryDirectory, eventually } from '../../support/cluster.ts';
import { WebSocketApiClient } from '../../support/contract-client.ts';

async function launch(home: string, expectedOutput: string) {
  const dataDir = join(home, 'default');
  // Later launches keep the stored ports. A launch that leaves the cluster stopped would release newly picked ports at
  // once, and another test that picks ports in the same second would get the same ones.
  const ports = existsSync(dataDir) ? [] : ['--cluster-port', '0'];
  const args = ['app', '--no-open', ...ports, '--brokers', '1', '--data', dataDir];
  const app = spawn(process.execPath, [cliPath, ...args], { env: { ...process.env, HIGHWATER_HOME: home } });
  const closed = once(app, 'close');
  const quit = async () => {
    app.kill();
    await closed;
  };
  onTestFinished(quit);
  let output = '';
  app.stdout.on('data', (chunk) => (output += String(chunk)));
  await eventually(`the app prints "${expectedOutput}"`, () => output.includes(expectedOutput));
  const { request } = await WebSocketApiClient.connect(/http:[^\s#]+/.exec(output)?.[0] ?? '');
  return {
    request,
    quit,
    workload: async () => (await request('cluster.snapshot', {})).view.workload,
    state: async () => (await request('workspaces.list', {})).workspaces[0]?.state,
  };
}

test('a stopped demo and a stopped cluster stay stopped after a relaunch, until they are started again', async () => {
  const home = createTemporaryDirectory();
  onTestFinished(home.remove);
  let app = await launch(home.path, 'Highwater is ready');
  await eventually('the demo writes', async () => (await app.workload()).acknowledged > 0);
  await app.request('workload.stop', {});
  await app.quit();

  app = await launch(home.path, 'The demo workload stays stopped');
  expect(await app.workload()).toMatchObject({ running: false, sent: 0 });
  await app.request('workspaces.stop', { id: 'default' });
  await app.quit();

  app = await launch(home.path, 'The cluster stays stopped');
  expect(await app.state()).toBe('stopped');
  await app.request('workspaces.start', { id: 'default' });
  await eventually('the cluster runs', async () => (await app.state()) === 'running');
  await app.request('workload.start', { messagesPerSecond: 50 });
  await app.quit();

  app = await launch(home.path, 'Highwater is ready');
  await eventually('the demo writes', async () => (await app.workload()).acknowledged > 0);
}, 120_000);

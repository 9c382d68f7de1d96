// Tests that the app opens although its first cluster cannot start, and that the cluster's row offers a way out.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { cliPath, createTemporaryDirectory, longTimeouts, runHighwaterCli, TestCluster } from '../support/cluster.ts';
import { WorkspacesPage } from './pages/workspaces-page.ts';

test('the row of the first cluster shows that it is in use, without its port, interrupted or damaged', async ({
  page,
}) => {
  const home = createTemporaryDirectory();
  const data = join(home.path, 'shop');
  const terminal = await TestCluster.up('--data', data, '--brokers', '1', '--topic', 'orders:1', ...longTimeouts);
  const env = { ...process.env, HIGHWATER_HOME: home.path };
  const app = spawn(process.execPath, [cliPath, 'app', '--no-open', '--with-stdin', '--data', data], { env });
  const closed = once(app, 'close');
  const otherProgram = createServer((socket) => socket.destroy());
  try {
    const [output] = await once(app.stdout, 'data');
    const clusters = new WorkspacesPage(page);
    await clusters.open(/http:[^\s#]+/.exec(String(output))?.[0] ?? '');
    const [row, details] = [clusters.row('shop'), clusters.details('shop')];
    await expect(row).toContainText('In use');
    await details.getByRole('button', { name: 'Open as a connection' }).click();
    const connection = `shop at ${terminal.ready.bootstrap}`;
    await clusters.returnFrom(connection);
    await expect(clusters.details(connection)).toContainText(terminal.ready.clusterId);
    await clusters.choose(connection, 'Disconnect');

    await terminal.down();
    await expect(row).toContainText('Stopped');
    expect((await runHighwaterCli('checkpoint', 'save', 'old', '--data', data)).code).toBe(0);
    await expect(row).toContainText('Stopped');
    await clusters.choose('shop', 'Checkpoints…');
    await clusters.dialog().getByRole('button', { name: 'Delete old' }).click();
    await clusters.dialog().getByRole('button', { name: 'Delete permanently' }).click();
    await expect(clusters.dialog().getByRole('listitem')).toHaveCount(0);
    expect(existsSync(join(data, 'highwater/checkpoints/1.hwcheckpoint'))).toBe(false);
    await page.keyboard.press('Escape');

    writeFileSync(join(data, 'highwater/operation.reset.0'), '');
    await expect(row).toContainText('Interrupted');

    await once(otherProgram.listen(terminal.ready.brokers[0]?.port, '127.0.0.1'), 'listening');
    await clusters.choose('shop', 'Start');
    await expect(row).toContainText('Port taken');
    await expect(details.getByRole('button', { name: 'Change the port…' })).toBeEnabled();
    expect(existsSync(join(data, 'node-1'))).toBe(false);

    writeFileSync(join(data, 'highwater/cluster.json'), '');
    await expect(row).toContainText('Damaged');
    await expect(details).toContainText('cluster.json is not JSON');
    await details.getByRole('button', { name: 'Delete the whole cluster…' }).click();
    await clusters.dialog().getByRole('button', { name: 'Delete cluster' }).click();
    await expect(row).toHaveCount(0);
    expect(existsSync(data)).toBe(false);
  } finally {
    otherProgram.close();
    app.stdin.end();
    await Promise.all([closed, terminal.down()]);
    home.remove();
  }
});

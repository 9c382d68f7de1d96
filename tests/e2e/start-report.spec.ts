// Tests what the app shows when it starts a cluster whose project file has changed.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { launchApp } from '../campaigns/settings/running-app.ts';
import { cliPath, createTemporaryDirectory } from '../support/cluster.ts';
import { WorkspacesPage } from './pages/workspaces-page.ts';

test('asks before a start shortens a retention, and then shows the report', async ({ page }) => {
  const home = createTemporaryDirectory();
  const file = join(home.path, 'highwater.yaml');
  const write = (orders: string) =>
    writeFileSync(file, `users: { bob: secret }\ntopics: { orders: { generate: { count: 5 }, ${orders} } }`);
  write('partitions: 2');
  const app = await launchApp(cliPath, home.path, [
    '--file',
    file,
    '--data',
    join(home.path, 'shop'),
    '--brokers',
    '1',
    '--cluster-port',
    '0',
  ]);
  try {
    await app.request('workspaces.stop', { id: 'shop' });
    write('partitions: 1, configs: { retention.ms: 3600000 }');
    const clusters = new WorkspacesPage(page);
    await clusters.open(app.uiUrl);
    for (const answer of ['Keep it stopped', 'Apply and start']) {
      await clusters.choose('shop', 'Start');
      await expect(clusters.dialog()).toContainText(
        /retention.ms of orders changes from 604800000 \(7 d.* to 3600000 \(1 h/,
      );
      await page.getByRole('button', { name: answer }).click();
      await expect(clusters.dialog()).toBeHidden();
    }
    await page.getByRole('button', { name: 'Show report' }).click();
    await expect(clusters.details('shop')).toContainText('set retention.ms=3600000 on orders');
    await expect(clusters.details('shop')).toContainText('orders keeps its 2 partitions, not 1');

    await page.goto(`${app.uiUrl}#/access?tab=users`);
    await page.getByRole('button', { name: 'Delete user bob' }).click();
    await expect(clusters.dialog()).toContainText('The project file lists bob');
  } finally {
    await app.quit();
    home.remove();
  }
});

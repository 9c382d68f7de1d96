// Searches for the failures that harm a topic, plays a case, and searches again with the fix.

import { expect, test as base, type Page } from '@playwright/test';
import { startMockService } from '../../main/check/mock-service.test-kit.ts';
import { nodeRuntime } from '../../main/runtime/node/node-runtime.ts';
import { expectAccessible } from '../support/accessible.ts';
import { TestCluster } from '../support/cluster.ts';
import { WebSocketApiClient } from '../support/contract-client.ts';

const test = base.extend<{ app: TestCluster }>({
  app: async ({}, use) => {
    const app = await TestCluster.app('--no-demo');
    await use(app);
    await app.down();
  },
});
const timeout = 300_000;
test.setTimeout(600_000);

const lostRow = (page: Page) => page.getByRole('row', { name: /^Records lost/ });

test('a search of an external topic can be canceled, and its case runs on real brokers', async ({ app, page }) => {
  const brokers = [1, 2, 3].map((id) => ({ id }));
  const topics = [{ name: 'orders', partitions: [{ leader: 1, replicas: [1, 2, 3] }] }];
  const mock = await startMockService({ brokers, voters: [101], topics }, () => ({
    ...nodeRuntime(),
    host: '127.0.0.1',
    port: 0,
  }));
  try {
    const client = await WebSocketApiClient.connect(app.uiUrl);
    const login = { protocol: 'PLAINTEXT', mechanism: 'PLAIN', user: '', authority: null, certificate: null } as const;
    const bootstrap = `127.0.0.1:${mock.bootstrap[0]?.port}`;
    const { id } = await client.request('workspaces.create', {
      name: 'Remote',
      settings: { kind: 'external', bootstrap, ...login, environment: 'production', readOnly: true },
    });
    await client.request('workspaces.start', { id });
    client.close();
    await page.goto(`${app.uiUrl}#/@${id}/topics/orders?tab=partitions`);
    await page.getByRole('button', { name: 'Find what breaks it' }).click();
    await page.getByLabel('Producer preset').selectOption('leader-only');
    const found = lostRow(page).getByRole('button', {
      name: /^If broker 1 is cut off from the other nodes, “writer” loses/,
    });
    await expect(found).toBeVisible({ timeout });
    await page.getByRole('button', { name: 'Cancel' }).click();
    await expect(lostRow(page)).toContainText('not tried');
    await expectAccessible(page, 'search');
    const count = /loses (\d+)/.exec(await found.innerText())?.[1];
    await found.click();
    await expect(page.getByTestId('verdict')).toContainText(`lost ${count} acknowledged`);
    await page.getByRole('link', { name: 'What breaks it' }).click();
    await expect(page.getByRole('button', { name: 'Continue' })).toBeVisible();
    await found.click();
    await page.getByRole('button', { name: 'Run on real brokers' }).click();
    await expect(page.getByTestId('verdict')).toContainText('The run on real brokers', { timeout });
  } finally {
    await mock.close();
  }
});

test('a search of a drill offers the fix, and shows what it gains', async ({ app, page }) => {
  const source = `name: single
title: One broker
cluster: { brokers: 1 }
topics: { orders: {} }
producers: { app: { topic: orders, preset: no-idempotence } }
steps: [wait: 1s]`;
  await page.goto(`${app.uiUrl}#/drills?source=${encodeURIComponent(source)}`);
  await page.getByRole('button', { name: 'Find what breaks it' }).click();
  const duplicates = page.getByRole('row', { name: /^Records duplicated/ });
  await expect(duplicates).toContainText(/“app” writes \d+ duplicate/, { timeout });
  const fix = page.getByRole('group', { name: 'Fix' });
  await expect(fix).toContainText('Set enable.idempotence=true for “app”.');
  await fix.getByRole('button', { name: 'Search with the fix' }).click();
  await expect(fix).toContainText(/Gains. .*the schedules no longer duplicate records/, { timeout });
  await expect(duplicates).toContainText('Before the fix');
  await expect(lostRow(page)).toContainText('If broker 1 loses power');
});

// Tests the ways to remove what a cluster has collected: abandoned groups and the demo's records.

import { expect, test } from '@playwright/test';
import { expectAccessible } from '../support/accessible.ts';
import { TestCluster } from '../support/cluster.ts';
import { createKafkaJsClient } from '../support/kafkajs.ts';
import { ShareMember } from '../support/share-member.ts';

let cluster: TestCluster;

test.beforeAll(async () => {
  cluster = await TestCluster.up('--ui', '--ephemeral', '--brokers', '1', '--topic', 'orders:2');
});
test.afterAll(() => cluster.end('SIGTERM'));

test('one preview deletes the selected groups, and keeps the one that has a consumer', async ({ page }) => {
  const admin = createKafkaJsClient(cluster.ready.bootstrap).admin();
  const partitions = [{ partition: 0, offset: '0' }];
  await Promise.all(
    ['billing', 'test-1', 'test-2'].map((groupId) => admin.setOffsets({ groupId, topic: 'orders', partitions })),
  );
  const member = await ShareMember.join(cluster.ready.bootstrap, 'test-live', 'orders');
  await page.goto(`${cluster.ready.uiUrl}#/groups?q=test-`);
  await page.getByRole('checkbox', { name: 'Select test-live' }).check();
  await expect(page.getByRole('gridcell', { name: 'Empty' })).toHaveCount(2);
  await page.getByRole('button', { name: 'Select all shown' }).click();
  await page.getByRole('button', { name: 'Delete…' }).click();
  const dialog = page.getByRole('dialog', { name: 'Delete 2 groups?' });
  await expect(dialog).toContainText('1 group with a running consumer will be kept: test-live.');
  await member.leave();
  await expectAccessible(page);
  await dialog.getByRole('button', { name: 'Delete groups' }).click();
  await expect(page.getByText('2 groups were deleted.')).toBeVisible();
  await expect(dialog).toBeHidden();
  expect((await admin.listGroups()).groups.map(({ groupId }) => groupId).sort()).toEqual(['billing', 'test-live']);
  await admin.disconnect();
});

test('a demo at its disk budget links to the dialog that deletes its topic’s records', async ({ page }) => {
  // Writing a gigabyte would take too long, so the pause is added to the engine's messages.
  const pause = { reason: 'disk-budget', sinceWallMs: 0, untilWallMs: null };
  const addPause = (key: string, value: object): object =>
    key === 'workload' ? { ...value, topic: 'orders', pause } : value;
  await page.routeWebSocket(/\/api/, (socket) =>
    socket.connectToServer().onMessage((message) => socket.send(JSON.stringify(JSON.parse(String(message), addPause)))),
  );
  await page.goto(`${cluster.ready.uiUrl}#/cluster`);
  await page.getByRole('link', { name: 'Delete records…' }).click();
  await expect(page.getByRole('dialog', { name: /Delete records.*orders/ })).toBeVisible();
  await expect(page).not.toHaveURL(/delete=/);
});

test('the list of clusters shows the disk use', async ({ page }) => {
  await page.goto(`${cluster.ready.uiUrl}#/workspaces`);
  await expect(page.getByRole('columnheader', { name: 'Disk' })).toBeVisible();
  await expect(page.getByRole('group', { name: 'Details' })).toContainText(/Disk\s*[\d.]+\s[kKM]B/);
});

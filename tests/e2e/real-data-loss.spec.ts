// Tests, on a real cluster, that the app asks before it destroys records, and that it plans and explains replica moves.

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test, type Page } from '@playwright/test';
import { authorizerConfig, cliPath, TestCluster } from '../support/cluster.ts';
import { createKafkaJsClient } from '../support/kafkajs.ts';

test.describe.configure({ mode: 'serial' });
let cluster: TestCluster;

async function highwater(line: string): Promise<string> {
  const args = [cliPath, ...line.split(' '), '--data', cluster.ready.dataDir];
  return (await promisify(execFile)(process.execPath, args)).stdout;
}

const open = (page: Page, route: string) => page.goto(`${cluster.ready.uiUrl}${route}`);

async function runCommand(page: Page, label: string): Promise<void> {
  await expect(page.getByRole('contentinfo')).toBeVisible();
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('dialog').getByRole('combobox').fill(label);
  await page.getByRole('option', { name: label }).first().click();
}

test.beforeAll(async () => {
  // Brokers 1 and 3 are in rack a, and 2 and 4 in rack b.
  cluster = await TestCluster.up(
    ...'--ephemeral --ui --brokers 4 --controllers 1 --racks a,b'.split(' '),
    '--config',
    authorizerConfig,
  );
  const kafka = createKafkaJsClient(cluster.ready.bootstrap);
  const [admin, producer] = [kafka.admin(), kafka.producer()];
  const assignments = {
    orders: [
      [1, 4, 3],
      [2, 4, 3],
    ],
    clicks: [[3]],
  };
  await admin.createTopics({
    topics: Object.entries(assignments).map(([topic, all]) => ({
      topic,
      replicaAssignment: all.map((replicas, partition) => ({ partition, replicas })),
    })),
  });
  await producer.connect();
  for (const topic of ['orders', 'clicks'])
    await producer.send({ topic, acks: 1, messages: [{ partition: 0, value: 'first' }] });
  await Promise.all([admin.disconnect(), producer.disconnect()]);
});

test.afterAll(() => cluster.down());

test('a topic or broker setting that can delete records is saved only after a confirmation', async ({ page }) => {
  await open(page, '#/topics/orders?tab=configs&config=retention.ms');
  const value = page.getByRole('textbox', { name: 'Value' });
  const question = page.getByRole('dialog', { name: 'This change can delete records' });
  await value.fill('7');
  await expect(page.getByRole('button', { name: 'Save' })).toBeEnabled();
  await value.press('Enter');
  await expect(question).toContainText(/retention.ms of orders changes from 7 d.* to 7 ms/);
  // Cancel has the focus, so a second Enter does not confirm.
  await expect(question.getByRole('button', { name: 'Cancel' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(question).toHaveCount(0);
  expect(await highwater('topic describe orders')).not.toContain('retention.ms');
  await value.fill('999999999999');
  await page.getByRole('button', { name: 'Save' }).click();
  await expect.poll(() => highwater('topic describe orders')).toContain('999999999999');
  await page.getByRole('button', { name: /^Reset to/ }).click();
  await question.getByRole('button', { name: 'Change anyway' }).click();
  await expect.poll(() => highwater('topic describe orders')).not.toContain('retention.ms');

  await open(page, '#/brokers/1?tab=configs&q=log.retention.bytes');
  await page.getByRole('button', { name: 'Change log.retention.bytes' }).click();
  await value.fill('5000000000');
  await page.getByRole('button', { name: 'Set', exact: true }).click();
  await expect(question).toContainText('log.retention.bytes of broker 1 changes from -1 to 5000000000');
  await question.getByRole('button', { name: 'Change anyway' }).click();
  await expect(page.getByRole('row', { name: /^log.retention.bytes 5000000000/ })).toBeVisible();
});

test('a broker setting that changes under its dialog needs a new confirmation', async ({ page, context }) => {
  const other = await context.newPage();
  const set = (on: Page) => on.getByRole('button', { name: 'Set', exact: true }).click();
  for (const [on, value] of [
    [page, '700000000'],
    [other, '900000000'],
  ] as const) {
    await open(on, '#/brokers/2?tab=configs&q=log.cleaner.delete.retention.ms');
    await on.getByRole('button', { name: 'Change log.cleaner.delete.retention.ms' }).click();
    await on.getByRole('textbox', { name: 'Value' }).fill(value);
  }
  await set(other);
  await expect(other.getByRole('row', { name: /900000000/ })).toBeVisible();
  await other.close();
  await set(page);
  await expect(page.getByRole('dialog')).toContainText('of broker 2 is now 900000000');
  await set(page);
  await expect(page.getByRole('dialog', { name: 'This change can delete records' })).toContainText(
    'from 900000000 to 700000000',
  );
});

test('a resource’s first ACL and the removal of its last need a confirmation', async ({ page }) => {
  await open(page, '#/access?tab=acls');
  await page
    .getByRole('button', { name: /^Allow/ })
    .first()
    .click();
  const form = page.getByRole('dialog', { name: 'Allow or deny' });
  await form.getByLabel('Purpose').selectOption('single');
  await form.getByLabel('Name', { exact: true }).fill('orders');
  await form.getByLabel('User', { exact: true }).fill('ann');
  await form.getByRole('button', { name: 'Allow', exact: true }).click();
  await expect(page.getByText('This is the first ACL for topic orders.')).toBeVisible();
  expect(await highwater('acl list')).not.toContain('User:ann');
  await page.getByRole('button', { name: 'Add anyway' }).click();
  const row = page.getByRole('row', { name: /User:ann/ });
  await row.getByRole('button', { name: /^Delete/ }).click();
  await expect(page.getByText('This removes the last ACL for topic orders.')).toBeVisible();
  await page.getByRole('button', { name: 'Delete anyway' }).click();
  await expect(row).toHaveCount(0);
});

test('Delete records names the cleanup policy that prevents it', async ({ page }) => {
  await highwater('topic create balances --config cleanup.policy=compact');
  await open(page, '#/topics/balances');
  await page.getByRole('button', { name: 'Actions for topic balances' }).click();
  await page.getByRole('menuitem', { name: 'Delete records…' }).click();
  await expect(page.getByRole('dialog')).toContainText('because its cleanup.policy is compact');
  await highwater('topic delete balances --yes');
});

test('Power off asks only if it affects the last copy of a record', async ({ page }) => {
  await open(page, '#/cluster');
  await runCommand(page, 'Power off rack a');
  const question = page.getByRole('dialog', { name: 'Power off brokers 1 and 3?' });
  await expect(question).toContainText('No other running broker has an in-sync copy of clicks-0.');
  await question.getByRole('button', { name: 'Cancel' }).click();
  await runCommand(page, 'Power off broker 1');
  await expect.poll(() => highwater('topic list')).toMatch(/orders .* 1 under-replicated/);
  expect(await highwater('topic list')).toMatch(/clicks .* ok/);
});

test('a lower replication factor drops the dead broker and keeps racks apart, and a blocked move has a reason', async ({
  page,
}) => {
  await open(page, '#/topics/orders');
  await page.getByRole('button', { name: 'Actions for topic orders' }).click();
  await page.getByRole('menuitem', { name: 'Move replicas…' }).click();
  const dialog = page.getByRole('dialog', { name: 'Replicas of orders' });
  const replica = (partition: number, broker: number) =>
    dialog.getByLabel(`Partition ${partition} on broker ${broker}`);
  await dialog.getByLabel('Replication factor').fill('2');
  await dialog.getByLabel('Replication factor').blur();
  await expect(replica(0, 1)).not.toBeChecked();
  await expect(replica(1, 4)).not.toBeChecked();
  await replica(0, 1).check();
  await replica(0, 4).uncheck();
  await expect(dialog).toContainText('Losing rack a would then take orders-0 offline.');
  await expect(dialog).toContainText('1(a)');
  await dialog.getByRole('button', { name: 'Move', exact: true }).click();
  const reason = 'cannot finish while the replica on broker 1 is offline.';
  await expect(dialog).toContainText(`The move of orders-0 ${reason}`);
  // A second plan needs its throttle field, although the first move is still in progress.
  await replica(1, 4).check();
  await expect(dialog.getByLabel('Throttle, MB/s')).toBeVisible();
  await expect.poll(() => highwater('topic list')).toContain('1 under-replicated, 1 moving (1 blocked');
  expect(await highwater('topic describe orders')).toContain(`to 3,1, and ${reason}`);
  await highwater('broker start 1');
  await replica(1, 4).uncheck();
  await expect(dialog).toContainText('All replicas have moved.');
});

test('Replace the disk asks only if it holds the last copy of a record, and Cancel keeps it', async ({ page }) => {
  const readClicks = () => highwater('consume clicks');
  await open(page, '#/cluster');
  await runCommand(page, 'Replace the disk of broker 3');
  const question = page.getByRole('dialog', { name: 'Replace the disk of broker 3?' });
  await expect(question).toContainText('No other running broker has an in-sync copy of clicks-0.');
  await question.getByRole('button', { name: 'Cancel' }).click();
  await runCommand(page, 'Replace the disk of broker 2');
  await expect(page.getByText(/broker 2 (lost its|has restarted with an empty) disk/i).first()).toBeVisible();
  expect(await readClicks()).toContain('first');

  await expect.poll(() => highwater('topic list')).toMatch(/orders .* ok/);
  await runCommand(page, 'Replace the disk of broker 3');
  await question.getByRole('button', { name: 'Replace the disk' }).click();
  await expect.poll(() => readClicks().catch(() => 'offline'), { timeout: 60_000 }).toBe('');
});

// Looks for clipped and overlapping text on every screen at both window sizes, while four clients with long names write
// through overlapping faults. Set HIGHWATER_SCREENSHOTS to a directory to get a picture of each screen in both themes.

import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { populateScreenshotCluster } from '../campaigns/screenshots/cluster-content.ts';
import { addresses, findLayoutProblems, untilResized, untilSettled } from '../campaigns/screenshots/layout-check.ts';
import { TestCluster } from '../support/cluster.ts';
import { navigateToHash } from '../support/go-in-page.ts';
import { createKafkaJsClient } from '../support/kafkajs.ts';
import { ClusterPage } from './pages/cluster-page.ts';

const longName = 'eu-central-1.marketplace';
const topic = `${longName}.payment-authorizations.v2`;
const sizes = [
  { width: 1100, height: 700 },
  { width: 1440, height: 900 },
];
const pictures = process.env['HIGHWATER_SCREENSHOTS'];

test.setTimeout(600_000);

test('the search finds text that is cut, leaves its box or overlaps', async ({ page }) => {
  await page.setContent(`
    <p style="width: 40px; overflow: hidden; white-space: nowrap">Too long for its place</p>
    <p style="height: 10px; background: gray; margin-bottom: 40px">First line<br>Second line</p>
    <p>Below <span style="margin-left: -30px">Above</span></p>`);
  expect(await findLayoutProblems(page)).toEqual(
    expect.arrayContaining(['cut: Too long for its place', 'leaves its box: Second line', 'overlap: Below | Above']),
  );
});

/** Starts four producers and a group. Returns a function that stops them. */
async function startClients(bootstrap: string): Promise<() => Promise<unknown>> {
  const admin = createKafkaJsClient(bootstrap).admin();
  await admin.connect();
  await admin.createTopics({ topics: [{ topic, numPartitions: 3, replicationFactor: 3 }] });
  await admin.disconnect();
  const consumer = createKafkaJsClient(bootstrap, `${longName}-ledger-7f9c`).consumer({
    groupId: `${longName}.ledger`,
  });
  await consumer.subscribe({ topic });
  await consumer.run({ eachMessage: () => Promise.resolve() });
  const stops = ['checkout', 'refunds', 'fraud', 'gateway'].map(async (name, index) => {
    const producer = createKafkaJsClient(bootstrap, `${longName}-${name}`).producer();
    await producer.connect();
    let isSending = false;
    const timer = setInterval(() => {
      if (isSending) return;
      isSending = true;
      const messages = [0, 1, 2].map((partition) => ({ partition, value: 'payment' }));
      // The faults make some writes fail.
      void producer
        .send({ topic, acks: index < 2 ? 1 : -1, messages })
        .catch(() => undefined)
        .finally(() => (isSending = false));
    }, 200);
    return () => (clearInterval(timer), producer.disconnect());
  });
  const started = await Promise.all(stops);
  return () => Promise.allSettled([consumer.disconnect(), ...started.map((stop) => stop())]);
}

test('no screen has clipped or overlapping text during overlapping faults', async ({ page }) => {
  const app = await TestCluster.app();
  const cluster = new ClusterPage(page);
  const inspect = async (name: string, check?: () => Promise<void>): Promise<void> => {
    await page.evaluate(untilSettled);
    // Starting with the window's current size saves one layout of every screen.
    for (const size of page.viewportSize()?.width === sizes[0]?.width ? sizes : sizes.toReversed()) {
      if (page.viewportSize()?.width !== size.width) {
        await page.setViewportSize(size);
        await page.evaluate(untilResized);
      }
      // A table may scroll sideways. The screens are live, so only a problem that lasts counts.
      const find = async () => (await findLayoutProblems(page, longName)).filter((each) => !each.startsWith('scrolls'));
      await expect
        .configure({ soft: true })
        .poll(find, { message: `${name} at ${size.width} px`, timeout: 5000 })
        .toEqual([]);
      await check?.();
      for (const colorScheme of pictures === undefined ? [] : (['dark', 'light'] as const)) {
        await page.emulateMedia({ colorScheme });
        await page.locator(`html[data-theme=${colorScheme}]`).waitFor();
        await page.screenshot({
          path: join(pictures ?? '', `${name.replaceAll(/\W+/g, '-')}-${size.width}-${colorScheme}.png`),
        });
      }
    }
  };
  const expectWholeStage = async (): Promise<void> => {
    const diagram = cluster.stage().getByRole('group', { name: 'Cluster diagram' });
    await expect.poll(() => diagram.evaluate((view) => view.scrollHeight - view.clientHeight)).toBeLessThanOrEqual(1);
    await expect.poll(() => cluster.stage().locator('.client').count()).toBeGreaterThanOrEqual(5);
  };
  try {
    const leave = await populateScreenshotCluster(app.ready.bootstrap);
    const stopClients = await startClients(app.ready.bootstrap);
    await page.goto(`${app.uiUrl}#/cluster?view=stage&topic=${topic}`);
    await expect(
      cluster
        .stage()
        .getByRole('button', { name: /^Show the partition of .* records\/s$/ })
        .first(),
    ).toBeVisible();
    await inspect('healthy', expectWholeStage);

    await page.setViewportSize({ width: 1100, height: 700 });
    await page.getByRole('button', { name: 'Actions for broker 2', exact: true }).click();
    await expect(page.getByRole('menuitem', { name: 'More' })).toBeVisible();
    await expect.poll(() => page.getByRole('menu').evaluate((menu) => menu.scrollHeight - menu.clientHeight)).toBe(0);
    if (pictures !== undefined) await page.screenshot({ path: join(pictures, 'broker-menu.png') });
    await page.getByRole('menuitem', { name: /^Cut off / }).click();
    await cluster.brokerAction(3, 'Slow down');
    await expect(cluster.brokerOnStage(2)).toContainText(/fenced/i);
    await inspect('two faults', expectWholeStage);
    await page.getByRole('button', { name: 'Network' }).click();
    await inspect('network panel', expectWholeStage);
    await cluster.headline().getByRole('button', { name: 'Open run' }).click();
    await page.getByRole('group', { name: 'Replay' }).waitFor();
    await inspect('run of a failure');

    for (const address of [...addresses, `topics/${topic}`, `topics/${topic}/0`, `groups/${longName}.ledger`]) {
      await navigateToHash(page, `#/${address}`);
      await page.locator('main:not([aria-busy=true])').waitFor();
      await inspect(address);
    }
    await navigateToHash(page, '#/cluster');
    await cluster.faults().getByRole('button', { name: 'Heal all faults' }).click();
    await Promise.allSettled([stopClients(), leave()]);
  } finally {
    await app.down();
  }
});

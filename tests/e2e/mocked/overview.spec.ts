// Tests the Overview's picture and its timeline on the scripted cluster.

import { expect, test as base } from '@playwright/test';
import { startFixtureServer } from '../../../renderer/dev/fixture-server.ts';
import { expectAccessible } from '../../support/accessible.ts';
import { ClusterPage } from '../pages/cluster-page.ts';

const test = base.extend<{ cluster: ClusterPage }>({
  cluster: async ({ page }, use) => {
    const server = await startFixtureServer('healthy', { staticDir: 'dist/renderer' });
    await page.goto(`${server.url}#/cluster?view=stage`);
    await use(new ClusterPage(page));
    await server.close();
  },
});

test('a double click on a broker’s button kills it without starting it again', async ({ cluster, page }) => {
  const button = page.getByRole('button', { name: /^(Kill|Start) broker 2$/ });
  await button.hover();
  await page.mouse.down();
  await page.mouse.up();
  await expect(button).toHaveText('Start');
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await expect(cluster.brokerOnStage(2)).toContainText('Killed, Fenced');
  await button.click();
  await expect(button).toHaveText('Kill');
});

test('the keyboard goes back to a past frame, which offers no action', async ({ cluster, page }) => {
  await page.getByRole('button', { name: 'Kill broker 2' }).press('Enter');
  await expect(page.getByRole('list', { name: 'Lanes' })).toContainText('Failover');
  await page.getByRole('slider', { name: 'Moment of the run' }).press('Home');
  await expect(cluster.stage()).toContainText(/Past: .* before the failure/);
  await expect(cluster.stage().getByRole('button', { name: /^(Kill|Start|Stop|Actions for|Link)/ })).toHaveCount(0);
  await expectAccessible(page, 'past frame');
  await page.getByRole('button', { name: 'Back to live' }).press('Enter');
  await expect(page.getByRole('button', { name: 'Start broker 2' })).toBeVisible();
  await expect(cluster.stage()).not.toContainText('Past:');
});

test('the frame follows a new failure, and then keeps the partition that the user chooses', async ({
  cluster,
  page,
}) => {
  await page.setViewportSize({ width: 1680, height: 900 });
  const other = cluster.stage().getByRole('radio', { name: /^payments-0:/ });
  await other.check();
  // The scripted clock moves only with an update. Without one, the kill would have the same time as the choice.
  const highWatermark = cluster.stage().getByText(/^high watermark [\d,]+$/);
  await expect(highWatermark).not.toHaveText(await highWatermark.innerText());
  await page.getByRole('button', { name: 'Kill broker 2' }).click();
  await expect(page.getByRole('radio', { checked: true })).toHaveAccessibleName(
    /^highwater\.demo-\d+:.*broker 2 offline/,
  );
  await other.check();
  await expect(page.getByRole('list', { name: 'Lanes' })).toContainText('Failover');
  await expect(other).toBeChecked();
});

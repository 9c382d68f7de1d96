// Tests fault injection on the Cluster screen: adding faults, listing the active ones, and removing ("healing") them
// individually or all at once.

import { expect, test } from '@playwright/test';
import { startFixtureServer } from '../../../renderer/dev/fixture-server.ts';
import { expectAccessible } from '../../support/accessible.ts';
import { ClusterPage } from '../pages/cluster-page.ts';

test.use({ viewport: { width: 1440, height: 900 } });

test('a fault injected from a broker’s menu is listed until removed, and the removal is logged as an event', async ({
  page,
}) => {
  const server = await startFixtureServer('healthy', { staticDir: 'dist/renderer' });
  const clusterPage = new ClusterPage(page);
  await clusterPage.open(server.url);
  const faults = page.getByRole('region', { name: 'Active faults' });
  await expect(faults).toHaveCount(0);

  await clusterPage.brokerAction(2, 'Cut off');
  await expect(faults.getByRole('listitem')).toHaveText(['broker 2 ↔ other brokers cut']);
  await clusterPage.brokerAction(1, 'Slow down');
  await expect(faults.getByRole('listitem')).toHaveCount(2);
  await expectAccessible(page, 'faults', 'section[aria-label="Active faults"]');
  await faults.getByRole('button', { name: 'Heal broker 2 ↔ other brokers cut' }).click();
  await expect(faults.getByRole('listitem')).toHaveText(['broker 1 ↔ everyone delayed by 200 ms ± 50 ms']);
  await expect(page.getByRole('button', { name: /^Heal/ })).toHaveCount(1);
  await faults.getByRole('button', { name: 'Heal', exact: true }).click();
  await expect(faults).toHaveCount(0);
  await clusterPage.showEvents();
  await expect(page.getByText('Fault healed: broker 2 ↔ other brokers cut.').first()).toBeVisible();

  await clusterPage.brokerAction(1, 'Fail requests…');
  const dialog = page.getByRole('dialog', { name: 'Fail requests to broker 1' });
  await dialog.getByLabel('API').selectOption('OffsetCommit');
  await dialog.getByLabel('Number of requests').fill('3');
  await dialog.getByRole('button', { name: 'Add fault' }).click();
  await expect(faults.getByRole('listitem')).toHaveText([
    'broker 1 fails 3 OffsetCommit requests with REBALANCE_IN_PROGRESS',
  ]);
  await server.close();
});

test('the Network panel previews the effect of a fault preset, and restores a single link by keyboard', async ({
  page,
}) => {
  const server = await startFixtureServer('healthy', { staticDir: 'dist/renderer' });
  const clusterPage = new ClusterPage(page);
  await clusterPage.open(server.url);
  await page.getByRole('button', { name: 'Network' }).click();
  const network = page.getByRole('region', { name: 'Network' });
  const grid = network.getByRole('grid', { name: 'Network links' });
  const faults = page.getByRole('region', { name: 'Active faults' });
  const follows = network.getByRole('status', { name: 'Effects' });
  await expect(follows).toContainText('No effect on leaders or writes');

  await network.getByRole('button', { name: 'Scenarios' }).click();
  await page.getByRole('menuitem', { name: /^Isolate the controller/ }).click();
  await expect(grid.getByRole('gridcell', { name: 'From broker 1 to broker 2: cut, not applied yet' })).toBeVisible();
  await expect(follows).toContainText('The controller loses its majority: broker 2 and broker 3 can be elected.');
  await expect(faults).toHaveCount(0);
  await expectAccessible(page, 'network', 'section[aria-label="Network"]');
  await network.getByRole('button', { name: 'Apply' }).click();
  await expect(faults.getByRole('listitem')).toHaveText(['broker 1 ↔ broker 2 cut', 'broker 1 ↔ broker 3 cut']);

  // Restore only the direction from broker 1 to broker 2.
  await network.getByRole('switch', { name: 'Both ways' }).click();
  await grid.focus();
  await page.keyboard.press('Home');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Delete');
  await network.getByRole('button', { name: 'Apply' }).click();
  await expect(faults.getByRole('listitem')).toHaveText(['broker 1 ↔ broker 3 cut', 'broker 2 → broker 1 cut']);
  await network.getByRole('button', { name: 'Refuse connections' }).click();
  await network.getByRole('button', { name: 'Apply' }).click();
  await expect(grid.getByRole('gridcell', { name: 'From broker 1 to broker 2: refused', exact: true })).toBeVisible();
  // Faults that do not fit beside the tabs move into a menu.
  await page.setViewportSize({ width: 1100, height: 700 });
  await faults.getByRole('button', { name: /^\d faults$/ }).click();
  await expect(page.getByRole('menu')).toContainText('broker 1 → broker 2 refuses connections');
  await page.keyboard.press('Escape');
  await faults.getByRole('button', { name: 'Heal all faults' }).click();
  await expect(faults).toHaveCount(0);
  await server.close();
});

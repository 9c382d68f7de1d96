// Tests the layout and the navigation of the drill of the user's services, against a mock backend.

import { expect, test } from '@playwright/test';
import { startFixtureServer } from '../../../renderer/dev/fixture-server.ts';
import {
  failedDrill,
  plannedDrill,
  runningDrill,
} from '../../../renderer/features/drills/services/service-drill.test-data.ts';
import { expectAccessible } from '../../support/accessible.ts';

test('Services leads to a drill, whose stage and table fit the window, and whose result leads on', async ({ page }) => {
  const server = await startFixtureServer('healthy', { staticDir: 'dist/renderer' });
  let drill: typeof failedDrill | null = null;
  const responses: Record<string, () => unknown> = {
    'drill.list': () => [],
    'serviceDrill.list': () => (drill === null ? [] : [drill]),
    'serviceDrill.get': () => ({ drill, previous: drill === runningDrill ? failedDrill : null }),
    'serviceDrill.plan': () => ({ drill: plannedDrill, obstacles: [] }),
    'serviceDrill.start': () => ({ drill: (drill = runningDrill), previous: null }),
    'serviceDrill.stop': () => ((drill = failedDrill), null),
  };
  const request = server.cluster.request.bind(server.cluster);
  server.cluster.request = (endpoint, input) => (responses[endpoint] ?? (() => request(endpoint, input)))();
  try {
    await page.setViewportSize({ width: 1440, height: 900 });
    await page.goto(`${server.url}#/services`);
    await page.getByRole('button', { name: 'Drill my services…' }).click();
    await page.getByRole('button', { name: 'Start the drill' }).click();
    const table = page.getByRole('table', { name: 'Services and failures' });
    await expect(page.getByRole('region', { name: 'Brokers and partitions' })).toBeInViewport({ ratio: 1 });
    await expect(table).toBeInViewport({ ratio: 1 });

    await page.getByRole('button', { name: 'Stop and repair' }).click();
    await expect(page.getByRole('region', { name: 'What to change' })).toBeVisible();
    await expectAccessible(page, 'result');
    // The link to the run covers the cell, and must not take the click from the count.
    await table.getByRole('button', { name: '7 without a result' }).click();
    await expect(page.getByRole('grid', { name: 'Inputs' }).getByRole('row')).toHaveCount(8);

    await page.getByRole('tab', { name: 'Runs' }).click();
    await page.getByRole('row', { name: /^Drill of your services/ }).click();
    await expect(table).toBeVisible();
    await page.getByRole('button', { name: 'Find what breaks a topic' }).click();
    await page.getByRole('menuitem', { name: 'orders', exact: true }).click();
    await expect(page).toHaveURL(/#\/topics\/orders\?tab=what-breaks-it/);
  } finally {
    await server.close();
  }
});

test('every screen shows a running drill, and a kill by hand asks first', async ({ page }) => {
  const server = await startFixtureServer('healthy', { staticDir: 'dist/renderer' });
  const kills: unknown[] = [];
  const responses: Record<string, (input: unknown) => unknown> = {
    'drill.list': () => [],
    'serviceDrill.list': () => [runningDrill],
    'serviceDrill.get': () => ({ drill: runningDrill, previous: null }),
    'broker.kill': (input) => (kills.push(input), null),
  };
  const request = server.cluster.request.bind(server.cluster);
  server.cluster.request = (endpoint, input) => (responses[endpoint] ?? (() => request(endpoint, input)))(input);
  try {
    await page.goto(`${server.url}#/cluster`);
    const bar = page.getByRole('region', { name: 'Running drill' });
    await expect(bar).toBeVisible();
    const question = page.getByRole('dialog', { name: 'End the drill?' });
    for (const answer of ['Cancel', 'End the drill']) {
      await page.locator('#broker-menu-1').click();
      await page.getByRole('menuitem', { name: /^Kill/ }).click();
      await expect(question).toBeVisible();
      expect(kills).toEqual([]);
      await question.getByRole('button', { name: answer, exact: true }).click();
      await expect(question).toBeHidden();
    }
    await expect.poll(() => kills).toMatchObject([{ brokerId: 1 }]);
    await bar.getByRole('button', { name: 'Show the drill' }).click();
    await expect(page.getByRole('table', { name: 'Services and failures' })).toBeVisible();
    await expect(bar).toBeHidden();
  } finally {
    await server.close();
  }
});

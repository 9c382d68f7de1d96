// Follows a real client's error to its election. A busy machine would add timeouts and elections of its own.

import { expect } from '@playwright/test';
import { expectAccessible } from '../../support/accessible.ts';
import { test } from '../../support/ui-cluster.ts';

test('the first drill’s result links a client’s error to an election', async ({ app, page }) => {
  await page.goto(`${app.uiUrl}#/drills`);
  await page.getByRole('button', { name: 'Run: A leader dies', exact: true }).click();
  await expect(page).toHaveURL(/#\/drills\/run/);
  await expect(page.getByRole('heading', { name: 'A leader dies' })).toBeVisible();
  const verdict = page.getByTestId('verdict');
  await expect(verdict).toContainText('Passed', { timeout: 60_000 });
  await page.getByRole('button', { name: 'All figures' }).click();
  await expect(page.getByRole('region', { name: 'Main chart' })).toContainText(/writes paused \d/);
  const evidence = page.getByRole('region', { name: 'Evidence' });

  // Click a client's error, and follow its link to the leader election that the client waited for. Then check that the
  // phases of the client's recovery are shown.
  await page
    .getByRole('row', { name: /payments-0/ })
    .getByRole('button', { name: /^election of broker/ })
    .first()
    .click();
  const decidedAt = new URL(page.url().replace('#', '')).searchParams.get('at');
  const clients = page.getByRole('table').filter({ has: page.getByRole('columnheader', { name: 'Waited for' }) });
  await clients
    .getByRole('button', { name: /^\d+\.\d\d s$/ })
    .first()
    .click();
  await expect(page).not.toHaveURL(new RegExp(`at=${decidedAt}\\b`));
  await page.getByRole('button', { name: /^Go to the election that payments-\d waited for/ }).click();
  const elections = evidence.getByRole('row', { name: /payments-\d Broker/ });
  const decided = (await elections.getByRole('button').allTextContents()).map((each) => Number(each.replace(' s', '')));
  const shown = Number((await page.locator('output').textContent())?.replace(' s', ''));
  expect(decided.map((each) => Math.abs(each - shown) < 0.06)).toContain(true);
  await expect(clients.getByRole('img').first()).toHaveAccessibleName(/no new leader elected for .*until acknowledged/);
  await expectAccessible(page, 'waterfall');
  // Scrolling to the last section must not scroll the app's frame: the status bar stays at the bottom of the window.
  await page.getByRole('heading', { name: 'Client recovery' }).evaluate((head) => head.scrollIntoView());
  await expect(page.getByRole('contentinfo')).toBeInViewport({ ratio: 1 });
  expect((await page.getByRole('contentinfo').boundingBox())?.y).toBeGreaterThan(700);
});

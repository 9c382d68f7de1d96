// Times the first simulation of the Presets screen, which includes the start of its worker.

import { expect } from '@playwright/test';
import { test } from '../../support/ui-cluster.ts';
import { openScreen } from '../pages/navigation.ts';

test('the simulated comparison of two presets appears within five seconds', async ({ cluster, page }) => {
  await page.goto(`${cluster.uiUrl}#/cluster`);
  await expect(page.getByRole('contentinfo')).toContainText('3 of 3 brokers up');
  await openScreen(page, 'Presets');
  const lost = page.getByRole('region', { name: 'Comparison' }).getByRole('row', { name: /^Lost/ });
  await expect(lost.getByRole('cell')).toHaveText(['0', /^[1-9]/], { timeout: 5000 });
});

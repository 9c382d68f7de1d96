// Tests probes through the UI. A probe runs a user's program under injected faults, and looks for violations of the
// program's delivery guarantee. The test replays one violation, and saves it as a drill (a YAML failure scenario) that
// reproduces the violation.

import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import { expectAccessible } from '../support/accessible.ts';
import { test } from '../support/ui-cluster.ts';

const service = fileURLToPath(new URL('../processes/probe/probed-service.mjs', import.meta.url));

test('injecting faults into a buggy program finds a delivery violation, which can be replayed and saved as a drill', async ({
  oneBrokerApp,
  page,
}, info) => {
  await page.goto(oneBrokerApp.uiUrl);
  await page.getByRole('link', { name: 'Drills', exact: true }).click();
  await page.getByRole('tab', { name: 'Your services' }).click();
  await expectAccessible(page, 'services');
  await page.getByRole('button', { name: 'Crash a program at each of its requests' }).click();
  await page.getByRole('button', { name: 'Probe it' }).click();
  await expect(page.getByRole('alert').first()).toHaveText('needed');
  await expectAccessible(page, 'form');

  await page
    .getByRole('textbox', { name: 'Command', exact: true })
    .fill(`LEVEL=debug node "${service}" {bootstrap} commits-first`);
  await page.getByRole('textbox', { name: 'Reads topics' }).fill('orders');
  await page.getByRole('textbox', { name: 'Writes topics' }).fill('invoices');
  await page.getByRole('button', { name: 'Probe it' }).click();
  const probe = page.getByRole('region', { name: 'Running probe' });
  await expect(probe).toContainText('1 fault caused a failure so far', { timeout: 60_000 });
  await expectAccessible(page, 'probe');
  await probe.getByRole('button', { name: 'Stop' }).click();

  await expect(page.getByRole('heading', { name: 'It breaks at-least-once' })).toBeVisible();
  await expect(page.getByRole('heading', { name: /commits/ })).toBeVisible();
  await expect(page.getByRole('table', { name: /last requests/ }).first()).toContainText('OffsetCommit');
  await expectAccessible(page, 'report');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save as a drill' }).click(),
  ]);
  const drill = info.outputPath('found.yaml');
  await download.saveAs(drill);
  const saved = readFileSync(drill, 'utf8');
  expect(saved).toContain('commits-first');
  // The drill has only the name of the variable, so the user supplies its value again.
  expect(saved).not.toContain('debug');
  writeFileSync(drill, saved.replace('    variables:', '    env: { LEVEL: debug }\n    variables:'));

  // The same probe starts again with one click, and its form is still filled in afterwards.
  const reportUrl = page.url();
  await page.getByRole('button', { name: 'Probe again' }).click();
  await probe.getByRole('button', { name: 'Stop' }).click();
  await page.getByRole('link', { name: 'Your program' }).click();
  await expect(page.getByRole('textbox', { name: 'Command', exact: true })).toHaveValue(/commits-first$/);
  await page.goto(reportUrl);

  // Each failure in the report links to a replay of what the brokers and the program did.
  await page
    .getByRole('link', { name: /killed after/ })
    .first()
    .click();
  await expect(page.getByRole('region', { name: 'Stage' })).toContainText('orders-0');
  await expect(page.getByRole('list', { name: 'Course of the run' })).toContainText('Killed after it');
  await expectAccessible(page, 'replay');

  // The saved drill runs the user's program. The UI must show the command and ask for confirmation first.
  await page.getByRole('link', { name: 'Drills', exact: true }).first().click();
  await page.locator('input[type=file]').setInputFiles(drill);
  await page.getByRole('button', { name: 'Run it' }).click();
  const question = page.getByRole('dialog', { name: 'Trust this drill?' });
  await expect(question).toContainText('probed-service.mjs');
  await expectAccessible(page, 'question');
  await question.getByRole('button', { name: 'Run it' }).click();
  await expect(page.getByTestId('verdict')).toContainText('Failed', { timeout: 90_000 });
});

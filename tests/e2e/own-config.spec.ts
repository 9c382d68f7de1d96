// Checks a pasted producer configuration, proves its loss on real brokers, and saves the fixed one as a preset.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { expectAccessible } from '../support/accessible.ts';
import { test } from '../support/ui-cluster.ts';
import { navigateToHash } from '../support/go-in-page.ts';

const springFile = `spring:
  kafka:
    bootstrap-servers: private-host.example:9092
    ssl:
      key-password: private-password
    producer:
      acks: 1
`;

test('a Spring file with acks=1 loses records, its fix does not, and no secret is stored', async ({ app, page }) => {
  test.setTimeout(180_000);
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const own = page.getByRole('region', { name: 'Your configuration' });
  await page.goto(app.uiUrl);
  await navigateToHash(page, '#/producers/check');
  await own.getByRole('textbox').fill(springFile);
  await expect(own).toContainText('Unsafe');
  await click('Save as preset…');
  await page.getByRole('dialog').getByLabel('Name').fill('checkout');
  await click('Save preset');
  await expect(page.getByRole('button', { name: /^checkout\s+Unsafe/, pressed: true })).toBeVisible();
  await click('Check a configuration…');

  await click('Prove it');
  await expect(own.getByRole('link', { name: 'Watch the replay' })).toBeVisible({ timeout: 150_000 });
  const lostBy = (name: RegExp) => own.getByRole('row', { name }).getByRole('cell').nth(1);
  await expect(lostBy(/^Yours/)).toHaveText(/^\s*[1-9]/);
  await expect(lostBy(/^Recommended/)).toHaveText('0');
  await expectAccessible(page, 'proof');
  await own.getByRole('link', { name: 'Watch the replay' }).click();
  await expect(page.getByRole('button', { name: 'Run again' })).toBeVisible();
  await page.goBack();
  await own.getByRole('link', { name: 'Find what breaks it' }).click();
  await expect(page.getByRole('group', { name: 'Verdict' })).toContainText(/can lose .*records of “writer”/, {
    timeout: 120_000,
  });
  await expect(page.getByRole('group', { name: 'Fix' })).toContainText(/acks: ["']?all/);
  // Free the cores for the rest of the test, unless the search has already ended.
  await page
    .getByRole('button', { name: 'Cancel' })
    .evaluateAll((buttons) => buttons.forEach((each) => each.dispatchEvent(new Event('click', { bubbles: true }))));
  await page.getByRole('main').getByRole('link', { name: 'Producers' }).click();

  await click('Check the fixed settings');
  await expect(own.getByRole('status').first()).toContainText('Safe');
  await expect(own.getByRole('textbox')).toHaveValue(/acks: ["']?all/);
  await expect(own.getByRole('button', { name: 'Copy the fix' })).toBeVisible();
  await click('Undo');
  await expect(own.getByRole('textbox')).toHaveValue(springFile);
  // The library of the earlier text does not apply to one that replaces it.
  await own.getByRole('textbox').fill("from confluent_kafka import Producer\nProducer({'acks': 'all'})");
  await expect(own.getByLabel('Library')).toHaveValue('librdkafka');

  const files = readdirSync(app.ready.dataDir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name.endsWith('.json'))
    .map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8'));
  const stored = [
    ...files,
    await page.evaluate('JSON.stringify([localStorage, sessionStorage, location.href])'),
  ].join();
  expect(stored).toContain('checkout');
  expect(stored).not.toContain('private-');
});

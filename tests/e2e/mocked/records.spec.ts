// Tests the Records screen against a mock backend: importing, selecting, copying, comparing, exporting, and
// user-defined schemas.

import { expect, test as base, type Page } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { type FixtureServer, startFixtureServer } from '../../../renderer/dev/fixture-server.ts';
import { expectAccessible } from '../../support/accessible.ts';
import { chooseTopicAction } from '../pages/navigation.ts';

const test = base.extend<{ server: FixtureServer }>({
  server: async ({ page }, use) => {
    const server = await startFixtureServer('healthy', { staticDir: 'dist/renderer' });
    const browserErrors: string[] = [];
    page.on('pageerror', (error) => browserErrors.push(error.message));
    await use(server);
    await server.close();
    expect(browserErrors).toEqual([]);
  },
});

const messages = (page: Page) => page.getByRole('grid', { name: /Records of/ });

test('an import asks about old timestamps, skips an invalid line, and shows the offset of each written record', async ({
  page,
  server,
}) => {
  await page.goto(`${server.url}#/messages/payments`);
  await chooseTopicAction(page, 'Import');
  const dialog = page.getByRole('dialog', { name: 'Import into payments' });
  await dialog.getByLabel('Records', { exact: true }).fill('{"key":"a","value":"b","timestamp":1600000000000}');
  const warning = dialog.getByText('older than the topic’s retention');
  await expect(warning).toBeVisible();
  await expect(dialog.getByRole('button', { name: 'Import 1' })).toBeDisabled();
  await dialog.getByRole('button', { name: 'Keep the old timestamps' }).click();
  await expect(dialog.getByRole('button', { name: 'Import 1' })).toBeEnabled();
  await dialog.getByLabel('Records', { exact: true }).fill('{"key":"a","value":"b","timestamp":1500000000000}');
  await dialog.getByRole('button', { name: 'Use the current time' }).click();
  await expect(warning).toBeHidden();
  await expect(dialog.getByRole('button', { name: 'Import 1' })).toBeEnabled();
  await dialog.getByLabel('Records', { exact: true }).fill('{"key":"a","value":"b","timestamp":1600000000000}');
  await expect(warning).toBeVisible();
  await dialog
    .getByLabel('Records', { exact: true })
    .fill('{"key":"imported-1","value":{"total":1}}\n{"key":\n{"key":"imported-2","value":null}');
  const preview = dialog.getByRole('grid', { name: 'Lines to import' });
  await expect(preview.getByRole('row', { name: /imported-1.*\{"total":1\}/ })).toBeVisible();
  await expect(preview.getByRole('row', { name: /2.*skipped: .*JSON/ })).toBeVisible();
  await expect(dialog.getByLabel('Value', { exact: true })).toHaveValue('value');
  await expect(warning).toBeHidden();
  await expectAccessible(page, '', '[role="dialog"]');
  await dialog.getByRole('button', { name: 'Import 2' }).click();
  await expect(dialog.getByText('2 records written')).toBeVisible();
  await expect(preview.getByRole('row', { name: /imported-2.*0 @/ })).toBeVisible();
  await dialog.getByRole('button', { name: 'Close' }).first().click();
  await page.getByRole('textbox', { name: /Text in key/ }).fill('imported-');
  await expect(messages(page).getByRole('row', { name: /imported-1/ })).toBeVisible();
});

const importFile = (name: string): string =>
  fileURLToPath(new URL(`../../../main/serde/import/fixtures/${name}`, import.meta.url));

test('a file with an ambiguous format cannot be imported until the user resolves the ambiguity', async ({
  page,
  server,
}) => {
  await page.goto(`${server.url}#/messages/payments`);
  await chooseTopicAction(page, 'Import');
  const dialog = page.getByRole('dialog', { name: 'Import into payments' });
  const preview = dialog.getByRole('grid', { name: 'Lines to import' });
  await dialog.getByLabel('File of records').setInputFiles(importFile('times.csv'));
  await expect(dialog.getByText('What comes first in dates like 02.01.2026?')).toBeVisible();
  await expect(dialog.getByRole('button', { name: 'Import 1' })).toBeDisabled();
  await expectAccessible(page, '', '[role="dialog"]');
  await dialog.getByRole('button', { name: 'The day' }).click();
  await expect(preview.getByRole('row', { name: /2026-01-01 00:00:00/ })).toBeVisible();
  await expect(preview.getByRole('row', { name: /4.*skipped: "order-5" is not a time/ })).toBeVisible();
  await dialog.getByRole('button', { name: 'Keep the old timestamps' }).click();
  await dialog.getByRole('button', { name: 'Import 2' }).click();
  await expect(dialog.getByText('2 records written')).toBeVisible();

  await dialog.getByLabel('File of records').setInputFiles(importFile('one-column.csv'));
  await expect(dialog.getByText('Is the first line, value, a header row?')).toBeVisible();
  await dialog.getByRole('button', { name: 'It is a header row' }).click();
  await expect(dialog.getByRole('button', { name: 'Import 2' })).toBeEnabled();
  await expect(preview.getByRole('row', { name: /2.*hello/ })).toBeVisible();

  await dialog.getByLabel('File of records').setInputFiles(importFile('no-key.csv'));
  await dialog.getByRole('button', { name: 'Import 2' }).click();
  await expect(preview.getByRole('row', { name: /one.*0 @/ })).toBeVisible();
  await expect(preview.getByRole('row', { name: /two.*1 @/ })).toBeVisible();

  await dialog.getByLabel('File of records').setInputFiles(importFile('excel-ansi.csv'));
  await expect(dialog.getByLabel('Encoding')).toHaveValue('windows-1252');
  await expect(preview.getByRole('row', { name: /Zürich/ })).toBeVisible();
});

test('compares selected messages and copies them to another topic', async ({ page, server }) => {
  await page.goto(`${server.url}#/messages/orders?partition=0`);
  const rows = messages(page)
    .getByRole('row')
    .filter({ has: page.getByRole('checkbox') });
  await rows.nth(0).getByRole('checkbox').check();
  // Select the second message by keyboard: the arrow keys move the cursor, and the X key selects a row.
  await messages(page).focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('x');
  await expect(page.getByText('2 records selected')).toBeVisible();
  await page.getByRole('button', { name: 'Compare' }).click();
  await expect(page.getByRole('row', { name: /Offset differs/ })).toBeVisible();
  await expectAccessible(page, '', '[role="dialog"]');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Send to…' }).click();
  const dialog = page.getByRole('dialog', { name: 'Send 2 records to another topic' });
  await dialog.getByLabel('Topic', { exact: true }).selectOption('payments');
  await expectAccessible(page, '', '[role="dialog"]');
  await dialog.getByRole('button', { name: 'Send', exact: true }).click();
  await expect(dialog.getByText('2 records written to payments')).toBeVisible();
});

test('exports all matching messages and shows the searched offset range', async ({ page, server }) => {
  await page.goto(`${server.url}#/messages/orders?partition=1&text=customer-1`);
  await expect(page.getByText(/^[\d,]+ matches( so far)?$/)).toHaveAttribute(
    'data-tip',
    /Searched offsets [\d,]+ to [\d,]+ of [\d,]+ to [\d,]+/,
  );
  await chooseTopicAction(page, 'Export');
  const dialog = page.getByRole('dialog', { name: 'Export records' });
  await expect(dialog.getByRole('button', { name: 'All that match', pressed: true })).toBeVisible();
  await dialog.getByLabel('Format').selectOption('csv');
  await expectAccessible(page, '', '[role="dialog"]');
  const download = page.waitForEvent('download');
  await dialog.getByRole('button', { name: 'Save' }).click();
  const lines = readFileSync(await (await download).path(), 'utf8')
    .trim()
    .split('\r\n');
  expect(lines[0]).toBe('partition,offset,timestamp,timestampType,key,value,headers');
  await expect(dialog.getByText(`${lines.length - 1} records sent to the browser.`)).toBeVisible();
  expect(lines.slice(1).every((line) => line.startsWith('1,') && line.includes('customer-1'))).toBe(true);
});

test('validates a pasted schema and uses the schema to decode values', async ({ page, server }) => {
  await page.goto(`${server.url}#/messages/orders?partition=0`);
  await page.getByRole('button', { name: 'Read options' }).click();
  await page.getByLabel('Read values as').selectOption('Schemas…');
  const dialog = page.getByRole('dialog', { name: 'Manage saved schemas' });
  await dialog.getByLabel('Name').fill('order');
  const editor = dialog.getByRole('textbox', { name: 'Schema' });
  await editor.fill('{"type":"record","name":"Order","fields":[{"name":"id","type":"Id"}]}');
  await expect(dialog.getByText('there is no type "Id" in this schema')).toBeVisible();
  await editor.fill('{"type":"record","name":"Order","fields":[{"name":"id","type":"double"}]}');
  await expect(dialog.getByRole('alert')).toHaveCount(0);
  await dialog.getByLabel('Name').focus();
  await expectAccessible(page, '', '[role="dialog"]');
  await dialog.getByRole('button', { name: 'Save and use' }).click();
  await expect(page.getByLabel('Read values as')).toHaveValue('schema:order');
  // The topic's values are JSON, so decoding them with the Avro schema fails. The message details must explain why.
  await messages(page)
    .getByRole('row', { name: /customer-/ })
    .filter({ hasNotText: 'tombstone' })
    .first()
    .click();
  await expect(page.getByText(/Could not be decoded: at byte 8: \d+ bytes are left over/)).toBeVisible();
  // A tombstone is not reported as unreadable.
  await page.getByLabel('Filter expression').fill('value == null');
  await page.keyboard.press('Enter');
  await messages(page)
    .getByRole('row', { name: /tombstone/ })
    .first()
    .click();
  await expect(page.getByText('null: a tombstone')).toBeVisible();
  await expect(page.getByText('Could not be decoded:')).toHaveCount(0);
  // The filter expression is remembered and suggested after a reload.
  await page.reload();
  await page.getByLabel('Filter expression').fill('value');
  await expect(page.locator('#message-filters option')).toHaveAttribute('value', 'value == null');
});

test('a filter expression from a link is applied only after confirmation', async ({ page, server }) => {
  await page.goto(`${server.url}#/messages/orders?where=${encodeURIComponent('partition == 0')}`);
  const notice = page.getByText('This link has a filter expression:');
  await expect(notice).toContainText('partition == 0');
  await expect(messages(page).getByRole('row').nth(1)).toBeVisible();
  await expectAccessible(page);
  await page.getByRole('button', { name: 'Apply filter' }).click();
  await expect(notice).toHaveCount(0);
  await expect(page.getByLabel('Filter expression')).toHaveValue('partition == 0');
  await page.reload();
  await expect(page.getByText(/^[\d,]+ matches/)).toBeVisible();
  await expect(notice).toHaveCount(0);
});

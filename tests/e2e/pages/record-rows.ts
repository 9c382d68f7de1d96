// Finds rows in a list of records.

import type { Locator, Page } from '@playwright/test';

/** The rows whose value contains `text`. If columns show a value's fields, the whole value is in a tooltip. */
export function recordRow(page: Page, text: string): Locator {
  const value = page.getByText(text).or(page.locator(`[data-tip*=${JSON.stringify(text)}]`));
  return page.getByRole('row').filter({ has: value });
}

/** The whole values of the listed records whose fields are shown in columns. */
export function readRecordValues(list: Locator): Promise<string[]> {
  return list
    .locator('[data-tip^="{"]')
    .evaluateAll((cells) => cells.map((cell) => cell.getAttribute('data-tip') ?? ''));
}

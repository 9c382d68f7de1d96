import { expect, type Page } from '@playwright/test';

const source = `{ name: endless, title: Endless, topics: { payments: {} }, producers: { checkout: { topic: payments, rate: 20 } },
  steps: [kill: leader of payments-0, wait: 10m] }`;

/**
 * Replaces the text in the drill editor with a drill that kills a leader and then outlasts the test. Use it to test
 * "Stop and heal": a bundled drill takes a few seconds, and a stop that arrives after its last step has no effect.
 */
export async function enterEndlessDrill(page: Page): Promise<void> {
  await page.getByRole('textbox', { name: 'Drill file' }).press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
  await expect(page.getByRole('heading', { name: 'Endless' })).toBeVisible();
}

// Navigates to a URL hash without reloading the page, as a link does.

import type { Page } from '@playwright/test';

export async function navigateToHash(page: Page, hash: string): Promise<void> {
  const to = new URL(page.url());
  to.hash = hash;
  await page.goto(to.href);
}

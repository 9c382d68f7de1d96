// Clicks a button that exists only while a job runs.

import type { Page } from '@playwright/test';

/**
 * Makes the page click the button `name` in the same task that renders it, or that renders `pageText` beside it. Call
 * this before the job starts. Playwright's own click needs several frames and round trips, in which the job could end.
 */
export async function clickWhenRendered(page: Page, name: string, pageText = name): Promise<void> {
  await page.evaluate(`new MutationObserver((_, observer) => {
    if (!document.body.textContent.includes(${JSON.stringify(pageText)})) return;
    const scope = document.querySelector('[role=dialog]') ?? document.querySelector('main');
    const buttons = [...scope.querySelectorAll('button:enabled')];
    const button = buttons.find((each) => each.textContent.trim() === ${JSON.stringify(name)});
    if (button === undefined) return;
    observer.disconnect();
    button.click();
  }).observe(document.body, { subtree: true, childList: true, characterData: true, attributes: true })`);
}

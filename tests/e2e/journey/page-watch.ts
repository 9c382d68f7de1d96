// Watches a page for problems that no single assertion would notice: uncaught errors, console errors, and queries or
// subscriptions that restart while the user does nothing.

import { expect, type Page } from '@playwright/test';

const observeMs = 2500;

/**
 * Matches the WebSocket frames that start a subscription or a message query. A screen should not send them again unless
 * the user interacts with it.
 */
const startsQuery = /"subscribe"|"messages\.positions"/;

export class PageErrorWatcher {
  readonly errors: string[] = [];
  readonly #starts: string[] = [];
  #lastUpdateMs = 0;

  /** Create the watcher before the page's first navigation, or it will miss the page's WebSocket. */
  constructor(page: Page) {
    page.on('pageerror', (error) => this.errors.push(`${page.url()}: ${error.message}`));
    page.on('console', (message) => {
      if (message.type() === 'error') this.errors.push(`${page.url()}: ${message.text()}`);
    });
    page.on('websocket', (socket) => {
      socket.on('framesent', ({ payload }) => {
        if (startsQuery.test(String(payload))) this.#starts.push(String(payload));
      });
      socket.on('framereceived', ({ payload }) => {
        if (String(payload).includes('"cluster.delta"')) this.#lastUpdateMs = performance.now();
      });
    });
  }

  /**
   * Stays on the current screen for at least 2.5 seconds while cluster updates arrive. Fails if a subscription or a
   * message query starts in that time.
   */
  async expectNoQueryRestarts(): Promise<void> {
    const known = this.#starts.length;
    const untilMs = performance.now() + observeMs;
    await expect.poll(() => this.#lastUpdateMs, { intervals: [100] }).toBeGreaterThan(untilMs);
    expect(this.#starts.slice(known), 'queries that restarted without a reason').toEqual([]);
  }
}

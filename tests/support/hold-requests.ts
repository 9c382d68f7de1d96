// Delays a page's WebSocket requests, so that a test can act while a request is still in flight.

import type { Page } from '@playwright/test';

/**
 * Holds back every request to `endpoint` until the returned function is called. Call it before the page's first
 * navigation.
 */
export async function holdRequests(page: Page, endpoint: string): Promise<() => void> {
  let pendingSends: (() => void)[] | null = [];
  await page.routeWebSocket(/\/api\?/, (socket) => {
    const server = socket.connectToServer();
    socket.onMessage((frame) => {
      if (pendingSends !== null && String(frame).includes(`"${endpoint}"`)) pendingSends.push(() => server.send(frame));
      else server.send(frame);
    });
  });
  return () => {
    for (const send of pendingSends ?? []) send();
    pendingSends = null;
  };
}

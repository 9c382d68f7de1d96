// Counts the WebSocket frames of a page, so that tests can check how often it sends a request.

import type { Page } from '@playwright/test';

/**
 * Returns live counters of WebSocket frames. `sent` counts outgoing frames that contain `text`, and `deltas` counts
 * incoming `cluster.delta` messages. Call it before the page navigates.
 */
export function countWebSocketFrames(page: Page, text: string): { readonly sent: number; readonly deltas: number } {
  const seen = { sent: 0, deltas: 0 };
  page.on('websocket', (socket) => {
    socket.on('framesent', ({ payload }) => (seen.sent += String(payload).includes(text) ? 1 : 0));
    socket.on('framereceived', ({ payload }) => (seen.deltas += String(payload).includes('"cluster.delta"') ? 1 : 0));
  });
  return seen;
}

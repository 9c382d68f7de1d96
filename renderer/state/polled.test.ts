import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { PolledRequestState } from './polled.svelte.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function startPolling() {
  const page = { isVisible: true };
  const request = vi.fn(() => Promise.resolve(['alice']));
  const polled = new PolledRequestState(request, { isExternal: true, isWatched: () => page.isVisible });
  return { page, request, polled, stop: polled.start() };
}

test('follows a change, and keeps the identity of an unchanged response', async () => {
  const { request, polled } = startPolling();
  await vi.advanceTimersByTimeAsync(0);
  const first = polled.value;
  await vi.advanceTimersByTimeAsync(5000);
  expect(request).toHaveBeenCalledTimes(2);
  expect(polled.value).toBe(first);
  request.mockResolvedValue(['bob']);
  await vi.advanceTimersByTimeAsync(5000);
  expect([polled.value, polled.isOutdated]).toEqual([['bob'], false]);
});

test('sends nothing while the page is hidden or after it has stopped, and polls when the page returns', async () => {
  const { page, request, stop } = startPolling();
  page.isVisible = false;
  await vi.advanceTimersByTimeAsync(60_000);
  expect(request).toHaveBeenCalledTimes(1);
  page.isVisible = true;
  await vi.advanceTimersByTimeAsync(250);
  stop();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(request).toHaveBeenCalledTimes(2);
});

test.each([
  ['fails', () => Promise.reject(new Error('no broker responds'))],
  ['hangs', () => new Promise<string[]>(() => undefined)],
])('marks the value as outdated within ten seconds if a poll %s', async (_, respond) => {
  const { request, polled } = startPolling();
  const readWallMs = Date.now();
  request.mockImplementationOnce(respond);
  await vi.advanceTimersByTimeAsync(9500);
  expect([polled.value, polled.isOutdated, polled.readWallMs]).toEqual([['alice'], true, readWallMs]);
  await polled.reload();
  expect(polled.isOutdated).toBe(false);
});

test('polls less often if the responses are slow', async () => {
  const { request } = startPolling();
  request.mockImplementation(() => new Promise((resolve) => setTimeout(() => resolve([]), 3000)));
  await vi.advanceTimersByTimeAsync(60_000);
  expect(request).toHaveBeenCalledTimes(4);
});

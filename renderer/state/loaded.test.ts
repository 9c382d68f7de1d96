import { expect, test, vi } from 'vitest';
import { RequestState } from './loaded.svelte.ts';

test('a poll is skipped while a request is in flight, so that a slow response is still used', async () => {
  const state = new RequestState<string>();
  let respond = (_value: string): void => undefined;
  const slow = state.load(new Promise((resolve) => (respond = resolve)));
  const send = vi.fn(() => Promise.resolve('next'));
  state.poll(send);
  expect(send).not.toHaveBeenCalled();
  respond('slow');
  await slow;
  expect(state.value).toBe('slow');
  state.poll(send);
  await expect.poll(() => state.value).toBe('next');
});

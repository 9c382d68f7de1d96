import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { EngineTransport } from '../../main/contract/contract.ts';
import type { EngineLink } from '../engine/engine-link.ts';
import { ClusterState } from './cluster-state.svelte.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('stops retrying a failed snapshot request after unsubscribing', async () => {
  const request = vi.fn(() => Promise.reject(new Error('the cluster is stopped')));
  const link: EngineLink = {
    bridge: { request, subscribe: () => () => undefined } as unknown as EngineTransport,
    watch: (listener) => {
      listener({ phase: 'connected' });
      return () => undefined;
    },
    retry: () => undefined,
  };
  const leave = new ClusterState(link).follow();
  await vi.advanceTimersByTimeAsync(3500);
  expect(request).toHaveBeenCalledTimes(4);
  leave();
  await vi.advanceTimersByTimeAsync(10_000);
  expect(request).toHaveBeenCalledTimes(4);
});

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { EngineTransport } from '../../main/contract/contract.ts';
import type { EngineLink } from '../engine/engine-link.ts';
import { ClusterState } from './cluster-state.svelte.ts';

beforeEach(() => void vi.useFakeTimers().stubGlobal('document', { hidden: false }));
afterEach(() => void vi.useRealTimers().unstubAllGlobals());

test('nowMs is not updated while the page is hidden', () => {
  const link = { bridge: { subscribe: () => () => undefined }, watch: () => () => undefined };
  const state = new ClusterState(link as unknown as EngineLink);
  const startMs = state.nowMs;
  const leave = state.follow();
  vi.stubGlobal('document', { hidden: true }).advanceTimersByTime(1000);
  expect(state.nowMs).toBe(startMs);
  vi.stubGlobal('document', { hidden: false }).advanceTimersByTime(100);
  expect(state.nowMs).toBe(startMs + 1100);
  leave();
});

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

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { EngineTransport } from '../../main/contract/contract.ts';
import type { EngineLink } from '../engine/engine-link.ts';
import { buildClusterModel } from './cluster-model.ts';
import { ClusterState } from './cluster-state.svelte.ts';
import { buildTestClusterView } from './fixtures.test-data.ts';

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

test('a connected cluster is not live while its polls fail, although its brokers respond', () => {
  const state = new ClusterState({ bridge: {} } as unknown as EngineLink);
  const external = { environment: 'test', isReadOnly: false, everyMs: 60_000, lookedWallMs: 1, gaps: [] } as const;
  state.connection = { phase: 'connected' };
  state.model = buildClusterModel(buildTestClusterView({ external, problem: 'a different cluster is running' }));
  expect(state.freshness).toBe('stale');
  state.model = buildClusterModel(buildTestClusterView({ external, problem: null }));
  expect(state.freshness).toBe('live');
});

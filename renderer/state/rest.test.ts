import { afterEach, expect, test, vi } from 'vitest';
import type { ClusterDelta } from '../../main/contract/views.ts';
import type { EngineLink } from '../engine/engine-link.ts';
import { ClusterState } from './cluster-state.svelte.ts';
import { buildTestClusterView } from './fixtures.test-data.ts';

afterEach(() => void vi.useRealTimers().unstubAllGlobals());

/** Opens a diagram on a calm cluster that sends two updates per second, and waits until it rests. */
async function openRestingDiagram() {
  vi.useFakeTimers()
    .stubGlobal('document', { hidden: false })
    .stubGlobal('requestAnimationFrame', (draw: () => void) => draw());
  const subscribe = vi.fn();
  const request = () => Promise.resolve({ number: 0, view: buildTestClusterView() });
  const watch = (listener: (connection: object) => void) => listener({ phase: 'connected' });
  const state = new ClusterState({ bridge: { request, subscribe }, watch } as unknown as EngineLink);
  state.follow();
  const target = new EventTarget();
  const close = state.rest.allow(target);
  await vi.advanceTimersByTimeAsync(0);
  let number = 0;
  const send = (delta: Partial<ClusterDelta> = {}) => {
    number++;
    subscribe.mock.lastCall?.[1]({ ...delta, number, cluster: { ...delta.cluster, wallMs: number } });
  };
  const countRedraws = (seconds: number) => {
    const drawn = new Set([state.model]);
    for (let tick = 0; tick < seconds * 10; tick++) {
      if (tick % 5 === 0) send();
      vi.advanceTimersByTime(100);
      drawn.add(state.model);
      if (!state.paused) expect(state.freshness).toBe('live');
    }
    return drawn.size - 1;
  };
  expect(countRedraws(30)).toBe(60);
  expect(state.rest.isResting).toBe(true);
  return { state, target, close, send, countRedraws, isCurrent: () => state.model?.facts.wallMs === number };
}

test('a resting diagram is redrawn less often, and stays live', async () => {
  const { countRedraws } = await openRestingDiagram();
  expect(countRedraws(15)).toBe(10);
});

test('a resting diagram shows the last update, and then becomes stale', async () => {
  const { state, send, isCurrent } = await openRestingDiagram();
  send();
  expect(isCurrent()).toBe(false);
  vi.advanceTimersByTime(3100);
  expect([isCurrent(), state.freshness]).toEqual([true, 'stale']);
});

test('an event on a calm cluster is shown at once, without ending the rest', async () => {
  const { state, send, isCurrent } = await openRestingDiagram();
  const entry = { kind: 'client.recovered', client: 'producer', unavailableMs: 300 };
  send({ events: [{ entry, monotonicMs: 1, wallMs: 1 }] } as unknown as ClusterDelta);
  expect(isCurrent()).toBe(true);
  vi.advanceTimersByTime(100);
  expect(state.rest.isResting).toBe(true);
});

test('a failure is shown at once, and the diagram rests again only after the recovery', async () => {
  const { state, send, isCurrent, countRedraws } = await openRestingDiagram();
  send({ cluster: { state: 'degraded' } });
  expect(isCurrent()).toBe(true);
  expect(countRedraws(60)).toBe(120);
  expect(state.rest.isResting).toBe(false);
  send({ cluster: { state: 'ready' } });
  countRedraws(2);
  expect(state.rest.isResting).toBe(true);
});

test.each(['pointermove', 'keydown'])('%s ends the rest', async (name) => {
  const { target, countRedraws } = await openRestingDiagram();
  target.dispatchEvent(new Event(name));
  expect(countRedraws(10)).toBe(20);
});

test('a screen without a diagram never rests', async () => {
  const { close, countRedraws } = await openRestingDiagram();
  close();
  expect(countRedraws(60)).toBe(120);
});

test('a paused view is not redrawn while it rests', async () => {
  const { state, countRedraws } = await openRestingDiagram();
  state.togglePause();
  expect(countRedraws(10)).toBe(0);
});

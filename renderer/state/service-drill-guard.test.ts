import { expect, test, vi } from 'vitest';
import type { EngineLink } from '../engine/engine-link.ts';
import { ServiceDrillGuard } from './service-drill-guard.svelte.ts';

async function follow(phase: string, isConfirmed: boolean) {
  const request = vi.fn(async (_endpoint: string) => [
    { drillId: 'services.1', phase, startedWallMs: 1000, elapsedMs: 500 },
  ]);
  const link = { bridge: { request, subscribe: () => () => undefined } } as unknown as EngineLink;
  const confirm = vi.fn(async () => isConfirmed);
  const guard = new ServiceDrillGuard(confirm);
  guard.follow(link);
  await request.mock.results[0]?.value;
  request.mockClear();
  return { guard, confirm, request, bridge: guard.guard(link).bridge };
}

test('during a drill, the requests of one action share a question', async () => {
  const { guard, bridge, confirm, request } = await follow('failing', true);
  expect(guard.drillId).toBe('services.1');
  await Promise.all([1, 2].map((brokerId) => bridge.request('broker.kill', { brokerId })));
  expect([confirm.mock.calls.length, request.mock.calls.length]).toEqual([1, 2]);
});

test('a declined action is not sent, whereas other requests need no question', async () => {
  const { bridge, request } = await follow('failing', false);
  await expect(bridge.request('fault.clearAll', {})).rejects.toThrow('the drill continues');
  await bridge.request('jobs.list', {});
  expect(request.mock.calls.map(([endpoint]) => endpoint)).toEqual(['jobs.list']);
});

test('a finished drill causes no question', async () => {
  const { bridge, confirm, request } = await follow('over', false);
  await bridge.request('broker.kill', { brokerId: 1 });
  expect([confirm.mock.calls.length, request.mock.calls.length]).toEqual([0, 1]);
});

test('only a failure within a finished drill belongs to it', async () => {
  const [{ guard: over }, { guard: running }] = [await follow('over', false), await follow('failing', false)];
  expect([900, 1200, 1600].map((wallMs) => over.wasInFinishedDrill(wallMs))).toEqual([false, true, false]);
  expect(running.wasInFinishedDrill(1200)).toBe(false);
});

import { expect, test, vi } from 'vitest';
import type { EngineTransport } from '../../main/contract/contract.ts';
import { ClusterActions } from './actions.ts';
import { Notices } from './notices.svelte.ts';

test('electing all preferred leaders reports the partitions that the controller refused', async () => {
  const code = 'PREFERRED_LEADER_NOT_AVAILABLE';
  const results = [
    { partition: 0, code: 'NONE', message: null },
    { partition: 1, code, message: null },
    { partition: 2, code: 'ELECTION_NOT_NEEDED', message: null },
  ];
  const bridge = { request: () => Promise.resolve({ results }) } as unknown as EngineTransport;
  const notices = { done: vi.fn(), warn: vi.fn(), refused: vi.fn() };
  const candidates = new Map(['orders', 'payments'].map((topic) => [topic, [0, 1, 2]]));
  await new ClusterActions(bridge, notices).electAllPreferred(candidates);
  expect(notices.refused.mock.calls).toEqual([
    ['No election for orders-1 and 1 more', { code, message: code, advice: null }],
  ]);
  expect(notices.done.mock.calls).toEqual([['2 preferred leaders elected.']]);
});

test('a kill is confirmed as a fault, and a start as a success', async () => {
  const bridge = { request: () => Promise.resolve(null) } as unknown as EngineTransport;
  const notices = new Notices();
  const actions = new ClusterActions(bridge, notices);
  await actions.broker('kill', 1);
  await actions.broker('start', 2);
  expect(notices.list.map(({ tone }) => tone)).toEqual(['fault', 'done']);
});

test('the refusal to start the demo is withdrawn once the demo has started', async () => {
  const request = vi.fn().mockRejectedValueOnce(new Error('no controller is active')).mockResolvedValue(null);
  const notices = new Notices();
  const actions = new ClusterActions({ request } as unknown as EngineTransport, notices);
  await actions.startDemo(200);
  expect(notices.list.map(({ tone }) => tone)).toEqual(['refused']);
  await actions.startDemo(200);
  expect(notices.list.map(({ title }) => title)).toEqual(['The demo has started.']);
});

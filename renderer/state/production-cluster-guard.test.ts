import { expect, test } from 'vitest';
import type { EngineLink } from '../engine/engine-link.ts';
import { ProductionClusterGuard } from './production-cluster-guard.svelte.ts';

test('a second destructive request cancels the one awaiting confirmation, and is sent once the user confirms it', async () => {
  const sent: unknown[] = [];
  const link = { bridge: { request: async (_: string, input: unknown) => sent.push(input) } } as unknown as EngineLink;
  const guard = new ProductionClusterGuard(() => 'production');
  const { bridge } = guard.guard(link);

  const first = bridge.request('transactions.fence', { transactionalId: 'a' });
  const second = bridge.request('transactions.fence', { transactionalId: 'b' });
  await expect(first).rejects.toThrow('Nothing was changed');
  expect(guard.question?.input).toEqual({ transactionalId: 'b' });

  guard.question?.answer(true);
  await second;
  expect(sent).toEqual([{ transactionalId: 'b' }]);
  expect(guard.question).toBeNull();
});

import { expect, test } from 'vitest';
import type { TransactionView } from '../../contract/endpoints/transactions.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { CutTransactions } from './cut-transactions.ts';

const base = { transactionalId: 'billing', coordinator: 1, producerId: 1, producerEpoch: 0, timeoutMs: 1 };
const open = (startedWallMs: number, topic = 'orders') => ({
  ...base,
  state: 'Ongoing',
  startedWallMs,
  partitions: [{ topic, partitions: [0] }],
});
const committed = (startedWallMs: number) => ({ ...base, state: 'CompleteCommit', startedWallMs, partitions: [] });

test.each<[string, TransactionView[], number]>([
  ['commits soon after the cut', [open(1), open(1), committed(1)], 1],
  ['commits during the cut', [open(1), committed(1), committed(1)], 1],
  ['begins during the cut', [committed(1), open(2), committed(2)], 1],
  ['begins and commits during the cut', [committed(1), committed(2), committed(2)], 1],
  ['had committed before', [committed(1), committed(1)], 0],
  ['writes to another topic', [open(1, 'kept'), open(1, 'kept')], 0],
])('a transaction that %s gets its warnings', async (_, states, count) => {
  const transactions = new CutTransactions(async () => states.splice(0, 1));
  await transactions.watch(['orders'], async () => undefined);
  const warnings = await transactions.describe({ monotonicMs: () => 0 } as Clock, new AbortController().signal);
  expect(warnings).toEqual(Array(count).fill(expect.stringContaining('a transaction of billing was open')));
});

import { setImmediate as nextIteration } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { nodeClock } from '../runtime/node/node-clock.ts';
import type { ProduceRequest } from '../wire/protocol/messages/produce.ts';
import { WriteGate } from './write-gate.ts';

const request: ProduceRequest = { transactionalId: null, acks: 1, timeoutMs: 1000, topicData: [] };

async function runScheduledCallbacks(): Promise<void> {
  for (let count = 0; count < 3; count++) await nextIteration();
}

test('a broker that was not frozen responds synchronously', () => {
  expect(new WriteGate(nodeClock(), () => false).pass(request, () => 'response')).toBe('response');
});

test('a request that was read before a freeze waits for a command that only the next iteration reads', async () => {
  const gate = new WriteGate(nodeClock(), () => true);
  const handle = vi.fn(() => 'response');
  const response = gate.pass(request, handle);
  await nextIteration();
  await gate.close();
  await runScheduledCallbacks();
  expect(handle).not.toHaveBeenCalled();
  gate.open();
  expect(await response).toBe('response');
});

test.each([
  ['a synchronous', 'response'],
  ['an asynchronous', Promise.resolve('response')],
])('a freeze during %s append holds the response until the gate opens', async (_, result) => {
  let wasFrozen = false;
  const gate = new WriteGate(nodeClock(), () => wasFrozen);
  const append = () => {
    wasFrozen = true;
    return result;
  };
  const respond = vi.fn();
  const responded = Promise.resolve(gate.pass(request, append)).then(respond);
  await gate.close();
  await runScheduledCallbacks();
  expect(respond).not.toHaveBeenCalled();
  gate.open();
  await responded;
  expect(respond).toHaveBeenCalledWith('response');
});

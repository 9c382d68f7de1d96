import { expect, test } from 'vitest';
import { RecordIds } from '../../drills/program-under-test/record-ids.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { readReader } from './build-reading.ts';

const { clock } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
type Content = { key?: string | number; value: object; timestamp?: number };

function toLog(topic: string, contents: readonly Content[]) {
  const records = contents.map(({ key, value, timestamp }, offset) => ({
    offset,
    timestamp: timestamp ?? offset,
    exactTimestamp: timestamp ?? offset,
    sequence: -1,
    key: key === undefined ? null : Buffer.from(String(key)),
    value: Buffer.from(JSON.stringify(value)),
    headers: [],
    sizeInBytes: 0,
  }));
  return { topic, partition: 0, records };
}

const range = (length: number): number[] => [...Array.from({ length }).keys()];
const toOrder = (number: number): Content => ({
  key: number % 20,
  value: { orderId: number, cents: 7 * number + 1000 },
});

/** The service has 1,000 inputs before the mark. Returns the number of those that have a result, or null without ids. */
async function countAnswered(results: readonly Content[], toInput = toOrder): Promise<number | null> {
  const { logs } = await readReader({
    inputs: [toLog('orders', range(1000).map(toInput))],
    outputs: [toLog('results', results)],
    printed: null,
    match: undefined,
    markMs: 1000,
    select: (expression) => new RecordIds(expression, () => null, clock),
    dateResult: (_, { timestamp }) => timestamp,
    dateTimestamp: (timestamp) => timestamp,
  });
  return logs[0]?.hasIds ? new Set(logs[0].results['results']?.offsets).size : null;
}

test('a numeric id is learned under another name, even if most results belong to inputs after the mark', async () => {
  const even = range(3000).filter((number) => number % 2 === 0);
  expect(await countAnswered(even.map((id) => ({ value: { order: { id } }, timestamp: id })))).toBe(500);
});

test.each<[string, (number: number) => Content]>([
  ['the number of a customer', (number) => ({ key: number % 20, value: { customerId: number % 20 } })],
  ['a count', (number) => ({ value: { count: number } })],
  ['a sum of one input', (number) => ({ value: { cents: 7 * number + 1000 } })],
])('%s is no id, although it equals a field of some input', async (_, toResult) => {
  expect(await countAnswered(range(1000).map(toResult))).toBeNull();
});

test('a text id is found anywhere in a result, such as a batch, but not in a request that precedes its input', async () => {
  const toInput = (number: number): Content => ({ key: `order-${number}`, value: {} });
  const batches = range(500).map((each) => ({
    value: { orders: [`order-${2 * each}`, `order-${2 * each + 1}`] },
    timestamp: 2 * each + 1,
  }));
  expect(await countAnswered(batches, toInput)).toBe(1000);
  expect(
    await countAnswered(
      range(1000).map((each) => ({ ...toInput(each), timestamp: each - 1 })),
      toInput,
    ),
  ).toBeNull();
});

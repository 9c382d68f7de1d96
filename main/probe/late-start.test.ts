import { expect, test } from 'vitest';
import { ConnectionWatch } from './late-start.ts';

test('warns once when the program is late to connect, and withdraws the warning when it connects', () => {
  const warnings: (string | undefined)[] = [];
  const watch = new ConnectionWatch(({ warning }) => warnings.push(warning));
  const poll = (nowMs: number, running: number, isConnected = false) =>
    watch.poll({ isConnected, instances: { running } }, nowMs);
  poll(0, 0);
  poll(9000, 1);
  poll(13_000, 1);
  expect(warnings).toEqual([]);
  poll(14_000, 1);
  poll(15_000, 1);
  poll(16_000, 1, true);
  poll(60_000, 1);
  expect(warnings).toEqual([expect.stringContaining('KAFKA_BOOTSTRAP_SERVERS'), undefined]);
});

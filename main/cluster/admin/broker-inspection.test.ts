import { expect, test } from 'vitest';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { BrokerInspectionHandlers } from './broker-inspection.ts';

test('broker.logTail holds back an unfinished last line, and returns an oversized line in pieces', async () => {
  const runtime = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  const path = '/broker.log';
  const long = 'x'.repeat(100_000);
  runtime.disk.writeFileAtomic(path, Buffer.from(`started\n${long}\nready\nhalf a li`));
  const handlers = new BrokerInspectionHandlers({} as ClusterClient, runtime, () => path).handlers();
  let from = 0;
  let text = '';
  for (let pieces = 0; pieces < 4; pieces++) {
    const tail = await handlers['broker.logTail']({ brokerId: 1, from });
    text += tail.text;
    from = tail.to;
  }
  expect(text).toBe(`started\n${long}\nready\n`);
});

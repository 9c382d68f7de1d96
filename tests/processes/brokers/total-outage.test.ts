import { expect, test } from 'vitest';
import { Engine } from '../../../main/host/local-cluster/engine.ts';
import { brokerScript, createTemporaryDirectory, eventually } from '../../support/cluster.ts';

test('a page keeps receiving the present time while every broker is down', async () => {
  const directory = createTemporaryDirectory();
  const dataDir = `${directory.path}/data`;
  const engine = await Engine.prepare({ dataDir, ephemeral: true, port: 0, brokers: 1, brokerScript });
  try {
    await engine.start();
    const { handlers, subscribe } = engine.api();
    let publishedMs = 0;
    subscribe('cluster.delta', ({ cluster }) => (publishedMs = cluster?.monotonicMs ?? publishedMs));
    await handlers['broker.kill']({ brokerId: 1 });
    const killedMs = engine.view().monotonicMs;
    await eventually('the published time has advanced', () => publishedMs > killedMs + 2500);
    expect(engine.view().results?.map(({ isFinal }) => isFinal)).toEqual([false]);
  } finally {
    await engine.stop().finally(directory.remove);
  }
});

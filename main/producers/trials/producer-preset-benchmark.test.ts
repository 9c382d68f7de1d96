import { expect, onTestFinished, test, vi } from 'vitest';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { deleteTopicsApi } from '../../wire/protocol/messages/delete-topics.ts';
import { ProducerPresetBenchmark, type ProducerPresetBenchmarkOptions } from './producer-preset-benchmark.ts';
import { BenchmarkLoadGenerator } from './trial-load.ts';
import { benchmarkPartitionCount } from './trial-topic.ts';
import { electLeadersApi } from '../../wire/protocol/messages/elect-leaders.ts';

/** Runs the kill of a benchmark on a mocked cluster. */
async function measureKill({ cancelsAfterMs }: { readonly cancelsAfterMs?: number }) {
  const load = { sendAtRate: vi.fn(), producer: { close: vi.fn() } };
  const start = vi.spyOn(BenchmarkLoadGenerator, 'start').mockResolvedValue(load as unknown as BenchmarkLoadGenerator);
  onTestFinished(() => start.mockRestore());
  const world = new SimulatedWorld({ seed: 1 });
  const runtime = world.runtimeFor(1);
  const abort = new AbortController();
  const client = {
    topic: () => ({ partitions: Array.from({ length: benchmarkPartitionCount }, () => ({ leader: 2 })) }),
    refresh: vi.fn(),
    sendToAny: vi.fn().mockResolvedValue({ topics: [{ errorCode: 0 }] }),
  };
  // A topic that has no partitions after the kill needs no reading.
  const restart = () => void (client.topic = () => ({ partitions: [] }));
  const control = { kill: vi.fn(), start: vi.fn(restart) };
  const options = {
    runtime,
    signal: abort.signal,
    preset: { name: 'safe' },
    client,
    control,
    seconds: 1,
    onPhase: vi.fn(),
  };
  if (cancelsAfterMs !== undefined) runtime.clock.at(runtime.clock.monotonicMs() + cancelsAfterMs, () => abort.abort());
  await world.settle(new ProducerPresetBenchmark(options as unknown as ProducerPresetBenchmarkOptions).measureKill());
  return { load, client, control };
}

test('a benchmark that is cancelled just before the kill leaves the brokers running and deletes its topic', async () => {
  const { load, client, control } = await measureKill({ cancelsAfterMs: 500 });
  expect(control.kill).not.toHaveBeenCalled();
  expect(load.producer.close).toHaveBeenCalled();
  expect(client.sendToAny.mock.lastCall?.[0]).toBe(deleteTopicsApi);
});

test('a benchmark requests no election, which would move the leaders of the user’s partitions', async () => {
  const { client, control } = await measureKill({});
  expect(control.start).toHaveBeenCalledWith(2);
  expect(client.sendToAny.mock.calls.map(([api]) => api)).not.toContain(electLeadersApi);
});

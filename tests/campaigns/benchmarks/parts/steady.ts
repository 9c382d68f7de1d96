// Measures broker CPU under two moderate, steady loads: single-record produce requests, and full batches with a
// consumer that tails the log. A development cluster is rarely saturated, so its CPU cost matters more than its peak
// throughput.

import type { RpcClient } from '../../../../main/wire/net/rpc-client.ts';
import { buildBatch } from '../../../../main/wire/records/batch-builder.ts';
import { fetchPartitions, forEachCompleteBatch } from '../load/consume-load.ts';
import { runSteadyLoad, type SteadyLoadOptions } from '../load/steady-load.ts';
import { createRecordValue, recordValueSizeBytes } from '../load/values.ts';
import { connectClient, type ObservedTopicMetadata } from '../observer.ts';
import { readCpuSeconds } from '../processes.ts';
import { pretouchMemoryPages } from '../warm-memory.ts';
import type { BenchmarkMetric, Benchmark, BenchmarkContext } from './figures.ts';

const single: BenchmarkMetric = {
  key: 'steady-single',
  title: 'broker CPU for 75,000 records, one per request',
  unit: 'CPU s',
  better: 'less',
};
const tail: BenchmarkMetric = {
  key: 'steady-tail',
  title: 'broker CPU at 20 MB/s with a consumer at the end',
  unit: 'CPU s/GB',
  better: 'less',
};

const partitionCount = 12;
/** The warm-up time before measuring. The JVM uses several times more CPU until its JIT has compiled the hot code. */
const warmUpSeconds = 20;
const seconds = 15;
const singlesPerSecond = 5000;
/** The number of 1 KB records that fit in the Java client's default `batch.size`. */
const recordsPerBatch = 15;
const tailBytesPerSecond = 20e6;

export const steadyLoadBenchmark: Benchmark = {
  name: 'steady',
  table: 'steady',
  profile: 'kafka',
  figures: [single, tail],
  run: async (input) => {
    // Report the total CPU time for a fixed number of records. CPU per second would favor a cluster that falls behind
    // and takes longer.
    input.recordSample(single, await measure(input, 'singles', 1, singlesPerSecond, false));
    const perSecond = tailBytesPerSecond / (recordsPerBatch * recordValueSizeBytes);
    const all = await measure(input, 'tail', recordsPerBatch, perSecond, true);
    input.recordSample(tail, all / ((tailBytesPerSecond * seconds) / 1e9));
  },
};

/** Runs the load after a warm-up and returns the CPU seconds that the brokers used. */
async function measure(
  { cluster, observer }: BenchmarkContext,
  topic: string,
  records: number,
  perSecond: number,
  isRead: boolean,
): Promise<number> {
  const view = await observer.createTopic(topic, partitionCount);
  const rows = Array.from({ length: records }, (_, n) => ({
    key: null,
    value: createRecordValue(n),
    timestamp: Date.now(),
  }));
  const batch = buildBatch({}, rows);
  const load = { topic, view, nodes: cluster.nodes, perSecond, batchAt: () => batch };
  const run = (overSeconds: number): SteadyLoadOptions => ({ ...load, requests: Math.round(perSecond * overSeconds) });
  const reader = isRead ? await Reader.start(cluster.nodes, view) : null;
  await runSteadyLoad(run(warmUpSeconds));
  await pretouchMemoryPages(batch.length * run(seconds).requests * cluster.nodes.length);
  const pids = [...cluster.brokerPids().values()];
  const usedBefore = readCpuSeconds(pids);
  await runSteadyLoad(run(seconds));
  const used = readCpuSeconds(pids) - usedBefore;
  await reader?.stop((run(warmUpSeconds).requests + run(seconds).requests) * records);
  await observer.deleteTopic(topic);
  return used;
}

/** A consumer that tails every partition from its leader. */
class Reader {
  readonly #clients: readonly RpcClient[];
  #records = 0;
  #isOver = false;
  readonly #loops: Promise<unknown>;

  private constructor(clients: ReadonlyMap<number, RpcClient>, view: ObservedTopicMetadata) {
    this.#clients = [...clients.values()];
    this.#loops = Promise.all([...clients].map(([id, client]) => this.#follow(id, client, view)));
    this.#loops.catch(() => undefined);
  }

  static async start(nodes: BenchmarkContext['cluster']['nodes'], view: ObservedTopicMetadata): Promise<Reader> {
    const clients = new Map<number, RpcClient>();
    for (const node of nodes) clients.set(node.id, await connectClient(node));
    return new Reader(clients, view);
  }

  /** Drains the partitions and stops. Throws if a fetch failed or the record count differs from `expected`. */
  async stop(expected: number): Promise<void> {
    this.#isOver = true;
    await this.#loops;
    for (const client of this.#clients) client.close();
    if (this.#records !== expected) throw new Error(`${this.#records} records were read, not ${expected}`);
  }

  async #follow(id: number, client: RpcClient, view: ObservedTopicMetadata): Promise<void> {
    const ledPartitions = view.partitions.filter(({ leaderId }) => leaderId === id);
    const positions = new Map(ledPartitions.map(({ partitionIndex }) => [partitionIndex, 0]));
    if (positions.size === 0) return;
    for (let wasEmpty = false; !this.#isOver || !wasEmpty;) {
      const fetched = await fetchPartitions(client, view.topicId, positions);
      wasEmpty = fetched.length === 0;
      for (const { partitionIndex, bytes } of fetched) {
        forEachCompleteBatch(bytes, (batch) => {
          this.#records += batch.nextOffset - (positions.get(partitionIndex) ?? 0);
          positions.set(partitionIndex, batch.nextOffset);
        });
      }
    }
  }
}

// Measures a broker's recovery after SIGKILL: the time from its restart until it is back in sync. One partition holds
// 1.3 GB of data that may be unflushed.

import { pollUntil } from '../clusters/cluster.ts';
import { runProduceLoad } from '../load/produce-load.ts';
import { prepareBatches } from '../load/values.ts';
import { findActiveController, ClusterObserver } from '../observer.ts';
import { readCpuSeconds } from '../processes.ts';
import { pretouchMemoryPages } from '../warm-memory.ts';
import type { BenchmarkMetric, Benchmark } from './figures.ts';

const recoveryTime: BenchmarkMetric = {
  key: 'recovery-back',
  title: 'SIGKILL with 1.3 GB: restart until in sync',
  unit: 's',
  better: 'less',
};
const cpu: BenchmarkMetric = {
  key: 'recovery-cpu',
  title: 'CPU of the broker until then',
  unit: 'CPU s',
  better: 'less',
};

const topic = 'recovery';
const bytes = 1.3e9;
const replicas = 3;
const timeoutMs = 60_000;

export const crashRecoveryBenchmark: Benchmark = {
  name: 'recovery',
  table: 'compaction and recovery',
  profile: 'kafka',
  figures: [recoveryTime, cpu],
  run: async ({ cluster, observer, recordSample: note, log }) => {
    const view = await observer.createTopic(topic, 1);
    const { nodes } = cluster;
    await pretouchMemoryPages(bytes * replicas);
    await runProduceLoad({ topic, view, nodes, batches: prepareBatches(24, 'none'), acks: -1, bytes });
    await observer.untilInSync(topic);
    const controller = await pollUntil('a controller', timeoutMs, () => findActiveController(nodes));
    const victim = nodes.find(({ id }) => id !== controller.id)?.id ?? 0;
    const survivors = new ClusterObserver(nodes.filter(({ id }) => id !== victim));
    await cluster.kill(victim);
    await pollUntil('its death to be noticed', timeoutMs, async () => {
      const now = (await survivors.topic(topic))?.partitions[0];
      return now !== undefined && !now.isrNodes.includes(victim) ? true : null;
    });
    log(`broker ${victim} starts again`);
    const startedMs = performance.now();
    await cluster.start(victim);
    await survivors.untilInSync(topic);
    note(recoveryTime, (performance.now() - startedMs) / 1000);
    note(cpu, readCpuSeconds([cluster.brokerPids().get(victim) ?? 0]));
    survivors.close();
    await observer.deleteTopic(topic);
  },
};

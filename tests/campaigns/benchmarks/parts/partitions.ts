// Measures a cluster with thousands of partitions: topic creation, idle cost, failover after a SIGKILL, catch-up after
// a restart, and topic deletion. It also records how long other clients wait. CPU time is reported too, because other
// load on the machine distorts it less than elapsed time.

import { pause, pollUntil } from '../clusters/cluster.ts';
import { measureLongestResponseWaitMs } from '../load/bystander.ts';
import { writeToEveryPartition } from '../load/every-partition.ts';
import { findActiveController, ClusterObserver } from '../observer.ts';
import { readCpuSeconds, readPssBytes } from '../processes.ts';
import type { BenchmarkMetric, Benchmark, MetricUnit } from './figures.ts';

const figure = (key: string, title: string, unit: MetricUnit = 's'): BenchmarkMetric => ({
  key,
  title,
  unit,
  better: 'less',
});
const create = figure('many-create', 'slowest CreateTopics');
const ready = figure('many-ready', 'until each has acknowledged a record');
const createCpu = figure('many-create-cpu', 'CPU until then', 'CPU s');
const createWait = figure('many-create-wait', 'longest wait of others until then', 'ms');
const afterCpu = figure('many-after-cpu', 'CPU of the next 30 s', 'CPU s');
const idle = figure('many-idle', 'idle CPU after that', '% of a core');
const memory = figure('many-memory', 'memory', 'MB');
const failover = figure('many-failover', 'SIGKILL until every partition has a new leader');
const backInSync = figure('many-back', 'restart until back in every ISR');
const failoverCpu = figure('many-failover-cpu', 'CPU of failover and return, survivors only', 'CPU s');
const failoverWait = figure('many-failover-wait', 'longest wait at the others meanwhile', 'ms');
const deleteWait = figure('many-delete-wait', 'longest wait while all are deleted', 'ms');

const timeoutMs = 300_000;
const pollMs = 100;
/**
 * The time to wait after creating the topics, so that deferred work such as lazy file creation and garbage collection
 * can finish.
 */
const afterCreateMs = 30_000;
const afterDeleteMs = 5000;

type Partition = {
  readonly leaderId: number;
  readonly isrNodes: readonly number[];
  readonly replicaNodes: readonly number[];
};

export const manyPartitionsBenchmark: Benchmark = {
  name: 'partitions',
  table: 'partitions',
  // Use Kafka's default timeouts. With a broker session timeout of one second, Apache Kafka's brokers would be fenced
  // repeatedly on a two-core machine.
  profile: 'kafka',
  figures: [
    ...[create, ready, createCpu, createWait, afterCpu, idle, memory],
    ...[failover, backInSync, failoverCpu, failoverWait, deleteWait],
  ],
  run: async ({ cluster, observer, options, recordSample: note, log }) => {
    const names = Array.from({ length: options.topics }, (_, index) => `many-${index}`);
    /** Polls the metadata until every partition of the benchmark's topics satisfies the predicate. */
    const all = async (
      description: string,
      from: ClusterObserver,
      isRight: (partition: Partition) => boolean,
    ): Promise<void> => {
      const left = new Set(names);
      await pollUntil(
        description,
        timeoutMs,
        async () => {
          for (const name of left) {
            const view = await from.topic(name).catch(() => null);
            if (view === null || !view.partitions.every(isRight)) return null;
            left.delete(name);
          }
          return true;
        },
        pollMs,
      );
    };
    const isFullyInSync = (each: Partition): boolean => each.isrNodes.length === each.replicaNodes.length;
    const seconds = (sinceMs: number): number => (performance.now() - sinceMs) / 1000;

    let usedBefore = readCpuSeconds(cluster.pids());
    const createMs = await measureLongestResponseWaitMs(cluster.nodes, async () => {
      const startedMs = performance.now();
      let slowest = 0;
      for (const name of names) {
        const requestedMs = performance.now();
        await observer.sendCreateTopic(name, options.partitions);
        slowest = Math.max(slowest, seconds(requestedMs));
      }
      note(create, slowest);
      await writeToEveryPartition(cluster.nodes, observer, names, timeoutMs);
      note(ready, seconds(startedMs));
    });
    note(createCpu, readCpuSeconds(cluster.pids()) - usedBefore);
    note(createWait, createMs);
    observer.close();

    usedBefore = readCpuSeconds(cluster.pids());
    await pause(afterCreateMs);
    note(afterCpu, readCpuSeconds(cluster.pids()) - usedBefore);
    usedBefore = readCpuSeconds(cluster.pids());
    await pause(options.idleSeconds * 1000);
    note(idle, (100 * (readCpuSeconds(cluster.pids()) - usedBefore)) / options.idleSeconds);
    note(memory, readPssBytes(cluster.pids()) / 1e6);

    const controller = await pollUntil('a controller', timeoutMs, () => findActiveController(cluster.nodes));
    const victim = cluster.nodes.find(({ id }) => id !== controller.id)?.id ?? 0;
    const others = cluster.nodes.filter(({ id }) => id !== victim);
    const survivors = new ClusterObserver(others);
    const pids = [...cluster.pids()].filter((pid) => pid !== cluster.brokerPids().get(victim));
    usedBefore = readCpuSeconds(pids);
    const failoverMs = await measureLongestResponseWaitMs(others, async () => {
      const killedMs = performance.now();
      await cluster.kill(victim);
      await all('new leaders', survivors, ({ leaderId }) => leaderId !== victim && leaderId >= 0);
      note(failover, seconds(killedMs));
      const restartedMs = performance.now();
      await cluster.start(victim);
      await all('every replica in sync again', survivors, isFullyInSync);
      note(backInSync, seconds(restartedMs));
    });
    note(failoverCpu, readCpuSeconds(pids) - usedBefore);
    note(failoverWait, failoverMs);
    log(`broker ${victim} is back among ${names.length * options.partitions} partitions`);
    const deleteMs = await measureLongestResponseWaitMs(cluster.nodes, async () => {
      for (const name of names) await survivors.deleteTopic(name);
      await pause(afterDeleteMs);
    });
    note(deleteWait, deleteMs);
    survivors.close();
  },
};

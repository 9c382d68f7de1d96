// Measures the time and CPU needed to write and compact a log with repeated keys. In both Highwater and Kafka, the
// cleaner is set to check for work every second instead of every 15, because its backoff would otherwise dominate the
// result.

import { errorName } from '../../../../main/wire/protocol/errors.ts';
import { incrementalAlterConfigsApi } from '../../../../main/wire/protocol/messages/incremental-alter-configs.ts';
import { pause } from '../clusters/cluster.ts';
import { CompactedTopicFixture } from './compacted-log.ts';
import { connectClient } from '../observer.ts';
import { readCpuSeconds } from '../processes.ts';
import type { BenchmarkMetric, Benchmark, BenchmarkContext } from './figures.ts';

const compactionTime: BenchmarkMetric = {
  key: 'compaction-time',
  title: '87 MB written and compacted',
  unit: 's',
  better: 'less',
};
const cpu: BenchmarkMetric = { key: 'compaction-cpu', title: 'broker CPU for that', unit: 'CPU s', better: 'less' };

const pauseMs = 1000;
/**
 * The log cleaner's default backoff. The benchmark waits this long after lowering the backoff, because Highwater's
 * cleaner applies the new value only after its current sleep ends.
 */
const defaultBackoffMs = 15_000;

export const compactionBenchmark: Benchmark = {
  name: 'compaction',
  table: 'compaction and recovery',
  profile: 'kafka',
  figures: [compactionTime, cpu],
  run: async (input) => {
    await lowerCleanerBackoff(input);
    const log = await CompactedTopicFixture.create(input, 'compaction');
    try {
      await pause(defaultBackoffMs);
      const pids = [...input.cluster.brokerPids().values()];
      const usedBefore = readCpuSeconds(pids);
      const startedMs = performance.now();
      await log.fillAndShrink();
      input.recordSample(compactionTime, (performance.now() - startedMs) / 1000);
      input.recordSample(cpu, readCpuSeconds(pids) - usedBefore);
    } finally {
      log.close();
    }
  },
};

async function lowerCleanerBackoff({ cluster }: BenchmarkContext): Promise<void> {
  const [node] = cluster.nodes;
  if (node === undefined) throw new Error('no nodes');
  const client = await connectClient(node);
  const configs = [{ name: 'log.cleaner.backoff.ms', configOperation: 0, value: String(pauseMs) }];
  const resources = [{ resourceType: 4, resourceName: '', configs }];
  const response = await client.send(incrementalAlterConfigsApi, { resources, validateOnly: false });
  client.close();
  const errorCode = response.responses[0]?.errorCode ?? -1;
  if (errorCode !== 0) throw new Error(`IncrementalAlterConfigs: ${errorName(errorCode)}`);
}

// The measurements of the aged cluster. Each gets a cluster of its own, which has just begun to serve.

import { pause, type BenchmarkCluster } from '../clusters/cluster.ts';
import type { ClusterObserver } from '../observer.ts';
import { readCpuSeconds, readPssBytes } from '../processes.ts';
import type { SlowSyncs } from '../slow-stop/slow-syncs.ts';
import { expiryConfigs, measureExpiry } from './expiry.ts';

/** Formatted values by their titles. */
export type Figures = Readonly<Record<string, string>>;

type Trial = {
  readonly cluster: BenchmarkCluster;
  readonly client: ClusterObserver;
  readonly syncs: SlowSyncs;
  readonly startMs: number;
  readonly durations: { readonly settleMs: number; readonly idleMs: number; readonly limitMs: number };
};

export type Part = {
  readonly name: string;
  readonly title: string;
  readonly isNew?: boolean;
  /** Counted syncs are real, but each file needs its own. Slow syncs become slow once the cluster serves. */
  readonly syncs: 'native' | 'counted' | 'slow';
  readonly configs?: Readonly<Record<string, string>>;
  measure(trial: Trial): Promise<Figures>;
};

async function measureLife(trial: Trial): Promise<Figures> {
  const { cluster, client, startMs, durations } = trial;
  const startCpu = readCpuSeconds(cluster.pids());
  client.close();
  await pause(durations.settleMs);
  const [settledCpu, settledMs] = [readCpuSeconds(cluster.pids()), performance.now()];
  await pause(durations.idleMs);
  const idleShare = (1000 * (readCpuSeconds(cluster.pids()) - settledCpu)) / (performance.now() - settledMs);
  return {
    'start, s': (startMs / 1000).toFixed(1),
    'start, CPU s': startCpu.toFixed(1),
    'start and settling, CPU s': settledCpu.toFixed(1),
    'idle CPU, % of a core': (100 * idleShare).toFixed(1),
    'idle memory (PSS), MB': (readPssBytes(cluster.pids()) / 1e6).toFixed(0),
    ...(await measureStop(trial)),
  };
}

async function measureStop({ cluster, client, syncs, durations }: Trial): Promise<Figures> {
  client.close();
  const [startedMs, countBefore] = [performance.now(), syncs.count];
  const bound = await Promise.race([cluster.stop().then(() => ''), pause(durations.limitMs).then(() => '≥ ')]);
  return {
    'stop, s': `${bound}${((performance.now() - startedMs) / 1000).toFixed(1)}`,
    'syncs of the stop': `${bound}${syncs.count - countBefore}`,
  };
}

const expire = ({ client, cluster, durations }: Trial) => measureExpiry(client, cluster.nodes, durations.limitMs);

export const parts: readonly Part[] = [
  { name: 'new', title: 'new', isNew: true, syncs: 'counted', measure: measureLife },
  { name: 'aged', title: 'aged', syncs: 'counted', measure: measureLife },
  { name: 'slow-stop', title: 'aged, slow syncs', syncs: 'slow', measure: measureStop },
  { name: 'expiry', title: 'expiry', syncs: 'native', configs: expiryConfigs, measure: expire },
  { name: 'slow-expiry', title: 'expiry, slow syncs', syncs: 'slow', configs: expiryConfigs, measure: expire },
];

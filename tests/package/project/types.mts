import { startCluster, type ClusterView, type RunningCluster } from 'highwater';

export async function startAndStopCluster(): Promise<string> {
  const cluster: RunningCluster = await startCluster({ brokers: 1, configs: { 'num.partitions': '2' } });
  const view: ClusterView = cluster.view();
  await cluster.kill(1);
  await cluster.stop();
  return view.bootstrap;
}

// @ts-expect-error: a misspelled option must be rejected, which proves that the types are not `any`.
export const startWithMisspelledOption = () => startCluster({ broker: 1 });

// Recent metric samples of one broker or group. The earlier samples are loaded from the backend, which then pushes each
// new one.

import type { EngineTransport } from '../../main/contract/contract.ts';
import { maxRetainedMetricsSamples, type ClusterMetricsSample } from '../../main/contract/sample-views.ts';

export class MetricSamples<Sample> {
  list = $state.raw<readonly (Sample & { readonly wallMs: number })[]>([]);

  /** Loads the history and subscribes to new samples. Returns an unsubscribe function. */
  follow(
    bridge: EngineTransport,
    history: Promise<readonly (Sample & { readonly wallMs: number })[]>,
    pick: (sample: ClusterMetricsSample) => Sample | undefined,
  ): () => void {
    let ended = false;
    this.list = [];
    void history
      .then((past) => {
        if (ended) return;
        const newest = past.at(-1)?.wallMs ?? 0;
        this.list = [...past, ...this.list.filter((each) => each.wallMs > newest)].slice(-maxRetainedMetricsSamples);
      })
      // If the history fails to load, the chart starts with the pushed samples.
      .catch(() => undefined);
    const end = bridge.subscribe('cluster.sample', (sample) => {
      const picked = pick(sample);
      if (picked !== undefined)
        this.list = [...this.list, { ...picked, wallMs: sample.wallMs }].slice(-maxRetainedMetricsSamples);
    });
    return () => {
      ended = true;
      end();
    };
  }
}

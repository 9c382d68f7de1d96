// The data of the Health screen: the latest check, and the latest shape for the what-if. Both are snapshots, so each is
// stored with a fingerprint of the live cluster that shows when it has become outdated.

import type { ClusterShape } from '../../../main/contract/cluster-shape.ts';
import type { Bridge } from '../../../main/contract/contract.ts';
import type { CheckReport } from '../../../main/contract/findings.ts';
import { RequestState } from '../../state/loaded.svelte.ts';

type Snapshot<Value> = { readonly value: Value; readonly fingerprint: number };

export class HealthState {
  readonly check = new RequestState<Snapshot<CheckReport>>();
  /** A check waits between two samples, so the what-if reads the shape separately and can follow the cluster. */
  readonly shape = new RequestState<Snapshot<ClusterShape>>();
  readonly #bridge: Bridge;
  readonly #fingerprint: () => number;

  constructor(bridge: Bridge, fingerprint: () => number) {
    this.#bridge = bridge;
    this.#fingerprint = fingerprint;
  }

  runCheck(): Promise<void> {
    return this.check.load(this.#snapshot(this.#bridge.request('health.check', {})));
  }

  readShape(): Promise<void> {
    return this.shape.load(this.#snapshot(this.#bridge.request('health.shape', {})));
  }

  /** Whether brokers, leaders or ISRs have changed since the snapshot was requested. */
  isOutdated({ value }: RequestState<Snapshot<unknown>>): boolean {
    return value !== null && value.fingerprint !== this.#fingerprint();
  }

  async #snapshot<Value>(request: Promise<Value>): Promise<Snapshot<Value>> {
    const fingerprint = this.#fingerprint();
    return { value: await request, fingerprint };
  }
}

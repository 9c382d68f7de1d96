// The data of the Health screen: the latest health check, and the latest cluster layout (`ClusterShape`) for outage
// predictions. Each is stored with a fingerprint of the live cluster, so that the screen can detect when it is
// outdated.

import type { ClusterShape } from '../../../main/contract/cluster-shape.ts';
import type { Bridge } from '../../../main/contract/contract.ts';
import type { CheckReport } from '../../../main/contract/findings.ts';
import { RequestState } from '../../state/loaded.svelte.ts';

type Snapshot<Value> = { readonly value: Value; readonly fingerprint: number };

export class HealthState {
  readonly check = new RequestState<Snapshot<CheckReport>>();
  /**
   * The cluster layout for outage predictions. It is requested separately from the health check, which is too slow to
   * repeat on every change because it waits between two samples.
   */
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

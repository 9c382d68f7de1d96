// Limits the bandwidth from brokers to their clients for the duration of a lab run. A laptop's brokers would otherwise
// never saturate at a lab's rates. The limit is an ordinary fault, so it is listed with the others and can be healed.

import type { ClusterControl } from '../../cluster/supervisor/cluster-control.ts';
import type { KeyLabBrokers } from '../../contract/lab-views.ts';
import { computeLinkCondition } from '../../core/link-conditions.ts';

export type FaultInjector = Pick<ClusterControl, 'addFault' | 'clearFault' | 'listFaults'>;

export class BrokerBandwidthLimiter {
  readonly #control: FaultInjector;
  readonly #faultIds = new Set<string>();

  constructor(control: FaultInjector) {
    this.#control = control;
  }

  async limit({ ids, bytesPerSecond }: KeyLabBrokers): Promise<void> {
    for (const brokerId of ids) {
      const fault = { kind: 'bandwidth', brokerId, peer: 'clients', direction: 'out', bytesPerSecond } as const;
      this.#faultIds.add((await this.#control.addFault(fault)).id);
    }
  }

  /**
   * Returns the broker's current bandwidth limit. It differs from the limit that the lab set if the user has cleared
   * that fault or added another bandwidth fault.
   */
  limitOf(brokerId: number): number | null {
    return computeLinkCondition(this.#control.listFaults(), brokerId, 'clients').bytesPerSecond;
  }

  /** Removes the lab's own limits. */
  async restore(): Promise<void> {
    const own = this.#control.listFaults().filter(({ id }) => this.#faultIds.has(id));
    await Promise.all(own.map(({ id }) => this.#control.clearFault(id)));
  }
}

// The running key-skew lab: its past is requested once, updates are pushed.

import type { Bridge } from '../../../main/contract/contract.ts';
import type { KeyLabRunView } from '../../../main/contract/lab-views.ts';

export class KeyLabFeed {
  /** The run at hand, or the last one; null before any. */
  run = $state.raw<KeyLabRunView | null>(null);
  readonly #bridge: Bridge;

  constructor(bridge: Bridge) {
    this.#bridge = bridge;
  }

  /** Begins to follow; returns the function that ends it. */
  follow(): () => void {
    const end = this.#bridge.subscribe('labs.keys', (view) => this.#take(view));
    void this.#bridge.request('labs.keys', {}).then(
      (view) => {
        if (view !== null) this.run = view;
      },
      () => undefined,
    );
    return end;
  }

  #take(view: KeyLabRunView): void {
    // Time that runs backwards is another run's.
    const known = this.run !== null && this.run.elapsedMs <= view.elapsedMs ? this.run.samples : [];
    const newest = known.at(-1)?.atMs ?? -1;
    this.run = { ...view, samples: [...known, ...view.samples.filter(({ atMs }) => atMs > newest)] };
  }
}

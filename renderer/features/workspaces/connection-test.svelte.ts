// Runs a connection test for a dialog: starts the test, then polls for new steps until the report arrives.

import type { ConnectionReport, ConnectionStep } from '../../../main/contract/connection-views.ts';
import type { Bridge, InputOf, Refusal } from '../../../main/contract/contract.ts';
import { toRefusal } from '../../engine/engine-link.ts';

export class ConnectionTesting {
  steps = $state.raw<readonly ConnectionStep[]>([]);
  report = $state.raw<ConnectionReport | null>(null);
  refusal = $state.raw<Refusal | null>(null);
  running = $state(false);
  readonly #ask: Bridge['request'];
  /** Number of the current test. Polling stops when it changes, because a newer test started or the dialog closed. */
  #current = 0;

  constructor(ask: Bridge['request']) {
    this.#ask = ask;
  }

  get hasBegun(): boolean {
    return this.running || this.report !== null || this.refusal !== null;
  }

  async run(connection: InputOf<'workspaces.testConnection'>): Promise<void> {
    const own = ++this.#current;
    Object.assign(this, { steps: [], report: null, refusal: null, running: true });
    try {
      const { testId } = await this.#ask('workspaces.testConnection', connection);
      while (own === this.#current && this.report === null) {
        const { steps, report } = await this.#ask('workspaces.testProgress', { testId, seen: this.steps.length });
        if (own !== this.#current) return;
        this.steps = [...this.steps, ...steps];
        this.report = report;
      }
    } catch (error) {
      if (own === this.#current) this.refusal = toRefusal(error);
    } finally {
      if (own === this.#current) this.running = false;
    }
  }

  end(): void {
    this.#current += 1;
  }
}

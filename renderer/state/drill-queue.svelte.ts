// Runs several drills one after another. The queue belongs to the page, so it continues when the user changes screens.

import type { ErrorResponse } from '../../main/contract/contract.ts';
import type { DrillProgress } from '../../main/contract/drill-views.ts';
import type { Placement } from '../../main/contract/placement.ts';
import { toDisplayableError } from '../engine/engine-link.ts';

type RunRequest = Placement & { readonly source: string };
type QueuedDrill = { readonly name: string; readonly request: RunRequest };

export class DrillQueue {
  waiting = $state.raw<readonly QueuedDrill[]>([]);
  isStarting = $state(false);
  /** The reason why a drill did not start. The drills after it were not run either. */
  refusal = $state.raw<ErrorResponse | null>(null);
  readonly #start: (request: RunRequest) => Promise<unknown>;

  constructor(start: (request: RunRequest) => Promise<unknown>) {
    this.#start = start;
  }

  async run([first, ...others]: readonly QueuedDrill[]): Promise<void> {
    if (first === undefined) return;
    this.waiting = others;
    this.refusal = null;
    this.isStarting = true;
    try {
      await this.#start(first.request);
    } catch (error) {
      this.clear();
      this.refusal = toDisplayableError(error);
    } finally {
      this.isStarting = false;
    }
  }

  clear(): void {
    this.waiting = [];
  }

  /** Starts the next drill, unless the user has stopped the one that ended. */
  async continueAfter({ state }: Pick<DrillProgress, 'state'>): Promise<void> {
    if (state === 'aborted') this.clear();
    await this.run(this.waiting);
  }
}

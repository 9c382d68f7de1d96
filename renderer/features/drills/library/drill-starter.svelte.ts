// Starts a drill from outside its own screen, and then shows the run.

import { onDestroy } from 'svelte';
import type { Placement } from '../../../../main/contract/placement.ts';
import { toDisplayableError } from '../../../engine/engine-link.ts';
import { getPage } from '../../../state/context.ts';

type RunRequest = Placement & { readonly source: string; readonly predictions?: (string | null)[] };

export class DrillStarter {
  startingName = $state<string | null>(null);
  /** The engine's latest report about a slow start, such as a download. */
  progress = $state<string | null>(null);
  readonly #page = getPage();
  #hasLeft = false;

  /** Must be called while a component is initialized. */
  constructor() {
    onDestroy(() => (this.#hasLeft = true));
  }

  get isBusy(): boolean {
    return this.startingName !== null || this.#page.drills.isRunning;
  }

  async start(name: string, request: RunRequest): Promise<void> {
    const { cluster, notices, router } = this.#page;
    this.startingName = name;
    const endProgress = cluster.bridge.subscribe('engine.progress', ({ text }) => (this.progress = text));
    try {
      await cluster.bridge.request('drill.run', request);
      if (!this.#hasLeft) router.go('drills', ['run']);
    } catch (error) {
      notices.refused('The drill did not start', toDisplayableError(error));
    } finally {
      endProgress();
      this.startingName = null;
      this.progress = null;
    }
  }
}

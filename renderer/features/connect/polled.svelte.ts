// Repeats a request while its component is mounted, because Connect cannot push changes. Regular polls are skipped
// while the page is hidden or the user has paused updates.

import { onMount } from 'svelte';
import { getModel, getPage } from '../../state/context.ts';
import { RequestState } from '../../state/loaded.svelte.ts';

const intervalMs = { local: 2000, external: 5000, afterChange: 500 };
/**
 * After the user changes something, this many polls use the short `afterChange` interval. Connect applies most changes
 * shortly after it accepts them.
 */
const pollsAfterChange = 8;

export class PolledRequestState<Value> extends RequestState<Value> {
  readonly #request: () => Promise<Value>;
  readonly #intervalMs: number;
  readonly #cluster = getPage().cluster;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #fastPolls = 0;
  #isMounted = false;

  /** Call this during component initialization, because it reads the page's Svelte context. */
  constructor(request: () => Promise<Value>) {
    super();
    this.#request = request;
    this.#intervalMs = getModel().current.facts.external === null ? intervalMs.local : intervalMs.external;
    onMount(() => {
      this.#isMounted = true;
      void this.#poll();
      return () => {
        this.#isMounted = false;
        clearTimeout(this.#timer);
      };
    });
  }

  /** Polls now, and more often for a few seconds. */
  readonly refresh = (): void => {
    this.#fastPolls = pollsAfterChange;
    void this.#poll();
  };

  async #poll(): Promise<void> {
    clearTimeout(this.#timer);
    if (!this.#isMounted) return;
    const isWatched = !document.hidden && !this.#cluster.paused;
    if (isWatched || this.value === null || this.#fastPolls > 0) await this.load(this.#request());
    // Do not schedule a poll while a newer request is in flight. That request schedules the next poll when it finishes.
    if (this.loading || !this.#isMounted) return;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#poll(), this.#fastPolls > 0 ? intervalMs.afterChange : this.#intervalMs);
    this.#fastPolls = Math.max(0, this.#fastPolls - 1);
  }
}

// Holds back destructive requests to a production cluster until the user has typed the cluster's name. The check
// intercepts the page's requests to the backend, so individual dialogs and menus do not have to implement it.

import { untrack } from 'svelte';
import { classifyImpactOnCluster } from '../../main/contract/changes.ts';
import { type EngineLink, RequestRefused } from '../engine/engine-link.ts';

export type DestructiveActionPrompt = {
  readonly cluster: string;
  readonly endpoint: string;
  readonly input: unknown;
  readonly answer: (isConfirmed: boolean) => void;
};

const notConfirmedError = {
  code: 'NOT_CONFIRMED',
  message: 'Nothing was changed: the cluster’s name was not typed.',
  advice: null,
};

export class ProductionClusterGuard {
  question = $state.raw<DestructiveActionPrompt | null>(null);
  readonly #guardedName: () => string | null;
  #latestConfirmation = 0;

  /**
   * `guardedName` returns the displayed cluster's name if destructive requests to that cluster must be confirmed,
   * otherwise null.
   */
  constructor(guardedName: () => string | null) {
    this.#guardedName = guardedName;
  }

  guard(link: EngineLink): EngineLink {
    return {
      ...link,
      bridge: {
        ...link.bridge,
        request: async (endpoint, input) => {
          // Read the name without tracking it. Otherwise an effect that sends a request would rerun on every update of
          // the cluster list.
          const cluster = untrack(this.#guardedName);
          if (cluster !== null && classifyImpactOnCluster(endpoint, input) === 'loss')
            await this.#confirm(cluster, endpoint, input);
          return link.bridge.request(endpoint, input);
        },
      },
    };
  }

  async #confirm(cluster: string, endpoint: string, input: unknown): Promise<void> {
    const number = ++this.#latestConfirmation;
    this.question?.answer(false);
    const isConfirmed = await new Promise<boolean>((resolve) => {
      this.question = { cluster, endpoint, input, answer: resolve };
    });
    // Close the confirmation dialog, unless a newer request has already reused it.
    if (number === this.#latestConfirmation) this.question = null;
    if (!isConfirmed) throw new RequestRefused(notConfirmedError);
  }
}

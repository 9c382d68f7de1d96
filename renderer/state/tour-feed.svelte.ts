// Follows the tour for new users, and sends its requests. The engine ends a tour soon after no page follows it.

import type { TourView } from '../../main/contract/tour.ts';
import { toDisplayableError, type EngineLink } from '../engine/engine-link.ts';
import type { Notifier } from './notices.svelte.ts';

export type TourRequest =
  | { readonly kind: 'begin'; readonly brokerId: number }
  | { readonly kind: 'startProducer'; readonly step: 'loss' | 'proof' }
  | { readonly kind: 'cutOff' }
  | { readonly kind: 'heal'; readonly faultId: string };

export class TourFeed {
  current = $state.raw<TourView | null>(null);
  /** Whether a request is in flight. The second click of a double click must not take the next step. */
  isBusy = $state(false);
  readonly #bridge: EngineLink['bridge'];
  readonly #notices: Notifier;

  constructor({ bridge }: EngineLink, notices: Notifier) {
    this.#bridge = bridge;
    this.#notices = notices;
  }

  /** Returns a function that unsubscribes, which ends the tour unless a page follows it again soon. */
  follow(): () => void {
    return this.#bridge.subscribe('tour.changed', (tour) => (this.current = tour));
  }

  async send(request: TourRequest): Promise<void> {
    if (this.isBusy) return;
    this.isBusy = true;
    try {
      await this.#request(request);
    } catch (error) {
      this.#notices.refused('The tour could not continue', toDisplayableError(error));
    } finally {
      this.isBusy = false;
    }
  }

  async end(): Promise<void> {
    try {
      await this.#bridge.request('tour.end', {});
    } catch (error) {
      this.#notices.refused('The tour’s fault could not be ended', toDisplayableError(error));
    }
  }

  #request(request: TourRequest): Promise<null> {
    switch (request.kind) {
      case 'begin':
        return this.#bridge.request('tour.begin', { brokerId: request.brokerId });
      case 'startProducer':
        return this.#bridge.request('tour.startProducer', { step: request.step });
      case 'cutOff':
        return this.#bridge.request('tour.cutOff', {});
      case 'heal':
        return this.#bridge.request('fault.clear', { faultId: request.faultId });
    }
  }
}

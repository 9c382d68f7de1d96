// Tracks whether the user's services are being drilled, and asks before an action on the brokers ends that drill. It
// intercepts the page's requests, so that no menu or dialog can forget the question.

import { untrack } from 'svelte';
import { drillEndWarning, isBrokerAction } from '../../main/contract/broker-actions.ts';
import type { ServiceDrill } from '../../main/contract/service-drill.ts';
import { type EngineLink, RequestRefused } from '../engine/engine-link.ts';
import type { DataLossPrompt } from './data-loss-prompts.ts';
import { declinedCode } from './notices.svelte.ts';

const prompt: DataLossPrompt = { title: 'End the drill?', consequences: [drillEndWarning], submit: 'End the drill' };
const declined = { code: declinedCode, message: 'Nothing was changed, and the drill continues.', advice: null };

export class ServiceDrillGuard {
  /** Null unless a drill is running. */
  drillId = $state<string | null>(null);
  /** The wall-clock times of the latest drill, once it is over. */
  #finished = $state<{ readonly fromMs: number; readonly toMs: number } | null>(null);
  readonly #confirm: (prompt: DataLossPrompt) => Promise<boolean>;
  /** The requests of one action, such as the loss of a rack, share a question. */
  #answer: Promise<boolean> | null = null;

  constructor(confirm: (prompt: DataLossPrompt) => Promise<boolean>) {
    this.#confirm = confirm;
  }

  /** Whether a failure that began at this time was part of the latest drill, which is over. */
  wasInFinishedDrill(startWallMs: number): boolean {
    return this.#finished !== null && startWallMs >= this.#finished.fromMs && startWallMs <= this.#finished.toMs;
  }

  guard(link: EngineLink): EngineLink {
    return {
      ...link,
      bridge: {
        ...link.bridge,
        request: (endpoint, input) => {
          const send = () => link.bridge.request(endpoint, input);
          return isBrokerAction(endpoint) && untrack(() => this.drillId) !== null ? this.#ask().then(send) : send();
        },
      },
    };
  }

  async #ask(): Promise<void> {
    this.#answer ??= this.#confirm(prompt).finally(() => (this.#answer = null));
    if (!(await this.#answer)) throw new RequestRefused(declined);
  }

  /** Call it while a local cluster runs and the page is connected. Returns a function that stops following. */
  follow({ bridge }: Pick<EngineLink, 'bridge'>): () => void {
    let isListOutdated = false;
    const show = (drill: ServiceDrill | undefined): void => {
      isListOutdated = true;
      this.drillId = drill === undefined || drill.phase === 'over' ? null : drill.drillId;
      this.#finished =
        drill?.phase === 'over' ? { fromMs: drill.startedWallMs, toMs: drill.startedWallMs + drill.elapsedMs } : null;
    };
    const unsubscribe = bridge.subscribe('serviceDrill.progress', ({ drill }) => show(drill));
    // If this request fails, a running drill appears with its next progress.
    bridge.request('serviceDrill.list', {}).then(
      ([latest]) => isListOutdated || show(latest),
      () => undefined,
    );
    return () => {
      unsubscribe();
      show(undefined);
    };
  }
}

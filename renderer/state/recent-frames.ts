// The cluster's states of the last minute, to which the Overview's timeline can go back.

import type { JournalEvent } from '../../main/contract/views.ts';
import { type Frame, FrameBuffer } from '../../main/results/recording/frame-buffer.ts';
import type { ClusterModel } from './cluster-model.ts';

export const recentMs = 60_000;

export class RecentFrames {
  #buffer: FrameBuffer | null = null;

  /** Oldest first. The list changes in place. */
  get frames(): readonly Frame[] {
    return this.#buffer?.frames ?? [];
  }

  /** `newEvents` arrived with the model. */
  add({ events: _events, ...state }: ClusterModel, newEvents: readonly JournalEvent[]): void {
    if (this.#buffer === null) this.#buffer = new FrameBuffer(state);
    else this.#buffer.add(state, newEvents, false);
    this.#buffer.trim(state.facts.monotonicMs - recentMs);
  }

  clear(): void {
    this.#buffer = null;
  }
}

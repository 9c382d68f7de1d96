// Tracks the progress of the current drill (a scripted failure scenario). The progress so far is requested on connect,
// and the engine pushes later updates.

import { mergeClientTimelineEvents } from '../../main/results/timeline/drill-marks.ts';
import type { DrillProgress } from '../../main/contract/drill-views.ts';
import type { EngineLink } from '../engine/engine-link.ts';
import { DrillDrafts } from './drill-drafts.ts';
import { DrillQueue } from './drill-queue.svelte.ts';
import type { UserDrills } from './user-drills.svelte.ts';

/**
 * Limits on the chart samples and timeline entries kept for a simulated on-call incident. An incident can run for a
 * long time, so the oldest are dropped.
 */
const onCallSamplesMax = 3000;
const onCallMarksMax = 500;

export class DrillProgressTracker {
  /** The progress of the current or most recent drill. Null until this tracker has received any progress. */
  run = $state.raw<DrillProgress | null>(null);
  readonly drafts: DrillDrafts;
  readonly queue = new DrillQueue((request) => this.#link.bridge.request('drill.run', request));
  readonly #link: EngineLink;

  constructor(link: EngineLink, userDrills: UserDrills) {
    this.#link = link;
    this.drafts = new DrillDrafts((source) => link.bridge.request('drill.check', { source }), userDrills);
  }

  get isRunning(): boolean {
    return this.run !== null && !this.run.isOver;
  }

  /** Subscribes to the engine's updates. Returns an unsubscribe function. */
  follow(): () => void {
    const endPushes = this.#link.bridge.subscribe('drill.progress', (progress) => {
      this.#merge(progress);
      if (progress.isOver) void this.queue.continueAfter(progress);
    });
    const endConnection = this.#link.watch(({ phase }) => {
      if (phase === 'connected') void this.#load();
    });
    return () => {
      endPushes();
      endConnection();
    };
  }

  async #load(): Promise<void> {
    try {
      const { current } = await this.#link.bridge.request('drill.runs', {});
      if (current !== null) this.run = current;
      // The backend reports that no drill is running, so the displayed run has ended.
      else if (this.run !== null) this.run = { ...this.run, isOver: true };
      if (current === null && this.run !== null && !this.queue.isStarting) await this.queue.continueAfter(this.run);
    } catch {
      // The request failed, usually because the connection was lost. It is repeated on reconnect.
    }
  }

  #merge(progress: DrillProgress): void {
    const known = this.run;
    if (known?.runId !== progress.runId) {
      this.run = progress;
      return;
    }
    const from = progress.steps[0]?.index ?? known.steps.length;
    const newest = known.samples.at(-1)?.atMs ?? -1;
    const isLong = progress.onCall !== null;
    const kept = isLong ? known.samples.slice(-onCallSamplesMax) : known.samples;
    this.run = {
      ...progress,
      steps: [...known.steps.slice(0, from), ...progress.steps],
      // A push can repeat samples that the page already has, so append only the newer ones.
      samples: [...kept, ...progress.samples.filter((sample) => sample.atMs > newest)],
      marks: mergeClientTimelineEvents(isLong ? known.marks.slice(-onCallMarksMax) : known.marks, progress.marks),
    };
  }
}

// Tracks the current and the saved probes. A probe tests the user's own program against injected faults. The engine
// pushes the current probe's progress, and the saved list is reloaded on connect and when a probe ends.

import type { ProbeSummary, ProbeView } from '../../main/contract/probe-views.ts';
import type { RunTone } from '../../main/contract/run-bar.ts';
import type { EngineLink } from '../engine/engine-link.ts';

export function chooseProbeTone({ outcome, hasWarnings }: ProbeSummary): RunTone {
  if (outcome === 'passed') return hasWarnings === true ? 'degraded' : 'ok';
  return outcome === 'broken' ? 'lost' : 'muted';
}

export class ProbeProgressTracker {
  current = $state.raw<ProbeView | null>(null);
  /**
   * Summaries of the saved probes (fault-injection tests of the user's program), newest first, or null until they are
   * loaded.
   */
  kept = $state.raw<readonly ProbeSummary[] | null>(null);
  readonly #link: EngineLink;

  constructor(link: EngineLink) {
    this.#link = link;
  }

  get isRunning(): boolean {
    return this.current?.isOver === false;
  }

  /** Subscribes to progress updates from the backend. Returns an unsubscribe function. */
  follow(): () => void {
    const endPushes = this.#link.bridge.subscribe('probe.progress', (view) => {
      this.current = view;
      if (view.isOver) void this.reload();
    });
    const endConnection = this.#link.watch(({ phase }) => {
      if (phase === 'connected') void this.reload();
    });
    return () => {
      endPushes();
      endConnection();
    };
  }

  async reload(): Promise<void> {
    try {
      const { current, probes } = await this.#link.bridge.request('probe.list', {});
      this.kept = probes;
      if (current !== null) this.current = current;
      // The backend reports that no probe is running, so the displayed one has ended.
      else if (this.current !== null) this.current = { ...this.current, isOver: true };
    } catch {
      // The request failed, usually because the connection was lost. It is repeated on reconnect.
    }
  }
}

// Feeds a local cluster's reports to `ClientProblems`. It does nothing until the problems are first requested.

import { ClientProblems } from '../cluster/lag/client-problems.ts';
import type { Supervisor } from '../cluster/supervisor/supervisor.ts';
import { errorRetryMs } from '../cluster/view/rejected-records.ts';
import { pause } from '../runtime/pause.ts';
import type { Clock } from '../runtime/runtime.ts';

/** Limits the wait for a broker that does not report. */
const waitMsMax = 8000;
const pollIntervalMs = 50;

export class ClientProblemRecorder {
  readonly #clock: Clock;
  readonly #supervisor: Supervisor;
  #problems: ClientProblems | null = null;

  constructor(clock: Clock, supervisor: Supervisor) {
    this.#clock = clock;
    this.#supervisor = supervisor;
  }

  observe(): void {
    if (this.#problems === null) return;
    const { view, consumerSignals } = this.#supervisor;
    const current = view.view();
    view.producers.update(current.monotonicMs);
    this.#problems.observe(current, [...consumerSignals.values()].flat(), view.producers.history.view().producers);
  }

  async list(isFinal: boolean): Promise<readonly string[]> {
    const problems = (this.#problems ??= new ClientProblems(this.#supervisor.view.deliveries));
    const startMs = this.#clock.monotonicMs();
    while (isFinal && !this.#isCompleteUntil(startMs) && this.#clock.monotonicMs() - startMs < waitMsMax)
      await pause(this.#clock, pollIntervalMs);
    this.observe();
    return problems.list();
  }

  /** Whether every running broker has reported since `endMs`, and no retry of a rejected write can still be expected. */
  #isCompleteUntil(endMs: number): boolean {
    const { view, reportedMs } = this.#supervisor;
    const retriesMs = view.producers.history
      .view()
      .producers.map(({ lastError }) => (lastError?.atMs ?? 0) + errorRetryMs);
    const dueMs = Math.max(endMs, ...retriesMs);
    return view.brokerViews().every(({ id, process }) => process !== 'running' || (reportedMs.get(id) ?? 0) > dueMs);
  }
}

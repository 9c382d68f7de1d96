// One trial on a running program: disturb it, let it recover and count its records. A probe runs many trials, and a
// drill's `disturb` step runs one.

import type { ProbeMoment } from '../../contract/probe-views.ts';
import { countOutcomes, type OutcomeCounts } from './judge.ts';
import { injectDisturbance } from './disturbance.ts';
import type { ProgramUnderTest } from './program-under-test.ts';

export type ProgramTrialResult = {
  /** The wall-clock time at which a broker intercepted the targeted request, or null if the program never sent it. */
  readonly struckMs: number | null;
  /**
   * The wall-clock time at which the program was killed. If it was not killed, the time at which its request was
   * intercepted. The two differ because a program can keep working while one of its requests is held.
   */
  readonly lastMs: number;
  /** Whether the program stalled and had to be restarted. */
  readonly stoodStill: boolean;
  /** The number of times that the program exited on its own. */
  readonly ended: number;
  /** The last line of output before a stall. */
  readonly lastWords: string | null;
  readonly counts: OutcomeCounts;
};

/** How long to wait for the program's client to retry a failed write. */
const retryMs = 8000;
const deadMs = 1200;

export async function runTrial(
  program: ProgramUnderTest,
  moment: ProbeMoment,
  isAtStart: boolean,
): Promise<ProgramTrialResult> {
  const { instances, feed, results } = program;
  const ended = instances.ended;
  const before = new Map([...feed.records.keys()].map((id) => [id, results.copies.get(id)?.length ?? 0]));
  feed.flow();
  const struckMs = await injectDisturbance(program, moment, isAtStart);
  const lastMs = Math.max(struckMs ?? 0, moment.disturbance === 'kill' ? instances.killedMs : 0);
  const graceMs = moment.disturbance === 'kill' ? deadMs : retryMs;
  const isBack = await program.recover(struckMs === null ? 0 : graceMs);
  const lastWords = isBack ? null : (instances.lastLines.at(-1) ?? null);
  if (!isBack) program.standstills += 1;
  // Restart the program if it stalled or has several processes, so that the trial ends with one working process.
  if (!isBack || instances.running > 1) {
    await program.restart();
    await program.recover(deadMs);
  }
  const counts = countOutcomes([...feed.records.values()], results.copies, before);
  return { struckMs, lastMs, stoodStill: !isBack, ended: instances.ended - ended, lastWords, counts };
}

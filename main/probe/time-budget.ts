// Estimates how long a probe's moments take, from the program's speed and from the moments that have finished.

import { hasTrait, momentKinds } from '../contract/moment-kinds.ts';
import { isKillBeforeWrite, type ProbeFaultResult, type ProbeMoment } from '../contract/probe-views.ts';
import type { ProgramTimings } from '../drills/program-under-test/baseline.ts';
import { deriveProgramTimeouts } from '../drills/program-under-test/program-timeouts.ts';
import { formatTimeLimit } from '../results/words/probe-words.ts';

export type TimeEstimateInput = {
  readonly timings: ProgramTimings;
  readonly startupApis: readonly string[];
  readonly keepsOwnPositions?: boolean;
  readonly results: readonly Pick<ProbeFaultResult, 'moment' | 'elapsedMs' | 'outcome'>[];
};

const settleMs = 1200;
/** Two or three rounds in which writes are held for longer than a checkpoint interval that is not known yet. */
const checkpointHoldsMs = 120_000;
/** Suggested limits allow for a machine that becomes busier, and for waits that the estimate cannot foresee. */
const safetyFactor = 1.5;

export function estimateMomentsMs(moments: readonly ProbeMoment[], input: TimeEstimateInput): number {
  const ratios = input.results
    .filter(({ outcome }) => outcome !== 'not reached')
    .map(({ moment, elapsedMs }) => elapsedMs / predictMs(moment, input));
  // The median ignores a single long wait. The added 1 keeps the first result from deciding alone.
  const sorted = [1, ...ratios].sort((a, b) => a - b);
  const ratio = sorted[Math.floor(sorted.length / 2)] ?? 1;
  return ratio * moments.reduce((sum, moment) => sum + predictMs(moment, input), 0);
}

function predictMs(moment: ProbeMoment, { timings, startupApis, keepsOwnPositions }: TimeEstimateInput): number {
  const { disturbance, api, when } = moment;
  const { startMs, handlingMs, commitDelayMs } = timings;
  const restarts = Number(hasTrait(disturbance, 'startsProcess')) + Number(startupApis.includes(api));
  const onceMs = (momentKinds[disturbance].faultMs ?? 0) + restarts * startMs + settleMs + handlingMs + commitDelayMs;
  if (disturbance !== 'kill') return onceMs;
  if (!isKillBeforeWrite(moment)) return when === 'after' && api !== 'Produce' ? 2 * onceMs : onceMs;
  if (keepsOwnPositions === true) return checkpointHoldsMs + 2 * onceMs;
  return onceMs + deriveProgramTimeouts(timings).writeHoldMs;
}

/** Returns a time limit in whole minutes that leaves room for `neededMs` more. It is always above `forMs`. */
export function suggestLimitMs(forMs: number, elapsedMs: number, neededMs: number): number {
  return Math.ceil(Math.max(forMs + 1, elapsedMs + safetyFactor * neededMs) / 60_000) * 60_000;
}

export function describeTimeNeeded(
  moments: { readonly count: number; readonly kind: 'decisive' | 'selected' },
  { forMs, elapsedMs, neededMs }: Readonly<Record<'forMs' | 'elapsedMs' | 'neededMs', number>>,
): string {
  const seconds = Math.ceil(neededMs / 10_000) * 10;
  const subject =
    moments.count === 1 ? `The ${moments.kind} moment needs` : `The ${moments.count} ${moments.kind} moments need`;
  const need = `${subject} about ${seconds} s${seconds > 90 ? ` (${Math.round(seconds / 60)} minutes)` : ''}.`;
  // Decisive moments are never left out.
  const mayShrink = moments.kind === 'selected' && moments.count > 1;
  const caveat = mayShrink ? ' Some may be left out, if the program does not send their requests again.' : '';
  if (elapsedMs + neededMs <= forMs) return need + caveat;
  return `${need} That exceeds the time that is left: use --for ${formatTimeLimit(suggestLimitMs(forMs, elapsedMs, neededMs))}.${caveat}`;
}

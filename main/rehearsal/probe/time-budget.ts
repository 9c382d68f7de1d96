// Estimates how long a probe's moments take, from the program's speed and from the moments that have finished.

import type { ProbeFaultResult, ProbeMoment } from '../../contract/probe-views.ts';
import type { ProgramTimings } from '../program/baseline.ts';
import { deriveProgramTimeouts } from '../program/program-timeouts.ts';
import { leaderlessMs } from '../program/remove-leader.ts';
import { formatTimeLimit } from '../wording/probe-words.ts';

export type TimeEstimateInput = {
  readonly timings: ProgramTimings;
  readonly startupApis: readonly string[];
  readonly keepsOwnPositions?: boolean;
  readonly results: readonly Pick<ProbeFaultResult, 'moment' | 'elapsedMs' | 'outcome'>[];
};

/** The time that a fault takes by itself, apart from the program's restart and recovery. */
const faultMs: Partial<Record<ProbeMoment['disturbance'], number>> = {
  refuse: 12_000,
  rolling: 12_000,
  late: 3000,
  broker: 5000,
  unreplicated: 15_000,
  gap: 3000,
  leaderless: leaderlessMs + 4000,
};
const restartingFaults: readonly ProbeMoment['disturbance'][] = ['kill', 'term', 'fatal', 'freeze', 'join', 'gap'];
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

function predictMs(
  { disturbance, api, when }: ProbeMoment,
  { timings, startupApis, keepsOwnPositions }: TimeEstimateInput,
): number {
  const { startMs, handlingMs, commitDelayMs } = timings;
  const restarts = Number(restartingFaults.includes(disturbance)) + Number(startupApis.includes(api));
  const onceMs = (faultMs[disturbance] ?? 0) + restarts * startMs + settleMs + handlingMs + commitDelayMs;
  if (disturbance !== 'kill') return onceMs;
  if (api === 'Produce' && when === 'before' && keepsOwnPositions === true) return checkpointHoldsMs + 2 * onceMs;
  if (api === 'Produce') return onceMs + (when === 'before' ? deriveProgramTimeouts(timings).writeHoldMs : 0);
  return when === 'after' ? 2 * onceMs : onceMs;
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
  if (elapsedMs + neededMs <= forMs) return need;
  return `${need} That exceeds the time that is left: use --for ${formatTimeLimit(suggestLimitMs(forMs, elapsedMs, neededMs))}.`;
}

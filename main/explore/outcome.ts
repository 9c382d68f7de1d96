// Reduces the run of one schedule to the harms that the table shows.

import {
  offlinePartitionDetail,
  unmetWaitDetail,
  type DrillRunRecord,
  type DrillVerdict,
} from '../contract/drill-views.ts';
import { plural } from '../core/format.ts';
import type { HarmKind } from './subject.ts';

export type Harm = {
  readonly kind: HarmKind;
  /** The measure and its client, such as `lost.checkout`. */
  readonly measure: string;
  /** A clause such as "“checkout” loses 3 acknowledged records". */
  readonly clause: string;
};

export type Outcome = {
  readonly harms: readonly Harm[];
  /** A measure is infinite if its harm lasted until the repair. */
  readonly measures: DrillVerdict['measures'];
  /** Why the schedule could not run or be judged. Its lack of a harm then proves nothing. */
  readonly problem: string | null;
};

const counts: Readonly<Record<string, readonly [HarmKind, (count: number, noun: string) => string]>> = {
  lost: ['lost', (count, noun) => `loses ${plural(count, noun)}`],
  copiesLost: ['lost', (count) => `never copies ${plural(count, 'record')}`],
  duplicated: ['duplicated', (count) => `writes ${plural(count, 'duplicate')}`],
  copiesDuplicated: ['duplicated', (count) => `writes ${plural(count, 'duplicate')}`],
};
const stops: Readonly<Record<string, readonly [HarmKind, string]>> = {
  writesUnavailableMs: ['writes', 'cannot write to'],
  readsUnavailableMs: ['reads', 'cannot read'],
  commitsUnavailableMs: ['reads', 'cannot commit'],
};

export const toFailedOutcome = (problem: string): Outcome => ({ harms: [], measures: {}, problem });

/** The run's last step before its clean-up must be the wait for its clients. */
export function judgeRun({ verdict, steps }: Pick<DrillRunRecord, 'verdict' | 'steps'>): Outcome {
  const wait = steps.findLast(({ isCleanUp }) => !isCleanUp);
  if (verdict === null || wait === undefined || verdict.failure !== null || verdict.disturbance !== undefined)
    return toFailedOutcome(verdict?.failure ?? verdict?.disturbance ?? 'the run has no verdict');
  const isStuck = wait.detail.startsWith(unmetWaitDetail);
  const halfMs = ((wait.endMs ?? wait.startMs) - wait.startMs) / 2;
  const lasting = Object.entries(verdict.unresolvedMs ?? {}).flatMap(([measure, durationMs]) =>
    isStuck && durationMs >= halfMs ? measure : [],
  );
  // A producer that stays with an isolated leader loses records until the repair, and leaves its groups nothing to read.
  for (const { producer, lostByTime } of isStuck ? verdict.producers : [])
    if ((lostByTime?.at(-1)?.[0] ?? 0) > wait.startMs + halfMs) lasting.push(`lost.${producer}`);
  const harms: Harm[] = [];
  let problem: string | null = null;
  for (const [measure, value] of Object.entries(verdict.measures)) {
    const [name = '', client] = measure.split('.');
    const [count, stop] = [counts[name], stops[name]];
    if (client === undefined) continue;
    if (count && value === null) problem = `${measure} could not be counted`;
    const noun = verdict.producers.some(({ producer, acks }) => producer === client && acks === '0')
      ? 'record'
      : 'acknowledged record';
    if (count && value) harms.push({ kind: count[0], measure, clause: `“${client}” ${count[1](value, noun)}` });
    if (!stop || !lasting.includes(measure)) continue;
    const object = name === 'commitsUnavailableMs' ? 'its offsets' : 'a partition';
    harms.push({ kind: stop[0], measure, clause: `“${client}” ${stop[1]} ${object}` });
  }
  if (
    isStuck &&
    !wait.detail.endsWith(offlinePartitionDetail) &&
    !harms.some(({ measure }) => lasting.includes(measure))
  )
    problem ??= `the clients neither recovered nor stopped (${wait.detail.split('last seen: ').at(-1)})`;
  // A blocked producer gives up on its records when their delivery timeout expires, however long that is.
  const endless = lasting
    .flatMap((measure) => [measure, measure.replace('writesUnavailableMs', 'failed')])
    .flatMap((measure) => [measure, measure.replace(/\..*/, '')]);
  return {
    harms,
    measures: { ...verdict.measures, ...Object.fromEntries(endless.map((measure) => [measure, Infinity])) },
    problem,
  };
}

// One moment tried on a program at work: disturbed, given time to come back, its records counted. A probe tries many, a step
// of a drill one.

import type { Moment } from '../../contract/probe-views.ts';
import { countFates, type Counts } from './judge.ts';
import { strike } from './strike.ts';
import type { Subject } from './subject.ts';

export type Trial = {
  /** Wall clock: when the request was caught; null: it did not come. */
  readonly struckMs: number | null;
  /** Wall clock: until when it lived, where it was killed; it may do much while one of its requests is held. */
  readonly lastMs: number;
  /** It handled nothing any more until it was started again. */
  readonly stoodStill: boolean;
  /** Times that it ended by itself. */
  readonly ended: number;
  /** What it printed last before it stood still. */
  readonly lastWords: string | null;
  readonly counts: Counts;
};

/** A write that failed may be tried again after so long by the program's client. */
const retryMs = 8000;
const deadMs = 1200;

export async function runTrial(subject: Subject, moment: Moment, isAtStart: boolean): Promise<Trial> {
  const { instances, feed, results } = subject;
  const ended = instances.ended;
  const before = new Map([...feed.records.keys()].map((id) => [id, results.copies.get(id)?.length ?? 0]));
  feed.flow();
  const struckMs = await strike(subject, moment, isAtStart);
  const lastMs = Math.max(struckMs ?? 0, moment.disturbance === 'kill' ? instances.killedMs : 0);
  const graceMs = moment.disturbance === 'kill' ? deadMs : retryMs;
  const isBack = await subject.recover(struckMs === null ? 0 : graceMs);
  const lastWords = isBack ? null : (instances.lastLines.at(-1) ?? null);
  if (!isBack) subject.standstills += 1;
  // One instance, as before.
  if (!isBack || instances.running > 1) {
    await subject.restart();
    await subject.recover(deadMs);
  }
  const counts = countFates([...feed.records.values()], results.copies, before);
  return { struckMs, lastMs, stoodStill: !isBack, ended: instances.ended - ended, lastWords, counts };
}

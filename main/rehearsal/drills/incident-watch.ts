// Watches an incident from its clients' side: when they suffered, and from when on each sign could be read. Its report
// sets beside it what the person on call said and did. Pure.

import { cures, type IncidentReport, type OnCallView } from '../../contract/incident-views.ts';
import { checkWait, type Facts } from './conditions.ts';
import type { IncidentPlan } from './drill-plan.ts';
import { Symptoms } from '../incidents/symptoms.ts';

export class IncidentWatch {
  readonly #plan: IncidentPlan;
  readonly #originMs: number;
  readonly #symptoms = new Symptoms();
  /** When each signal was first there, in their order. */
  readonly #seenMs: (number | null)[];
  #brokeMs: number | null = null;
  #places: readonly string[] = [];

  constructor(plan: IncidentPlan, originMs: number) {
    this.#plan = plan;
    this.#originMs = originMs;
    this.#seenMs = plan.signals.map(() => null);
  }

  /** The steps are done: this is broken, since then. */
  broke(atMs: number, places: readonly string[]): void {
    this.#brokeMs = atMs;
    this.#places = places;
  }

  look(facts: Facts): void {
    this.#symptoms.note(facts.nowMs, checkWait({ kind: 'well', all: this.#plan.well }, facts).isMet);
    this.#plan.signals.forEach(({ when }, index) => {
      if (this.#seenMs[index] === null && checkWait(when, facts).isMet) this.#seenMs[index] = facts.nowMs;
    });
  }

  /** Clients felt it and have been well for a while since. Until it is felt nobody can say that it is over. */
  get isOver(): boolean {
    return this.#symptoms.wellAgain(this.#brokeMs ?? Infinity) !== null;
  }

  report(call: OnCallView | null): IncidentReport {
    const { cause, why, signals } = this.#plan;
    const sinceStart = (atMs: number | null) => (atMs === null ? null : Math.round(atMs - this.#originMs));
    const sinceMs = this.#brokeMs ?? Infinity;
    return {
      cause,
      at: this.#places,
      why,
      cure: cures[cause],
      brokeAtMs: sinceStart(this.#brokeMs),
      feltAtMs: sinceStart(this.#symptoms.feltSince(sinceMs)),
      wellAtMs: sinceStart(this.#symptoms.wellAgain(sinceMs)),
      signals: signals.map(({ sees, screen, metric, command }, index) => {
        return { atMs: sinceStart(this.#seenMs[index] ?? null), sees, screen, metric, command };
      }),
      onCall: call === null ? null : this.#onCall(call),
    };
  }

  #onCall({ noticedAtMs, diagnoses, repairs }: OnCallView): IncidentReport['onCall'] {
    const isRight = ({ cause, place }: OnCallView['diagnoses'][number]) =>
      cause === this.#plan.cause && this.#places.includes(place);
    // Said again after a detour: from the time when it was said to stay.
    const standing = diagnoses.slice(diagnoses.findLastIndex((each) => !isRight(each)) + 1)[0];
    return { noticedAtMs, diagnoses, repairs, diagnosedAtMs: standing?.atMs ?? null };
  }
}

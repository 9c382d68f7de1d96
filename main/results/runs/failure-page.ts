// Builds what the app and the exported report show of a failure by hand.

import type { FailureRecording, FailureRun } from '../../contract/failure-runs.ts';
import type { ReplayOpening } from '../timeline/replay-opening.ts';
import { buildFailureCard } from '../words/failure-card.ts';
import { dropUnknownColumns, type CardTable, type ResultCard } from '../words/result-card.ts';
import { findFailureOpening } from './failure-opening.ts';
import { buildFailureTimeline, type RunTimeline } from './run-timeline.ts';

export type FailurePage = {
  /** It has the tables of figures only if there is no timeline that could show them. */
  readonly card: ResultCard;
  readonly replay: {
    readonly recording: FailureRecording;
    readonly opening: ReplayOpening;
    readonly timeline: RunTimeline;
  } | null;
};

/** A column that is unknown for every service is left out of a final result, and a remark gives the reason. */
export function withoutUnknownColumns({ card, replay }: FailurePage): FailurePage {
  const reasons = new Set<string>();
  const narrow = (table: CardTable): CardTable => {
    const known = dropUnknownColumns(table);
    for (const reason of known.reasons) reasons.add(reason);
    return known.table;
  };
  const tables = card.tables.map(narrow);
  const shown = replay && { ...replay, timeline: { ...replay.timeline, tables: replay.timeline.tables.map(narrow) } };
  const remarks = [...reasons].map((sentence) => ({ sentence, tone: 'muted' }) as const);
  return { card: { ...card, tables, remarks: [...(card.remarks ?? []), ...remarks] }, replay: shown };
}

export function buildFailurePage(run: FailureRun): FailurePage {
  const { recording } = run;
  const card = buildFailureRunCard(run);
  if (recording === null) return { card, replay: null };
  const timeline = buildFailureTimeline(run, recording);
  const opening = findFailureOpening(run, recording, timeline);
  return { card: { ...card, tables: [] }, replay: { recording, opening, timeline } };
}

export function buildFailureRunCard({ title, result, consumerFailure }: FailureRun): ResultCard {
  if (result === null) {
    const [headline = title, ...others] = consumerFailure?.sentences ?? [];
    const caveats = consumerFailure === null ? [] : [{ label: 'The consumer', text: consumerFailure.caveat }];
    return { headline, cause: others.join(' ') || null, tone: 'degraded', tables: [], caveats };
  }
  const card = buildFailureCard(result);
  if (consumerFailure === null) return card;
  const text = [...consumerFailure.sentences, consumerFailure.caveat].join(' ');
  return { ...card, caveats: [...(card.caveats ?? []), { label: 'Consumer sessions', text }] };
}

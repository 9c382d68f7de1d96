// Prepares a run's progress updates for the page. Pure.

import type { DrillProgress } from '../../contract/drill-views.ts';
import type { ClusterView } from '../../contract/views.ts';
import { mergeClientMarks } from '../timeline/drill-marks.ts';

/**
 * When a drill runs on a temporary cluster, each progress update carries at most this many of that cluster's latest
 * journal events.
 */
const temporaryClusterEventsMax = 300;

export function filterViewByTopics(view: ClusterView, topics: readonly string[]): ClusterView {
  const partitions = view.partitions.filter(({ topic }) => topics.includes(topic));
  const events = view.events.filter(({ entry }) => !('topic' in entry) || topics.includes(entry.topic));
  return { ...view, partitions, events: events.slice(-temporaryClusterEventsMax) };
}

/** Merges a progress update into the accumulated progress. */
export function mergeDrillProgress(known: DrillProgress | null, added: DrillProgress): DrillProgress {
  if (known?.runId !== added.runId) return added;
  const from = added.steps[0]?.index ?? known.steps.length;
  return {
    ...added,
    steps: [...known.steps.slice(0, from), ...added.steps],
    samples: [...known.samples, ...added.samples],
    marks: mergeClientMarks(known.marks, added.marks),
  };
}

// Builds the lanes below the stage, with one for each broker and client. Every bar has its own label, so the lanes need
// no legend. The bars of a lane never overlap.

import {
  isWaitStep,
  type ClientOutage,
  type DrillReplayData,
  type ProducerVerdict,
} from '../../contract/drill-views.ts';
import { faultKindDefinition } from '../../core/fault-kinds.ts';
import { formatCount, formatDuration } from '../../core/format.ts';
import { listNodes } from '../../core/nodes.ts';
import {
  coveredShareMin,
  findClientInterruptions,
  formatInterruptionLabel,
  listNamesInSamples,
} from './client-gaps.ts';
import type { TimelineInput, TimelineLane, TimelineSpan } from './lane-types.ts';
import { listLeaderSpans } from './leader-lanes.ts';
import { brokerLane } from './run-lanes.ts';

export type ScrubberLane = Pick<TimelineLane, 'id' | 'label' | 'spans'>;

const clientSections = [
  ['producers', 'writes'],
  ['groups', 'reads'],
  ['copiers', 'results'],
  ['programs', 'results'],
] as const;

/** Lost records whose acknowledgements are further apart than this get separate bars. */
const lossGapMs = 1000;

/** The brokers' lanes show the leader of `partition`, which is a name such as `orders-0`. */
export function buildScrubberLanes(
  input: TimelineInput,
  partition: string,
  verdict: DrillReplayData['verdict'],
): ScrubberLane[] {
  const nodes = listNodes(input).map((nodeId) => {
    const { id, label, spans } = brokerLane(nodeId, input);
    // A broker that is down gets one bar, whether or not it has been fenced yet.
    const processEvents = input.events.filter(({ entry }) => entry.kind !== 'broker.fenced');
    const downtimes = brokerLane(nodeId, { ...input, events: processEvents }).spans;
    const terms = listLeaderSpans(input, partition, nodeId).map((span): TimelineSpan => ({
      ...span,
      tone: 'accent',
      label: '◆ leader',
    }));
    // If another bar covers the fencing, the rest of its bar must not suggest that the broker was fenced only then.
    const isFencingAt = (ms: number): boolean =>
      input.events.some(
        ({ atMs, entry }) => atMs === ms && entry.kind === 'broker.fenced' && entry.brokerId === nodeId,
      );
    const bars = overlay([...downtimes, ...listFaultSpans(input, nodeId), ...spans, ...terms]).map((bar) =>
      bar.label === 'fenced' && !isFencingAt(bar.fromMs) ? { ...bar, label: 'still fenced' } : bar,
    );
    return { id, label, spans: bars };
  });
  const clients = clientSections.flatMap(([section, kind]) =>
    listNamesInSamples(section, input.samples).map((name) => {
      const losses = listLossSpans(verdict?.producers.find(({ producer }) => producer === name));
      return {
        id: `${section}-${name}`,
        label: name,
        spans: overlay([...losses, ...listPauseSpans(input, kind, name)]),
      };
    }),
  );
  return [...nodes, ...clients];
}

/**
 * Returns the lanes of a run in progress. A client gets a lane only once the samples show a pause: they miss a reader
 * that is paused on only some partitions, so an empty lane would prove nothing. Waits before the first step that changes
 * anything are left out, because no fault caused them.
 */
export function buildLiveLanes(input: TimelineInput, partition: string): ScrubberLane[] {
  const firstChangeMs = input.steps.find((step) => !isWaitStep(step))?.startMs ?? Infinity;
  return buildScrubberLanes(input, partition, null).flatMap((lane) => {
    if (!clientSections.some(([section]) => lane.id.startsWith(`${section}-`))) return [lane];
    const spans = lane.spans
      .filter(({ toMs }) => (toMs ?? Infinity) > firstChangeMs)
      .map((span) => ({ ...span, fromMs: Math.max(span.fromMs, firstChangeMs) }));
    return spans.length === 0 ? [] : [{ ...lane, spans }];
  });
}

function listFaultSpans({ events }: TimelineInput, nodeId: number): TimelineSpan[] {
  return events.flatMap(({ entry, atMs }): TimelineSpan[] => {
    if (entry.kind !== 'fault.added' || entry.fault.brokerId !== nodeId) return [];
    const end = events.find((each) => each.entry.kind === 'fault.cleared' && each.entry.faultId === entry.faultId);
    const label = entry.fault.kind === 'cut' ? 'links cut' : faultKindDefinition(entry.fault.kind).state(entry.fault);
    return [{ fromMs: atMs, toMs: end?.atMs ?? null, tone: 'degraded', label, text: label }];
  });
}

function listPauseSpans(input: TimelineInput, kind: ClientOutage['kind'], name: string): TimelineSpan[] {
  return findClientInterruptions(kind, [name], input).map((gap) => {
    const {
      fromMs,
      toMs,
      parts: [longest],
      isSlow,
      isEstimated,
    } = gap;
    // A bar can join the overlapping pauses of several partitions, and is then longer than any of them.
    const isJoined = longest !== undefined && longest.ms < ((toMs ?? fromMs) - fromMs) * coveredShareMin;
    const length = longest === undefined || isEstimated ? '' : ` ${formatDuration(longest.ms)}`;
    return {
      fromMs,
      toMs,
      tone: 'degraded',
      label: `${isSlow ? 'slow' : 'paused'}${isJoined && length !== '' ? ' repeatedly, up to' : ''}${length}`,
      text: formatInterruptionLabel(kind, gap),
    };
  });
}

/** Returns the periods in which the lost records were acknowledged. */
function listLossSpans(producer: ProducerVerdict | undefined): TimelineSpan[] {
  const periods: { fromMs: number; toMs: number; count: number }[] = [];
  let counted = 0;
  for (const [atMs, total] of producer?.lostByTime ?? []) {
    const last = periods.at(-1);
    if (last === undefined || atMs - last.toMs > lossGapMs)
      periods.push({ fromMs: atMs - 1, toMs: atMs, count: total - counted });
    else periods[periods.length - 1] = { fromMs: last.fromMs, toMs: atMs, count: last.count + total - counted };
    counted = total;
  }
  return periods.map(({ fromMs, toMs, count }) => {
    const label = `${formatCount(count)} lost`;
    return { fromMs, toMs, tone: 'lost', label, isKey: true, text: `${label} after an acknowledgement in this period` };
  });
}

/** Cuts the spans so that each covers the later ones in the list, and joins neighbors that have the same label. */
function overlay(spans: readonly TimelineSpan[]): TimelineSpan[] {
  const edgesMs = [...new Set(spans.flatMap(({ fromMs, toMs }) => (toMs === null ? fromMs : [fromMs, toMs])))];
  edgesMs.sort((one, other) => one - other);
  const pieces: TimelineSpan[] = [];
  for (const [index, fromMs] of edgesMs.entries()) {
    const top = spans.find((span) => span.fromMs <= fromMs && fromMs < (span.toMs ?? Infinity));
    if (top === undefined) continue;
    const toMs = edgesMs[index + 1] ?? null;
    const last = pieces.at(-1);
    if (last?.toMs === fromMs && last.label === top.label) pieces[pieces.length - 1] = { ...last, toMs };
    else pieces.push({ ...top, fromMs, toMs });
  }
  return pieces;
}

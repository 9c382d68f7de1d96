// Lays out the small timeline below a result's sentence. Each affected client has a lane with its pauses and the effects
// on its records. Live failures and drills have different evidence, but the same lanes.

import type { DrillVerdict } from '../contract/drill-views.ts';
import type { ClientActivity, ClientCost, ClientResult, StoredResult } from '../contract/episode-views.ts';
import { toPublicPause } from '../contract/waits.ts';
import { capitalize, formatCount, formatDuration, plural } from '../core/format.ts';
import { groupBy } from '../core/group-by.ts';
import { formatInterval, isUnknown, type Interval } from '../core/interval.ts';
import { largestOf } from '../results/episodes/periods.ts';
import { formatWaitCaveat } from './measure-words.ts';
import { classifyWriteOutage } from '../results/timeline/client-gaps.ts';
import { findUnresolvedLengthMs } from './harms.ts';
import { formatMeasureKey, type MeasureName } from '../contract/measures.ts';
import { formatTarget } from '../results/episodes/gap-sentences.ts';

type Bound = 'exact' | 'minimum' | 'maximum';
type Pause = { readonly fromMs: number; readonly durationMs: number; readonly bound: Bound };

type LaneContent = {
  readonly label: string;
  readonly pauses: readonly Pause[];
  /** The duration of the longest pause, with its bound. */
  readonly paused: string;
  /** The loss, which is empty for a client that writes no records. */
  readonly loss: string;
  readonly hasLoss: boolean;
  /** The other effects on the client's records, such as `3 rejected`. */
  readonly effects: readonly string[];
  /** The reasons for the lane's unknown figures. */
  readonly unknowns: readonly string[];
};

export type ClientLanes = {
  /** The positions of the bars and of `failures` are percentages of the axis. */
  readonly lanes: readonly (Omit<LaneContent, 'pauses' | 'unknowns'> & {
    readonly bars: readonly { readonly left: number; readonly width: number; readonly bound: Bound }[];
  })[];
  readonly failures: readonly number[];
  /** The position of the first failure, or 0 if there is none. */
  readonly origin: number;
  /** The labels at the origin and at the end of the axis. They are empty if no pause is drawn. */
  readonly axis: readonly [start: string, end: string];
  /** Explains the unknown figures and the caveats of all lanes. It is empty if there are none. */
  readonly note: string;
};

const boundMarks: Readonly<Record<Bound, string>> = { exact: '', minimum: 'at least ', maximum: 'up to ' };

const formatPause = (ms: number | null, prefix: string): string =>
  ms === null ? 'unknown' : ms === 0 ? '0 s' : `${prefix}${formatDuration(ms)}`;
const formatLoss = (lost: number | null): string =>
  `${lost === null ? 'unknown number' : lost === 0 ? 'none' : formatCount(lost)} lost`;
const formatEffect = (count: number | null | undefined, effect: string): readonly string[] =>
  count ? [`${formatCount(count)} ${effect}`] : [];
const formatCounted = (count: Interval | null, effect: string): readonly string[] =>
  count === null || count.most === 0
    ? []
    : [`${isUnknown(count) ? 'unknown number' : formatInterval(count, formatCount)} ${effect}`];

/**
 * Returns the lanes of a live failure. `context` is the text that is shown with them,
 * so that the note does not call the figures unknown a second time.
 */
export function buildResultClientLanes(
  { clients, isFinal }: Pick<StoredResult, 'clients' | 'isFinal'>,
  context = '',
): ClientLanes {
  // An earlier version stored no starts. Its bars then compare only the lengths, and the axis has no failure.
  const hasStarts = clients.every(
    ({ pauseMs, pauseStartMs }) => !toPublicPause(pauseMs).pauseMs || pauseStartMs !== undefined,
  );
  const contents = clients.map((client) => describeResultLane(client, isFinal, hasStarts));
  const layout = layOutLanes(contents, hasStarts ? [0] : [], context);
  return {
    ...layout,
    ...(!hasStarts && { axis: ['length only', layout.axis[1]] }),
  };
}

/** A slow request is named only if the pause does not cover it, as when many requests are in flight. */
function listObservations({ silence, pauseMs, slowestRequestMs = 0 }: ClientResult): readonly string[] {
  if (silence !== undefined) return [`has not resumed on ${formatTarget(silence)}`];
  return slowestRequestMs > (pauseMs.most ?? Infinity) ? [`slowest request ${formatDuration(slowestRequestMs)}`] : [];
}

function describeResultLane(client: ClientResult, isFinal: boolean, hasStarts: boolean): LaneContent {
  const { name, role, pauseStartMs = 0, failed, rejected, retried, lost, duplicated } = client;
  const { pauseMs, isPauseMinimum, isPauseMaximum } = toPublicPause(client.pauseMs);
  const bound = isPauseMinimum ? 'minimum' : isPauseMaximum ? 'maximum' : 'exact';
  const rejections = [...formatCounted(rejected, 'rejected'), ...formatEffect(retried, 'retried')];
  const requests = rejections.length === 0 && failed ? [plural(failed, 'failed request')] : rejections;
  const isFailedUnknown = role === 'workload' && failed === null;
  const records = isFailedUnknown ? ['unknown number failed'] : formatEffect(failed, 'failed');
  return {
    label: role === 'group' ? `Group ${name}` : role === 'workload' ? 'Demo' : name || 'No client id',
    pauses: pauseMs ? [{ fromMs: hasStarts ? pauseStartMs : 0, durationMs: pauseMs, bound }] : [],
    paused: formatPause(pauseMs, boundMarks[bound]),
    loss: lost === null ? '' : (formatCounted(lost, 'lost')[0] ?? formatLoss(0)),
    hasLoss: (lost?.most ?? lost?.least ?? 0) > 0,
    effects: [
      ...formatCounted(duplicated, 'duplicated'),
      ...(role === 'workload' ? records : requests),
      ...listObservations(client),
    ],
    unknowns: [
      ...(pauseMs === null ? ['no broker could see whether the client waited'] : []),
      ...(lost !== null && isUnknown(lost)
        ? [`no broker can tell ${isFinal ? '' : 'yet '}which records survived`]
        : []),
      ...(duplicated !== null && isUnknown(duplicated) ? ['the logs were not read to their end'] : []),
      ...(isFailedUnknown ? ['the demo’s counters were reset'] : []),
    ],
  };
}

/** The measures of a drill's client that count its lost records, and those that count the other effects. */
const lossMeasures = ['lost', 'recordsLost', 'copiesLost'];
const effectMeasures = Object.entries({
  skipped: 'never processed',
  deleted: 'deleted',
  failed: 'failed',
  duplicated: 'duplicated',
  copiesDuplicated: 'duplicated',
  recordsTwice: 'handled twice',
  deliveredAgain: 'read again',
});
const activityOrder: readonly ClientActivity[] = ['results', 'writes', 'reads'];

/** Returns the lanes of a drill. A client has a bar for its longest pause in each episode. */
export function buildDrillClientLanes(verdict: DrillVerdict): ClientLanes {
  const { episodes = [], producers } = verdict;
  const costs = episodes.flatMap(({ clients }) => clients);
  const contents = activityOrder
    .flatMap((activity) => {
      const ofActivity = costs.filter((cost) => cost.activity === activity);
      return [...groupBy(ofActivity, ({ client }) => client)].map(([name, own]) =>
        describeDrillLane(verdict, name, activity, own),
      );
    })
    .filter(({ pauses, hasLoss, effects }) => pauses.length + effects.length > 0 || hasLoss)
    .sort((one, other) => Number(other.hasLoss) - Number(one.hasLoss));
  const failuresMs = episodes.flatMap(({ failures }) => failures.map(({ atMs }) => atMs));
  const layout = layOutLanes(contents, failuresMs, '');
  const caveats = producers.flatMap((each) => {
    const caveat = each.unavailableMs > 0 ? formatWaitCaveat(each) : '';
    return caveat === '' ? [] : `“${each.producer}” ran ${caveat.slice(2, -1)}.`;
  });
  // The end of the axis counts from the first failure, so its label would read as another length of the longest pause.
  return { ...layout, axis: [layout.axis[0], ''], note: [layout.note, ...caveats].join(' ').trim() };
}

function describeDrillLane(
  verdict: DrillVerdict,
  name: string,
  activity: ClientActivity,
  costs: readonly ClientCost[],
): LaneContent {
  const { measures, producers } = verdict;
  const measureOf = (measure: string): number | null | undefined => measures[`${measure}.${name}`];
  const lost = lossMeasures.map(measureOf).find((count) => count !== undefined);
  const pauseMs = largestOf(costs.flatMap((cost) => cost.pauseMs ?? []));
  const producer = activity === 'writes' ? producers.find((each) => each.producer === name) : undefined;
  const pauseMeasure: MeasureName =
    measureOf('copies') === undefined ? `${activity}UnavailableMs` : 'copiesUnavailableMs';
  const lastedMs = findUnresolvedLengthMs(verdict, formatMeasureKey(pauseMeasure, name));
  const isOpen =
    lastedMs !== null || costs.some((cost) => cost.pauseMs === pauseMs && cost.longestPause?.toMs === null);
  const isSlow = producer !== undefined && classifyWriteOutage(producer) === 'slow';
  return {
    label: activity === 'reads' ? `Group ${name}` : name,
    pauses: costs.flatMap(({ longestPause, pauseMs: durationMs }): Pause[] =>
      longestPause && durationMs
        ? [{ fromMs: longestPause.fromMs, durationMs, bound: longestPause.toMs === null ? 'minimum' : 'exact' }]
        : [],
    ),
    paused: formatPause(lastedMs ?? pauseMs, `${isSlow ? 'slow for ' : ''}${isOpen ? boundMarks.minimum : ''}`),
    loss: lost === undefined ? '' : formatLoss(lost),
    hasLoss: (lost ?? 0) > 0,
    effects: effectMeasures.flatMap(([measure, effect]) => formatEffect(measureOf(measure), effect)),
    unknowns: pauseMs === null || lost === null ? ['the drill could not measure this figure'] : [],
  };
}

/** Puts the pauses and the failures on one axis, which runs from the earliest of them to the latest. */
function layOutLanes(contents: readonly LaneContent[], failuresMs: readonly number[], context: string): ClientLanes {
  const all = contents.flatMap(({ pauses }) => pauses);
  const times = [...failuresMs, ...all.flatMap(({ fromMs, durationMs }) => [fromMs, fromMs + durationMs])];
  const [startMs, endMs] = [Math.min(...times), Math.max(...times)];
  const toPercent = (ms: number): number => (100 * ms) / (endMs - startMs);
  const originMs = failuresMs.length === 0 ? startMs : Math.min(...failuresMs);
  const reasons = [...new Set(contents.flatMap(({ unknowns }) => unknowns))].join(', and ');
  const explanation = /unknown/i.test(context) ? capitalize(reasons) : `Unknown, because ${reasons}`;
  const end = `${failuresMs.length === 0 ? '' : '+'}${formatDuration(endMs - originMs)}`;
  return {
    lanes: contents.map(({ pauses, unknowns: _unknowns, ...lane }) => ({
      ...lane,
      bars: pauses.map(({ fromMs, durationMs, bound }) => ({
        left: toPercent(fromMs - startMs),
        width: toPercent(durationMs),
        bound,
      })),
    })),
    failures: all.length === 0 ? [] : [...new Set(failuresMs)].map((atMs) => toPercent(atMs - startMs)),
    origin: all.length === 0 ? 0 : toPercent(originMs - startMs),
    axis: all.length === 0 ? ['', ''] : [failuresMs.length === 0 ? '' : 'failure', end],
    note: reasons === '' ? '' : `${explanation}.`,
  };
}

// Builds the timeline of a finished run, which is also its table of figures. Drills and failures by hand share it.

import type { DrillReplayData, DrillRunRecord } from '../../contract/drill-views.ts';
import type { ClientResult, ElectionRecord, Episode, Period } from '../../contract/episode-views.ts';
import type { ConsumerFailureAccount, FailureRecording, FailureRun } from '../../contract/failure-runs.ts';
import { buildDrillTables } from '../words/drill-card-tables.ts';
import { buildFailureCard } from '../words/failure-card.ts';
import type { CardTable, ResultCard } from '../words/result-card.ts';
import { buildFailoverLanes } from '../timeline/failover-lane.ts';
import type { TimelineInput, TimelineSpan } from '../timeline/lane-types.ts';
import { toPeriodSpans, withLength } from '../timeline/pause-parts.ts';
import { buildDrillTimelineLanes, timelineInputFromRun } from '../timeline/run-lanes.ts';
import { buildClientLanes, buildNodeLanes, overlay, type ScrubberLane } from '../timeline/scrubber-lanes.ts';

export type RunTimeline = {
  /** The failed nodes, and the failover. */
  readonly clusterLanes: readonly ScrubberLane[];
  /** A lane belongs to the row that has its label, in the table that its `kind` names. Others have no figures. */
  readonly clientLanes: readonly ScrubberLane[];
  readonly tables: readonly CardTable[];
  /** The leaders, the transactions and the events of single clients, which are shown on request. */
  readonly detailLanes: readonly ScrubberLane[];
  readonly unrecorded: readonly Period[];
};

/** Returns the lanes of a drill, without figures. */
export function buildReplayTimeline(run: DrillReplayData): RunTimeline {
  const input = timelineInputFromRun(run);
  const failuresMs = run.verdict?.episodes?.flatMap(({ failures }) => failures.map(({ atMs }) => atMs));
  return {
    clusterLanes: [
      ...buildNodeLanes(input),
      ...buildFailoverLanes(run.verdict?.elections ?? [], run.snapshot.timeoutsMs, failuresMs),
    ],
    clientLanes: buildClientLanes(input, run.verdict),
    tables: [],
    detailLanes: [],
    unrecorded: [],
  };
}

/** `compared` is the other run of a comparison, with which this one shares its columns. */
export function buildDrillTimeline(
  run: DrillRunRecord,
  compared?: { run: DrillRunRecord; isLater: boolean },
): RunTimeline {
  const { verdict } = run;
  // The figures of a disturbed run do not count, and a watch and a rehearsal have tables of their own.
  const hasFigures = verdict !== null && verdict.disturbance === undefined && !verdict.watch && !verdict.rehearsal;
  const tables = hasFigures ? buildDrillTables(verdict, compared?.run.verdict ?? undefined) : [];
  return {
    ...buildReplayTimeline(run),
    tables: tables.map((table) => toOwnFigures(table, compared?.isLater === true)),
    detailLanes: buildDetailLanes(timelineInputFromRun(run)),
  };
}

/** Each run of a comparison has its own timeline, so it leaves out the other's values. Only the later run fixes anything. */
function toOwnFigures(table: CardTable, isEarlier: boolean): CardTable {
  const rows = table.rows.map((row) => ({
    ...row,
    figures: row.figures.map(({ before: _before, ...figure }) =>
      isEarlier && figure.tone === 'ok' ? { ...figure, tone: 'muted' as const } : figure,
    ),
  }));
  return { ...table, rows };
}

function buildDetailLanes(input: TimelineInput): ScrubberLane[] {
  return buildDrillTimelineLanes(input).flatMap(({ id, label, kind, spans, marks }) => {
    if (kind === 'leader' || kind === 'transaction') return { id, label, spans, marks };
    return kind === 'client' && marks.length > 0 ? { id: `events-${id}`, label, spans: [], marks } : [];
  });
}

export function buildFailureTimeline(run: FailureRun, recording: FailureRecording): RunTimeline {
  const detailLanes = buildDetailLanes(timelineInputFromRun(recording));
  return { ...buildFailureLanes(run, recording), detailLanes };
}

/** Returns the timeline without its details. It reads no deltas, so the Overview can build it from the live view. */
export function buildFailureLanes(
  { result, consumerFailure }: Pick<FailureRun, 'result' | 'consumerFailure'>,
  recording: FailureRecording,
): RunTimeline {
  const input = timelineInputFromRun(recording);
  const { episode, originMs, snapshot, unrecorded } = recording;
  const elections = episode?.elections.map((each) => shiftElection(each, -originMs)) ?? [];
  const failuresMs = episode?.failures.map(({ atMs }) => atMs - originMs);
  const tables = result === null ? [] : buildFailureCard(result).tables;
  const rows = tables.flatMap(({ title, rows: all }) => all.map(({ client }) => ({ kind: title, label: client })));
  // The tables list the producers first, and otherwise keep the order of the result.
  const clients = (result?.clients ?? []).toSorted((a, b) => Number(a.role === 'group') - Number(b.role === 'group'));
  return {
    clusterLanes: [...buildNodeLanes(input), ...buildFailoverLanes(elections, snapshot.timeoutsMs, failuresMs)],
    clientLanes: [
      ...rows.flatMap((row, index) => {
        const client = clients[index];
        return client && episode
          ? { ...row, id: `client-${index}`, spans: listClientSpans(client, episode, originMs) }
          : [];
      }),
      // During a failure of brokers, the group's own lane shows how long it could not fetch.
      ...(consumerFailure === null || result !== null ? [] : [buildConsumerLane(consumerFailure)]),
    ],
    tables,
    detailLanes: [],
    unrecorded,
  };
}

function shift<Each extends Period>(period: Each, byMs: number): Each {
  return { ...period, fromMs: period.fromMs + byMs, toMs: period.toMs === null ? null : period.toMs + byMs };
}

function shiftElection(election: ElectionRecord, byMs: number): ElectionRecord {
  const { faultAtMs, decidedAtMs, waits = [] } = election;
  return {
    ...election,
    faultAtMs: faultAtMs === null ? null : faultAtMs + byMs,
    decidedAtMs: decidedAtMs + byMs,
    waits: waits.map((wait) => shift(wait, byMs)),
  };
}

function listClientSpans({ periods = [] }: ClientResult, { startMs }: Episode, originMs: number): TimelineSpan[] {
  return overlay(toPeriodSpans(periods.map((period) => shift(period, startMs - originMs)))).map(withLength);
}

function buildConsumerLane({ groupId, silentMs, atMs, endMs }: ConsumerFailureAccount): ScrubberLane {
  const spans: TimelineSpan[] = [
    { fromMs: silentMs, toMs: atMs, tone: 'accent', label: 'no heartbeat', text: 'The member’s session ran out.' },
    ...toPeriodSpans([{ kind: 'rebalance', fromMs: atMs, toMs: endMs }]).map(withLength),
  ];
  return { id: 'consumer', label: groupId, spans: overlay(spans) };
}

/** Returns the periods that must not be folded: every effect on a client, the failovers, and each change of a node. */
export function listBusyPeriods({ clusterLanes, clientLanes, unrecorded }: RunTimeline): Period[] {
  const effects = [...clientLanes, ...clusterLanes.filter(({ id }) => id === 'failover')].flatMap(({ spans }) => spans);
  // Without an effect, no part of the run matters more than another.
  if (effects.length === 0) return [];
  const edgesMs = [...clusterLanes.flatMap(({ spans }) => spans), ...unrecorded].flatMap(({ fromMs, toMs }) =>
    toMs === null ? fromMs : [fromMs, toMs],
  );
  // A gap in the recording is not known to be quiet.
  return [...effects, ...unrecorded, ...edgesMs.map((atMs) => ({ fromMs: atMs, toMs: atMs }))];
}

/** Leaves a card only the tables that its timeline lacks, such as those of the user's clients beside a drill. */
export function withoutTimelineTables(card: ResultCard, timeline: RunTimeline | undefined): ResultCard {
  return { ...card, tables: card.tables.filter(({ title }) => !timeline?.tables.some((each) => each.title === title)) };
}

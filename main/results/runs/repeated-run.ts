// Compares the run of a repeated failure with the run that it repeats, in one table and one timeline.

import type { ClientResult } from '../../contract/episode-views.ts';
import type { FailureRun } from '../../contract/failure-runs.ts';
import type { ScrubberLane } from '../timeline/scrubber-lanes.ts';
import {
  formatFigure,
  spellFigure,
  type CardColumn,
  type CardFigure,
  type CardRow,
  type CardTable,
  type ResultCard,
} from '../words/result-card.ts';
import { compareTimelines } from './compared-timeline.ts';
import { buildFailurePage, withoutUnknownColumns, type FailurePage } from './failure-page.ts';
import { concludeRepetition, type CreditedFigure } from './repetition-conclusion.ts';
import {
  describeChanges,
  hasMetFailure,
  isRecorded,
  listChanges,
  nameRowService,
  type RecordedRun,
} from './run-differences.ts';
import type { RunTimeline } from './run-timeline.ts';
import { describeService } from './service-rows.ts';

const findFailureMs = ({ recording: { episode, originMs } }: RecordedRun): number => episode.startMs - originMs;

function shiftLanes(lanes: readonly ScrubberLane[], byMs: number): readonly ScrubberLane[] {
  return lanes.map(({ rates: _rates, ...lane }) => ({
    ...lane,
    spans: lane.spans.map((span) => ({
      ...span,
      fromMs: span.fromMs + byMs,
      toMs: span.toMs === null ? null : span.toMs + byMs,
    })),
  }));
}

/** A column is left out of a run's table only if all its figures are zero. */
const omittedZero: CardFigure = { text: '0', tone: 'muted' };

const notTested: CardFigure = { text: 'not tested', tone: 'muted' };

const isWaitColumn = ({ measure }: CardColumn): boolean => measure === 'writesWaitedMs' || measure === 'readsWaitedMs';

/** A figure can be compared only if the failure reached the service's reads or writes that it is about. */
function findTestedRow(run: RecordedRun, service: string, { measure }: CardColumn): ClientResult | undefined {
  const isOfReads = measure === 'readsWaitedMs' || measure === 'fetchedAgain';
  return run.result.clients.find(
    (row) => nameRowService(run, row) === service && (row.role === 'group') === isOfReads && hasMetFailure(run, row),
  );
}

function readFigure(table: CardTable | undefined, service: string, { measure }: CardColumn): CardFigure | undefined {
  const row = table?.rows.find(({ client }) => client === service);
  const index = table?.columns.findIndex((column) => column.measure === measure) ?? -1;
  const figure = index < 0 && row !== undefined ? omittedZero : row?.figures[index];
  return figure?.text === '' ? undefined : figure;
}

function compareTables(
  [before, now]: readonly [CardTable | undefined, CardTable | undefined],
  runs: readonly [RecordedRun, RecordedRun],
  describe: (service: string) => string,
  credited: readonly CreditedFigure[],
): CardTable {
  const all = [...(before?.columns ?? []), ...(now?.columns ?? [])];
  const columns = [...new Map(all.map((column) => [column.measure, column])).values()].sort(
    (one, other) => Number(isWaitColumn(one)) - Number(isWaitColumn(other)),
  );
  const allRows = [...(before?.rows ?? []), ...(now?.rows ?? [])];
  const services = [...new Set(allRows.map(({ client }) => client))];
  const rows = services.map((client): CardRow => {
    const figures = columns.map((column): CardFigure => {
      const [earlier, later] = [before, now].map((table) => readFigure(table, client, column));
      if ([earlier, later].every((each) => each === undefined || each === omittedZero))
        return { text: '', tone: 'muted' };
      const [earlierRow, laterRow] = runs.map((run) => findTestedRow(run, client, column));
      const figure = spellFigure(later !== undefined && laterRow !== undefined ? later : notTested);
      if (earlier === undefined || earlierRow === undefined) return figure;
      const text = formatFigure(spellFigure(earlier));
      // An earlier figure of zero adds nothing to a service that was not tested.
      if (text === formatFigure(figure) || (figure === notTested && earlier.tone === 'muted')) return figure;
      const isFixed = credited.some(({ service, measure }) => service === client && measure === column.measure);
      const words = column.measure === 'lost' && laterRow?.lost?.most === 0 ? { text: 'Nothing lost' } : {};
      const hadNoWait = isWaitColumn(column) && earlierRow.pauseMs.most === 0;
      return { ...figure, ...words, before: hadNoWait ? '0 s' : text, tone: isFixed ? 'ok' : figure.tone };
    });
    const groupId = allRows.findLast((row) => row.client === client && row.groupId !== undefined)?.groupId;
    return { client, ...describeService(groupId, [describe(client)]), bar: null, figures, isUnaffected: false };
  });
  return { title: 'Service', barTitle: '', columns, rows };
}

/** The figures are in the card, so the timeline keeps only the tracks that have a bar in either run. */
function joinLanes(before: RunTimeline, now: RunTimeline, table: CardTable): RunTimeline {
  const busyIds = new Set(
    [...before.clientLanes, ...now.clientLanes].flatMap(({ id, spans }) => (spans.length > 0 ? id : [])),
  );
  const keepBusy = (timeline: RunTimeline): RunTimeline => ({
    ...timeline,
    clientLanes: timeline.clientLanes.filter(({ id }) => busyIds.has(id)),
  });
  const joined = compareTimelines({ before: keepBusy(before), now: keepBusy(now), shown: 'now' });
  const clientLanes = joined.clientLanes.toSorted((one, other) =>
    (one.activity ?? '').localeCompare(other.activity ?? ''),
  );
  const rows = table.rows
    .filter(({ client }) => clientLanes.some(({ label }) => label === client))
    .map((row) => ({ ...row, ...describeService(row.groupId, []), figures: [] }));
  return { ...joined, clientLanes, tables: [{ ...table, columns: [], rows }] };
}

/** Builds the page of a failure. It compares the run with `earlier` once it is final, if both have a recording. */
export function buildRunPage(run: FailureRun, earlier: FailureRun | null): FailurePage {
  const page = compareRuns(run, earlier);
  return run.result?.isFinal === true ? withoutUnknownColumns(page) : page;
}

function compareRuns(run: FailureRun, earlier: FailureRun | null): FailurePage {
  const page = buildFailurePage(run);
  if (earlier === null || !isRecorded(run) || !isRecorded(earlier) || !run.result.isFinal) return page;
  const before = buildFailurePage(earlier).replay?.timeline;
  if (page.replay === null || before === undefined) return page;
  const now = page.replay.timeline;
  const changes = listChanges(earlier, run);
  const { credited, ...conclusion } = concludeRepetition(earlier, run, changes);
  const wasTested = (service: string): boolean =>
    run.result.clients.some((row) => nameRowService(run, row) === service && hasMetFailure(run, row));
  const table = compareTables(
    [before.tables[0], now.tables[0]],
    [earlier, run],
    (service) => describeChanges(changes.get(service), wasTested(service)),
    credited,
  );
  const shifted = {
    ...before,
    clientLanes: shiftLanes(before.clientLanes, findFailureMs(run) - findFailureMs(earlier)),
  };
  const card: ResultCard = { ...page.card, ...conclusion, tables: table.rows.length === 0 ? [] : [table] };
  return { card, replay: { ...page.replay, timeline: joinLanes(shifted, now, table) } };
}

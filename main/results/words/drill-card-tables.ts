// Builds the rows of a drill's result card. Every figure is one of the verdict's claims. Each kind of client has a few
// permanent columns, and gains one for every other measure by which one of those clients was affected.

import type { DrillVerdict } from '../../contract/drill-views.ts';
import {
  formatMeasureKey,
  isDurationKey,
  measureTable,
  parseMeasureKey,
  type ClientKind,
  type MeasureName,
} from '../../contract/measures.ts';
import { capitalize, formatDuration } from '../../core/text/format.ts';
import { pauseMsMin, stallMsMin } from '../../core/clients/pauses.ts';
import { isUnknown } from '../../core/interval.ts';
import { selectClaim } from '../claims/drill-claims.ts';
import { toFigure } from './claim-figures.ts';
import { listStatedHarms, describeHarmAndCause, type Harm } from './harms.ts';
import {
  buildCardBar,
  formatFigure,
  spellFigure,
  unknownFigure,
  type CardFigure,
  type CardRow,
  type CardTable,
} from './result-card.ts';

type Column = readonly [measure: MeasureName, label: string];

type TableLayout = {
  readonly kind: ClientKind;
  readonly total: Column;
  readonly lost: Column;
  readonly repeated?: Column;
  readonly other?: Column;
  readonly optional: readonly Column[];
  readonly pause: Column;
};

const layouts: readonly TableLayout[] = [
  {
    kind: 'program',
    total: ['handled', 'Handled records'],
    lost: ['recordsLost', 'Without a result'],
    repeated: ['recordsTwice', 'Handled twice'],
    other: ['standstills', 'Stopped processing'],
    optional: [
      ['reordered', 'Out of order'],
      ['recordsReplayed', 'Replayed'],
      ['exits', 'Exits'],
      ['verifyFailures', 'Failed verifications'],
    ],
    pause: ['resultsUnavailableMs', 'Longest pause'],
  },
  {
    kind: 'producer',
    total: ['acknowledged', 'Acknowledged records'],
    lost: ['lost', 'Lost'],
    repeated: ['duplicated', 'Duplicated'],
    other: ['reordered', 'Out of order'],
    optional: [
      ['failed', 'Failed'],
      ['failedButWritten', 'Failed but written'],
      ['unsent', 'Not sent'],
      ['abandoned', 'Abandoned'],
      ['deleted', 'Deleted'],
      ['latencyP99Ms', 'Latency, p99'],
    ],
    pause: ['writesUnavailableMs', 'Longest pause'],
  },
  {
    kind: 'group',
    total: ['consumed', 'Records read'],
    lost: ['skipped', 'Never processed'],
    repeated: ['deliveredAgain', 'Read again'],
    other: ['maxLag', 'Highest lag'],
    optional: [
      ['abortedRead', 'Aborted, but read'],
      ['overtaken', 'Out of key order'],
      ['crashes', 'Crashes'],
      ['readDelayMs', 'Longest delay'],
      ['commitsUnavailableMs', 'Unable to commit'],
    ],
    pause: ['readsUnavailableMs', 'Longest pause'],
  },
  {
    kind: 'copier',
    total: ['copies', 'Copies written'],
    lost: ['copiesLost', 'Not copied'],
    repeated: ['copiesDuplicated', 'Duplicated'],
    other: ['workedAgain', 'Processed again'],
    optional: [],
    pause: ['copiesUnavailableMs', 'Longest pause'],
  },
  {
    kind: 'registrar',
    total: ['registered', 'Registered schemas'],
    lost: ['schemasLost', 'Lost'],
    optional: [],
    pause: ['registryUnavailableMs', 'Slowest registration'],
  },
];

/** A shorter pause is not recorded, so a measure of zero proves only that the client stayed below this length. */
const pauseThresholdsMs: Partial<Record<MeasureName, number>> = {
  writesUnavailableMs: pauseMsMin,
  readsUnavailableMs: stallMsMin,
  commitsUnavailableMs: stallMsMin,
  copiesUnavailableMs: stallMsMin,
  resultsUnavailableMs: stallMsMin,
};

const readPauseNote =
  'A group counts as paused only while records are waiting for it, or its fetches fail or are overdue.';
const slowNote = 'Writes were slow for this long, but acknowledgements kept arriving.';
const shortPauseNote = `A pause can be shorter than ${formatDuration(pauseMsMin)} if sends failed, or if the wait began before the first fault and counts only from there.`;

type Side = { readonly verdict: DrillVerdict; readonly harms: readonly Harm[] };

/** `before` is the verdict of the run that this one is compared with. */
export function buildDrillTables(verdict: DrillVerdict, before?: DrillVerdict): CardTable[] {
  const own = { verdict, harms: listStatedHarms(verdict) };
  const other = before && { verdict: before, harms: listStatedHarms(before) };
  const harmedKeys = new Set([...own.harms, ...(other?.harms ?? [])].map(({ name }) => name));
  return layouts.flatMap((layout) => {
    const clients = listClients(verdict, layout);
    if (clients.length === 0) return [];
    const isNeeded = ([measure]: Column): boolean =>
      measure === 'latencyP99Ms'
        ? verdict.chart === 'latency'
        : clients.some((client) => harmedKeys.has(formatMeasureKey(measure, client)));
    const columns = listColumns(layout, layout.optional.filter(isNeeded));
    return toTable(
      layout,
      columns,
      clients.map((client) => buildRow(layout, columns, client, own, other)),
    );
  });
}

const formatAcks = (acks: string | undefined): string => (acks === undefined ? '' : `acks=${acks}`);

const listColumns = ({ lost, repeated, other, pause }: TableLayout, optional: readonly Column[]): Column[] =>
  [lost, repeated, other, ...optional, pause].filter((column) => column !== undefined);

function toTable({ kind, total: [, barTitle] }: TableLayout, columns: readonly Column[], rows: CardRow[]): CardTable {
  const heads = columns.map(([measure, label]) => ({
    label,
    isLoss: measure === 'lost' || measure === 'schemasLost',
    tip: measure === 'readsUnavailableMs' ? readPauseNote : measureTable.get(measure)?.label,
  }));
  return { title: capitalize(kind), barTitle, columns: heads, rows };
}

/** A program's results can be out of order too, so that measure does not identify a producer. */
function listClients({ measures }: DrillVerdict, { kind }: TableLayout): string[] {
  const keys = Object.keys(measures).map(parseMeasureKey);
  const ofKind = keys.filter(({ name }) => name !== 'reordered' && measureTable.get(name)?.clientKind === kind);
  return [...new Set(ofKind.flatMap(({ client }) => client ?? []))];
}

function buildRow(layout: TableLayout, columns: readonly Column[], client: string, own: Side, other?: Side): CardRow {
  const { measures, producers, expectations } = own.verdict;
  const read = (column?: Column): number | null => (column && measures[formatMeasureKey(column[0], client)]) ?? null;
  const producer = layout.kind === 'producer' ? producers.find((each) => each.producer === client) : undefined;
  const total = read(layout.total);
  // Records that were deleted with their topic are neither lost nor kept.
  const hasDeleted = layout.kind === 'producer' && (measures[formatMeasureKey('deleted', client)] ?? 0) > 0;
  const lost = hasDeleted && read(layout.lost) === 0 ? null : read(layout.lost);
  const isReader = layout.kind !== 'producer' && layout.kind !== 'registrar';
  const isHarmed = [...own.harms, ...(other?.harms ?? [])].some((harm) => harm.client === client);
  const isNamed = expectations.some(({ measure }) => parseMeasureKey(measure).client === client);
  return {
    client,
    detail: formatAcks(producer?.acks),
    bar: total === null ? null : buildCardBar({ total, lost, repeated: read(layout.repeated) ?? 0, isReader }),
    figures: columns.map(([measure]) => compareFigures(measure, client, own, other)),
    isUnaffected: !isHarmed && !isNamed && columns.every((column) => read(column) !== null),
  };
}

function compareFigures(measure: MeasureName, client: string, own: Side, other?: Side): CardFigure {
  const key = formatMeasureKey(measure, client);
  const figure = { ...readFigure(measure, client, own), key };
  if (other?.verdict.measures[key] === undefined) return figure;
  const before = formatFigure(spellFigure(readFigure(measure, client, other)));
  if (before === formatFigure(spellFigure(figure))) return figure;
  const isComplete = own.verdict.failure === null && own.verdict.disturbance === undefined;
  const isFixed = isComplete && own.verdict.measures[key] === 0 && other.harms.some(({ name }) => name === key);
  return { ...spellFigure(figure), before, tone: isFixed ? 'ok' : figure.tone };
}

function readFigure(measure: MeasureName, client: string, { verdict, harms }: Side): CardFigure {
  const key = formatMeasureKey(measure, client);
  const claim = selectClaim(verdict, key);
  if (claim === undefined || isUnknown(claim.bounds)) {
    const isSimulatedLatency = measure === 'latencyP99Ms' && verdict.isSimulated;
    return unknownFigure(
      isSimulatedLatency ? 'A simulation does not measure latency.' : 'The run could not measure this figure.',
    );
  }
  const stated = harms.filter(({ name }) => name === key);
  const cause = stated.length > 0 ? stated.map(describeHarmAndCause).join(' ') : verdict.causes?.[key];
  if (!isDurationKey(key)) return { ...toFigure(claim, stated[0]?.tone ?? 'plain'), cause };

  const thresholdMs = pauseThresholdsMs[measure];
  if (claim.bounds.most === 0 && thresholdMs !== undefined)
    return { bound: '≤', text: formatDuration(thresholdMs), tone: 'muted' };
  const figure = toFigure(claim, claim.coverage === 'complete' ? 'plain' : 'degraded');
  const wasSlow = claim.cause?.kind === 'slowResponses';
  const bound = figure.bound ?? (wasSlow ? '≤' : undefined);
  const notes = cause === undefined ? [] : [cause];
  if (wasSlow) notes.push(slowNote);
  if (measure === 'readsUnavailableMs') notes.push(readPauseNote);
  if (measure === 'writesUnavailableMs' && (claim.bounds.most ?? Infinity) < pauseMsMin) notes.push(shortPauseNote);
  return { ...figure, bound, cause: notes.join(' ') || undefined };
}

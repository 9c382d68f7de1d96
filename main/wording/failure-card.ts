// Builds the rows of the result card for the user's own clients. The brokers observe these from outside, so a figure is
// an interval, and the card shows its bounds.

import type { ClientResult } from '../contract/episode-views.ts';
import { toPublicPause } from '../contract/waits.ts';
import { formatCount, formatDuration, plural } from '../core/format.ts';
import { isUnknown, mayBePositive, none, type Interval } from '../core/interval.ts';
import { describeGaps, formatTarget } from '../results/episodes/gap-sentences.ts';
import { countFigure, unknownFigure, type CardFigure, type CardRow, type CardTable } from './result-card.ts';

const pauseColumn = { label: 'Longest pause', tip: 'The longest period in which the client waited' };

export function buildFailureTables(clients: readonly ClientResult[], isFinal: boolean): CardTable[] {
  const producers = clients.filter(({ role }) => role !== 'group');
  const groups = clients.filter(({ role }) => role === 'group');
  const tables = [
    {
      title: 'Producer',
      barTitle: '',
      columns: [
        { label: 'Lost', tip: 'Records that were acknowledged, and are not in the log' },
        { label: 'Duplicated', tip: 'Additional copies of a record in the log' },
        { label: 'Rejected', tip: 'Records that got an error, and are not in the log' },
        {
          ...pauseColumn,
          tip: `${pauseColumn.tip}. Producers that share a client id count as one, and each may have waited longer.`,
        },
      ],
      rows: producers.map((client) => toRow(client, listRecordFigures(client, isFinal))),
    },
    { title: 'Group', barTitle: '', columns: [pauseColumn], rows: groups.map((client) => toRow(client, [])) },
  ];
  return tables.filter(({ rows }) => rows.length > 0);
}

/** A result lists only the clients that its failure may have affected. */
function toRow(client: ClientResult, recordFigures: readonly CardFigure[]): CardRow {
  return {
    client: client.role === 'workload' ? 'Demo' : client.name || 'No client id',
    detail: [...listErrors(client), ...listObservations(client)].join(', '),
    bar: null,
    figures: [...recordFigures, toPauseFigure(client)],
    isUnaffected: false,
  };
}

function listRecordFigures({ lost, duplicated, rejected }: ClientResult, isFinal: boolean): CardFigure[] {
  return [
    toCountFigure(lost, 'lost', `No broker can tell ${isFinal ? '' : 'yet '}which records survived.`),
    toCountFigure(duplicated, 'degraded', 'The logs were not read to their end.'),
    toCountFigure(rejected, 'degraded', 'The rejected records were not counted.'),
  ];
}

function toCountFigure(count: Interval | null, tone: CardFigure['tone'], unknownCause: string): CardFigure {
  if (count === null || isUnknown(count)) return unknownFigure(unknownCause);
  const { least, most } = count;
  if (most === null) return { ...countFigure(least, tone), bound: 'at least' };
  if (least === most) return countFigure(most, tone);
  return { ...countFigure(most, tone), bound: least === 0 ? 'up to' : `${formatCount(least)} to` };
}

function toPauseFigure(client: ClientResult): CardFigure {
  const { pauseMs, isPauseMinimum, isPauseMaximum } = toPublicPause(client.pauseMs);
  if (pauseMs === null) return unknownFigure('No broker could see whether the client waited.');
  if (pauseMs === 0) return { text: 'none', tone: 'muted' };
  const bound = isPauseMinimum ? 'at least' : isPauseMaximum ? 'up to' : undefined;
  return { text: formatDuration(pauseMs), bound, tone: 'plain', cause: describeGaps([client]).join(' ') || undefined };
}

function listErrors({ role, failed, rejected, retried }: ClientResult): string[] {
  if (role === 'workload')
    return failed === 0 ? [] : [`${failed === null ? 'unknown number' : formatCount(failed)} failed`];
  if (retried) return [`${formatCount(retried)} retried`];
  return failed && !mayBePositive(rejected ?? none) ? [plural(failed, 'failed request')] : [];
}

/** A slow request is named only if the pause does not cover it, as when many requests are in flight. */
function listObservations({ silence, pauseMs, slowestRequestMs = 0 }: ClientResult): string[] {
  if (silence !== undefined) return [`has not resumed on ${formatTarget(silence)}`];
  return slowestRequestMs > (pauseMs.most ?? Infinity) ? [`slowest request ${formatDuration(slowestRequestMs)}`] : [];
}

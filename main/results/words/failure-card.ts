// Builds the result card of a live failure, and the rows of the user's own clients. The brokers observe these from
// outside, so a figure is an interval. The card states one value for it, and keeps the bounds in its table of methods.

import type { Claim, ClaimMeasure } from '../../contract/claims.ts';
import type { CountedMeasure } from '../../contract/counted-records.ts';
import type { ClientResult, StoredResult } from '../../contract/episode-views.ts';
import { formatCount, formatDuration, plural } from '../../core/text/format.ts';
import { isUnknown, mayBePositive, none, unknown, type Interval } from '../../core/interval.ts';
import { blindSpotTexts, formatDuplicates, isOngoing, toStatedDuration } from '../claims/claim-words.ts';
import {
  isLongPause,
  isUnmeasuredStay,
  longPauseMsMin,
  selectClientClaim,
  selectWait,
  mayHaveFailedSends,
  warnsOfFailedSends,
} from '../claims/stated-wait.ts';
import { describeGaps, formatTarget } from '../episodes/gap-sentences.ts';
import { toFigure } from './claim-figures.ts';
import { toListKey } from './counted-words.ts';
import { buildMethodTable, nameClient } from './method-table.ts';
import type { CardFigure, CardRow, CardTable, ResultCard } from './result-card.ts';

const columns = {
  lost: { measure: 'lost', label: 'Lost', tip: 'Records that were acknowledged, and are not in the log' },
  duplicated: { measure: 'duplicated', label: 'Duplicated', tip: 'Additional copies of a record in the log' },
  rejected: {
    measure: 'rejected',
    label: 'Rejected',
    tip: 'Records that got an error from a broker, and are not in the log',
  },
  failed: {
    measure: 'failed',
    label: 'Failed sends',
    tip: 'Records that a broker rejected, or that the producer gave up on while it waited',
  },
  paused: {
    measure: 'writesWaitedMs',
    label: 'Writes waited',
    tip: 'The longest period in which records waited for a partition without an acknowledgement',
  },
  unfetched: {
    measure: 'readsWaitedMs',
    label: 'Reads waited',
    tip: 'The longest period in which a failure kept records from the group',
  },
} as const;

/** The results of earlier versions have only a summary and its notes. */
export function buildFailureCard(result: StoredResult): ResultCard {
  const { headline, cause, summary, lossNote, explanation, sentences, caveat, clients, claims } = result;
  const method = buildMethodTable(clients, claims);
  const cells = method?.rows.flat().join(' ') ?? '';
  // The table and the figures above it already have the facts about each client.
  const isAboutClient = (text: string): boolean => clients.length > 0 && /“|\bthe demo\b/i.test(text);
  const caveats = [
    { label: 'Observations', text: sentences.filter((each) => !isAboutClient(each)).join(' ') },
    {
      label: 'Blind spots',
      text: caveat
        .split(/(?<=\.) /)
        .filter((each) => !cells.includes(each))
        .join(' '),
    },
  ];
  return {
    headline: headline ?? summary,
    cause: cause ?? ([lossNote, explanation].filter(Boolean).join(' ') || null),
    tone: findFailureTone(result),
    tables: buildFailureTables(clients, claims),
    remarks: [...explainOpenWait(result), ...describeTotals(result)].map((sentence) => ({ sentence, tone: 'muted' })),
    method,
    caveats: caveats.filter(({ text }) => text !== ''),
  };
}

/** A lower bound can be far below the real wait, so the longest one is stated with its reason. */
function explainOpenWait({ clients, claims, isFinal }: StoredResult): string[] {
  const [longest] = clients
    .map((client) => ({ client, ...selectWait(client, claims) }))
    .sort((one, other) => other.bounds.least - one.bounds.least);
  if (!isFinal || longest === undefined || longest.coverage === 'complete' || longest.bounds.least === 0) return [];
  return [`${nameClient(longest.client)} may have waited much longer. ${blindSpotTexts[longest.coverage]}`];
}

/** Returns the totals that cannot be read from any one row. They include the records of producers without a row. */
function describeTotals({ clients, claims = [] }: StoredResult): string[] {
  const writers = clients.filter(({ role }) => role !== 'group');
  const totalOf = (name: ClaimMeasure): Interval =>
    claims.find(({ subject, measure }) => subject.kind === 'producers' && measure === name)?.bounds ?? none;
  const [lost, duplicated] = [totalOf('lost'), totalOf('duplicated')];
  const sentences = [
    isUnknown(lost) &&
      writers.length > 0 &&
      writers.every((row) => row.lost?.most === 0) &&
      'These producers lost nothing, but the records of other producers or partitions could not be checked.',
    writers.every((row) => (row.duplicated?.least ?? 0) < duplicated.least) &&
      writers.length > 0 &&
      `In all, producers ${formatDuplicates(duplicated)}.`,
  ];
  return sentences.filter((each) => each !== false);
}

/** A result is green only if upper bounds show that no record was affected, and that every pause was short. */
export function findFailureTone({ hasLoss, mayHaveLoss, clients, claims = [] }: StoredResult): ResultCard['tone'] {
  if (hasLoss) return 'lost';
  const counts = clients.flatMap(({ lost, rejected, duplicated }) => [lost, rejected, duplicated]);
  const needsAttention =
    mayHaveLoss ||
    counts.some((count) => mayBePositive(count ?? none)) ||
    clients.some(({ role, failed }) => role === 'workload' && failed !== 0) ||
    claims.some((claim) => isOngoing(claim) || warnsOfFailedSends(claim) || claim.measure === 'exits') ||
    clients.some((client) => isLongPause(client) || hasLongStay(client, claims));
  if (needsAttention) return 'degraded';
  const isCounted = claims.every(({ measure, bounds }) => measure !== 'lost' || bounds.most === 0);
  return isCounted && clients.every(({ pauseMs }) => (pauseMs.most ?? Infinity) < longPauseMsMin) ? 'ok' : 'muted';
}

function hasLongStay(client: ClientResult, claims: readonly Claim[]): boolean {
  const stay = selectClientClaim(client, claims, 'leaderUnusableMs');
  return (
    stay !== undefined &&
    isUnmeasuredStay(stay, claims) &&
    isLongPause({ pauseMs: stay.bounds, repairMs: client.repairMs })
  );
}

/** `claims` explain the figures without an upper bound. The results of earlier versions have none. */
export function buildFailureTables(clients: readonly ClientResult[], claims: readonly Claim[] = []): CardTable[] {
  const listRows = (areGroups: boolean): CardRow[] =>
    clients.filter(({ role }) => (role === 'group') === areGroups).map((client) => toRow(client, claims));
  const producerColumns = [
    columns.lost,
    columns.duplicated,
    claims.some(mayHaveFailedSends) ? columns.failed : columns.rejected,
    columns.paused,
  ];
  const tables = [
    { title: 'Producer', barTitle: '', columns: producerColumns, rows: listRows(false) },
    { title: 'Group', barTitle: '', columns: [columns.unfetched], rows: listRows(true) },
  ];
  return tables.filter(({ rows }) => rows.length > 0);
}

/** A result lists only the clients that its failure may have affected. */
function toRow(client: ClientResult, claims: readonly Claim[]): CardRow {
  const select = (measure: ClaimMeasure, stored: Interval | null, tone: CardFigure['tone']): CardFigure => {
    const bounds = stored ?? unknown;
    const coverage = bounds.most === null ? 'notObserved' : 'complete';
    return toFigure(selectClientClaim(client, claims, measure) ?? { measure, bounds, coverage }, tone);
  };
  const selectListed = (measure: CountedMeasure, tone: CardFigure['tone']): CardFigure => {
    const { least, most } = client[measure] ?? none;
    const figure = select(measure, client[measure], tone);
    return (most ?? least) > 0 ? { ...figure, listKey: toListKey(client, measure) } : figure;
  };
  // One such producer changes the column for all, and their rejections are then only a part of the figure.
  const failed = claims.some(mayHaveFailedSends) && selectClientClaim(client, claims, 'failed');
  const counts =
    client.role === 'group'
      ? []
      : [
          selectListed('lost', 'lost'),
          selectListed('duplicated', 'degraded'),
          failed ? toFigure(failed, 'degraded') : select('rejected', client.rejected, 'degraded'),
        ];
  return {
    client: nameClient(client),
    detail: [...listExits(client, claims), ...listErrors(client), ...listObservations(client)].join(', '),
    bar: null,
    figures: [...counts, toWaitFigure(selectWait(client, claims), client)],
    isUnaffected: false,
  };
}

/**
 * Explains why a gap differs from the stated wait. A producer can keep writing to other partitions while some records
 * wait, so its gap can also be shorter.
 */
function describeWait(bounds: Interval, client: ClientResult): readonly string[] {
  const { gap, ...others } = client;
  const { valueMs } = toStatedDuration(bounds);
  if (gap === undefined || formatDuration(gap.durationMs) === formatDuration(valueMs)) return describeGaps([client]);
  if (gap.durationMs > valueMs)
    return describeGaps([client]).toSpliced(1, 0, 'That gap can include time in which no record was waiting yet.');
  return ['Some of its records waited this long, while others may have been acknowledged.', ...describeGaps([others])];
}

function toWaitFigure(wait: ReturnType<typeof selectWait>, client: ClientResult): CardFigure {
  if (wait.bounds.most === 0) return { text: 'none', tone: 'muted' };
  const figure = toFigure(wait, isLongPause({ ...client, pauseMs: wait.bounds }) ? 'degraded' : 'plain');
  const notes = describeWait(wait.bounds, client);
  return { ...figure, cause: [...notes, figure.cause ?? ''].join(' ').trim() || undefined };
}

function listExits(client: ClientResult, claims: readonly Claim[]): string[] {
  const exits = claims.find(({ subject }) => subject.kind === 'service' && subject.name === nameClient(client));
  if (exits === undefined) return [];
  return [exits.bounds.least === 1 ? 'exited' : `exited ${formatCount(exits.bounds.least)} times`];
}

function listErrors({ role, failed, rejected, retried }: ClientResult): string[] {
  // A broker may have stored a batch that the demo gave up, for example when it was stopped during an outage.
  if (role === 'workload')
    return failed === 0 ? [] : [`${failed === null ? 'unknown number' : formatCount(failed)} not acknowledged`];
  if (retried) return [`${formatCount(retried)} retried`];
  return failed && !mayBePositive(rejected ?? none) ? [plural(failed, 'failed request')] : [];
}

/** A slow request is named only if the pause does not cover it, as when many requests are in flight. */
function listObservations({ silence, pauseMs, slowestRequestMs = 0 }: ClientResult): string[] {
  if (silence !== undefined) return [`has not written to ${formatTarget(silence)} again`];
  return slowestRequestMs > (pauseMs.most ?? Infinity) ? [`slowest request ${formatDuration(slowestRequestMs)}`] : [];
}

// Gives each client of a failure its history and its figures, and chooses the columns of the timeline.

import type { ClientHistory } from '../../contract/client-history.ts';
import type { ClientResult, StoredResult } from '../../contract/episode-views.ts';
import { findLongestWait, mergeHistories, selectHistory } from '../history/client-history.ts';
import { hasBar } from '../history/history-lanes.ts';
import { isLongPause, selectClientClaim } from '../claims/stated-wait.ts';
import { toFigure } from '../words/claim-figures.ts';
import { buildFailureTables } from '../words/failure-card.ts';
import type { CardFigure, CardTable } from '../words/result-card.ts';
import type { ClientTrack } from './service-rows.ts';

const fetchedAgainColumn = {
  measure: 'fetchedAgain',
  label: 'Fetched again',
  tip: 'Records that the brokers sent to the group again, counted each time. Its application may have got far fewer again, because clients discard what they prefetched',
} as const;

/** `nowMs` is on the clock of the histories, and extends the waits that continue. */
export function listFailureTracks(
  result: Pick<StoredResult, 'clients' | 'claims' | 'isFinal'> | null,
  accounts: readonly ClientHistory[],
  nowMs: number,
): { readonly tracks: readonly ClientTrack[]; readonly columns: CardTable['columns'] } {
  const { clients = [], claims = [], isFinal = true } = result ?? {};
  const histories = mergeHistories(accounts);
  const tables = buildFailureTables(clients, claims);
  const measured = tables.flatMap(({ title, columns, rows }) =>
    clients
      .filter(({ role }) => (role === 'group') === (title === 'Group'))
      .map((client, index): ClientTrack => {
        const history = selectHistory(histories, client);
        const { detail, figures: own = [] } = rows[index] ?? {};
        const figures = new Map(own.map((figure, column) => [columns[column]?.label ?? '', figure]));
        const wait = isFinal ? null : toOpenWait(client, history, nowMs);
        if (wait !== null) figures.set(columns.at(-1)?.label ?? '', wait);
        const fetchedAgain = toFetchedAgain(client, claims);
        if (fetchedAgain !== null) figures.set(fetchedAgainColumn.label, fetchedAgain);
        return { history, detail, figures };
      }),
  );
  const shown = new Set(measured.map(({ history }) => history));
  const others = histories.filter((each) => !shown.has(each) && each.periods.some(hasBar));
  const tracks = [...measured, ...others.map((history) => ({ history, figures: new Map<string, CardFigure>() }))];
  // The wait is the last column of each table, and the loss is the first one of the producers.
  const counts = [...tables.flatMap(({ columns }) => columns.slice(0, -1)), fetchedAgainColumn];
  const isNeeded = ({ label }: { readonly label: string }): boolean =>
    tracks.some(({ figures }) => {
      const { text = '0', bound } = figures.get(label) ?? {};
      return text !== '0' || bound !== undefined;
    });
  const columns = [
    ...counts.filter((column) => column.measure === 'lost' || isNeeded(column)),
    ...tables.flatMap((table) => table.columns.slice(-1)),
  ];
  return { tracks, columns };
}

/** A result is computed from reports, so a wait that continues is already longer than its figure. */
function toOpenWait(client: ClientResult, history: ClientHistory, nowMs: number): CardFigure | null {
  const bounds = history.waitingSinceMs === undefined ? undefined : findLongestWait(history, nowMs);
  if (bounds === undefined) return null;
  const tone = isLongPause({ ...client, pauseMs: bounds }) ? 'degraded' : 'plain';
  return toFigure({ measure: 'writesWaitedMs', bounds, coverage: 'inProgress' }, tone);
}

/** Fetching a record again is no harm by itself, so the figure has no color. */
function toFetchedAgain(client: ClientResult, claims: NonNullable<StoredResult['claims']>): CardFigure | null {
  const { fetchedAgain: bounds } = client;
  if (bounds === undefined) return null;
  const coverage = bounds.most === null ? 'notObserved' : 'complete';
  return toFigure(
    selectClientClaim(client, claims, 'fetchedAgain') ?? { measure: 'fetchedAgain', bounds, coverage },
    'plain',
  );
}

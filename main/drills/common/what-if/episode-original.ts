// Builds a drill's `original` section, which holds the harms of the live failure under the drill's names.

import type { OriginalFailure, OriginalHarm } from '../../../contract/drill-views.ts';
import type { FailureResultView } from '../../../contract/episode-views.ts';
import { toPublicPause } from '../../../contract/waits.ts';
import { exactly, isExact, none, sumIntervals, unknown, type Interval } from '../../../core/interval.ts';
import { durationOf } from '../../../results/episodes/periods.ts';
import type { ImitatedClient, ImitatedClients } from './episode-clients.ts';

const toHarm = (
  measure: string,
  { least, most }: Interval,
  clients?: readonly string[],
  liveName?: string,
): OriginalHarm => ({
  measure,
  ...(clients && { clients }),
  ...(clients?.length === 0 && liveName !== undefined && { liveName }),
  least: Math.round(least),
  most: most === null ? null : Math.round(most),
});

export function buildOriginal(result: FailureResultView, imitated: ImitatedClients, nowMs: number): OriginalFailure {
  const { summary, clients, episode, totals } = result;
  const pair = (copies: readonly ImitatedClient[], isGroup: boolean) => {
    const rows = clients.filter(({ role }) => (role === 'group') === isGroup);
    return [...new Set([...copies.map(({ liveName }) => liveName), ...rows.map(({ name }) => name)])].map(
      (liveName) => ({
        row: rows.find(({ name }) => name === liveName),
        names: copies.filter((each) => each.liveName === liveName).map(({ name }) => name),
      }),
    );
  };
  const writers = pair(imitated.producers, false);
  // The drill charges the loss of earlier records to its fillers, so only the total is comparable then.
  const hasOwnLosses = imitated.fillers.length === 0;
  const offlineMs = Math.max(0, ...episode.outages.map((outage) => durationOf(outage, nowMs)));
  const harms = [
    toHarm('lost', totals?.lost ?? unknown),
    toHarm('duplicated', totals?.duplicated ?? unknown),
    toHarm('failed', sumIntervals(clients.map(({ rejected }) => rejected ?? none))),
    ...writers.flatMap(({ row, names }) => [
      ...(hasOwnLosses && writers.length > 1 ? [toHarm('lost', row?.lost ?? none, names, row?.name)] : []),
      toHarm('writesUnavailableMs', row?.pauseMs ?? none, names, row?.name),
    ]),
    toHarm('offlineMs', episode.offlineMs === null ? unknown : exactly(offlineMs)),
    ...pair(imitated.groups, true).map(({ row, names }) =>
      toHarm('readsUnavailableMs', row?.pauseMs ?? none, names, row?.name),
    ),
  ];
  const producers = writers.flatMap(({ row, names: [name, second] }) => {
    if (row === undefined || name === undefined || second !== undefined) return [];
    const { pauseMs, isPauseMinimum, isPauseMaximum } = toPublicPause(row.pauseMs);
    const figures = {
      ...(row.lost !== null && isExact(row.lost) && { lost: row.lost.least }),
      ...(pauseMs !== null &&
        !isPauseMaximum && { [isPauseMinimum ? 'pauseAtLeastMs' : 'pauseMs']: Math.round(pauseMs) }),
    };
    return [[name, figures] as const];
  });
  return {
    summary,
    producers: Object.fromEntries(producers),
    harms: harms.filter((harm) => harm.clients?.length !== 0 || harm.most !== 0),
  };
}

// Chooses the columns and the rows that a timeline has room for.

import type { RunTimeline } from '../../../../main/results/runs/run-timeline.ts';
import type { ScrubberLane } from '../../../../main/results/timeline/scrubber-lanes.ts';
import type { CardRow, CardTable } from '../../../../main/results/words/result-card.ts';

export const toPlainTimeline = (clusterLanes: readonly ScrubberLane[]): RunTimeline => ({
  clusterLanes,
  clientLanes: [],
  tables: [],
  detailLanes: [],
  unrecorded: [],
});

/** Drops the columns that have only exact zeros, except the loss and the pause, which are the first and the last. */
export function dropZeroColumns(table: CardTable): CardTable {
  const { columns, rows } = table;
  const isKept = (_: unknown, index: number): boolean =>
    index === 0 ||
    index === columns.length - 1 ||
    rows.some(({ figures }) => {
      const { text, bound, before } = figures[index] ?? {};
      return (text !== '0' && text !== '') || bound !== undefined || before !== undefined;
    });
  return {
    ...table,
    columns: columns.filter(isKept),
    rows: rows.map((row) => ({ ...row, figures: row.figures.filter(isKept) })),
  };
}

/** Returns the lanes that have no row of figures. A client's lane is left out if it is empty, which proves nothing. */
export function listPlainLanes({ clusterLanes, clientLanes, tables }: RunTimeline): readonly ScrubberLane[] {
  const hasRow = ({ kind, label }: ScrubberLane): boolean =>
    tables.some(({ title, rows }) => title === kind && rows.some(({ client }) => client === label));
  return [...clusterLanes, ...clientLanes.filter((lane) => lane.spans.length > 0 && !hasRow(lane))];
}

const toWords = (text: string): string => ` ${text.toLowerCase().replace(/[“”]|[.,](?= |$)/g, '')} `;

/**
 * Returns the rows that do not fit if only `max` do. The services that `headline` names stay, and the others are
 * already ordered by their trouble.
 */
export function listRowsBeyond(tables: readonly CardTable[], max: number, headline = ''): readonly CardRow[] {
  const words = toWords(headline);
  const isNamed = ({ client, groupId = client }: CardRow): boolean =>
    [client, groupId].some((name) => words.includes(toWords(name)));
  const all = tables.flatMap(({ rows }) => rows);
  return [...all.filter(isNamed), ...all.filter((row) => !isNamed(row))].slice(max);
}

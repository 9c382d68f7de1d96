// The geometry of a drill's diagram, in the units of its view box.

import type { DiagramRow } from '../../../../main/contract/drill-diagram.ts';

export const diagramBox = { width: 290, height: 124, rowLeft: 76, rowWidth: 138, producerX: 31, consumerX: 259 };
const usableHeight = 112;

/** Centers `count` items in a column. Returns their distance and a function that gives the middle of each. */
export function spread(
  count: number,
  pitchMax: number,
  height = usableHeight,
): { pitch: number; yOf: (index: number) => number } {
  const pitch = Math.min(pitchMax, height / Math.max(1, count));
  return { pitch, yOf: (index) => diagramBox.height / 2 + (index - (count - 1) / 2) * pitch };
}

/** Places the rows, with a gap before the replicas of a second topic. */
export function placeRows(rows: readonly DiagramRow[]): { pitch: number; height: number; ys: readonly number[] } {
  const second = rows.findIndex(({ kind }, index) => kind === 'leader' && rows[index - 1]?.kind === 'follower');
  const gap = second < 0 ? 0 : 8;
  const { pitch, yOf } = spread(rows.length, 35, usableHeight - gap);
  return { pitch, height: pitch * 0.8, ys: rows.map((_, index) => yOf(index) + (index < second ? -gap : gap) / 2) };
}

export function curve(fromX: number, fromY: number, toX: number, toY: number): string {
  const middle = (fromX + toX) / 2;
  return `M${fromX} ${fromY}C${middle} ${fromY} ${middle} ${toY} ${toX} ${toY}`;
}

/** Joins a client to a vertical line beside the rows. Many such links overlap into one bus, where curves would tangle. */
export function elbow(fromX: number, fromY: number, toX: number, toY: number): string {
  return `M${fromX} ${fromY}H${toX + 10 * Math.sign(fromX - toX)}V${toY}H${toX}`;
}

/** SVG text has no ellipsis of its own. */
export function shorten(text: string, lengthMax: number): string {
  return text.length > lengthMax ? `${text.slice(0, lengthMax - 1)}…` : text;
}

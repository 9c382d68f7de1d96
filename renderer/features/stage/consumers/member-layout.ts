// Places the members of a group and their rows. In a wide topic, each member's least notable rows fold into one.

import {
  type ConsumerMember,
  type ConsumerPicture,
  type ConsumerRow,
  findLargest,
  listRows,
} from './consumer-picture.ts';

export type MemberLayout = {
  readonly height: number;
  readonly isFoldable: boolean;
  readonly cards: readonly { member: ConsumerMember; top: number; height: number }[];
  /** In the order of the partitions, so that a row keeps its element while it moves to another member. */
  readonly rows: readonly { row: ConsumerRow; member: ConsumerMember; top: number }[];
  readonly folds: readonly { rows: readonly ConsumerRow[]; member: ConsumerMember; top: number }[];
};

const unfoldedMax = 24;
const foldedRowsTarget = 12;
const troubledRowsMin = 3;
const cardHeightMin = 36;
export const cardGap = 4;

export function layOutMembers(picture: ConsumerPicture, rowHeight: number, isExpanded: boolean): MemberLayout {
  const all = listRows(picture);
  const isFoldable = all.length > unfoldedMax;
  const largest = findLargest([1, picture.extent, ...all.map(({ lag }) => lag)]);
  // Lags are compared in coarse steps, so that rows do not swap places with every sample.
  const weigh = ({ notes, lag }: ConsumerRow): number =>
    (notes.some(({ tone }) => tone !== 'plain') ? 3 : 0) + Math.floor((2 * (lag ?? 0)) / largest);
  const isTroubled = ({ id, status, rows }: ConsumerMember): boolean =>
    id === null || status.tone !== 'plain' || rows.some((row) => weigh(row) > 0);
  const members = isFoldable
    ? picture.members.toSorted((one, other) => Number(isTroubled(other)) - Number(isTroubled(one)))
    : picture.members;
  const share = Math.floor(foldedRowsTarget / members.length) - 1;

  const rows: MemberLayout['rows'][number][] = [];
  const folds: MemberLayout['folds'][number][] = [];
  let bottom = 0;
  const cards = members.map((member) => {
    const room = Math.max(share, isTroubled(member) ? troubledRowsMin : 0);
    const isFolded = isFoldable && !isExpanded && member.rows.length > room + 1;
    const folded = new Set(isFolded ? member.rows.toSorted((one, other) => weigh(other) - weigh(one)).slice(room) : []);
    const shown = member.rows.filter((row) => !folded.has(row));
    const rowsHeight = (shown.length + Number(isFolded)) * rowHeight;
    const card = { member, top: bottom, height: Math.max(cardHeightMin, rowsHeight) };
    const topOf = (index: number): number => card.top + Math.floor((card.height - rowsHeight) / 2) + index * rowHeight;
    for (const [index, row] of shown.entries()) rows.push({ row, member, top: topOf(index) });
    if (isFolded) folds.push({ rows: [...folded], member, top: topOf(shown.length) });
    bottom += card.height + cardGap;
    return card;
  });
  return {
    height: bottom,
    isFoldable,
    cards,
    folds,
    rows: rows.sort((one, other) => one.row.partition - other.row.partition),
  };
}

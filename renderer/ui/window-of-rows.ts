// Computes which rows of a virtualized list with a fixed row height must be rendered at a scroll position.

/** Overscan: rows rendered beyond each edge, so that fast scrolling shows no blank areas. */
export const overscanRows = 6;

/**
 * A scroll position that stays valid when rows are added: the key of the first visible row, and how many pixels of that
 * row are scrolled out of view.
 */
export type TableScrollAnchor = { readonly key: string | number; readonly within: number };

export type RenderedRowRange = { readonly first: number; readonly end: number };

export function visibleRowWindow(
  scrollTop: number,
  viewHeight: number,
  rowHeight: number,
  rowCount: number,
  beyond = overscanRows,
): RenderedRowRange {
  const first = Math.max(0, Math.floor(scrollTop / rowHeight) - beyond);
  const end = Math.min(rowCount, Math.ceil((scrollTop + viewHeight) / rowHeight) + beyond);
  return { first: Math.min(first, end), end };
}

/**
 * Returns the scroll position that fully reveals a row below a sticky header, or null if the row is already fully
 * visible.
 */
export function computeScrollTopForRow(
  index: number,
  scrollTop: number,
  viewHeight: number,
  rowHeight: number,
  headHeight: number,
): number | null {
  const top = index * rowHeight;
  if (top < scrollTop) return top;
  const bottom = top + rowHeight + headHeight;
  return bottom > scrollTop + viewHeight ? bottom - viewHeight : null;
}

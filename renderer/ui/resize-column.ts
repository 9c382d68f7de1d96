// Resizes a column of a table while the user drags the handle in its header.

import { followDrag } from './follow-drag.ts';
import type { Column } from './table-columns.ts';

type WidthsById = ReadonlyMap<string, number>;

const columnWidthMin = 40;

/** `widths` has the columns that were resized before, and `onresize` gets its replacement at each change. */
export function resizeColumn<Row>(
  event: PointerEvent,
  column: Column<Row>,
  visibleColumns: readonly Column<Row>[],
  widths: WidthsById,
  onresize: (widths: WidthsById) => void,
): void {
  event.preventDefault();
  event.stopPropagation();
  const handle = event.currentTarget as HTMLElement;
  const head = handle.parentElement;
  const from = head?.getBoundingClientRect().width ?? column.width;
  // Fix the widths of all columns before the dragged one, so that the dragged edge stays under the pointer.
  const heads = [...(head?.parentElement?.children ?? [])];
  const before = visibleColumns.slice(0, visibleColumns.indexOf(column));
  const fixedWidths = new Map([
    ...before.map(({ id }, index) => [id, heads[index]?.getBoundingClientRect().width ?? 0] as const),
    ...widths,
  ]);
  onresize(fixedWidths);
  followDrag(event, handle, (distance) => {
    onresize(new Map(fixedWidths).set(column.id, Math.max(columnWidthMin, from + distance)));
  });
}

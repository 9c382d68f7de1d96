<!--
  The app's general-purpose table. It has virtualized rows of equal height, sorting, resizable columns, a sticky header
  and first column, and keyboard navigation. Rows are not re-sorted while the pointer is over them.
-->
<script lang="ts" module>
  export type { Column, TableSortOrder } from './table-columns.ts';
</script>

<script lang="ts" generics="Row">
  import ArrowDown from '@lucide/svelte/icons/arrow-down';
  import ArrowUp from '@lucide/svelte/icons/arrow-up';
  import { tick, untrack, type Snippet } from 'svelte';
  import CutText from './CutText.svelte';
  import { deferRendering } from './defer-rendering.ts';
  import { getExtraRowHeight } from './extra-row-height.ts';
  import type { MenuItem } from './Menu.svelte';
  import { resizeColumn } from './resize-column.ts';
  import RowMenu from './RowMenu.svelte';
  import { sortRows } from './sort-rows.ts';
  import { layOutColumns, type Column, type TableSortOrder } from './table-columns.ts';
  import { overscanRows, computeScrollTopForRow, type TableScrollAnchor, visibleRowWindow } from './window-of-rows.ts';
  import { observeSize } from './observe-size.ts';

  type Props = {
    rows: readonly Row[];
    columns: readonly Column<Row>[];
    keyOf: (row: Row) => string | number;
    label: string;
    sort?: TableSortOrder | null;
    selectedKey?: string | number | null;
    /** Called when the user selects a row with a click or the keyboard. */
    onselect?: (row: Row) => void;
    /** Called when `x` is pressed on the active row, to toggle it in a multiple selection. */
    onmark?: (row: Row) => void;
    /**
     * Called when the user opens a row with Enter, the context menu or a click. If `onselect` is set, a double click is
     * needed instead of a click.
     */
    onopen?: (row: Row) => void;
    tone?: (row: Row) => 'lost' | 'degraded' | 'muted' | null;
    /** Row height in pixels at compact density. */
    rowHeight?: number;
    /**
     * Keeps the visible rows in place when new rows are inserted at the top, provided that the user has scrolled down
     * or selected a row.
     */
    keepPlace?: boolean;
    /** Keeps the rows in place under the pointer even if no column is sorted, because the given order can change. */
    holdsOrder?: boolean;
    /** Whether the rows are about to be replaced. A key that moves the active row then waits for the new ones. */
    isPending?: boolean;
    /** Called with the rendered rows whenever they change. */
    onview?: (rows: readonly Row[]) => void;
    /** A position to scroll to once, as soon as its row exists. */
    returnTo?: TableScrollAnchor | null;
    /**
     * Called with the current scroll position, so that the parent can restore it through `returnTo`. The position is
     * null at the top.
     */
    onplace?: (anchor: TableScrollAnchor | null) => void;
    /** Returns extra items for a row's context menu. The table adds the standard "Open" and "Copy" items itself. */
    menu?: (row: Row) => readonly MenuItem[];
    empty?: Snippet;
  };
  let {
    rows,
    columns,
    keyOf,
    label,
    sort = $bindable(null),
    selectedKey = null,
    onselect,
    onmark,
    onopen,
    tone,
    rowHeight: leastHeight = 28,
    keepPlace = false,
    holdsOrder = false,
    isPending = false,
    onview,
    returnTo = null,
    onplace,
    menu,
    empty,
  }: Props = $props();

  const extraRowHeight = getExtraRowHeight();
  const rowHeight = $derived(leastHeight + extraRowHeight());
  const headHeight = 28;
  const uid = $props.id();

  let scroller = $state<HTMLElement>();
  let scrollTop = $state(0);
  // The height of the viewport. It starts as a low estimate, because measuring it now would force a layout. A
  // ResizeObserver sets the real height before the first paint.
  let viewHeight = $state(innerHeight * 0.4);
  let overscan = $state(0);
  $effect(() => deferRendering(() => (overscan = overscanRows)));
  let viewWidth = $state(innerWidth);
  let resizedWidths = $state.raw<ReadonlyMap<string, number>>(new Map());
  let focused = $state(false);
  let activeKey = $state<string | number | null>(null);
  /**
   * Each row's position when the pointer entered the table. This order is kept so that rows do not move under the
   * pointer. Null after the pointer leaves or the user sorts.
   */
  let frozenOrder = $state.raw<ReadonlyMap<string | number, number> | null>(null);

  const sortColumn = $derived(columns.find((column) => column.id === sort?.column && column.sortBy));
  const sorted = $derived.by(() => {
    const order = sortColumn?.sortBy ? sortRows(rows, sortColumn.sortBy, sort?.descending ?? false) : rows;
    if (frozenOrder === null || (sortColumn === undefined && !holdsOrder)) return order;
    const positions = frozenOrder;
    return order.toSorted((a, b) => (positions.get(keyOf(a)) ?? Infinity) - (positions.get(keyOf(b)) ?? Infinity) || 0);
  });
  const visible = $derived(visibleRowWindow(scrollTop, viewHeight - headHeight, rowHeight, sorted.length, overscan));
  const shownRows = $derived(sorted.slice(visible.first, visible.end));
  $effect(() => onview?.(shownRows));
  const currentKey = $derived(selectedKey ?? activeKey);
  const activeIndex = $derived(currentKey === null ? -1 : sorted.findIndex((row) => keyOf(row) === currentKey));

  /**
   * The most recent known index of the active row. If that row is removed, keyboard navigation continues from this
   * index.
   */
  let lastActiveIndex = -1;
  $effect.pre(() => {
    if (activeIndex >= 0) lastActiveIndex = activeIndex;
  });
  function moveActiveRow(delta: number): void {
    const wasRemoved = activeIndex < 0 && currentKey !== null && lastActiveIndex >= 0;
    activate((wasRemoved ? (delta > 0 ? lastActiveIndex - 1 : lastActiveIndex) : activeIndex) + delta);
  }

  const { visibleColumns, template, tableWidthMin } = $derived(layOutColumns(columns, resizedWidths, viewWidth));
  const visibleIds = $derived(visibleColumns.map(({ id }) => id));
  const rowId = (index: number): string => `${uid}-row-${index}`;

  /** Clears the active row and scrolls to the top, where new rows appear. */
  export function follow(): void {
    activeKey = null;
    // Set `scrollTop` now instead of waiting for the scroll event. Otherwise, if new rows arrived first, the effect
    // below would see the old position and scroll back down.
    scrollTop = 0;
    scroller?.scrollTo({ top: 0 });
  }

  let firstShown: TableScrollAnchor | null = null;
  $effect.pre(() => {
    const list = sorted;
    if (!keepPlace || !scroller) return;
    const anchor = firstShown;
    const top = untrack(() => scrollTop);
    // Compensate for inserted rows if the user has scrolled down or selected a row, so that the same rows stay in view.
    if (anchor !== null && (top > rowHeight || untrack(() => currentKey) !== null)) {
      const index = list.findIndex((row) => keyOf(row) === anchor.key);
      const last = headHeight + list.length * rowHeight - untrack(() => viewHeight);
      const wanted = Math.min(index * rowHeight + anchor.within, Math.max(0, last));
      if (index >= 0 && wanted !== top) {
        const element = scroller;
        // Set `scrollTop` without waiting for the scroll event, to avoid rendering rows for the old position and then
        // discarding them.
        scrollTop = wanted;
        void tick().then(() => element.scrollTo({ top: wanted }));
      }
    }
    untrack(recordScrollAnchor);
  });
  function recordScrollAnchor(): void {
    const index = Math.floor(scrollTop / rowHeight);
    const row = sorted[index];
    firstShown = row === undefined ? null : { key: keyOf(row), within: scrollTop - index * rowHeight };
    onplace?.(scrollTop > 0 ? firstShown : null);
  }

  // The last `selectedKey` that was scrolled into view. Each selection is revealed only once.
  let revealedKey: string | number | null = null;
  $effect(() => {
    const key = selectedKey;
    const index = activeIndex;
    if (key === revealedKey || key === null || index < 0) return;
    revealedKey = key;
    untrack(() => {
      const top = computeScrollTopForRow(index, scrollTop, viewHeight, rowHeight, headHeight);
      // `keepPlace` holds the visible rows in place once the table is scrolled past the first row. If the row was
      // selected from outside the table, scroll at least that far, so that the rows stay in place even after the
      // selection is cleared. Skip this extra scrolling if the selected row is one of the first two.
      const scrollTopMin = keepPlace && key !== activeKey && index > 1 ? rowHeight + 1 : 0;
      if (top !== null || scrollTop < scrollTopMin) scroller?.scrollTo({ top: Math.max(top ?? 0, scrollTopMin) });
    });
  });

  let isScrollRestored = false;
  $effect(() => {
    if (isScrollRestored || returnTo === null || !scroller) return;
    const { key, within } = returnTo;
    const index = sorted.findIndex((row) => keyOf(row) === key);
    if (index < 0) return;
    const top = index * rowHeight + within;
    scroller.scrollTo({ top });
    // The scroll falls short if too few rows have loaded below the saved position. In that case, try again when more
    // rows arrive.
    isScrollRestored = Math.abs(scroller.scrollTop - top) < 1;
    scrollTop = scroller.scrollTop;
    untrack(() => {
      // Mark the selected row as already revealed. Otherwise it would be scrolled into view, overriding the scroll
      // position that was just restored.
      revealedKey = selectedKey;
      recordScrollAnchor();
    });
  });

  let rowMenu = $state<{ show(event: MouseEvent, row: Element, items: readonly MenuItem[]): void }>();
  /** Handles a right click on a row, and the context menu key, which applies to the active row. */
  function oncontextmenu(event: MouseEvent): void {
    const { target, currentTarget } = event;
    if (!(target instanceof Element)) return;
    const element =
      target === currentTarget ? document.getElementById(rowId(activeIndex)) : target.closest('.body > .row');
    const row = sorted[Number(element?.getAttribute('aria-rowindex')) - 2];
    if (element === null || row === undefined) return;
    const open: readonly MenuItem[] = onopen ? [{ kind: 'action', label: 'Open', run: () => onopen(row) }] : [];
    rowMenu?.show(event, element, [...open, ...(menu?.(row) ?? [])]);
  }

  function freezeOrder(): void {
    frozenOrder = new Map(sorted.map((row, index) => [keyOf(row), index]));
  }

  function sortOn(column: Column<Row>): void {
    if (!column.sortBy) return;
    frozenOrder = null;
    // Numeric (right-aligned) columns sort descending first, and text columns ascending.
    const firstDescending = column.align === 'end';
    sort =
      sort?.column === column.id
        ? { column: column.id, descending: !sort.descending }
        : { column: column.id, descending: firstDescending };
  }

  function activate(index: number): void {
    const row = sorted[Math.max(0, Math.min(sorted.length - 1, index))];
    if (row === undefined) return;
    activeKey = keyOf(row);
    onselect?.(row);
    const top = computeScrollTopForRow(sorted.indexOf(row), scrollTop, viewHeight, rowHeight, headHeight);
    if (top !== null) scroller?.scrollTo({ top });
  }

  let deferredKeyActions: (() => void)[] = [];
  $effect(() => {
    if (!isPending) untrack(() => deferredKeyActions.splice(0).forEach((act) => act()));
  });

  function onkeydown(event: KeyboardEvent): void {
    if (event.target !== event.currentTarget || event.ctrlKey || event.metaKey || event.altKey) return;
    const page = Math.max(1, Math.floor((viewHeight - headHeight) / rowHeight) - 1);
    const to: Record<string, () => void> = {
      ArrowDown: () => moveActiveRow(1),
      ArrowUp: () => moveActiveRow(-1),
      PageDown: () => moveActiveRow(page),
      PageUp: () => moveActiveRow(-page),
      Home: () => activate(0),
      End: () => activate(sorted.length - 1),
      Enter: () => {
        const row = sorted[activeIndex];
        if (row !== undefined) onopen?.(row);
      },
      ...(onmark === undefined ? {} : { x: markActive }),
    };
    const act = to[event.key];
    if (!act) return;
    event.preventDefault();
    if (isPending) deferredKeyActions.push(act);
    else act();
  }

  function markActive(): void {
    const row = sorted[activeIndex];
    if (row !== undefined) onmark?.(row);
  }

  function click(row: Row): void {
    activeKey = keyOf(row);
    if (onselect) onselect(row);
    else onopen?.(row);
  }

  function startColumnResize(event: PointerEvent, column: Column<Row>): void {
    resizeColumn(event, column, visibleColumns, resizedWidths, (widths) => (resizedWidths = widths));
  }
</script>

<div
  class="table"
  bind:this={scroller}
  {@attach observeSize((view) => ([viewWidth, viewHeight] = [view.width, view.height]))}
  onscroll={(event) => {
    scrollTop = event.currentTarget.scrollTop;
    if (keepPlace || onplace) recordScrollAnchor();
  }}
>
  <div
    class={['grid', { wide: tableWidthMin > viewWidth }]}
    role="grid"
    aria-label={label}
    aria-rowcount={sorted.length + 1}
    aria-colcount={visibleColumns.length}
    aria-activedescendant={focused && !isPending && activeIndex >= 0 ? rowId(activeIndex) : undefined}
    tabindex="0"
    style:--columns={template}
    style:min-width="{tableWidthMin}px"
    {onkeydown}
    {oncontextmenu}
    onfocus={(event) => (focused = event.currentTarget.matches(':focus-visible'))}
    onblur={() => {
      focused = false;
      deferredKeyActions = [];
    }}
  >
    <div class="head" role="row" aria-rowindex={1} style:height="{headHeight}px">
      {#each visibleColumns as column, index (column.id)}
        {const on = $derived(sort?.column === column.id)}
        <div
          role="columnheader"
          aria-colindex={index + 1}
          class={['heading', { end: column.align === 'end' }]}
          aria-sort={column.sortBy ? (on ? (sort?.descending ? 'descending' : 'ascending') : 'none') : undefined}
        >
          {#if column.sortBy}
            <button type="button" class={{ on }} data-tip={column.tip} onclick={() => sortOn(column)}>
              {#if on && column.align === 'end'}{@render arrow()}{/if}
              <span class={column.hidesLabel ? 'visually-hidden' : 'truncate'}>{column.label}</span>
              {#if on && column.align !== 'end'}{@render arrow()}{/if}
            </button>
          {:else}
            <span class={column.hidesLabel ? 'visually-hidden' : 'truncate'} data-tip={column.tip}>
              {column.label}
            </span>
          {/if}
          <!-- Resizing is an optional convenience for pointer users, so it needs no keyboard equivalent. -->
          <span
            class="handle"
            aria-hidden="true"
            onpointerdown={(event) => startColumnResize(event, column)}
            ondblclick={() => (resizedWidths = new Map())}
          ></span>
        </div>
      {/each}
    </div>
    <div
      class="body"
      role="rowgroup"
      style:height="{sorted.length * rowHeight}px"
      onpointerenter={freezeOrder}
      onpointerleave={() => (frozenOrder = null)}
    >
      {#each shownRows as row, offset (keyOf(row))}
        {const index = $derived(visible.first + offset)}
        {const key = $derived(keyOf(row))}
        <!-- The grid handles the keyboard for all rows, so a row only needs click handlers. -->
        <!-- svelte-ignore a11y_click_events_have_key_events, a11y_interactive_supports_focus -->
        <div
          role="row"
          id={rowId(index)}
          aria-rowindex={index + 2}
          aria-selected={onselect ? key === currentKey : undefined}
          class={[
            'row',
            tone?.(row) ?? '',
            {
              selected: key === currentKey,
              can: onselect !== undefined || onopen !== undefined,
              focused: focused && index === activeIndex,
            },
          ]}
          style:height="{rowHeight}px"
          style:top="{index * rowHeight}px"
          onclick={(event) => {
            if (!(event.target instanceof Element && event.target.closest('a, button, input'))) click(row);
          }}
          ondblclick={() => {
            if (onselect) onopen?.(row);
          }}
        >
          {#each visibleColumns as column, columnIndex (column.id)}
            <div
              role={columnIndex === 0 ? 'rowheader' : 'gridcell'}
              aria-colindex={columnIndex + 1}
              class={[
                'cell',
                {
                  truncate: !column.cell && !column.keepsEnd,
                  end: column.align === 'end',
                  mono: column.mono,
                  quiet: column.quiet,
                },
              ]}
            >
              {#if column.cell}
                {@render column.cell(row, column.id, visibleIds)}
              {:else if column.keepsEnd}
                <CutText text={column.text?.(row) ?? ''} />
              {:else}
                {column.text?.(row) ?? ''}
              {/if}
            </div>
          {/each}
        </div>
      {/each}
    </div>
  </div>
  {#if sorted.length === 0}<div class="empty" style:width="{viewWidth}px">{@render empty?.()}</div>{/if}
</div>

<RowMenu bind:this={rowMenu} />

{#snippet arrow()}
  {#if sort?.descending}<ArrowDown size={12} />{:else}<ArrowUp size={12} />{/if}
{/snippet}

<style>
  .table {
    flex: 1;
    min-height: 0;
    min-width: 0;
    overflow: auto;
    overflow-anchor: none;
    background: var(--surface-1);
  }
  /* The focus ring is drawn on the active row, or on the header if no row is active. */
  .grid:focus-visible {
    outline: none;
  }
  /* Draw the focus ring above the cells. Otherwise the sticky first cell would cover part of it. */
  .grid:focus-visible:not([aria-activedescendant]) > .head::after,
  .row.focused::after {
    content: '';
    position: absolute;
    inset: 0;
    z-index: 2;
    border: 2px solid var(--accent);
    pointer-events: none;
  }
  .head {
    position: sticky;
    top: 0;
    z-index: 3;
    display: grid;
    grid-template-columns: var(--columns);
    background: var(--surface-1);
    border-bottom: 1px solid var(--line-strong);
  }
  .heading {
    position: relative;
    display: flex;
    align-items: center;
    min-width: 0;
    padding: 0 10px;
    font-size: var(--size-caption);
    line-height: 14px;
    font-weight: 500;
    color: var(--text-3);
    white-space: nowrap;
  }
  .heading:first-child {
    position: sticky;
    left: 0;
    z-index: 1;
    padding-left: 16px;
    background: var(--surface-1);
  }
  .heading.end {
    justify-content: flex-end;
  }
  .heading button {
    display: inline-flex;
    align-items: center;
    gap: 2px;
    min-width: 0;
    height: 20px;
    margin: 0 -4px;
    padding: 0 4px;
    border-radius: var(--radius-control);
    font-weight: 500;
  }
  .heading button:hover {
    background: var(--surface-3);
    color: var(--text-1);
  }
  .heading button.on {
    color: var(--text-1);
  }
  .handle {
    position: absolute;
    inset: 4px -4px 4px auto;
    width: 8px;
    cursor: col-resize;
    z-index: 1;
  }
  /* Keep the last column's resize handle inside the table, so that it does not cause horizontal scrolling. */
  .heading:last-child .handle {
    right: 0;
  }
  .handle:hover {
    background: linear-gradient(var(--line-strong), var(--line-strong)) center / 1px 100% no-repeat;
  }
  .body {
    position: relative;
  }
  .row {
    position: absolute;
    inset: 0 0 auto 0;
    display: grid;
    grid-template-columns: var(--columns);
    font-size: var(--size-table);
    line-height: 16px;
    border-bottom: 1px solid var(--line);
    background: var(--surface-1);
    contain: strict;
  }
  .cell {
    display: flex;
    align-items: center;
    gap: 6px;
    min-width: 0;
    padding: 0 10px;
    white-space: nowrap;
    overflow: hidden;
  }
  /* Truncate text in the cell itself, without a wrapper element. Scrolling creates hundreds of cells per frame. */
  .cell.truncate {
    display: block;
    align-content: center;
  }
  .cell.truncate.end {
    text-align: right;
  }
  .cell:first-child {
    padding-left: 16px;
    font-weight: 500;
  }
  /*
   * Make the first column sticky only when the table overflows, because each sticky cell becomes a compositing layer.
   */
  .wide .cell:first-child {
    position: sticky;
    left: 0;
    z-index: 1;
    background: inherit;
  }
  /* The whole row is clickable. A link color would suggest that only this cell is. */
  .cell :global(a) {
    color: inherit;
    text-decoration: none;
  }
  .cell :global(a:hover) {
    color: var(--accent-text);
    text-decoration: underline;
  }
  .cell.end {
    justify-content: flex-end;
    font-weight: 450;
  }
  .cell.quiet {
    color: var(--text-2);
  }
  .row.can:hover {
    background: var(--surface-2);
  }
  .row.muted {
    color: var(--text-3);
  }
  .row.lost .cell:first-child {
    box-shadow: inset 2px 0 var(--lost);
  }
  .row.degraded .cell:first-child {
    box-shadow: inset 2px 0 var(--degraded);
  }
  .row.selected,
  .row.selected:hover {
    background: var(--accent-soft);
  }
  .row.selected .cell:first-child {
    box-shadow: inset 2px 0 var(--accent);
  }
  .empty {
    position: sticky;
    left: 0;
  }
</style>

<!--
  A virtualized hex dump with address, hex and text columns. The parent can highlight a range, and is notified of the
  byte under the pointer or the keyboard cursor.
-->
<script lang="ts">
  import { bytesPerRow, type ByteRange, formatHexRow, hexRowCount, rangeContains } from './hex-rows.ts';
  import { computeScrollTopForRow, visibleRowWindow } from './window-of-rows.ts';
  import { observeSize } from './observe-size.ts';

  type Props = {
    bytes: Uint8Array;
    label: string;
    /** The address shown for the first byte, such as its position in a file. */
    base?: number;
    /** A range to highlight temporarily, such as the field under the pointer. */
    marked?: ByteRange | null;
    /** The selected range, which stays highlighted until the selection changes. */
    chosen?: ByteRange | null;
    /** Returns the index of the color for the byte at `at`, or null for no color. */
    tintOf?: (at: number) => number | null;
    /** Whether the byte at `at` is unknown and must be shown as a placeholder. */
    isMissing?: (at: number) => boolean;
    onhover?: (at: number | null) => void;
    onchoose?: (at: number) => void;
  };
  const {
    bytes,
    label,
    base = 0,
    marked = null,
    chosen = null,
    tintOf,
    isMissing,
    onhover,
    onchoose,
  }: Props = $props();

  const rowHeight = 20;
  let scroller = $state<HTMLElement>();
  let scrollTop = $state(0);
  let viewHeight = $state(400);
  let at = $state(0);
  let focused = $state(false);
  const rowCount = $derived(hexRowCount(bytes));
  const visible = $derived(visibleRowWindow(scrollTop, viewHeight, rowHeight, rowCount));
  const rows = $derived(
    Array.from({ length: visible.end - visible.first }, (_, index) => ({
      row: visible.first + index,
      cells: formatHexRow(bytes, visible.first + index),
    })),
  );
  const addressDigits = $derived(Math.max(4, (base + bytes.length).toString(16).length));

  // Scroll the highlighted or selected range into view.
  $effect(() => {
    const target = marked ?? chosen;
    if (!target || !scroller) return;
    const top = computeScrollTopForRow(
      Math.floor(target.from / bytesPerRow),
      scroller.scrollTop,
      viewHeight,
      rowHeight,
      0,
    );
    if (top !== null) scroller.scrollTo({ top: Math.max(0, top - rowHeight * 2) });
  });

  function trackPointedByte(event: Event): void {
    const cell = event.target instanceof Element ? event.target.closest('[data-at]') : null;
    onhover?.(cell === null ? null : Number(cell.getAttribute('data-at')));
  }

  function handleKeydown(event: KeyboardEvent): void {
    const step: Record<string, number> = {
      ArrowRight: 1,
      ArrowLeft: -1,
      ArrowDown: bytesPerRow,
      ArrowUp: -bytesPerRow,
    };
    const delta = step[event.key];
    if (delta !== undefined) at = Math.max(0, Math.min(bytes.length - 1, at + delta));
    else if (event.key === 'Enter') onchoose?.(at);
    else return;
    event.preventDefault();
    onhover?.(at);
    const top = computeScrollTopForRow(Math.floor(at / bytesPerRow), scrollTop, viewHeight, rowHeight, 0);
    if (top !== null) scroller?.scrollTo({ top });
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
<div
  class="hex mono"
  role="region"
  aria-label="{label}, {bytes.length} bytes"
  tabindex="0"
  bind:this={scroller}
  {@attach observeSize((view) => (viewHeight = view.height))}
  onscroll={(event) => (scrollTop = event.currentTarget.scrollTop)}
  onpointermove={trackPointedByte}
  onpointerleave={() => onhover?.(null)}
  onclick={(event) => {
    const cell = event.target instanceof Element ? event.target.closest('[data-at]') : null;
    if (cell === null) return;
    at = Number(cell.getAttribute('data-at'));
    onchoose?.(at);
  }}
  onkeydown={handleKeydown}
  onfocus={(event) => (focused = event.currentTarget.matches(':focus-visible'))}
  onblur={() => (focused = false)}
>
  <div class="rows" style:height="{rowCount * rowHeight}px">
    {#each rows as { row, cells } (row)}
      <div class="row" style:transform="translateY({row * rowHeight}px)">
        <span class="address">{(base + row * bytesPerRow).toString(16).padStart(addressDigits, '0')}</span>
        <span class="bytes">
          {#each cells as byte (byte.at)}
            <span
              class={[
                'byte',
                `tint${tintOf?.(byte.at) ?? ''}`,
                {
                  marked: rangeContains(marked, byte.at),
                  chosen: rangeContains(chosen, byte.at),
                  here: focused && byte.at === at,
                },
              ]}
              data-at={byte.at}
            >
              {isMissing?.(byte.at) ? '··' : byte.hex}
            </span>
          {/each}
        </span>
        <span class="text" aria-hidden="true">
          {#each cells as byte (byte.at)}
            <span
              class={{ marked: rangeContains(marked, byte.at), chosen: rangeContains(chosen, byte.at) }}
              data-at={byte.at}
            >
              {byte.text}
            </span>
          {/each}
        </span>
      </div>
    {/each}
  </div>
</div>

<style>
  .hex {
    flex: 1;
    min-height: 0;
    min-width: 0;
    overflow: auto;
    padding: 6px 0;
    background: var(--surface-0);
    font-size: var(--size-table);
    line-height: 20px;
    cursor: default;
  }
  .hex:focus-visible {
    outline-offset: -2px;
  }
  .rows {
    position: relative;
    min-width: 560px;
  }
  .row {
    position: absolute;
    inset: 0 0 auto 0;
    display: flex;
    gap: 16px;
    padding: 0 12px;
    white-space: pre;
    contain: layout style;
  }
  .address {
    color: var(--text-3);
    user-select: none;
  }
  .bytes {
    display: inline-flex;
    width: 392px;
    flex: none;
  }
  .byte {
    width: 24px;
    text-align: center;
    color: var(--text-1);
  }
  .byte:nth-child(8) {
    margin-right: 8px;
  }
  .text {
    display: inline-flex;
    color: var(--text-2);
  }
  .text span {
    width: 8px;
    text-align: center;
  }
  .tint0 {
    color: var(--field-0);
  }
  .tint1 {
    color: var(--field-1);
  }
  .tint2 {
    color: var(--field-2);
  }
  .tint3 {
    color: var(--field-3);
  }
  .tint4 {
    color: var(--field-4);
  }
  .tint5 {
    color: var(--field-5);
  }
  .chosen {
    background: var(--accent-soft);
    color: var(--text-1);
  }
  .marked {
    background: var(--accent);
    color: var(--on-accent);
  }
  .here {
    outline: 1px solid var(--accent);
  }
</style>

<!--
  The Consumers view of the stage: a row for each partition, beside the member that owns it. All rows share one scale and
  are aligned at the committed offset, so that lag is a length. It uses no page context, so that reports and lessons can
  include it.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { formatCount, formatDuration, plural } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import { observeSize } from '../../../ui/observe-size.ts';
  import CellStrip from './CellStrip.svelte';
  import { drawCloseUp } from './close-up.ts';
  import { type ConsumerPicture, findLargest, listRows } from './consumer-picture.ts';
  import { cardGap, layOutMembers } from './member-layout.ts';
  import MemberRows from './MemberRows.svelte';
  import {
    cellLabels,
    cellPitch,
    chooseCellSize,
    extentOf,
    historyCells,
    listPauseCells,
    listRowCells,
  } from './offset-cells.ts';
  import OffsetCloseUp, { closeUpMargin, closeUpPitch } from './OffsetCloseUp.svelte';

  type Props = {
    pictures: readonly ConsumerPicture[];
    /** Fills the flex container and scrolls, instead of taking the height of its rows. */
    fills?: boolean;
    /** The partition to show close up, if several have skipped or repeated records. */
    partition?: number | null;
    /** Puts the groups side by side, and draws each partition's time without an owner instead of its offsets. */
    showsPauses?: boolean;
    /** Makes each partition's name a link. */
    hrefOf?: ((topic: string, partition: number) => string) | undefined;
    /** Replaces the line above each group. */
    heading?: Snippet<[ConsumerPicture]>;
    /** The lag curve, unless a scrubber shows it. */
    children?: Snippet;
  };
  const { pictures, fills = false, partition = null, showsPauses = false, hrefOf, heading, children }: Props = $props();

  const columnWidth = 48;
  const countsUnprocessed = $derived(pictures.some((each) => each.countsUnprocessed));
  const lagLabel = $derived(countsUnprocessed ? 'Unprocessed' : 'Lag');
  const figureWidth = $derived(countsUnprocessed && !showsPauses ? 78 : 58);
  const groupGap = 24;
  const pauseColumnMin = 280;
  const letterWidth = 7;
  const headingHeight = 48;
  const closeUpHeight = 72;
  let fullWidth = $state(800);
  let fullHeight = $state(0);
  let isExpanded = $state(false);

  const columns = $derived(
    showsPauses && fullWidth >= pictures.length * pauseColumnMin ? Math.max(1, pictures.length) : 1,
  );
  const width = $derived((fullWidth - (columns - 1) * groupGap) / columns);
  const groups = $derived(pictures.filter(({ mode }) => mode === undefined));
  const members = $derived(groups.flatMap((group) => group.members));
  const rows = $derived(groups.flatMap(listRows));
  const memberPadding = 26;
  const memberWidth = $derived.by(() => {
    const needed = findLargest(members.map(({ name }) => name.length)) * letterWidth + memberPadding;
    return Math.round(showsPauses ? needed : Math.max(160, Math.min(needed, width / 4)));
  });
  const cellCount = $derived(
    Math.max(1, Math.floor((width - memberWidth - columnWidth - (showsPauses ? 1 : 2) * figureWidth) / cellPitch)),
  );
  const cellSize = $derived.by(() => {
    if (showsPauses) return chooseCellSize(findLargest(rows.map(({ unownedMs }) => unownedMs)), cellCount);
    // The end of the longest row stays free for its notes.
    const room = Math.max((cellCount - historyCells) / 2, cellCount - historyCells - 11);
    return chooseCellSize(findLargest([...groups.map(({ extent }) => extent), ...rows.map(extentOf)]), room);
  });
  const closeUps = $derived.by(() => {
    const count = Math.max(3, Math.floor((width - closeUpMargin) / closeUpPitch));
    return pictures.map((picture) => (showsPauses ? null : drawCloseUp(picture, count, partition)));
  });
  const rowHeight = $derived.by(() => {
    if (!fills || rows.length > 24) return 24;
    const fixed =
      groups.length * headingHeight + members.length * cardGap + closeUps.filter(Boolean).length * closeUpHeight;
    // Links need more room than labels, to be easy to hit.
    return Math.max(
      hrefOf ? 24 : 18,
      Math.min(rows.length > 4 ? 36 : 48, Math.floor((fullHeight - fixed) / Math.max(1, rows.length))),
    );
  });
  const sections = $derived(
    pictures.map((picture, index) => {
      const layout = picture.mode === undefined ? layOutMembers(picture, rowHeight, isExpanded) : null;
      const listCells = showsPauses ? listPauseCells : listRowCells;
      const cells = new Map(layout?.rows.map(({ row }) => [row.partition, listCells(row, cellCount, cellSize)]));
      return { picture, layout, cells, closeUp: closeUps[index] };
    }),
  );
  /** A kind stays in the legend once it has been drawn, so that the legend does not flicker. */
  const drawnKinds = new Set<string>();
  const legend = $derived.by(() => {
    for (const { cells, closeUp } of sections)
      for (const strip of [...cells.values(), closeUp?.input, closeUp?.output?.cells])
        for (const kind of strip ?? []) drawnKinds.add(kind);
    return (Object.keys(cellLabels) as (keyof typeof cellLabels)[]).filter((kind) => drawnKinds.has(kind));
  });
</script>

<div
  class={['consumers', { fills }]}
  style:--member-width="{memberWidth}px"
  style:--column-width="{columnWidth}px"
  style:--figure-width="{figureWidth}px"
>
  <!-- A scrollable region must be focusable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    class="scroll"
    role="group"
    aria-label="Consumers"
    tabindex={fills ? 0 : undefined}
    {@attach observeSize((box) => (fullHeight = box.height))}
  >
    <div
      class={['groups', { compared: groups.length === 0 }]}
      style:--columns={columns}
      style:column-gap="{groupGap}px"
      {@attach observeSize((box) => (fullWidth = box.width))}
    >
      {#each sections as { picture, layout, cells, closeUp } (`${picture.name} ${picture.topic}`)}
        <div class="group" role="group" aria-label="{picture.name} reads {picture.topic}">
          {#if heading}
            {@render heading(picture)}
          {:else if layout}
            <div class="title">
              <span class="truncate"><b>{picture.name}</b> reads {picture.topic}</span>
              {#if layout.isFoldable}
                <Button look="link" size="small" onclick={() => (isExpanded = !isExpanded)}>
                  {isExpanded
                    ? 'Show fewer partitions'
                    : `Show all ${formatCount(listRows(picture).length)} partitions`}
                </Button>
              {/if}
            </div>
          {/if}
          {#if closeUp}<OffsetCloseUp {picture} {closeUp} />{/if}
          {#if layout}
            <MemberRows
              topic={picture.topic}
              {layout}
              {cells}
              {rowHeight}
              nameLengthMax={Math.round((memberWidth - memberPadding) / letterWidth)}
              {lagLabel}
              {showsPauses}
              {hrefOf}
            />
          {/if}
        </div>
      {:else}
        <p class="none">No consumer has a partition or a committed offset here.</p>
      {/each}
    </div>
  </div>
  <p class="key">
    {#each legend as kind (kind)}
      <span><CellStrip cells={[kind]} height={10} pitch={12} />{cellLabels[kind]}</span>
    {/each}
    {#if rows.length > 0}
      <span class="scale">1 cell ≈ {showsPauses ? formatDuration(cellSize) : plural(cellSize, 'record')}</span>
    {/if}
  </p>
  {#if children}<div class="curve">{@render children()}</div>{/if}
</div>

<style>
  .consumers {
    display: flex;
    flex-direction: column;
    min-width: 0;
    background: var(--surface-1);
    font-size: var(--size-table);
  }
  .fills {
    flex: 1;
    min-height: var(--consumers-height-min, 0);
  }
  .scroll {
    position: relative;
    flex: 1;
  }
  .fills .scroll {
    min-height: 80px;
    overflow: auto;
    contain: strict;
    scrollbar-gutter: stable;
    outline-offset: -2px;
  }
  .groups {
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    row-gap: 6px;
    margin: 0 16px;
  }
  .fills .compared {
    grid-auto-rows: minmax(min-content, 140px);
    height: 100%;
  }
  .group {
    display: flex;
    flex-direction: column;
  }
  .title {
    display: flex;
    align-items: center;
    justify-content: space-between;
    height: 24px;
    font-size: var(--size-body);
    color: var(--text-2);
  }
  b {
    font-weight: 600;
    color: var(--text-1);
  }
  .none {
    padding: 48px 0;
    text-align: center;
    color: var(--text-3);
  }
  .key,
  .key span {
    display: flex;
    align-items: center;
    gap: 4px;
  }
  .key {
    flex-wrap: wrap;
    gap: 0 12px;
    padding: 4px 16px;
    font-size: var(--size-caption);
    color: var(--text-3);
  }
  .scale {
    margin-left: auto;
  }
  .curve {
    padding: 4px 16px 10px;
  }
  .consumers :global([data-tone='plain']) {
    --tone: var(--line-strong);
    --soft: var(--surface-2);
    --ink: var(--text-2);
  }
  .consumers :global([data-tone='ok']) {
    --tone: var(--ok);
    --soft: var(--ok-soft);
    --ink: var(--ok-text);
  }
  .consumers :global([data-tone='accent']) {
    --tone: var(--accent);
    --soft: var(--accent-soft);
    --ink: var(--accent-text);
  }
  .consumers :global([data-tone='degraded']) {
    --tone: var(--degraded);
    --soft: var(--degraded-soft);
    --ink: var(--degraded-text);
  }
  .consumers :global([data-tone='lost']) {
    --tone: var(--lost);
    --soft: var(--lost-soft);
    --ink: var(--lost-text);
  }
  .consumers :global([data-tone='frozen']) {
    --tone: var(--frozen);
    --soft: var(--frozen-soft);
    --ink: var(--frozen-text);
  }
</style>

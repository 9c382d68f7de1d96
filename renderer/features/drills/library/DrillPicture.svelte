<!-- A drill's diagram: producers on the left, replicas or partitions in the middle, and consumers on the right. -->
<script lang="ts">
  import Crown from '@lucide/svelte/icons/crown';
  import Send from '@lucide/svelte/icons/send';
  import Server from '@lucide/svelte/icons/server';
  import User from '@lucide/svelte/icons/user';
  import type { Component } from 'svelte';
  import {
    diagramCellsMax,
    type DiagramClient,
    type DiagramRow,
    type DrillDiagram,
  } from '../../../../main/contract/drill-diagram.ts';
  import { curve, diagramBox, elbow, placeRows, shorten, spread } from './diagram-layout.ts';
  import { markStyles } from './mark-styles.ts';

  const { diagram }: { diagram: DrillDiagram } = $props();
  const { rowLeft, rowWidth, producerX, consumerX } = diagramBox;
  const cell = { left: 23, pitch: 9 };
  const tailCells = 3;
  const placed = $derived(placeRows(diagram.rows));
  /** Thin rows are plain bars, because they have no room for a frame or a label. */
  const isThin = $derived(diagram.rows.length > 7 && diagram.rows[0]?.kind === 'partition');
  /** The picture stays centered if one side has no clients. */
  const shift = $derived(28 * (Math.sign(diagram.consumers.length) - Math.sign(diagram.producers.length)));
</script>

{#snippet icon(Icon: Component<{ size?: number }>, x: number, size: number)}
  <g transform="translate({x - size / 2} {-size / 2})"><Icon {size} /></g>
{/snippet}

<!-- A run of cells is one dashed line, which keeps a page with many pictures light. -->
{#snippet cells(from: number, to: number, look: string)}
  {#if to > from}
    <path
      class="cells {look}"
      d="M{cell.left + from * cell.pitch} 0h{(to - from) * cell.pitch - 1}"
      stroke-width={placed.height / 2}
    />
  {/if}
{/snippet}

{#snippet log(row: DiagramRow, index: number)}
  {const style = $derived(row.mark && markStyles[row.mark])}
  {const iconSize = $derived(Math.min(14, Math.max(10, placed.height - 4)))}
  {const tailStart = $derived(Math.max(0, row.cells - (row.tail ? tailCells : 0)))}
  <g
    class={[row.kind, style?.tone ?? '', row.mark ?? '', { gone: style?.isGone }]}
    transform="translate({rowLeft} {placed.ys[index]})"
  >
    <rect class="body" y={-placed.height / 2} width={rowWidth} height={placed.height} rx={placed.height / 4} />
    {#if row.isController}
      {@render icon(Crown, 12, 12)}
    {:else if row.kind === 'broker'}
      {@render icon(Server, 12, 11)}
    {:else if row.label}
      <text x="12" y="3.3">{row.label}</text>
    {:else if row.kind === 'leader'}
      <path class="role" d="M12 -4.500l4.500 4.500l-4.500 4.500l-4.500 -4.500z" />
    {:else if row.kind === 'follower'}
      <circle class="role" cx="12" r="2.5" />
    {/if}
    {#if row.kind === 'broker'}
      <text class="name" x={cell.left} y="3.5">{shorten(row.label ?? '', 16)}</text>
    {:else}
      {@render cells(0, tailStart, '')}
      {@render cells(tailStart, row.cells, row.tail ?? '')}
      {@render cells(row.cells, diagramCellsMax, 'empty')}
    {/if}
    {#if style}{@render icon(style.icon, rowWidth - 13, iconSize)}{/if}
    {#if row.mark === 'cut' && row.kind !== 'broker'}
      <path class="divide" d="M-8 {(index === 0 ? placed.pitch : -placed.pitch) / 2}h{rowWidth + 16}" />
    {/if}
    {#if row.linkMark}
      <g class={markStyles[row.linkMark].tone}>
        <circle class="body" cx="-12" r="10" />{@render icon(markStyles[row.linkMark].icon, -12, 12)}
      </g>
    {/if}
  </g>
{/snippet}

{#snippet bar(row: DiagramRow, index: number)}
  {const unit = $derived(rowWidth / diagramCellsMax)}
  <g class="bar {row.mark ?? ''}" transform="translate({rowLeft} {placed.ys[index]})">
    <rect class="empty" width={rowWidth} />
    {#if row.tail}<rect class={row.tail} width={row.cells * unit} />{/if}
    <rect width={Math.max(0, row.cells - (row.tail ? tailCells : 0)) * unit} />
  </g>
{/snippet}

{#snippet clients(list: readonly DiagramClient[], side: 'producer' | 'consumer')}
  {const { pitch, yOf } = $derived(spread(list.length, list.length === 2 ? 50 : 38))}
  {const isLabeled = $derived(list.some(({ label }) => label !== ''))}
  {const radius = $derived(Math.min(12, (pitch - (isLabeled ? 14 : 3)) / 2))}
  {const [x, edge, rowEdge] = $derived(
    side === 'producer'
      ? [producerX, producerX + radius, rowLeft]
      : [consumerX, consumerX - radius, rowLeft + rowWidth],
  )}
  {#each list as { label, rows, mark }, index (index)}
    {const style = $derived(mark && markStyles[mark])}
    {const isBus = $derived(list.length > 1 && rows.length > 2 && rows.length === diagram.rows.length)}
    {const y = $derived(yOf(index) - (isLabeled && list.length > 2 ? 4 : 0))}
    <g class={[side, style?.tone ?? '', { gone: style?.isGone }]}>
      <path
        class={['link', { many: rows.length > 3 && !isBus }]}
        d={rows.map((row) => (isBus ? elbow : curve)(edge, y, rowEdge, placed.ys[row] ?? y)).join('')}
      />
      <g transform="translate({x} {y})">
        <rect
          class="body"
          x={-radius}
          y={-radius}
          width={2 * radius}
          height={2 * radius}
          rx={side === 'producer' ? radius / 2 : radius}
        />
        {@render icon(style?.icon ?? (side === 'producer' ? Send : User), 0, radius + 1)}
        {#if label}<text y={radius + 11}>{shorten(label, 10)}</text>{/if}
      </g>
    </g>
  {/each}
{/snippet}

<div class="picture">
  <svg viewBox="{shift} 0 {diagramBox.width} {diagramBox.height}" aria-hidden="true">
    {@render clients(diagram.producers, 'producer')}
    {@render clients(diagram.consumers, 'consumer')}
    {#each diagram.rows as row, index (index)}{@render (isThin ? bar : log)(row, index)}{/each}
  </svg>
  <p class="caption">{diagram.caption}</p>
</div>

<style>
  .picture {
    --edge: var(--line-strong);
    --inside: var(--surface-1);
    --log: var(--accent);
    padding: 8px 4px 10px;
    background: var(--surface-2);
    color: var(--text-3);
  }
  svg {
    display: block;
    width: 100%;
    aspect-ratio: 290 / 124;
  }
  p {
    padding: 0 6px;
    text-align: center;
  }
  text {
    fill: var(--text-2);
    font-size: 9.5px;
    text-anchor: middle;
  }
  .name {
    font-size: 10.5px;
    text-anchor: start;
  }
  .caption {
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .body {
    fill: var(--inside);
    stroke: var(--edge);
  }
  .bar rect {
    y: -3px;
    height: 6px;
    rx: 3px;
    fill: var(--log);
  }
  .link {
    fill: none;
    stroke: currentColor;
    stroke-width: 1.4;
    opacity: 0.8;
  }
  .many {
    stroke-width: 0.9;
  }
  .cells {
    stroke: var(--log);
    stroke-dasharray: 7 2;
  }
  .role {
    fill: var(--log);
  }
  .producer {
    color: var(--accent);
  }
  .follower {
    --log: var(--ok);
  }
  .accent {
    --edge: var(--accent);
    --inside: var(--accent-soft);
    color: var(--accent-text);
  }
  .degraded {
    --edge: var(--degraded);
    --inside: var(--degraded-soft);
    color: var(--degraded-text);
  }
  .lost {
    --edge: var(--lost);
    --inside: var(--lost-soft);
    color: var(--lost-text);
  }

  .frozen {
    --edge: var(--frozen);
    --inside: var(--frozen-soft);
    --log: var(--frozen);
    color: var(--frozen-text);
  }
  .muted {
    --edge: var(--text-3);
    color: var(--text-2);
  }
  .cut {
    --edge: var(--line-strong);
    --inside: var(--surface-1);
  }
  .power-loss {
    --inside: var(--surface-0);
  }
  .hot,
  .unread,
  .follower.cut {
    --log: var(--degraded);
  }
  .gone {
    --log: color-mix(in srgb, var(--text-3) 60%, transparent);
  }
  .gone :is(.body, .link) {
    stroke-dasharray: 3 2.5;
  }
  .unflushed {
    --log: var(--lost);
  }
  .empty {
    --log: color-mix(in srgb, var(--text-3) 16%, transparent);
  }
  .divide {
    stroke: var(--lost);
    stroke-width: 1.8;
    stroke-dasharray: 5 3;
  }
</style>

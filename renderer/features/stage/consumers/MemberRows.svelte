<!-- The members of one group, each beside the rows of its partitions. A row slides to its new owner in a rebalance. -->
<script lang="ts">
  import { formatCount, formatDuration, formatRate, plural, unknownValueText } from '../../../text/format.ts';
  import { distinguishName } from '../../../text/long-names.ts';
  import CellStrip from './CellStrip.svelte';
  import { type ConsumerRow, describeRow, sumKnown } from './consumer-picture.ts';
  import type { MemberLayout } from './member-layout.ts';
  import { type CellKind, cellPitch, historyCells } from './offset-cells.ts';

  type Props = {
    topic: string;
    layout: MemberLayout;
    cells: ReadonlyMap<number, readonly CellKind[]>;
    rowHeight: number;
    /** The number of characters that fit on a member's card. */
    nameLengthMax: number;
    lagLabel: string;
    showsPauses: boolean;
    hrefOf: ((topic: string, partition: number) => string) | undefined;
  };
  const { topic, layout, cells, rowHeight, nameLengthMax, lagLabel, showsPauses, hrefOf }: Props = $props();
  const names = $derived(layout.cards.map(({ member }) => member.shortName ?? member.name));
</script>

{#snippet figures(rows: readonly ConsumerRow[])}
  {#if showsPauses}
    {const pausedMs = $derived(sumKnown(rows.map(({ unownedMs = 0 }) => unownedMs)))}
    <span class={['figure', { paused: pausedMs }]}>{pausedMs ? formatDuration(pausedMs) : 'no'}</span>
  {:else}
    {const lag = $derived(sumKnown(rows.map((row) => row.lag)))}
    {const rate = $derived(sumKnown(rows.map((row) => row.arrivingPerSecond)))}
    <span class="figure">{rate === null ? unknownValueText : `${formatRate(rate)}/s`}</span>
    <span class={['figure', { lag }]}>{formatCount(lag)}</span>
  {/if}
{/snippet}

<div class="head" aria-hidden="true">
  <span class="first">Member</span>
  <span class="track">
    {#if !showsPauses}<span class="axis" style:left="{historyCells * cellPitch}px">committed offset</span>{/if}
  </span>
  {#if showsPauses}
    <span class="figure">Paused</span>
  {:else}
    <span class="figure">Arriving</span><span class="figure">
      {lagLabel}
    </span>
  {/if}
</div>
<div class="body" style:height="{layout.height}px" style:--height="{rowHeight}px">
  <ul aria-label="Members">
    {#each layout.cards as { member, top, height } (member.id)}
      {const shortName = $derived(member.shortName ?? member.name)}
      {const suffix = $derived(member.name.slice(shortName.length).trim())}
      <li
        class={['member', { absent: member.isAbsent }]}
        data-tone={member.status.tone}
        style:translate="0 {top}px"
        style:height="{height}px"
      >
        <div class="name" data-tip={member.name}>
          <b class="truncate keep-end"><bdi dir="ltr">{distinguishName(shortName, names, nameLengthMax)}</bdi></b>
          {#if suffix !== ''}
            <span class="truncate keep-end"><bdi dir="ltr">{suffix}</bdi></span>
          {/if}
        </div>
        <span class="truncate">{member.status.text}</span>
      </li>
    {/each}
  </ul>
  <ul aria-label="Partitions">
    {#each layout.rows as { row, member, top } (row.partition)}
      {const kinds = $derived(cells.get(row.partition) ?? [])}
      {const used = $derived(Math.max(historyCells, kinds.findLastIndex((kind) => kind !== 'empty') + 1))}
      {const hasNotes = $derived(row.notes.length > 0 && !showsPauses)}
      {const description = $derived(describeRow(row, topic, member.name, lagLabel))}
      <li
        class="row"
        data-tone={row.isUnaffected && !member.isAbsent ? 'plain' : member.status.tone}
        style:translate="0 {top}px"
      >
        <span class="partition">
          {#if hrefOf}<a href={hrefOf(topic, row.partition)}>P{row.partition}</a>{:else}P{row.partition}{/if}
        </span>
        <span class="track" role="img" aria-label={description} data-tip={description}>
          <CellStrip
            cells={hasNotes ? kinds.slice(0, Math.max(used, historyCells + 3)) : kinds}
            height={Math.min(18, rowHeight - 6)}
          />
          {#if row.committed !== null && !showsPauses}<i style:left="{historyCells * cellPitch - 1}px"></i>{/if}
          {#if hasNotes}
            <span class="notes truncate">
              {#each row.notes as { text, tone }, index (index)}<span data-tone={tone}>{text}</span>{/each}
            </span>
          {/if}
        </span>
        {@render figures([row])}
      </li>
    {/each}
    {#each layout.folds as { rows, member, top } (member.id)}
      <li class="row" data-tone="plain" style:translate="0 {top}px">
        <span class="partition track">
          {plural(rows.length, rows.length < member.rows.length ? 'more partition' : 'partition')}
        </span>
        {@render figures(rows)}
      </li>
    {/each}
  </ul>
</div>

<style>
  .head,
  .row,
  .track,
  .partition {
    display: flex;
    align-items: center;
    white-space: nowrap;
  }
  .head {
    height: 20px;
    font-size: var(--size-caption);
    color: var(--text-3);
  }
  .first {
    width: calc(var(--member-width) + var(--column-width));
  }
  .axis {
    position: absolute;
    translate: -50%;
  }
  .body {
    position: relative;
  }
  .member,
  .row {
    position: absolute;
    top: 0;
    contain: layout;
    transition:
      translate 350ms var(--ease),
      height 350ms var(--ease);
  }
  .member {
    display: flex;
    flex-direction: column;
    justify-content: center;
    width: var(--member-width);
    padding: 0 10px;
    border: 1px solid var(--tone);
    border-radius: 8px;
    background: var(--soft);
    color: var(--ink);
    line-height: 16px;
  }
  .member[data-tone='plain']:not(.absent) {
    border-color: var(--line);
  }
  .absent {
    border-style: dashed;
  }
  .name {
    display: flex;
    flex: none;
    gap: 4px;
  }
  /* The suffix gets only the room that the service's name leaves. */
  .name span {
    flex: 1 1 0;
    color: var(--text-2);
  }
  b {
    font-size: var(--size-body);
    font-weight: 600;
    color: var(--text-1);
    white-space: nowrap;
  }
  .row {
    inset-inline: var(--member-width) 0;
    height: var(--height);
    color: var(--text-2);
  }
  .partition,
  .figure {
    flex: none;
    width: var(--column-width);
  }
  .partition::before {
    content: '';
    flex: none;
    width: 10px;
    margin-right: 5px;
    border-top: 1px solid var(--tone);
  }
  .track {
    position: relative;
    flex: 1;
    min-width: 0;
    height: 100%;
  }
  i {
    position: absolute;
    inset-block: 1px;
    border-left: 2px solid var(--text-1);
  }
  .notes span {
    margin-left: 8px;
    color: var(--ink);
  }
  .figure {
    display: flex;
    justify-content: flex-end;
    width: var(--figure-width);
  }
  .row:not([data-tone='plain']) .lag {
    font-weight: 600;
    color: var(--ink);
  }
  .paused {
    color: var(--degraded-text);
  }
</style>

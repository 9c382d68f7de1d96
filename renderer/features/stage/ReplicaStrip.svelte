<!-- Draws one replica's log as a strip of cells, with the replica's role, epoch and offsets as text. -->
<script lang="ts">
  import { formatCount } from '../../text/format.ts';
  import { cellPitch as pitch } from './stage-layout.ts';
  import type { StagePartition, StageReplica } from './stage-state.ts';
  import { replicaLogStatusLabel, roleLabels } from './stage-text.ts';
  import { type ReplicaLogCellRange, mapOffsetsToStripCells, type StripScale } from './strip-cells.ts';

  type Props = {
    topic: string;
    isExternal: boolean;
    isLossCounted: boolean;
    partition: StagePartition;
    replica: StageReplica;
    scale: StripScale;
    /** The card's additional height, which the log and the space around it share. */
    growth: number;
    /** Shares the line of the broker's name, which leaves more height for the log. */
    hasOneHeader: boolean;
  };
  const { topic, isExternal, isLossCounted, partition, replica, scale, growth, hasOneHeader }: Props = $props();

  const height = $derived((growth < 0 ? 11 : 16 + Math.round(growth / 2)) + (hasOneHeader ? 10 : 0));
  const count = $derived(scale.cellCount);
  const cells = $derived(mapOffsetsToStripCells(partition, replica, scale));
  const note = $derived(replicaLogStatusLabel(partition, replica, isLossCounted));
  const explainsDivergence = $derived(
    hasOneHeader &&
      replica.divergesAt !== null &&
      replica.logEndOffset !== null &&
      partition.leader >= 0 &&
      replica.role !== 'leader',
  );
  const showsTruncatedCells = $derived(cells.truncated.to > cells.truncated.from && replica.divergesAt === null);

  /** Returns one SVG path for all cells of a range, which keeps the number of elements small. */
  function draw({ from, to }: ReplicaLogCellRange, shape: (x: number) => string): string {
    return Array.from({ length: Math.max(0, to - from) }, (_, index) => shape((from + index) * pitch)).join('');
  }
  const cellWidth = pitch - 2;
  const solid = (x: number): string => `M${x} 0h${cellWidth}v${height}h${-cellWidth}z`;
  const hollow = (x: number): string => `M${x + 0.5} .5h${cellWidth - 1}v${height - 1}h${1 - cellWidth}z`;
  const cross = (y: number, tall: number) => (x: number) =>
    `M${x + 1} ${y}l${cellWidth - 2} ${tall}m0 ${-tall}l${2 - cellWidth} ${tall}`;
  /**
   * The x position of the note below the strip, such as "3 uncommitted". It places the note next to the records that it
   * describes.
   */
  const noteX = $derived(
    (showsTruncatedCells
      ? cells.truncated.to
      : cells.diverged.to > cells.diverged.from
        ? cells.diverged.from
        : cells.committed.to) *
      pitch +
      4,
  );
  const showsWatermark = $derived(replica.role === 'leader' && cells.watermark !== null && !showsTruncatedCells);
</script>

<div class={['strip', replica.role, { compact: growth < 0, 'one-header': hasOneHeader }]}>
  <div class="line">
    <span class="role">{replica.role === 'leader' ? '' : roleLabels[replica.role]}</span>
    {#if !hasOneHeader}<span class="name truncate keep-end">
        <bdi><span class="topic">{topic}-</span><span class="short">P</span>{partition.partition}</bdi>
      </span>
    {/if}
    {#if !isExternal || replica.role === 'leader'}
      {#key replica.leaderEpoch}
        <span class={['epoch', { raised: replica.role === 'leader' && replica.leaderEpoch > 0 }]}>
          epoch {replica.leaderEpoch}
        </span>
      {/key}
    {/if}
    <span class="end"><span class="topic">log&nbsp;</span>end <b>{formatCount(replica.logEndOffset)}</b></span>
  </div>
  <svg width={count * pitch} {height} style:margin-top="{Math.max(0, Math.round(growth / 4))}px">
    {#if replica.logEndOffset === null}
      <path class="unknown" d="M.5 .5h{count * pitch - 2}v{height - 1}H.5z" />
    {:else}
      <path class="empty" d={draw({ from: cells.diverged.to, to: count }, solid)} />
      <path class={['committed', { clipped: scale.isClipped }]} d={draw(cells.committed, solid)} />
      <path class="uncommitted" d={draw(cells.uncommitted, hollow)} />
      <path class="diverged" d={draw(cells.diverged, solid)} />
      <path class="struck" d={draw(cells.diverged, cross(height * 0.25, height * 0.5))} />
      {#if cells.watermark !== null}
        <path class="watermark" d="M{cells.watermark * pitch - (pitch - cellWidth) / 2} -3v{height + 6}" />
      {/if}
    {/if}
    {#if showsTruncatedCells}
      <path class="ghost" d={draw(cells.truncated, cross(height + 5, 8))} />
    {/if}
  </svg>
  <div class="notes">
    <span
      class={['space', { labeled: showsWatermark }]}
      style:flex-basis="{Math.max(0, showsWatermark ? (cells.watermark ?? 0) * pitch - 4 : noteX - 8)}px"
    >
      {#if showsWatermark}high watermark <b>{formatCount(partition.highWatermark)}</b>{/if}
    </span>
    {#if note}<span class="note {note.tone}">
        {note.text}{explainsDivergence ? ' from the new leader’s log' : ''}
      </span>{/if}
  </div>
</div>

<style>
  .strip {
    --log: var(--ok);
    /* The strip can overlap the broker's labels, whose tooltips must stay reachable. */
    pointer-events: none;
    position: absolute;
    inset: 29px 5px 4px;
    padding: 3px 6px 0;
    font-size: var(--size-caption);
    line-height: 16px;
    color: var(--text-2);
    white-space: nowrap;
  }
  .compact {
    inset: 23px 5px 3px;
    padding-top: 1px;
  }
  .leader {
    --log: var(--accent);
  }
  .out-of-sync,
  .stale-leader {
    --log: var(--text-3);
  }
  .line {
    display: flex;
    align-items: center;
    gap: 10px;
    margin-bottom: 4px;
    font-size: var(--size-table);
  }
  .role {
    flex: none;
    width: 64px;
    font-weight: 500;
  }
  .one-header {
    top: 0;
    padding-top: 0;
  }
  .one-header .line {
    height: var(--heading);
    margin: 0 var(--menu-width, 0) 2px 89px;
  }
  .one-header .role {
    margin-right: auto;
  }
  .one-header .end {
    margin-left: 0;
  }
  .one-header .degraded {
    color: var(--text-2);
  }
  .one-header .notes {
    margin-top: 4px;
  }
  .short {
    display: none;
  }
  @container (width < 360px) {
    .topic {
      display: none;
    }
    .short {
      display: inline;
    }
  }
  .out-of-sync .role,
  .stale-leader .role {
    color: var(--degraded-text);
  }
  .name {
    min-width: 0;
    font-variant-numeric: normal;
  }
  .epoch {
    border-radius: 3px;
  }
  .raised {
    font-weight: 650;
    color: var(--accent-text);
    animation: raise var(--flash-ms) var(--ease);
  }
  @keyframes raise {
    from {
      background: var(--accent);
    }
  }
  .end {
    margin-left: auto;
  }
  b {
    font-weight: 550;
    color: var(--text-1);
  }
  svg {
    display: block;
    overflow: visible;
  }
  .empty {
    fill: var(--line-strong);
    opacity: 0.25;
  }
  .unknown {
    fill: none;
    stroke: var(--line-strong);
    stroke-dasharray: 3 3;
  }
  .committed {
    fill: var(--silent-log, var(--log));
    opacity: 0.85;
  }
  .clipped {
    mask-image: linear-gradient(to right, transparent, black 56px);
  }
  .uncommitted {
    fill: var(--degraded-soft);
    stroke: var(--degraded);
  }
  .diverged {
    fill: var(--lost);
  }
  .struck {
    stroke: var(--surface-0);
    stroke-width: 1.2;
  }
  .watermark {
    stroke: var(--text-1);
    stroke-width: 2;
  }
  .ghost {
    stroke: var(--lost);
    stroke-width: 1.8;
    animation: fall 500ms var(--ease);
  }
  @keyframes fall {
    from {
      transform: translateY(-18px);
    }
  }
  .notes {
    display: flex;
    gap: 8px;
    margin-top: 2px;
  }
  .space {
    min-width: 0;
    overflow: hidden;
    text-align: right;
  }
  .labeled {
    min-width: max-content;
  }
  .note {
    position: relative;
    flex: none;
  }
  .note.lost {
    padding-left: 2px;
    background: var(--card);
  }
  .degraded {
    color: var(--degraded-text);
  }
  .lost {
    font-weight: 650;
    color: var(--lost-text);
  }
</style>

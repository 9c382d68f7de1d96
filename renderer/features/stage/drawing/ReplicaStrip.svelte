<!-- Draws one replica's log as a strip of cells, above a line with the replica's role, epoch and offset. -->
<script lang="ts">
  import { formatCount } from '../../../text/format.ts';
  import type { StagePartition, StageReplica } from '../model/stage-state.ts';
  import { replicaLogStatusLabel, roleLabels } from './stage-text.ts';
  import { type ReplicaLogCellRange, mapOffsetsToStripCells, type StripScale } from './strip-cells.ts';

  type Props = {
    isExternal: boolean;
    isLossCounted: boolean;
    /** Whether the replica's broker is down, or its log directory has failed. */
    isOffline: boolean;
    partition: StagePartition;
    replica: StageReplica;
    scale: StripScale;
    pitch: number;
    height: number;
  };
  const { isExternal, isLossCounted, isOffline, partition, replica, scale, pitch, height }: Props = $props();

  const count = $derived(scale.cellCount);
  const cells = $derived(mapOffsetsToStripCells(partition, replica, scale));
  const note = $derived(replicaLogStatusLabel(partition, replica, isLossCounted));
  /** A follower of a connected cluster does not report its epoch, and that of an in-sync follower is the leader's. */
  const showsEpoch = $derived(replica.role === 'leader' || (replica.role !== 'in-sync' && !isExternal));
  const isNarrow = $derived(count * pitch < 200);
  const isWide = $derived(count * pitch >= 330);
  /** The cells whose records were removed, and which no new record has filled. */
  const removed = $derived({ from: Math.max(cells.truncated.from, cells.diverged.to), to: cells.truncated.to });

  /** Returns one SVG path for all cells of a range, which keeps the number of elements small. */
  function draw({ from, to }: ReplicaLogCellRange, shape: (x: number) => string): string {
    return Array.from({ length: Math.max(0, to - from) }, (_, index) => shape((from + index) * pitch)).join('');
  }
  const cellWidth = $derived(pitch - 2);
  const solid = (x: number): string => `M${x} 0h${cellWidth}v${height}h${-cellWidth}z`;
  const hollow = (x: number): string => `M${x + 0.5} .5h${cellWidth - 1}v${height - 1}h${1 - cellWidth}z`;
  const cross = (x: number): string =>
    `M${x + 1} ${height / 4}l${cellWidth - 2} ${height / 2}m0 ${-height / 2}l${2 - cellWidth} ${height / 2}`;
</script>

<div class={['strip', replica.role, { offline: isOffline }]} style:width="{count * pitch - 2}px">
  <svg width={count * pitch} {height}>
    {#if replica.logEndOffset === null}
      <path class="unknown" d="M.5 .5h{count * pitch - 2}v{height - 1}H.5z" />
    {:else}
      <path class="empty" d={draw({ from: cells.diverged.to, to: count }, solid)} />
      <path class={['committed', { clipped: scale.isClipped }]} d={draw(cells.committed, solid)} />
      <path class="uncommitted" d={draw(cells.uncommitted, hollow)} />
      <path class="diverged" d={draw(cells.diverged, solid)} />
      <path class="struck" d={draw(cells.diverged, cross)} />
      {#if cells.watermark !== null}<path class="watermark" d="M{cells.watermark * pitch - 1} -3v{height + 6}" />{/if}
    {/if}
    {#if cells.truncated.to > cells.truncated.from && replica.divergesAt === null}
      <g class="removed">
        <path d={draw(removed, (x) => hollow(x) + cross(x))} />
        <path stroke-width="2" d="M{cells.truncated.from * pitch} {height + 2}H{cells.truncated.to * pitch - 2}" />
      </g>
    {/if}
  </svg>
  <div class="line">
    <span class="role">
      {isOffline ? 'Offline' : roleLabels[replica.role]}{#if
        showsEpoch && (isWide || !note || (replica.role === 'leader' && !isNarrow))
      }
        {#key replica.leaderEpoch}
          <span class={{ raised: replica.role === 'leader' && replica.leaderEpoch > 0 }}>
            &nbsp;· epoch {replica.leaderEpoch}
          </span>
        {/key}
      {/if}
    </span>
    <span class="offsets">
      {#if note}<span class={note.tone}>{note.text}</span>{/if}
      {#if replica.role === 'leader' && !isOffline && (isWide || !note)}
        <span>{isWide ? 'high watermark ' : ''}{formatCount(partition.highWatermark)}</span>
      {:else if isWide || !note}
        <span>{isWide ? 'log end ' : ''}{formatCount(replica.logEndOffset)}</span>
      {/if}
    </span>
  </div>
</div>

<style>
  .strip {
    --log: var(--ok);
    font-size: var(--size-caption);
    line-height: 16px;
    color: var(--text-2);
    white-space: nowrap;
  }
  .leader {
    --log: var(--accent);
  }
  .out-of-sync,
  .stale-leader {
    --log: var(--text-3);
  }
  .line,
  .offsets {
    display: flex;
    justify-content: space-between;
    gap: 10px;
  }
  .line {
    margin-top: 3px;
  }
  .role {
    overflow: hidden;
  }
  .leader:not(.offline) .role {
    font-weight: 600;
    color: var(--accent-text);
  }
  :is(.out-of-sync, .stale-leader):not(.offline) .role {
    color: var(--degraded-text);
  }
  .raised {
    border-radius: 3px;
    animation: raise var(--flash-ms) var(--ease);
  }
  @keyframes raise {
    from {
      background: var(--accent);
    }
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
    mask-image: linear-gradient(to right, transparent, black 48px);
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
  .removed {
    fill: none;
    stroke: var(--lost);
    animation: fall 500ms var(--ease);
  }
  @keyframes fall {
    from {
      transform: translateY(-12px);
    }
  }
  .degraded {
    color: var(--degraded-text);
  }
  .lost {
    font-weight: 650;
    color: var(--lost-text);
  }
</style>

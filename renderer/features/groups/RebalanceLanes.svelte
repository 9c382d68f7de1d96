<!-- The timeline of one rebalance: the partitions that each member held over time, and those that were unassigned. -->
<script lang="ts">
  import { formatPartitionsByTopic } from '../../../main/results/timeline/partitions-text.ts';
  import { formatTimeOfDayWithMillis, formatDuration, plural } from '../../text/format.ts';
  import {
    diagramTimeAxis,
    isSpanInTimeRange,
    isWithinTimeRange,
    type RebalanceDiagram,
  } from '../../../main/results/timeline/rebalance-diagram.ts';
  import type {
    PartitionOwnershipSpan,
    MemberAssignmentHistory,
    Rebalance,
  } from '../../../main/results/timeline/rebalances.ts';

  type Props = { picture: RebalanceDiagram; rebalance: Rebalance };
  const { picture, rebalance }: Props = $props();

  /** Maximum number of members in the timeline. A caption reports any that are omitted. */
  const lanesMax = 100;
  /** The share of a lane's width that a short label needs. */
  const labelPercent = 9;
  const lanes = $derived(picture.lanes.slice(0, lanesMax));
  const axis = $derived(diagramTimeAxis(picture, rebalance.wallMs));
  /** Omit a tick at the right edge, where its label would be clipped. */
  const ticks = $derived(axis.ticks.filter((tick) => axis.percentOf(rebalance.wallMs + tick) < 98));
  const settledMs = $derived(rebalance.tookMs === null ? null : rebalance.wallMs + rebalance.tookMs);
  const formatRelativeTime = (atMs: number): string =>
    `${atMs < rebalance.wallMs ? '−' : ''}${formatDuration(Math.abs(atMs - rebalance.wallMs))}`;

  /**
   * Returns the label for a bar of unassigned partitions. `percent` is the bar's width, and narrow bars get a shorter
   * label or none.
   */
  function gapText(percent: number, count: number): string {
    if (percent < 2) return '';
    return percent < labelPercent ? `${count}` : plural(count, 'partition');
  }

  /** Whether a label fits between a member's arrival and its first partitions. */
  function hasRoomAfter({ holdings, removed }: MemberAssignmentHistory, joinedMs: number): boolean {
    const nextMs = holdings[0]?.fromMs ?? removed?.atMs ?? picture.toMs;
    return axis.percentOf(nextMs) - axis.percentOf(joinedMs) >= labelPercent;
  }

  function tipOf(lane: MemberAssignmentHistory, holding: PartitionOwnershipSpan): string {
    const until = holding.toMs === null ? 'still' : `until ${formatTimeOfDayWithMillis(holding.toMs)}`;
    return `${lane.name} held ${plural(holding.count, 'partition')}: ${formatPartitionsByTopic(holding.partitions)}\nfrom ${formatTimeOfDayWithMillis(holding.fromMs)} ${until}, epoch ${holding.epoch}`;
  }
</script>

<div class="picture" role="group" aria-label="Members over time">
  <div class="axis" aria-hidden="true">
    {#each ticks as tick (tick)}
      <span style:left="{axis.percentOf(rebalance.wallMs + tick)}%">
        {tick < 0 ? '−' : ''}{formatDuration(Math.abs(tick))}
      </span>
    {/each}
  </div>
  <div class="span" aria-hidden="true">
    <i
      style:left="{axis.percentOf(rebalance.wallMs)}%"
      style:width="{axis.percentOf(settledMs ?? picture.toMs) - axis.percentOf(rebalance.wallMs)}%"
    ></i>
  </div>
  <ul>
    {#each lanes as lane (lane.memberId)}
      <li>
        <span class="name truncate" data-tip={lane.memberId}>{lane.name}</span>
        <span class="lane">
          <!-- The bars are not keyed by start time, because two can start in the same millisecond. -->
          {#each lane.holdings.filter((each) => isSpanInTimeRange(picture, each)) as holding}
            <span
              class="bar"
              style:left="{axis.percentOf(holding.fromMs)}%"
              style:width="{Math.max(
                0.3,
                axis.percentOf(holding.toMs ?? picture.toMs) - axis.percentOf(holding.fromMs),
              )}%"
              data-tip={tipOf(lane, holding)}
            >
              <span class="truncate">{formatPartitionsByTopic(holding.partitions)}</span>
            </span>
          {/each}
          {#if isWithinTimeRange(picture, lane.joinedMs)}
            <span
              class="mark joined"
              style:left="{axis.percentOf(lane.joinedMs)}%"
              data-tip="{lane.name} joined, {formatRelativeTime(lane.joinedMs)}"
            >
              <span class={{ 'visually-hidden': !hasRoomAfter(lane, lane.joinedMs) }}>joined</span>
            </span>
          {/if}
          {#if isWithinTimeRange(picture, lane.removed?.atMs)}
            <span
              class="mark removed"
              style:left="{axis.percentOf(lane.removed.atMs)}%"
              data-tip="{lane.name} was removed, {formatRelativeTime(lane.removed.atMs)}: {lane.removed.reason}"
            >
              out
            </span>
          {/if}
        </span>
      </li>
    {/each}
    <li class="nobody">
      <span class="name" data-tip="Partitions that were taken from one member and not yet given to another">
        Unassigned
      </span>
      <span class="lane">
        {#each picture.unowned as gap (gap.fromMs)}
          {const width = $derived(axis.percentOf(gap.toMs) - axis.percentOf(gap.fromMs))}
          {const words = $derived(`${plural(gap.count, 'partition')} for ${formatDuration(gap.toMs - gap.fromMs)}`)}
          <span
            class="bar"
            role="img"
            aria-label={words}
            style:left="{axis.percentOf(gap.fromMs)}%"
            style:width="{Math.max(0.3, width)}%"
            data-tip={words}
          >
            <span class="truncate">{gapText(width, gap.count)}</span>
          </span>
        {/each}
      </span>
    </li>
  </ul>
  {#if picture.lanes.length > lanesMax}
    <p class="caption">
      The first {lanesMax} of {plural(picture.lanes.length, 'member')}; the moves below are complete.
    </p>
  {/if}
</div>

<style>
  .picture {
    --label: 168px;
    position: relative;
    padding: 4px 16px 8px;
    font-size: var(--size-table);
  }
  .axis {
    position: relative;
    height: 18px;
    margin-left: var(--label);
  }
  .axis span {
    position: absolute;
    translate: -50% 0;
    font-size: var(--size-caption);
    line-height: 18px;
    color: var(--text-3);
    white-space: nowrap;
  }
  /*
   * The hatched background marks the duration of the rebalance. If it has not finished, the background extends to the
   * end of the timeline.
   */
  .span {
    position: absolute;
    inset: 22px 16px 8px calc(16px + var(--label));
  }
  .span i {
    position: absolute;
    inset-block: 0;
    background: var(--hatch);
    border-inline: 1px dashed var(--degraded);
  }
  ul {
    position: relative;
  }
  li {
    display: grid;
    grid-template-columns: var(--label) minmax(0, 1fr);
    align-items: center;
    height: 28px;
    border-bottom: 1px solid var(--line);
  }
  .name {
    padding-right: 12px;
    color: var(--text-2);
    font-weight: 500;
  }
  .lane {
    position: relative;
    height: 100%;
    overflow: hidden;
  }
  .bar {
    position: absolute;
    inset-block: 4px;
    display: flex;
    align-items: center;
    min-width: 2px;
    overflow: hidden;
    border: 1px solid var(--accent);
    border-radius: 3px;
    background: var(--accent-soft);
    font-size: var(--size-caption);
    color: var(--accent-text);
    white-space: nowrap;
  }
  .bar span {
    padding: 0 4px;
  }
  .nobody .bar {
    border-style: dashed;
    border-color: var(--lost);
    background: var(--lost-soft);
    color: var(--lost-text);
  }
  .mark {
    position: absolute;
    inset-block: 4px;
    padding: 0 4px;
    border-left: 2px solid var(--ok);
    font-size: var(--size-caption);
    line-height: 20px;
    color: var(--ok-text);
    pointer-events: auto;
  }
  .mark.removed {
    border-color: var(--lost);
    color: var(--lost-text);
  }
  .caption {
    padding-top: 6px;
  }
</style>

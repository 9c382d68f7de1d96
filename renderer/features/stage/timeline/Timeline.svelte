<!--
  The timeline of a run: a lane for each failed node, the failover and each client, with the client's figures at its
  end. In a replay, a pointer drags the playhead, and a transparent slider serves keyboards and screen readers.
-->
<script lang="ts">
  import type { ComponentProps, Snippet } from 'svelte';
  import { formatDuration, plural } from '../../../../main/core/text/format.ts';
  import type { RunTimeline } from '../../../../main/results/runs/run-timeline.ts';
  import type { ScrubberLane } from '../../../../main/results/timeline/scrubber-lanes.ts';
  import { listTicks, type TimeScale } from '../../../../main/results/timeline/time-scale.ts';
  import { listFoldedRows } from '../../../../main/results/words/result-card.ts';
  import Button from '../../../ui/Button.svelte';
  import { observeSize } from '../../../ui/observe-size.ts';
  import ClientLanes from './ClientLanes.svelte';
  import LaneTrack from './LaneTrack.svelte';
  import { dropZeroColumns, listPlainLanes, listRowsBeyond } from './timeline-rows.ts';

  type Props = {
    timeline: RunTimeline;
    scale: TimeScale;
    /** The time at which the compared runs part. */
    forkMs?: number | undefined;
    /** Absent while the run is in progress. */
    playhead?: {
      readonly atMs: number;
      readonly lengthMs: number;
      seek(atMs: number): void;
      step(direction: 1 | -1): void;
    };
    tickText?: (atMs: number) => string;
    /** The label of the right edge, such as "now". */
    endText?: string;
    /** Makes the lanes lower, and folds the clients beyond this number. */
    clientsMax?: number;
    /** The services that it names are never folded. */
    headline?: string;
    onfigure?: ((key: string | null) => void) | undefined;
    recordList?: ComponentProps<typeof ClientLanes>['recordList'];
    /** Called for a wheel with Ctrl or ⌘. A factor below 1 zooms in. */
    onzoom?: ((factor: number, aroundMs: number) => void) | undefined;
    /** A chart above the lanes, on the same time axis. */
    children?: Snippet;
  };
  const {
    timeline,
    scale,
    forkMs,
    playhead,
    tickText = (ms) => `${ms / 1000} s`,
    endText,
    clientsMax,
    headline,
    onfigure,
    recordList,
    onzoom,
    children,
  }: Props = $props();

  const tickGapMin = 80;
  /** The room for the label of a fold or of a gap in the recording. */
  const labelWidthMin = 96;
  const allColumnsWidthMin = 840;
  const wheelStep = 0.002;
  let fullWidth = $state(allColumnsWidthMin);
  let width = $state(600);
  let plot = $state<HTMLElement>();
  let slider = $state<HTMLElement>();
  let isDragging = false;
  let showsUnaffected = $state(false);
  let showsDetails = $state(false);

  const hasAllColumns = $derived(fullWidth >= allColumnsWidthMin && timeline.isComparison !== true);
  const tables = $derived(hasAllColumns ? timeline.tables : timeline.tables.map(dropZeroColumns));
  const folded = $derived(
    clientsMax === undefined ? listFoldedRows(tables) : listRowsBeyond(tables, clientsMax, headline),
  );
  const foldedCount = $derived(folded.length);
  const foldedNoun = $derived(timeline.isComparison ? 'unchanged client' : 'unaffected client');
  const plainLanes = $derived(listPlainLanes(timeline));
  const columnCount = $derived(Math.max(0, ...tables.map(({ columns }) => columns.length)));
  const hasDetails = $derived(timeline.detailLanes.length > 0);
  const x = (atMs: number | null): number => scale.shareOf(atMs ?? Infinity) * width;

  /** The label of such a fold moves to the left, to stay clear of `endText`. */
  const endsInFold = $derived(scale.folds.some(({ toMs }) => x(toMs) > width - tickGapMin));
  const ticks = $derived(
    listTicks(scale, tickGapMin / Math.max(tickGapMin, width)).filter(
      (atMs) =>
        (clientsMax === undefined || foldedCount === 0 || x(atMs) > 16) &&
        (endText === undefined || x(atMs) < width - tickGapMin * (endsInFold ? 1.8 : 0.6)),
    ),
  );

  /** Returns the time under a pointer, or null if it is beside the lanes. */
  function timeAt({ clientX }: MouseEvent): number | null {
    const share = (clientX - (plot?.getBoundingClientRect().left ?? 0)) / width;
    return isDragging || (share >= 0 && share <= 1) ? scale.timeAt(share) : null;
  }

  function startDrag(event: PointerEvent & { currentTarget: HTMLElement }): void {
    const atMs = timeAt(event);
    const isOnText = event.target instanceof Element && event.target.closest('button, .cause') !== null;
    if (!playhead || event.button !== 0 || atMs === null || isOnText) return;
    event.preventDefault();
    isDragging = true;
    event.currentTarget.setPointerCapture(event.pointerId);
    slider?.focus({ preventScroll: true, focusVisible: false });
    playhead.seek(atMs);
  }

  function attachWheelZoom(node: HTMLElement): () => void {
    const onWheel = (event: WheelEvent): void => {
      const atMs = timeAt(event);
      if (!onzoom || atMs === null || !(event.ctrlKey || event.metaKey)) return;
      event.preventDefault();
      onzoom(Math.exp(event.deltaY * wheelStep), atMs);
    };
    // The listener must not be passive, so that it can prevent the browser's own zoom.
    node.addEventListener('wheel', onWheel, { passive: false });
    return () => node.removeEventListener('wheel', onWheel);
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.key !== 'ArrowLeft' && event.key !== 'ArrowRight') return;
    event.preventDefault();
    playhead?.step(event.key === 'ArrowLeft' ? -1 : 1);
  }
</script>

{#snippet track(lane: ScrubberLane, isThin = false)}<LaneTrack {lane} {scale} {width} {isThin} />{/snippet}

{#snippet list(lanes: readonly ScrubberLane[], label: string)}
  <ul aria-label={label}>
    {#each lanes as lane (lane.id)}
      <li>
        <span class="name truncate" data-tip={lane.label}>{lane.label} <small>{lane.detail}</small></span>
        {@render track(lane)}
        {#if lane.notes && columnCount > 0}
          <span class="notes">
            {#each lane.notes as note (note)}<span>{note}</span>{/each}
          </span>
        {/if}
      </li>
    {/each}
  </ul>
{/snippet}

<section
  aria-label="Timeline"
  class={{ compact: clientsMax !== undefined }}
  {@attach observeSize((box) => (fullWidth = box.width))}
>
  <div
    class={['lanes', { draggable: playhead }]}
    role="presentation"
    style:grid-template-columns="var(--name-width) minmax(0, 1fr){' auto'.repeat(columnCount)}"
    onpointerdown={startDrag}
    onpointermove={(event) => isDragging && playhead?.seek(timeAt(event) ?? 0)}
    onlostpointercapture={() => (isDragging = false)}
    {@attach attachWheelZoom}
  >
    {#if children}<div class="chart">{@render children()}</div>{/if}
    {#if plainLanes.length > 0}{@render list(plainLanes, 'Lanes')}{/if}
    {#each tables as table (table.title)}
      {const rows = $derived(table.rows.filter((row) => showsUnaffected || !folded.includes(row)))}
      {#if rows.length > 0}
        <ClientLanes
          table={{ ...table, rows }}
          label="{table.title} results"
          lanes={timeline.clientLanes}
          {track}
          {onfigure}
          {recordList}
        />
      {/if}
    {/each}
    {#if showsDetails}{@render list(timeline.detailLanes, 'Leaders and events')}{/if}
    <div class="plot" bind:this={plot} {@attach observeSize((box) => (width = box.width))}>
      {#if endText}<span class="tick end" aria-hidden="true">{endText}</span>{/if}
      {#each ticks as atMs, index (index)}
        <span class="tick" aria-hidden="true" style:left="{x(atMs)}px">
          {tickText(atMs)}
        </span>
      {/each}
      {#each scale.folds as { fromMs, toMs }, index (fromMs)}
        {const hasRoom = $derived(index === 0 || x(fromMs) - x(scale.folds[index - 1]?.fromMs ?? 0) >= labelWidthMin)}
        <span class="fold" style:left="{x(fromMs)}px" style:width="{x(toMs) - x(fromMs)}px"></span>
        <span
          class={hasRoom ? 'tick' : 'visually-hidden'}
          style:left="{Math.min(x((fromMs + toMs) / 2), endText ? width - tickGapMin : width)}px"
        >
          {formatDuration(toMs - fromMs)} folded
        </span>
      {/each}
      {#each timeline.unrecorded as { fromMs, toMs } (fromMs)}
        <span class="unrecorded" style:left="{x(fromMs)}px" style:width="{x(toMs) - x(fromMs)}px">
          <span class={{ 'visually-hidden': x(toMs) - x(fromMs) < labelWidthMin }}>not recorded</span>
        </span>
      {/each}
      {#if forkMs}<span class="fork" style:left="{x(forkMs)}px"></span>{/if}
      {#if playhead}
        {#if playhead.atMs >= scale.fromMs && playhead.atMs <= scale.toMs + 1}
          <span class="playhead" style:translate="{x(playhead.atMs)}px"></span>
        {/if}
        <input
          bind:this={slider}
          type="range"
          aria-label="Moment of the run"
          min={Math.min(0, scale.fromMs)}
          max={playhead.lengthMs}
          step="1"
          value={playhead.atMs}
          aria-valuetext="{(playhead.atMs / 1000).toFixed(2)} seconds"
          oninput={(event) => playhead.seek(Number(event.currentTarget.value))}
          {onkeydown}
        />
      {/if}
    </div>
  </div>
  {#if foldedCount > 0 || hasDetails}
    <p>
      {#if hasDetails}
        <Button look="link" size="small" aria-expanded={showsDetails} onclick={() => (showsDetails = !showsDetails)}>
          {showsDetails ? 'Hide' : 'Show'} partitions and events
        </Button>
      {/if}
      {#if foldedCount > 0}
        <Button
          look="link"
          size="small"
          aria-expanded={showsUnaffected}
          onclick={() => (showsUnaffected = !showsUnaffected)}
        >
          {showsUnaffected ? 'Hide' : 'Show'}
          {plural(foldedCount, clientsMax === undefined ? foldedNoun : 'more service')}
        </Button>
      {/if}
    </p>
  {/if}
</section>

<style>
  section {
    --lane-height: 24px;
    --name-width: clamp(104px, 16cqw, 200px);
    container-type: inline-size;
    flex: none;
    margin: 8px 16px;
    font-size: var(--size-caption);
    line-height: 18px;
    white-space: nowrap;
  }
  .compact {
    --name-width: clamp(140px, 16cqw, 200px);
    position: relative;
    margin-block: 4px;
  }
  /* The button shares the line of the axis, below the names. */
  .compact p {
    position: absolute;
    bottom: 0;
    margin-left: -8px;
  }
  @media (max-height: 800px) {
    .compact {
      --lane-height: 20px;
    }
  }
  .lanes {
    position: relative;
    display: grid;
    min-height: 40px;
    padding-bottom: 18px;
  }
  .draggable :global(.track) {
    cursor: ew-resize;
    touch-action: pan-y;
  }
  .chart {
    grid-column: 1 / 3;
  }
  ul,
  li {
    display: grid;
    grid-column: 1 / -1;
    grid-template-columns: subgrid;
    align-items: center;
  }
  li {
    min-height: var(--lane-height);
  }
  .name {
    padding-right: 8px;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  small {
    font-size: var(--size-caption);
    color: var(--text-3);
  }
  .notes {
    display: grid;
    grid-column: 3 / -1;
    padding-left: 14px;
    line-height: calc(var(--lane-height) / 2);
    color: var(--text-2);
    text-align: right;
  }
  p {
    display: flex;
    gap: 8px;
    margin: 0 0 -4px -4px;
  }
  /* An absolutely positioned item of the grid takes the box of its column. */
  .plot {
    position: absolute;
    grid-column: 2 / 3;
    inset: 0;
    border-radius: 4px;
    pointer-events: none;
  }
  .plot:has(:focus-visible) {
    outline: 2px solid var(--accent);
    outline-offset: 3px;
  }
  .plot > * {
    position: absolute;
  }
  .tick {
    bottom: -1px;
    color: var(--text-3);
    translate: -50%;
  }
  .end {
    right: 0;
    translate: none;
  }
  .fold,
  .fork,
  .unrecorded {
    inset-block: 0 18px;
  }
  .fold {
    border-inline: 3px solid var(--surface-1);
    background: color-mix(in srgb, var(--surface-1) 60%, transparent);
  }
  .unrecorded {
    overflow: hidden;
    border-inline: 1px dashed var(--text-3);
    background: var(--surface-1);
    color: var(--text-2);
    text-align: center;
  }
  .fork {
    border-left: 1px solid var(--text-3);
  }
  .playhead {
    will-change: translate;
    inset: -3px auto 18px -1px;
    border-left: 2px solid var(--text-1);
  }
  .playhead::before {
    content: '';
    position: absolute;
    inset: -5px auto auto -6px;
    border: 5px solid var(--text-1);
    border-radius: 50%;
  }
  input {
    inset: auto 0 0;
    width: 100%;
    height: 24px;
    margin: 0;
    opacity: 0;
  }
</style>

<!--
  The lanes of the brokers and the clients below the stage. In a replay they are the scrubber: a transparent slider
  covers them, so that pointers, keyboards and screen readers all get a native control.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { TimelineSpan } from '../../../main/results/timeline/lane-types.ts';
  import type { ScrubberLane } from '../../../main/results/timeline/scrubber-lanes.ts';
  import { observeSize } from '../../ui/observe-size.ts';

  type Props = {
    lanes: readonly ScrubberLane[];
    /** The lanes of a compared run, which are drawn as outlines behind the bars. */
    otherLanes?: readonly ScrubberLane[];
    lengthMs: number;
    /** The time at which the compared runs part. */
    forkMs?: number | undefined;
    /** Absent while the run is in progress. */
    playhead?: { readonly atMs: number; seek(atMs: number): void; step(direction: 1 | -1): void };
    /** A chart above the lanes, on the same time axis. */
    children?: Snippet;
  };
  const { lanes, otherLanes = [], lengthMs, forkMs, playhead, children }: Props = $props();

  /** A replay leaves out the empty lanes. A live run keeps up to this many, so that they do not move as it proceeds. */
  const quietLanesMax = 6;
  const letterWidth = 6;
  const tickGapMin = 90;
  const tickStepsSeconds = [0.5, 1, 2, 5, 10, 20, 60, 120, 300, 600, 1800, 3600];
  let width = $state(600);

  const rows = $derived(
    lanes
      .map((lane) => ({ ...lane, others: otherLanes.find(({ id }) => id === lane.id)?.spans ?? [] }))
      .filter(({ spans, others }) => (!playhead && lanes.length <= quietLanesMax) || spans.length + others.length > 0),
  );
  const x = (atMs: number | null): number =>
    Math.min(1, Math.max(0, (atMs ?? lengthMs) / Math.max(1, lengthMs))) * width;
  const widthOf = ({ fromMs, toMs }: TimelineSpan): number => x(toMs) - x(fromMs);
  const labelWidthOf = ({ label }: TimelineSpan): number => label.length * letterWidth + 10;
  const ticks = $derived.by(() => {
    const step = tickStepsSeconds.find((seconds) => x(seconds * 1000) >= tickGapMin) ?? Math.ceil(lengthMs / 4000);
    return Array.from({ length: Math.floor(lengthMs / 1000 / Math.max(step, 0.5)) + 1 }, (_, index) => index * step);
  });

  /** A label that does not fit into its bar goes beside it, if the lane is free there. */
  function placeLabel(span: TimelineSpan, previous?: TimelineSpan, next?: TimelineSpan): string {
    const needed = labelWidthOf(span);
    if (widthOf(span) >= needed) return 'inside';
    if (span.isKey) {
      if (x(span.fromMs) - (previous ? x(previous.toMs) : 0) >= needed) return 'before key';
      if (x(next?.fromMs ?? null) - x(span.toMs) >= needed) return 'after key';
      // Between two bars, a shortened label is better than one that seems to name a neighbor.
      if (widthOf(span) >= needed * 0.7) return 'inside tight';
      return x(span.fromMs) >= needed ? 'before key' : 'after key';
    }
    if (next?.isKey && x(next.fromMs) - x(span.toMs) < needed) return 'visually-hidden';
    // A gap between two bars may have to hold both of their labels.
    if (x(span.fromMs) - (previous ? x(previous.toMs) : 0) >= needed * (previous ? 2 : 1)) return 'before';
    if (x(next?.fromMs ?? null) - x(span.toMs) >= needed * (next ? 2 : 1)) return 'after';
    return widthOf(span) >= 8 * letterWidth ? 'inside' : 'visually-hidden';
  }

  /** An outline is labeled only if it is clear of the shown run's bars and of any labels beside them. */
  function hasRoomForLabel(outline: TimelineSpan, bars: readonly TimelineSpan[]): boolean {
    const distanceTo = (bar: TimelineSpan): number =>
      Math.max(x(bar.fromMs) - x(outline.toMs), x(outline.fromMs) - x(bar.toMs));
    return widthOf(outline) >= labelWidthOf(outline) && bars.every((bar) => distanceTo(bar) >= labelWidthOf(bar));
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.key !== 'ArrowLeft' && event.key !== 'ArrowRight') return;
    event.preventDefault();
    playhead?.step(event.key === 'ArrowLeft' ? -1 : 1);
  }
</script>

<div class={['lanes', { compared: otherLanes.length > 0 }]}>
  {@render children?.()}
  <ul aria-label="Lanes">
    {#each rows as { id, label, spans, others } (id)}
      <li>
        <span class="name truncate" data-tip={label}>{label}</span>
        <span class="track">
          {#if forkMs}<span class="fork" style:left="{x(forkMs)}px"></span>{/if}
          {#each others as span, index (index)}<i
              class={span.tone}
              aria-hidden="true"
              data-label={hasRoomForLabel(span, spans) ? span.label : undefined}
              style:left="{x(span.fromMs)}px"
              style:width="{widthOf(span)}px"
            ></i>{/each}
          {#each spans as span, index (index)}
            <span class="bar {span.tone}" style:left="{x(span.fromMs)}px" style:width="{widthOf(span)}px">
              <span class={placeLabel(span, spans[index - 1], spans[index + 1])}>{span.label}</span>
            </span>
          {/each}
        </span>
      </li>
    {/each}
  </ul>
  <div class="plot" {@attach observeSize((box) => (width = box.width))}>
    {#each ticks as seconds, index (index)}<span class="tick" aria-hidden="true" style:left="{x(seconds * 1000)}px">
        {seconds} s
      </span>{/each}
    {#if playhead}
      <span class="playhead" style:translate="{x(playhead.atMs)}px"></span>
      <input
        type="range"
        aria-label="Moment of the run"
        min="0"
        max={lengthMs}
        step="1"
        value={playhead.atMs}
        aria-valuetext="{(playhead.atMs / 1000).toFixed(2)} seconds"
        oninput={(event) => playhead.seek(Number(event.currentTarget.value))}
        {onkeydown}
      />
    {/if}
  </div>
</div>

<style>
  .lanes {
    --name-width: 98px;
    position: relative;
    flex: none;
    margin: 8px 16px;
    padding-bottom: 16px;
    font-size: var(--size-caption);
    line-height: 18px;
    white-space: nowrap;
  }
  .lanes:has(:global(figure)) {
    --name-width: 120px;
  }
  li {
    display: grid;
    grid-template-columns: var(--name-width) minmax(0, 1fr);
    margin-bottom: 2px;
  }
  .name {
    padding: 1px 8px 0 0;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .track {
    position: relative;
    height: 20px;
    overflow: clip;
    border-radius: 4px;
    background: var(--surface-2);
  }
  .compared .track {
    height: 22px;
  }
  .compared li {
    margin-bottom: 3px;
  }
  .compared .bar {
    top: 2px;
    height: 18px;
    line-height: 16px;
  }
  .bar,
  i {
    position: absolute;
    min-width: 2px;
    border-radius: 4px;
  }
  .bar {
    height: 20px;
    border: 1px solid var(--tone, var(--line-strong));
    background: var(--soft, var(--surface-3));
  }
  i {
    inset-block: 0;
    border: 1px dashed color-mix(in srgb, var(--tone, var(--text-3)) 55%, transparent);
  }
  i[data-label]::after {
    content: attr(data-label);
    margin-left: 6px;
    background: var(--surface-2);
    font-style: normal;
    line-height: 20px;
    color: var(--text-3);
  }
  .inside {
    display: block;
    padding-left: 6px;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .tight {
    padding-left: 1px;
    letter-spacing: -0.03em;
  }
  .before {
    position: absolute;
    right: calc(100% + 6px);
  }
  .after {
    position: absolute;
    left: calc(100% + 6px);
  }
  .compared :is(.before, .after) {
    background: var(--surface-2);
  }
  .key {
    z-index: 1;
    margin: 0 -4px;
    padding: 0 4px;
    border-radius: 4px;
    background: var(--surface-2);
    font-weight: 600;
    pointer-events: none;
  }
  .accent {
    --tone: var(--accent);
    --soft: var(--accent-soft);
    color: var(--accent-text);
  }
  .lost {
    --tone: var(--lost);
    --soft: var(--lost-soft);
    color: var(--lost-text);
  }
  .degraded {
    --tone: var(--degraded);
    --soft: var(--degraded-soft);
    color: var(--degraded-text);
  }
  .frozen {
    --tone: var(--frozen);
    --soft: var(--frozen-soft);
    color: var(--frozen-text);
  }
  .plot {
    position: absolute;
    inset: 0 0 0 var(--name-width);
    border-radius: 4px;
  }
  .plot:has(:focus-visible) {
    outline: 2px solid var(--accent);
    outline-offset: 3px;
  }
  .plot > * {
    position: absolute;
  }
  .tick {
    bottom: -2px;
    color: var(--text-3);
    translate: -50%;
  }
  .fork {
    position: absolute;
    inset-block: 0;
    border-left: 1px solid var(--text-3);
  }
  .playhead {
    will-change: translate;
    inset: -3px auto 16px -1px;
    border-left: 2px solid var(--text-1);
  }
  .playhead::before {
    content: '';
    position: absolute;
    inset: -5px auto auto -6px;
    border: 5px solid var(--text-1);
    border-radius: 50%;
  }
  /* The slider is wider by its thumb, so that the thumb's center follows the axis. */
  input {
    inset: -8px auto auto -8px;
    width: calc(100% + 16px);
    height: calc(100% + 8px);
    margin: 0;
    opacity: 0;
    cursor: ew-resize;
  }
</style>

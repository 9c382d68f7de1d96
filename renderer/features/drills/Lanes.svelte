<!--
  A timeline with labeled rows (lanes), such as one per broker, partition or client, and an optional cursor. Point
  events are also listed as text for screen readers.
-->
<script lang="ts">
  import { timelineSymbolSvgPaths, placeBarLabel } from '../../../main/results/timeline/lane-legend.ts';
  import type { TimelineLane, TimelineColor } from '../../../main/results/timeline/lane-types.ts';
  import { observeSize } from '../../ui/observe-size.ts';
  import LaneLegend from './LaneLegend.svelte';

  type Props = {
    lanes: readonly TimelineLane[];
    /** Start of the displayed time range. Bars are clipped to the range, and events outside it are not drawn. */
    fromMs?: number;
    toMs: number;
    /** Cursor position, or null for no cursor, as in a live run. */
    atMs: number | null;
    onseek?: (atMs: number) => void;
    /** Formats the label of an axis tick. */
    tickText?: (second: number) => string;
  };
  const { lanes, fromMs = 0, toMs, atMs, onseek, tickText = (second) => `${second} s` }: Props = $props();

  /** Width of the label column, in pixels. The charts below the timeline reserve the same space. */
  const labelWidth = 104;
  const laneHeight = 24;
  let width = $state(800);
  const plotWidth = $derived(Math.max(100, width - labelWidth - 12));
  const height = $derived(lanes.length * laneHeight + 22);
  const scale = $derived(plotWidth / (toMs - fromMs));
  const x = (time: number): number => labelWidth + (Math.min(Math.max(time, fromMs), toMs) - fromMs) * scale;
  const isShown = (time: number): boolean => time >= fromMs && time <= toMs;
  /** Candidate tick intervals, in milliseconds so that sub-second ranges also get round ticks. */
  const steps = [10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 20_000, 60_000];
  const ticks = $derived.by(() => {
    const step = steps.find((each) => ((toMs - fromMs) / each) * 60 <= plotWidth) ?? 120_000;
    const first = Math.ceil(fromMs / step);
    return Array.from({ length: Math.floor(toMs / step) - first + 1 }, (_, index) => ((first + index) * step) / 1000);
  });
  const colour = (tone: TimelineColor): string => (tone === 'muted' ? 'var(--text-3)' : `var(--${tone})`);
  const letterWidth = 6;
  const labelMax = Math.floor(labelWidth / letterWidth);
  /** Shortens a long label in the middle, as in `drill-i…entory-12`, because the suffix distinguishes similar names. */
  const truncateLabel = (label: string): string =>
    label.length <= labelMax ? label : `${label.slice(0, labelMax - 10)}…${label.slice(-9)}`;

  function seek(event: MouseEvent & { currentTarget: Element }): void {
    const left = event.clientX - event.currentTarget.getBoundingClientRect().left - labelWidth;
    if (left >= 0) onseek?.(Math.round(fromMs + left / scale));
  }
</script>

<div class="lanes" {@attach observeSize((view) => (width = view.width))}>
  <!-- No key handler is needed: keyboard users move the cursor with the slider and the step buttons. -->
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions -->
  <svg {width} {height} viewBox="0 0 {width} {height}" role="img" aria-label="Timeline" onclick={seek}>
    {#each ticks as second (second)}
      <line class="grid" x1={x(second * 1000)} x2={x(second * 1000)} y1="0" y2={height - 18} />
      <text x={x(second * 1000)} y={height - 4} text-anchor="middle">{tickText(second)}</text>
    {/each}
    {#each lanes as lane, row (lane.id)}
      {const top = $derived(row * laneHeight)}
      {const spans = $derived(lane.spans.filter((span) => span.fromMs <= toMs && (span.toMs ?? toMs) >= fromMs))}
      {const marks = $derived(lane.marks.filter((mark) => isShown(mark.atMs)))}
      {const markPositions = $derived(marks.map((mark) => x(mark.atMs)))}
      <text class="label" x="0" y={top + 16}>
        {truncateLabel(lane.label)}{#if lane.label.length > labelMax}<title>{lane.label}</title>{/if}
      </text>
      <line class="axis" x1={labelWidth} x2={width - 12} y1={top + 12} y2={top + 12} />
      {#each spans as span, index (index)}
        {const length = $derived(Math.max(2, x(span.toMs ?? toMs) - x(span.fromMs)))}
        <rect
          class={span.tone}
          style:--tone={colour(span.tone)}
          x={x(span.fromMs)}
          y={top + 4}
          width={length}
          height="16"
          rx="2"
        >
          <title>{span.text}</title>
        </rect>
      {/each}
      {#each marks as mark, index (index)}
        {const left = $derived(x(mark.atMs))}
        <g transform="translate({left} {top + 12})" style:color={colour(mark.tone)}>
          <title>{mark.text}</title>
          <path d={timelineSymbolSvgPaths[mark.shape]} fill="currentColor" />
        </g>
      {/each}
      {#each spans as span, index (index)}
        {const label = $derived(placeBarLabel(span.label, x(span.fromMs), x(span.toMs ?? toMs), markPositions))}
        {#if label.text !== ''}
          <text class="bar-label" style:--tone={colour(span.tone)} x={label.x} y={top + 16}>{label.text}</text>
        {/if}
      {/each}
    {/each}
    {#if atMs !== null && isShown(atMs)}
      <line class="cursor" x1={x(atMs)} x2={x(atMs)} y1="0" y2={height - 16} />
    {/if}
  </svg>
  <LaneLegend {lanes} />
  <ul class="visually-hidden" aria-label="Timeline as a list">
    {#each lanes as lane (lane.id)}
      {#each lane.marks as mark, index (index)}<li>{(mark.atMs / 1000).toFixed(2)} s: {mark.text}</li>{/each}
    {/each}
  </ul>
</div>

<style>
  .lanes {
    position: relative;
    min-width: 0;
    overflow: hidden;
    padding: 8px 16px 0;
  }
  svg {
    display: block;
    cursor: crosshair;
  }
  text {
    font-size: var(--size-caption);
    fill: var(--text-3);
  }
  .label {
    fill: var(--text-2);
    font-weight: 500;
  }
  .grid {
    stroke: var(--line);
  }
  .axis {
    stroke: var(--line-strong);
  }
  .cursor {
    stroke: var(--text-1);
    stroke-width: 1.5;
  }
  rect {
    fill: var(--tone);
    fill-opacity: 0.25;
    stroke: var(--tone);
  }
  rect.degraded {
    stroke-dasharray: 3 2;
  }
  /* The outline keeps a label readable where the axis or another bar lies beneath it. */
  .bar-label {
    fill: var(--text-1);
    stroke: color-mix(in srgb, var(--tone) 25%, var(--surface-1));
    stroke-width: 3;
    stroke-linejoin: round;
    paint-order: stroke;
    pointer-events: none;
    font-variant-numeric: normal;
  }
</style>

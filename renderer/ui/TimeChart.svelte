<!--
  A time series chart, drawn on a canvas by uPlot. The legend shows values as text that screen readers and tests can
  read.
-->
<script lang="ts" module>
  export type ChartSeries = {
    readonly label: string;
    /** Name of a theme color, such as `accent`, `ok` or `epoch-2`. */
    readonly colour: string;
    readonly fill?: boolean;
    readonly dashed?: boolean;
    readonly values: readonly (number | null)[];
  };
  /** An outage to shade on the elapsed-time axis. `toMs` is null while it lasts. */
  type ChartBand = { readonly fromMs: number; readonly toMs: number | null; readonly label: string };
</script>

<script lang="ts">
  import 'uplot/dist/uPlot.min.css';
  import { untrack } from 'svelte';
  import uPlot from 'uplot';
  import { formatTimeOfDayWithMillis } from '../text/format.ts';
  import { findIsolatedPointIndexes } from './isolated-points.ts';
  import { observeSize } from './observe-size.ts';
  import { type TimeGap, mergeGaps, findTimeGaps } from './time-gaps.ts';

  /** Width of the y axis, in pixels. */
  const yAxisWidth = 56;
  const rightPadding = 8;
  const letterWidth = 6.2;
  const wholeSteps = Array.from({ length: 13 }, (_, power) => [1, 2, 5].map((step) => step * 10 ** power)).flat();
  type Props = {
    /** The time of each value in milliseconds: a timestamp, or the elapsed time if `elapsedMs` is set. */
    times: readonly number[];
    series: readonly ChartSeries[];
    label: string;
    format: (value: number) => string;
    /** Restricts y-axis ticks to whole numbers, for counts. */
    whole?: boolean;
    height?: number;
    /**
     * The maximum length of the visible time window, which ends at the newest value. If null, all values are shown.
     * Ignored if `elapsedMs` is set.
     */
    spanMs?: number | null;
    /** The expected interval between values. If set, the lines break where no value arrived for several intervals. */
    everyMs?: number | null;
    /** Charts with the same key have synchronized cursors. */
    syncKey?: string;
    /** If set, the x axis shows elapsed time instead of the time of day, and ends at this many milliseconds. */
    elapsedMs?: number | null;
    /** Start of the elapsed-time axis. */
    fromMs?: number;
    /**
     * A time selected in another component. The legend shows the values at that time, unless the pointer is over this
     * chart or a synchronized one.
     */
    atMs?: number | null;
    /** The top of the y axis. If null, the axis fits the highest value. */
    ceiling?: number | null;
    /** A remark at the end of the legend. */
    note?: string | null;
    bands?: readonly ChartBand[];
    /** If false, the legend shows values only while the pointer is over the chart. */
    showsValues?: boolean;
    onpick?: (wallMs: number) => void;
  };
  const {
    times,
    series,
    label,
    format,
    whole = false,
    height = 140,
    spanMs = null,
    everyMs = null,
    syncKey,
    elapsedMs = null,
    fromMs = 0,
    atMs = null,
    ceiling = null,
    note = null,
    bands = [],
    showsValues = true,
    onpick,
  }: Props = $props();

  // A canvas does not update when the theme's CSS variables change, so watch for theme changes and redraw.
  let theme = $state(document.documentElement.dataset['theme']);
  $effect(() => {
    const observer = new MutationObserver(() => (theme = document.documentElement.dataset['theme']));
    observer.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    return () => observer.disconnect();
  });
  let host = $state<HTMLElement>();
  let width = $state(0);
  /** The labels of the bands get a row above the plot, where no line crosses them. */
  const labelRowHeight = $derived(bands.length > 0 ? 8 : 0);

  const data = $derived<uPlot.AlignedData>([
    times.map((time) => time / 1000),
    ...series.map((one) => one.values as (number | null)[]),
  ]);
  /** A key built from chart options that uPlot cannot update in place. The chart is recreated when the key changes. */
  const optionsKey = $derived(
    JSON.stringify([
      theme,
      elapsedMs === null,
      spanMs === null,
      series.map(({ label: name, colour, fill, dashed }) => [name, colour, fill, dashed]),
    ]),
  );
  let chart: uPlot | null = null;

  /** Formats the time of day to the second, without the date. */
  const clockOf = (wallMs: number): string => formatTimeOfDayWithMillis(wallMs).slice(0, 8);
  const colourOf = (role: string): string =>
    getComputedStyle(document.documentElement).getPropertyValue(`--${role}`).trim();

  /** Returns the range of the elapsed-time axis in seconds. */
  function elapsedRange(): [number, number] {
    return [fromMs / 1000, (elapsedMs ?? 0) / 1000];
  }

  /**
   * The minimum length of the time window. The window grows with the data up to `spanMs`, so that a short series is not
   * squeezed into a corner. If `spanMs` is below this minimum, `spanMs` applies.
   */
  const spanSecondsMin = 60;
  function windowOf(oldest: number, newest: number, spanSeconds: number): [number, number] {
    return [Math.max(newest - spanSeconds, Math.min(oldest, newest - spanSecondsMin)), newest];
  }

  /** Break the line only after this many intervals without data, because a single value may be late or missing. */
  const missedIntervalsMax = 3;
  const gapSeconds = $derived(everyMs === null ? Infinity : (missedIntervalsMax * everyMs) / 1000);
  function refineGaps(plot: uPlot, _: number, __: number, ___: number, ofNulls: TimeGap[]): TimeGap[] {
    const toPixels = (time: number): number => plot.valToPos(time, 'x', true);
    const ofTime = findTimeGaps([...plot.data[0]], gapSeconds);
    return mergeGaps([...ofNulls, ...ofTime.map(([from, to]): TimeGap => [toPixels(from), toPixels(to)])]);
  }

  function options(): uPlot.Options {
    const axis = { stroke: colourOf('text-3'), grid: { stroke: colourOf('line'), width: 1 }, ticks: { show: false } };
    const font = `11px ${getComputedStyle(document.body).fontFamily}`;
    return {
      width: Math.max(50, width),
      height,
      padding: [8, rightPadding, 0, 0],
      legend: { show: false },
      cursor: {
        y: false,
        points: { size: 6 },
        drag: { x: false, y: false },
        ...(syncKey === undefined ? {} : { sync: { key: syncKey } }),
      },
      scales: {
        x: {
          time: elapsedMs === null,
          ...(elapsedMs !== null
            ? { range: () => elapsedRange() }
            : spanMs === null
              ? {}
              : {
                  // Take the time range from the data. With only one value, uPlot would pass in an upper bound far in
                  // the future.
                  range: ({ data: [seconds] }: uPlot, oldest: number, newest: number) =>
                    windowOf(seconds[0] ?? oldest, seconds[seconds.length - 1] ?? newest, spanMs / 1000),
                }),
        },
        y: { range: (_: uPlot, __: number, dataMax: number) => [0, ceiling ?? Math.max(1, (dataMax || 0) * 1.1)] },
      },
      axes: [
        {
          ...axis,
          font,
          size: 24,
          space: 70,
          values: ({ scales }: uPlot, ticks: number[]) => {
            // Without data the axis has no meaningful times.
            if (times.length === 0) return ticks.map(() => '');
            const { min = 0, max = 1 } = scales['x'] ?? {};
            const perSecond = (width - yAxisWidth - rightPadding) / ((max ?? 1) - (min ?? 0));
            return ticks.map((tick) => {
              const label = elapsedMs === null ? clockOf(tick * 1000) : `${Number(tick.toFixed(3))} s`;
              const availableWidth = ((max ?? 1) - tick) * perSecond + rightPadding;
              return availableWidth < (label.length * letterWidth) / 2 ? '' : label;
            });
          },
        },
        {
          ...axis,
          font,
          size: yAxisWidth,
          // Space the ticks closely enough that even a chart of small height has at least two. The scale cannot be read
          // from a single tick.
          space: Math.min(32, (height - 32) * 0.4),
          ...(whole ? { incrs: wholeSteps } : {}),
          values: (_: uPlot, ticks: number[]) => ticks.map((tick) => format(tick)),
        },
      ],
      series: [
        {},
        ...series.map((one) => ({
          label: one.label,
          stroke: colourOf(one.colour),
          width: 1.5,
          points: {
            show: false,
            size: 4,
            fill: colourOf(one.colour),
            filter: (plot: uPlot, index: number) =>
              findIsolatedPointIndexes([...(plot.data[index] ?? [])], [...plot.data[0]], gapSeconds),
          },
          ...(one.fill ? { fill: `color-mix(in srgb, ${colourOf(one.colour)} 14%, transparent)` } : {}),
          ...(one.dashed ? { dash: [4, 3] } : {}),
          ...(everyMs === null ? {} : { gaps: refineGaps }),
        })),
      ],
      hooks: {
        setCursor: [(plot: uPlot) => (cursorIndex = plot.cursor.idx ?? null)],
      },
    };
  }
  let cursorIndex = $state<number | null>(null);
  let isHovered = $state(false);
  const shownIndex = $derived(cursorIndex ?? indexAtTime(atMs));

  function indexAtTime(moment: number | null): number {
    const next = moment === null ? -1 : times.findIndex((time) => time > moment);
    return next < 0 ? times.length - 1 : Math.max(0, next - 1);
  }

  $effect(() => {
    void optionsKey;
    void height;
    if (!host || width === 0) return;
    const element = host;
    // Do not track the data here. Creating a chart costs more than drawing it, so new data goes to the existing chart.
    const newChart = untrack(() => {
      const fresh = new uPlot(options(), [[], ...series.map(() => [])] as unknown as uPlot.AlignedData, element);
      fresh.setData(data);
      return fresh;
    });
    chart = newChart;
    return () => {
      newChart.destroy();
      chart = null;
    };
  });
  $effect(() => {
    const fresh = data;
    // Also redraw when the axis range changes while the data stays the same.
    void elapsedMs;
    void fromMs;
    void spanMs;
    void ceiling;
    chart?.setData(fresh);
  });

  /**
   * The position and width, in pixels, of each visible band that marks an outage. A band's label is hidden if it does
   * not fit, except on the widest band.
   */
  const shadings = $derived.by(() => {
    const [from, to] = elapsedRange();
    const x = (ms: number): number =>
      yAxisWidth + Math.min(1, Math.max(0, (ms / 1000 - from) / (to - from))) * (width - yAxisWidth - rightPadding);
    const visible = bands
      .map((band) => ({ text: band.label, left: x(band.fromMs), length: x(band.toMs ?? Infinity) - x(band.fromMs) }))
      .filter(({ length }) => length > 0);
    const widest = Math.max(...visible.map(({ length }) => length));
    return visible.map(({ text, left, length }) => {
      const textWidth = text.length * letterWidth;
      return {
        left,
        length,
        text: length === widest || length > textWidth ? text : '',
        isAtEnd: left + textWidth > width,
      };
    });
  });

  function handleClick(): void {
    const time = times[shownIndex];
    if (cursorIndex !== null && time !== undefined) onpick?.(time);
  }
</script>

<figure aria-label={label}>
  <figcaption>
    {#each series as one (one.label)}
      {const value = $derived(one.values[shownIndex])}
      <span class="legend">
        <i class={{ dashed: one.dashed }} style:--colour="var(--{one.colour})"></i>{one.label}
        {#if showsValues || isHovered}<b>{value === null || value === undefined ? '—' : format(value)}</b>{/if}
      </span>
    {/each}
    {#if note !== null}<span class="note">{note}</span>{/if}
  </figcaption>
  <!-- Clicking is only a shortcut. Keyboard users select a time with the replay's slider. -->
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
  <div
    class="canvas"
    bind:this={host}
    {@attach observeSize((view) => (width = Math.floor(view.width)))}
    style:height="{height}px"
    style:margin-top="{labelRowHeight}px"
    onclick={handleClick}
    onpointerenter={() => (isHovered = true)}
    onpointerleave={() => (isHovered = false)}
    aria-hidden="true"
  ></div>
  {#each shadings as { left, length, text, isAtEnd }, index (index)}
    <div
      class={['band', { 'at-end': isAtEnd }]}
      style:left="{left}px"
      style:width="{length}px"
      style:height="{height - 32}px"
    >
      <span>{text}</span>
    </div>
  {/each}
</figure>

<style>
  figure {
    position: relative;
    margin: 0;
    min-width: 0;
  }
  figcaption {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 16px;
    padding: 0 8px 2px;
    font-size: var(--size-caption);
    line-height: 16px;
    color: var(--text-2);
  }
  .legend {
    display: inline-flex;
    align-items: center;
    gap: 6px;
  }
  i {
    width: 12px;
    border-top: 2px solid var(--colour);
  }
  i.dashed {
    /* At this width a dashed border would look solid, so use a dotted one. */
    border-top-style: dotted;
  }
  b {
    font-weight: 600;
    color: var(--text-1);
    min-width: 3em;
  }
  .note {
    margin-left: auto;
    color: var(--text-3);
  }
  /* The shading of an outage. It stops 24 px above the bottom edge, so that it does not cover the time axis. */
  .band {
    position: absolute;
    bottom: 24px;
    display: flex;
    min-width: 2px;
    align-items: flex-start;
    white-space: nowrap;
    font-size: var(--size-caption);
    line-height: 16px;
    color: var(--lost-text);
    background: color-mix(in srgb, var(--lost) 12%, transparent);
    pointer-events: none;
  }
  .band span {
    margin-top: -16px;
  }
  /* These cover the time cursor that a parent draws across its charts. */
  .band span,
  .legend,
  .note {
    z-index: 2;
    background: var(--chart-label-background, transparent);
  }
  .at-end {
    justify-content: flex-end;
  }
  .canvas {
    overflow: hidden;
  }
  .canvas :global(.u-cursor-x) {
    border-color: var(--text-3);
  }
</style>

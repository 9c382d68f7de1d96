<!--
  Charts of a run's throughput, latency and lag, on the same time axis as its timeline. A compared run is drawn dashed.
-->
<script lang="ts">
  import type { DrillSample } from '../../../main/contract/drill-views.ts';
  import { formatCount } from '../../text/format.ts';
  import TimeChart, { type ChartSeries } from '../../ui/TimeChart.svelte';
  import { alignSamplesToTimes } from './samples-at.ts';
  import { plotMarginLeft, plotMarginRight } from './time-axis.ts';

  type Props = {
    samples: readonly DrillSample[];
    /** Samples of a second run to compare with. */
    other?: readonly DrillSample[] | null;
    otherName?: string;
    /** Start of the visible time range. */
    fromMs?: number;
    toMs: number;
    /** Cursor position, or null for no cursor. */
    atMs?: number | null;
    onseek?: (atMs: number) => void;
  };
  const { samples, other = null, otherName = '', fromMs = 0, toMs, atMs = null, onseek }: Props = $props();

  let width = $state(800);
  const colours = ['accent', 'degraded', 'ok', 'epoch-3'];
  const longer = $derived(other !== null && other.length > samples.length ? other : samples);
  const times = $derived(longer.map((sample) => sample.atMs));
  const hasGroups = $derived(namesOf('groups', samples).length > 0);
  const hasProducers = $derived(
    [...samples, ...(other ?? [])].some((sample) => Object.keys(sample.producers).length > 0),
  );

  const own = $derived(alignSamplesToTimes(times, samples));
  const others = $derived(alignSamplesToTimes(times, other ?? []));

  type Client = 'producers' | 'groups';
  function namesOf(client: Client, of: readonly DrillSample[]): readonly string[] {
    return [...new Set(of.flatMap((sample) => Object.keys(sample[client])))];
  }
  /**
   * Returns a chart series for each client of this run, followed by a dashed series for each client of the compared
   * run. A client has the same color in both runs.
   */
  function series(client: Client, value: (sample: DrillSample, name: string) => number | null): ChartSeries[] {
    const names = namesOf(client, samples);
    const theirs = namesOf(client, other ?? []);
    const all = [...new Set([...names, ...theirs])];
    const line = (name: string, isOther: boolean): ChartSeries => ({
      label: isOther ? `${name}, ${otherName}` : name,
      colour: colours[all.indexOf(name) % colours.length] ?? 'accent',
      dashed: isOther,
      values: (isOther ? others : own).map((sample) => (sample === null ? null : value(sample, name))),
    });
    return [...names.map((name) => line(name, false)), ...theirs.map((name) => line(name, true))];
  }
  const topics = $derived([...new Set(samples.flatMap((sample) => Object.keys(sample.topics ?? {})))]);
  /**
   * Plot both the high watermark and the log end offset, because the records between them are uncommitted and may be
   * lost.
   */
  const offsets = $derived(
    topics.flatMap((topic, index): ChartSeries[] => {
      const colour = colours[index % colours.length] ?? 'accent';
      const values = (of: 'highWatermark' | 'logEndOffset') =>
        own.map((sample) => sample?.topics?.[topic]?.[of] ?? null);
      return [
        { label: `${topic}, high watermark`, colour, values: values('highWatermark') },
        { label: `${topic}, log end`, colour, dashed: true, values: values('logEndOffset') },
      ];
    }),
  );
  // Switch to seconds for large values, because an axis label has room for about six characters.
  const milliseconds = (value: number): string =>
    value < 10_000 ? `${formatCount(Math.round(value))} ms` : `${formatCount(Math.round(value / 1000))} s`;
  const rounded = (value: number): string => formatCount(Math.round(value));
</script>

{#snippet chart(title: string, label: string, lines: readonly ChartSeries[], format: (value: number) => string)}
  <section>
    <h2>{title}</h2>
    <TimeChart
      {times}
      series={lines}
      {label}
      {format}
      height={80}
      syncKey="drill"
      {fromMs}
      {atMs}
      elapsedMs={toMs}
      {...onseek ? { onpick: onseek } : {}}
    />
  </section>
{/snippet}

{#if times.length > 1}
  <div class="charts" bind:clientWidth={width}>
    {#if atMs !== null && atMs >= fromMs && atMs <= toMs}<i
        class="cursor"
        style:left="{plotMarginLeft +
          ((atMs - fromMs) / Math.max(1, toMs - fromMs)) * (width - plotMarginLeft - plotMarginRight)}px"
      ></i>{/if}
    {#if hasProducers}
      {@render chart(
        'Acknowledged per second',
        'Acknowledged records per second, by producer',
        series('producers', (sample, name) => sample.producers[name]?.acknowledgedPerSecond ?? null),
        rounded,
      )}
      {@render chart(
        'Latency, p99',
        'Latency of the slowest hundredth, by producer',
        series('producers', (sample, name) => sample.producers[name]?.latencyP99Ms ?? null),
        milliseconds,
      )}
    {/if}
    {#if hasGroups}
      {@render chart(
        'Lag',
        'Lag, by group',
        series('groups', (sample, name) => sample.groups[name]?.lag ?? null),
        rounded,
      )}
    {/if}
    {#if offsets.length > 0}
      {@render chart('High watermark', 'High watermark and log end, by topic', offsets, rounded)}
    {/if}
  </div>
{/if}

<style>
  .charts {
    position: relative;
    /*
     * Each chart adds 56 px on the left for its y axis and 8 px on the right. With this padding, the plot areas line up
     * with the timeline.
     */
    padding: 4px 20px 8px 64px;
  }
  section {
    min-width: 0;
  }
  /* Keep the heading above the cursor line, which would otherwise cross it at the start of the run. */
  h2 {
    position: relative;
    z-index: 2;
    background: var(--surface-1);
    float: left;
    width: 150px;
    margin-left: -48px;
    font-size: var(--size-caption);
    line-height: 16px;
    font-weight: 500;
    color: var(--text-2);
  }
  .cursor {
    position: absolute;
    inset: 0 auto 8px;
    width: 0;
    border-left: 1.5px solid var(--text-1);
    pointer-events: none;
    z-index: 1;
  }
</style>

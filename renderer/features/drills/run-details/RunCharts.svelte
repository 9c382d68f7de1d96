<!--
  Charts of a run's metrics, such as throughput, latency and lag, on the same time axis as its timeline. Outages are
  shaded, and a compared run is drawn dashed.
-->
<script lang="ts">
  import type { ClientOutage, DrillSample } from '../../../../main/contract/drill-views.ts';
  import { epochColors } from '../../../../main/results/timeline/lane-types.ts';
  import { buildDrillCharts, type DrillChart } from '../../../../main/results/timeline/run-charts.ts';
  import TimeChart, { type ChartSeries } from '../../../ui/TimeChart.svelte';
  import { findLatestSampleIndexes, smooth } from './samples-at.ts';
  import { plotMarginLeft, plotMarginRight } from '../../stage/timeline/time-axis.ts';
  import type { CommitPause } from '../../../../main/results/timeline/commit-pauses.ts';

  type Props = {
    samples: readonly DrillSample[];
    /**
     * The client outages measured when the run ended. If null, as during a live run, they are estimated from the
     * samples.
     */
    gaps?: readonly ClientOutage[] | null;
    commitPauses?: readonly CommitPause[];
    /** Selects the charts to draw. */
    shows?: (kind: DrillChart['kind']) => boolean;
    /** Draws the charts larger. This is set for the main chart at the top of a finished run's page. */
    isMain?: boolean;
    /** Averages each rate over at least this many samples. */
    smoothedCountMin?: number;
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
  const {
    samples,
    gaps = null,
    commitPauses = [],
    shows = () => true,
    isMain = false,
    smoothedCountMin = 0,
    other = null,
    otherName = '',
    fromMs = 0,
    toMs,
    atMs = null,
    onseek,
  }: Props = $props();

  let width = $state(800);
  const longerSamples = $derived(other !== null && other.length > samples.length ? other : samples);
  const times = $derived(longerSamples.map((sample) => sample.atMs));
  /** A rate is averaged over the samples in three pixels. Otherwise its jitter would fill a long run's chart with ink. */
  const smoothedCount = $derived(
    Math.max(smoothedCountMin, Math.ceil((3 * times.filter((atMs) => atMs >= fromMs && atMs <= toMs).length) / width)),
  );
  const ownIndexes = $derived(findLatestSampleIndexes(times, samples));
  const otherIndexes = $derived(findLatestSampleIndexes(times, other ?? []));
  const ownCharts = $derived(buildDrillCharts({ samples, gaps }, commitPauses));
  // The compared run is drawn with dashed lines. Leave it out of the offsets chart, which already uses dashes for
  // another purpose.
  const otherCharts = $derived(
    buildDrillCharts({ samples: other ?? [], gaps: [] }).filter(({ kind }) => kind !== 'offsets'),
  );
  const onlyInOther = $derived(otherCharts.filter(({ kind }) => !ownCharts.some((own) => own.kind === kind)));
  const charts = $derived(
    [...ownCharts, ...onlyInOther.map((chart) => ({ ...chart, lines: [], note: null }))].filter(({ kind }) =>
      shows(kind),
    ),
  );

  /** Returns this run's lines, followed by the compared run's lines. A client has the same color in both runs. */
  function seriesOf(chart: DrillChart, compared: DrillChart | undefined): ChartSeries[] {
    const lines = [
      ...chart.lines.map((line) => ({ ...line, indexes: ownIndexes })),
      ...(compared?.lines ?? []).map((line) => {
        return { ...line, label: `${line.label}, ${otherName}`, isDashed: true, indexes: otherIndexes };
      }),
    ];
    const owners = [...new Set(lines.map(({ owner }) => owner))];
    return lines.map(({ label, owner, isDashed, values, indexes }) => ({
      label,
      colour: epochColors[owners.indexOf(owner) % epochColors.length] ?? 'accent',
      dashed: isDashed,
      values: smooth(
        indexes.map((index) => (index === null ? null : (values[index] ?? null))),
        ['writes', 'reads', 'results'].includes(chart.kind) ? smoothedCount : 1,
      ),
    }));
  }
</script>

{#if times.length > 1 && charts.length > 0}
  <div class="charts" bind:clientWidth={width}>
    {#if atMs !== null && atMs >= fromMs && atMs <= toMs}
      <i
        class="cursor"
        style:left="{plotMarginLeft +
        ((atMs - fromMs) / Math.max(1, toMs - fromMs)) * (width - plotMarginLeft - plotMarginRight)}px"
      ></i>
    {/if}
    {#each charts as chart (chart.kind)}
      {const compared = $derived(otherCharts.find(({ kind }) => kind === chart.kind))}
      <section>
        <h2 class={{ main: isMain }}>{chart.title}</h2>
        <!--
          Hide the values in the legend of the offsets chart. Its samples can lag behind the cluster diagram on the
          same page, so the two could show different high watermarks.
        -->
        <TimeChart
          {times}
          series={seriesOf(chart, compared)}
          label={chart.title}
          format={chart.format}
          whole
          ceiling={Math.max(chart.ceiling, compared?.ceiling ?? 0)}
          note={compared === undefined ? chart.note : null}
          bands={chart.bands}
          showsValues={chart.kind !== 'offsets'}
          height={isMain && other === null ? 130 : 80}
          syncKey="drill"
          {fromMs}
          {atMs}
          elapsedMs={toMs}
          {...onseek ? { onpick: onseek } : {}}
        />
      </section>
    {/each}
  </div>
{/if}

<style>
  .charts {
    --chart-label-background: var(--surface-1);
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
  /* Draw the heading in front of the vertical time cursor, which would otherwise cut through its text. */
  h2 {
    position: relative;
    z-index: 2;
    background: var(--surface-1);
    float: left;
    min-width: 190px;
    margin-left: -48px;
    font-size: var(--size-caption);
    line-height: 16px;
    font-weight: 500;
    color: var(--text-2);
  }
  h2.main {
    font-size: var(--size-table);
    font-weight: 600;
    color: var(--text-1);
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

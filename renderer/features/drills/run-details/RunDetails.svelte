<!-- All figures of a finished run: its comparison, totals, charts, elections, expectations and steps. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { DrillRunRecord } from '../../../../main/contract/drill-views.ts';
  import { listReportedGaps } from '../../../../main/results/timeline/client-gaps.ts';
  import { buildDrillCharts, chooseMainChart } from '../../../../main/results/timeline/run-charts.ts';
  import { findOutageAt, reconstructOutages } from '../../../../main/results/timeline/waterfall.ts';
  import type { RunComparison } from '../../../../main/drills/common/what-if/comparison-card.ts';
  import Button from '../../../ui/Button.svelte';
  import Evidence from './Evidence.svelte';
  import OriginalResult from './OriginalResult.svelte';
  import RunCharts from './RunCharts.svelte';
  import RunDifferences from './RunDifferences.svelte';
  import PrefixNote from './PrefixNote.svelte';
  import StepList from './StepList.svelte';
  import type { RunZoom } from '../../stage/timeline/run-zoom.ts';
  import VerdictDetails from './VerdictDetails.svelte';
  import Waterfall from './Waterfall.svelte';
  import ZoomArea from './ZoomArea.svelte';
  import { listSubjectCommitPauses } from '../../../../main/results/timeline/commit-pauses.ts';

  type Props = {
    run: DrillRunRecord;
    /** Empty unless the run is compared with another. */
    sides: RunComparison['sides'];
    zoom: RunZoom;
    atMs: number;
    compare: Snippet | undefined;
  };
  const { run, sides, zoom, atMs, compare }: Props = $props();
  const onseek = (toMs: number): void => zoom.seek(toMs);

  let heading = $state<HTMLElement>();
  export function reveal(): void {
    heading?.focus({ preventScroll: true });
    heading?.scrollIntoView({ block: 'start' });
  }

  const otherSide = $derived(sides.findLast(({ isShown }) => !isShown));
  const other = $derived(otherSide?.run ?? null);
  const gaps = $derived(listReportedGaps(run.verdict));
  /** A comparison keeps the chart of its first run, so that it shows the effect that a change removed. */
  const first = $derived(sides.find((side) => side.run.drill === run.drill)?.run ?? run);
  const mainChart = $derived.by(() => {
    const kind = chooseMainChart(first.verdict, buildDrillCharts({ samples: first.samples, gaps }));
    // The card has the records, and the chart of the offsets cannot draw a second run.
    return kind === 'records' || (other && kind === 'offsets') ? 'writes' : kind;
  });
  const outages = $derived(reconstructOutages(run.marks, run.verdict?.elections ?? []));
  const awaitedElection = $derived(findOutageAt(outages, atMs)?.election ?? null);
</script>

{#snippet charts(samples: DrillRunRecord['samples'], isMain: boolean)}
  <RunCharts
    {samples}
    {gaps}
    commitPauses={listSubjectCommitPauses(run.verdict)}
    {isMain}
    shows={(kind) => (kind === mainChart) === isMain}
    other={other?.samples ?? null}
    otherName={otherSide?.name.toLowerCase() ?? ''}
    {...zoom.window}
    {atMs}
    {onseek}
  />
{/snippet}

<section class="details panel-surface" aria-label="All figures">
  <header>
    <h2 tabindex="-1" bind:this={heading}>All figures</h2>
    {@render compare?.()}
  </header>
  {#if sides.length > 0}<RunDifferences {sides} />{/if}
  {#if run.verdict}<OriginalResult verdict={run.verdict} /><VerdictDetails verdict={run.verdict} />{/if}
  <section class="main-chart" aria-label="Main chart">
    <ZoomArea window={zoom.window} lengthMs={zoom.lengthMs} onzoom={(part) => zoom.show(part)}>
      {@render charts(run.samples, true)}
    </ZoomArea>
  </section>
  <header>
    <h2>More charts</h2>
    {#if awaitedElection !== null && Math.abs(awaitedElection.decidedAtMs - atMs) > 1}
      <Button size="small" onclick={() => onseek(awaitedElection.decidedAtMs)}>
        Go to the election that {awaitedElection.of} waited for
      </Button>
    {/if}
  </header>
  <ZoomArea window={zoom.window} lengthMs={zoom.lengthMs} onzoom={(part) => zoom.show(part)}>
    {@render charts(run.samples, false)}
  </ZoomArea>
  <Waterfall {outages} lengthMs={run.elapsedMs} {onseek} />
  <div class="columns">
    {#if run.verdict}<Evidence verdict={run.verdict} {onseek} />{/if}
    <section>
      <h2>Steps{#if run.source !== ''}, with seed {run.seed}{/if}</h2>
      <PrefixNote owned={run.owned} />
      <StepList steps={run.steps} {onseek} />
    </section>
  </div>
</section>

<style>
  .details {
    overflow: clip;
  }
  .columns {
    display: flex;
    flex-wrap: wrap;
    border-top: 1px solid var(--line);
    overflow-x: auto;
  }
  .columns > :global(*) {
    flex: 1 1 300px;
  }
  .main-chart {
    padding-top: 4px;
  }
  h2 {
    padding: 10px 16px 0;
    font-size: var(--size-table);
    line-height: 20px;
    font-weight: 600;
  }
  header {
    display: flex;
    align-items: center;
    gap: 8px;
    padding-right: 12px;
    background: var(--surface-1);
  }
  header h2 {
    flex: 1;
    padding-block: 14px;
    font-size: var(--size-heading);
    outline: none;
  }
</style>

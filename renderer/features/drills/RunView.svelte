<!--
  The screen of a finished run, whether real or simulated. It starts with the verdict or a comparison, followed by the
  replay and the details. It uses no page context, so that a playable page can include it.
-->
<script lang="ts">
  import Maximize from '@lucide/svelte/icons/maximize-2';
  import ZoomIn from '@lucide/svelte/icons/zoom-in';
  import ZoomOut from '@lucide/svelte/icons/zoom-out';
  import type { ComponentProps, Snippet } from 'svelte';
  import type { Router } from '../../state/router.svelte.ts';
  import RunActions from './RunActions.svelte';
  import type { DrillRunRecord } from '../../../main/contract/drill-views.ts';
  import { findReplayOpening, openBefore } from '../../../main/results/timeline/replay-opening.ts';
  import { listReportedGaps } from '../../../main/results/timeline/client-gaps.ts';
  import { buildDrillResultHeadline } from '../../../main/wording/verdict-headline.ts';
  import { timelineInputFromRun, buildDrillTimelineLanes } from '../../../main/results/timeline/run-lanes.ts';
  import { buildDrillCharts, chooseMainChart } from '../../../main/results/timeline/run-charts.ts';
  import { findOutageAt, reconstructOutages } from '../../../main/results/timeline/waterfall.ts';
  import Button from '../../ui/Button.svelte';
  import IconButton from '../../ui/IconButton.svelte';
  import { isTyping } from '../../ui/is-typing.ts';
  import IncidentReport from '../incidents/IncidentReport.svelte';
  import Replay from '../stage/Replay.svelte';
  import Evidence from './Evidence.svelte';
  import Lanes from './Lanes.svelte';
  import LedgerChart from './LedgerChart.svelte';
  import OriginalResult from './OriginalResult.svelte';
  import RunCharts from './RunCharts.svelte';
  import RunComparison from './RunComparison.svelte';
  import StepList from './StepList.svelte';
  import { panTimeWindow, type TimeWindow, parseTimeWindow, zoomTimeWindow, axisLengthMs } from './time-axis.ts';
  import VerdictDetails from './VerdictDetails.svelte';
  import VerdictHead from './VerdictHead.svelte';
  import Waterfall from './Waterfall.svelte';
  import ZoomArea from './ZoomArea.svelte';
  import { listSubjectCommitPauses } from '../../../main/results/timeline/commit-pauses.ts';

  type Props = Pick<ComponentProps<typeof Replay>, 'fork' | 'ontarget'> &
    Pick<ComponentProps<typeof VerdictHead>, 'lead'> &
    Pick<ComponentProps<typeof RunActions>, 'change' | 'onbranch'> & {
      run: DrillRunRecord;
      comparison: ComponentProps<typeof RunComparison> | null;
      /** Holds the moment and the zoom. */
      place: Pick<Router, 'query' | 'setQuery'>;
      /** These are shown above the replay, among its controls, and at the end. */
      note?: Snippet;
      tools?: Snippet<[{ replay: Replay | undefined; title: string; name: string }]> | undefined;
      children?: Snippet;
    };
  const { run, lead = null, comparison, place, change, onbranch, note, tools, children, ...stage }: Props = $props();

  const otherSide = $derived(comparison?.sides.findLast(({ isShown }) => !isShown));
  const other = $derived(otherSide?.run ?? null);
  let replay = $state<Replay>();
  export const togglePlay = (): void => replay?.togglePlay();
  const lanes = $derived(buildDrillTimelineLanes(timelineInputFromRun(run)));
  const otherLanes = $derived(other === null ? [] : buildDrillTimelineLanes(timelineInputFromRun(other)));
  const gaps = $derived(listReportedGaps(run.verdict));
  /** A comparison keeps the chart and the topic of its first run, so that they show the harm that a change removed. */
  const first = $derived(comparison?.sides.find((side) => side.run.drill === run.drill)?.run ?? run);
  const mainChart = $derived.by(() => {
    const kind = chooseMainChart(first.verdict, buildDrillCharts({ samples: first.samples, gaps }));
    // These two charts cannot draw a second run.
    return comparison && (kind === 'records' || kind === 'offsets') ? 'writes' : kind;
  });
  const lengthMs = $derived(axisLengthMs(Math.max(run.elapsedMs, other?.elapsedMs ?? 0)));
  const opening = $derived.by(() => {
    const { topic, partition } = findReplayOpening(first, lead?.measure);
    // A what-if differs from its original because of the change, unless that applies from the beginning.
    if (stage.fork?.atMs) return openBefore({ topic, partition }, stage.fork.atMs, 'the change that the what-if makes');
    return { ...findReplayOpening(run, lead?.measure), topic, partition };
  });
  const atMs = $derived(Math.min(Number(place.query('at') || opening.atMs), stage.fork?.lengthMs ?? run.elapsedMs));
  const headline = $derived(run.verdict && buildDrillResultHeadline(run.verdict));
  const sentence = $derived(headline?.sentence);
  const outages = $derived(reconstructOutages(run.marks, run.verdict?.elections ?? []));
  const awaitedElection = $derived(findOutageAt(outages, atMs)?.election ?? null);

  /** The visible time range. */
  const timeWindow = $derived(parseTimeWindow(place.query('from'), place.query('to'), lengthMs));
  const showsWholeRun = $derived(timeWindow.fromMs === 0 && timeWindow.toMs === lengthMs);
  const queryOf = ({ fromMs, toMs }: TimeWindow): Record<string, string | null> =>
    fromMs === 0 && toMs === lengthMs ? { from: null, to: null } : { from: String(fromMs), to: String(toMs) };

  const setTimeWindow = (part: TimeWindow): void => place.setQuery(queryOf(part));
  /** Zooms around the cursor if it is visible, otherwise around the center. */
  function zoom(factor: number): void {
    const isSeen = atMs >= timeWindow.fromMs && atMs <= timeWindow.toMs;
    setTimeWindow(
      zoomTimeWindow(timeWindow, factor, isSeen ? atMs : (timeWindow.fromMs + timeWindow.toMs) / 2, lengthMs),
    );
  }
  function seek(time: number): void {
    const moment = Math.max(0, Math.round(time));
    place.setQuery({ at: String(moment), ...queryOf(panTimeWindow(timeWindow, moment, lengthMs)) });
  }
  const seekNext = (among: readonly number[]): void => seek(among.find((each) => each > atMs) ?? run.elapsedMs);
  const seekPrevious = (among: readonly number[]): void => seek(among.findLast((each) => each < atMs) ?? 0);
  const elections = $derived(
    (run.verdict?.elections ?? []).map((each) => Math.round(each.decidedAtMs)).sort((one, other) => one - other),
  );

  const keyHandlers: Readonly<Record<string, () => void>> = {
    ArrowRight: () => replay?.step(1),
    ArrowLeft: () => replay?.step(-1),
    k: () => replay?.togglePlay(),
    ']': () => seekNext(elections),
    '[': () => seekPrevious(elections),
    '+': () => zoom(0.5),
    '-': () => zoom(2),
    '0': () => setTimeWindow({ fromMs: 0, toMs: lengthMs }),
  };
  /** Handles the replay shortcuts, unless the user is typing or another control has handled the key. */
  function onkeydown(event: KeyboardEvent): void {
    const act = keyHandlers[event.key];
    if (!act || isTyping(event) || event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented) return;
    event.preventDefault();
    act();
  }
</script>

<svelte:window {onkeydown} />

{#snippet charts(samples: DrillRunRecord['samples'], isMain: boolean)}
  <RunCharts
    {samples}
    {gaps}
    commitPauses={listSubjectCommitPauses(run.verdict)}
    {isMain}
    shows={(kind) => (kind === mainChart) === isMain}
    other={other?.samples ?? null}
    otherName={otherSide?.name.toLowerCase() ?? ''}
    {...timeWindow}
    {atMs}
    onseek={seek}
  />
{/snippet}

<!--
    The result summary scrolls with the page. Pinned to the top, it would leave no room for the rest in a small window.
  -->
<div class="run" data-testid="verdict">
  {#if comparison}
    <RunComparison {...comparison}>{@render charts(run.samples, true)}</RunComparison>
  {:else if run.verdict}
    <VerdictHead verdict={run.verdict} {lead} />
  {/if}
  {@render note?.()}
  <div class="panes">
    <div>
      <Replay bind:this={replay} {...stage} {run} {atMs} {opening} onseek={seek}>
        {@render tools?.({ replay, title: lead?.sentence || sentence || run.title, name: run.drill })}
      </Replay>
    </div>
    <RunActions {run} {atMs} {change} {onbranch} onseek={seek} />
  </div>
  {#if run.verdict}<OriginalResult verdict={run.verdict} />{/if}
  {#if comparison && run.verdict}<VerdictHead verdict={run.verdict} {lead} />{:else}
    <section class="main-chart" aria-label="Main chart">
      {#if mainChart === 'records' && run.verdict}
        <LedgerChart verdict={run.verdict} />
      {:else}
        <ZoomArea window={timeWindow} {lengthMs} onzoom={setTimeWindow}>{@render charts(run.samples, true)}</ZoomArea>
      {/if}
    </section>
  {/if}
  {#if run.verdict?.incident}<IncidentReport report={run.verdict.incident} onseek={seek} />{/if}
  {#if run.verdict}<VerdictDetails verdict={run.verdict} />{/if}
  <header>
    <h2>Timeline</h2>
    {#if awaitedElection !== null && Math.abs(awaitedElection.decidedAtMs - atMs) > 1}
      <Button size="small" onclick={() => seek(awaitedElection.decidedAtMs)}
        >Go to the election that {awaitedElection.of} waited for</Button
      >
    {/if}
    <IconButton label="Zoom in" tip="Zoom in (+), or drag across the timeline" onclick={() => zoom(0.5)}
      ><ZoomIn size={16} /></IconButton
    >
    <IconButton label="Zoom out" tip="Zoom out (-)" disabled={showsWholeRun} onclick={() => zoom(2)}
      ><ZoomOut size={16} /></IconButton
    >
    <IconButton
      label="Zoom to fit"
      tip="Zoom to fit (0)"
      disabled={showsWholeRun}
      onclick={() => setTimeWindow({ fromMs: 0, toMs: lengthMs })}><Maximize size={14} /></IconButton
    >
  </header>
  <ZoomArea window={timeWindow} {lengthMs} onzoom={setTimeWindow}>
    <Lanes {lanes} {...timeWindow} {atMs} onseek={seek} />
    {#if other}
      <h2>{otherSide?.name}</h2>
      <Lanes lanes={otherLanes} {...timeWindow} {atMs} onseek={seek} />
    {/if}
    {@render charts(run.samples, false)}
  </ZoomArea>
  <details open={run.verdict?.failure !== null}>
    <summary>Details <span>Clients, elections, expectations and steps</span></summary>
    <Waterfall {outages} lengthMs={run.elapsedMs} onseek={seek} />
    <div class="columns">
      {#if run.verdict}<Evidence verdict={run.verdict} onseek={seek} />{/if}
      <section>
        <h2>
          Steps{#if run.source !== ''}, with seed {run.seed}{/if}
        </h2>
        <StepList steps={run.steps} onseek={seek} />
      </section>
    </div>
  </details>
  {@render children?.()}
</div>

<style>
  .run {
    flex: 1;
    min-height: 0;
    overflow: auto;
    background: var(--surface-1);
  }
  summary {
    padding: 10px 16px;
    border-top: 1px solid var(--line);
    font-size: var(--size-table);
    font-weight: 600;
    cursor: pointer;
  }
  summary span {
    margin-left: 8px;
    font-weight: 400;
    color: var(--text-3);
  }
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(280px, 340px);
    border-top: 1px solid var(--line);
    overflow-x: auto;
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
    position: sticky;
    top: 0;
    z-index: 3;
    display: flex;
    align-items: center;
    gap: 8px;
    padding-right: 12px;
    background: var(--surface-1);
  }
  header h2 {
    flex: 1;
    padding-bottom: 10px;
  }
  .panes {
    display: grid;
    grid-template-columns: minmax(0, 1fr) clamp(250px, 22vw, 360px);
    border-bottom: 1px solid var(--line);
  }
</style>

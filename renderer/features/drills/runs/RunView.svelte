<!--
  The screen of a finished run, whether real or simulated: its result card, its replay, its steps and its what-ifs. It
  uses no page context, so that a playable page can include it.
-->
<script lang="ts">
  import { tick, type ComponentProps, type Snippet } from 'svelte';
  import type { DrillRunRecord } from '../../../../main/contract/drill-views.ts';
  import { findReplayOpening, openBefore } from '../../../../main/results/timeline/replay-opening.ts';
  import { buildComparisonCard, type RunComparison } from '../../../../main/drills/common/what-if/comparison-card.ts';
  import { buildAnswerCard, buildDebriefCard, buildDrillCard } from '../../../../main/results/words/drill-card.ts';
  import type { ResultLead } from '../../../../main/results/words/verdict-headline.ts';
  import { findLossFixSuggestion } from '../../../../main/drills/common/what-if/suggest-changes.ts';
  import { compareTimelines } from '../../../../main/results/runs/compared-timeline.ts';
  import { buildDrillTimeline, withoutTimelineTables } from '../../../../main/results/runs/run-timeline.ts';
  import Button from '../../../ui/Button.svelte';
  import Segmented from '../../../ui/Segmented.svelte';
  import IncidentReport from '../on-call/IncidentReport.svelte';
  import ResultCard from '../../stage/result/ResultCard.svelte';
  import Replay from '../../stage/replay/Replay.svelte';
  import { RunZoom, type ReplayPlace } from '../../stage/timeline/run-zoom.ts';
  import DrillLayout from '../DrillLayout.svelte';
  import Predictions from '../run-details/Predictions.svelte';
  import ReplayKeys from './ReplayKeys.svelte';
  import RunDetails from '../run-details/RunDetails.svelte';
  import PrefixNote from '../run-details/PrefixNote.svelte';
  import RunSteps from './RunSteps.svelte';
  import StepsPanel from '../StepsPanel.svelte';
  import WhatIfList, { type WhatIfOffer } from '../run-again/WhatIfList.svelte';

  type Props = Pick<ComponentProps<typeof Replay>, 'fork' | 'ontarget'> &
    Pick<ComponentProps<typeof RunSteps>, 'changed'> & {
      run: DrillRunRecord;
      lead?: ResultLead | null;
      comparison: RunComparison | null;
      /** True while a what-if is being simulated. The card must not look like its result until then. */
      isSimulating?: boolean;
      /** Puts another side of the comparison on the stage. */
      onshow: (run: RunComparison['sides'][number]['run']) => void;
      place: ReplayPlace;
      whatIf: WhatIfOffer | undefined;
      onedit: (() => void) | undefined;
      /** These are shown in the card, among the replay's controls, in the head of all figures, and at the end. */
      note?: Snippet;
      tools?: Snippet<[{ replay: Replay | undefined; title: string; name: string }]> | undefined;
      compare?: Snippet;
      children?: Snippet;
    };
  const {
    run,
    lead = null,
    comparison,
    isSimulating = false,
    onshow,
    place,
    whatIf,
    onedit,
    changed,
    fork,
    ontarget,
    note,
    tools,
    compare,
    children,
  }: Props = $props();

  let replay = $state<Replay>();
  let details = $state<RunDetails>();
  export const togglePlay = (): void => replay?.togglePlay();

  const sides = $derived(comparison?.sides ?? []);
  const otherSide = $derived(sides.findLast(({ isShown }) => !isShown));
  const timeline = $derived.by(() => {
    const [before, now] = sides.filter((side) => side.isShown || side === otherSide);
    if (before === undefined || now === undefined) return buildDrillTimeline(run);
    return compareTimelines({
      before: buildDrillTimeline(before.run),
      now: buildDrillTimeline(now.run, before.run),
      shown: now.isShown ? 'now' : 'before',
    });
  });
  const card = $derived.by(() => {
    if (comparison) return buildComparisonCard(comparison);
    if (run.verdict?.incident) return buildDebriefCard(run.verdict, run.verdict.incident);
    return run.verdict && (lead === null ? buildAnswerCard(run.verdict) : buildDrillCard(run.verdict, { lead }));
  });
  const pendingCard = $derived({
    headline: 'Simulating the change…',
    tone: 'muted' as const,
    cause: 'The figures and the replay below do not include it yet.',
    tables: [],
  });
  const lossFix = $derived(
    comparison || isSimulating ? undefined : findLossFixSuggestion(run, whatIf?.suggestions ?? []),
  );
  /** The measure whose cause the user has opened. The stage then shows its effect. */
  let openMeasure = $derived.by((): string | null => {
    void run;
    return null;
  });
  const opening = $derived.by(() => {
    const measure = openMeasure ?? lead?.measure;
    const own = findReplayOpening(run, measure);
    // A debrief describes the cluster as the learner left it, before the clean-up.
    const cleanUp = run.verdict?.incident?.onCall && run.steps.find(({ isCleanUp }) => isCleanUp);
    if (cleanUp && openMeasure === null) return { ...own, effectMs: Math.floor(cleanUp.startMs) - 1 };
    const first = sides.find((side) => side.run.drill === run.drill)?.run;
    if (first === undefined || openMeasure !== null) return own;
    // A comparison keeps the partition of its first run, so that it shows the effect that a change removed.
    const { topic, partition, view, group, effectMs } = findReplayOpening(first, measure);
    if (!fork?.atMs) return { ...own, topic, partition, view, group };
    const before = openBefore({ topic, partition }, fork.atMs, 'the change that the what-if makes');
    // If nothing happens after the change, the stage rests where the original run showed its effect.
    // It rests at the end instead if a step had no effect, because the caption would announce that step.
    const fallbackMs = run.steps.some(({ hasNoEffect }) => hasNoEffect) ? Math.floor(run.elapsedMs) : effectMs;
    return {
      ...before,
      view,
      group,
      effectMs: [own.effectMs, fallbackMs].find((each) => each > fork.atMs) ?? before.effectMs,
    };
  });
  const atMs = $derived(Math.min(Number(place.query('at') || opening.effectMs) || 0, fork?.lengthMs ?? run.elapsedMs));
  const zoom = $derived(new RunZoom(place, fork?.lengthMs ?? Math.max(run.elapsedMs, otherSide?.run.elapsedMs ?? 0)));
  const seek = (toMs: number): void => zoom.seek(toMs);
  let showsDetails = $state(false);

  function showEffect(key: string | null): void {
    openMeasure = key;
    place.setQuery({ at: null });
  }

  function showSide(name: string): void {
    const side = sides.find((each) => each.name === name);
    if (side?.isShown === false) onshow(side.run);
  }

  async function toggleDetails(): Promise<void> {
    showsDetails = !showsDetails;
    await tick();
    details?.reveal();
  }
</script>

<ReplayKeys {replay} {zoom} {atMs} electionsMs={run.verdict?.elections.map(({ decidedAtMs }) => decidedAtMs) ?? []} />

<DrillLayout testId="verdict">
  {#snippet top()}
    <ResultCard
      card={
        isSimulating
          ? pendingCard
          : card
            ? withoutTimelineTables(card, timeline)
            : { headline: 'This run has no result.', tone: 'muted', cause: null, tables: [] }
      }
    >
      {#snippet actions()}
        {#if lossFix}
          <Button size="small" disabled={whatIf?.isBusy} onclick={() => whatIf?.onsuggestion(lossFix)}>
            Show the fix
          </Button>
        {/if}
        <Button look="link" size="small" aria-expanded={showsDetails} onclick={() => void toggleDetails()}>
          All figures
        </Button>
      {/snippet}
      {#if run.verdict?.questions.some(({ predicted }) => predicted !== null)}
        <Predictions questions={run.verdict.questions} />
      {/if}
      {@render note?.()}
    </ResultCard>
    {#if run.verdict?.incident}<IncidentReport report={run.verdict.incident} onseek={seek} />{/if}
  {/snippet}
  {#snippet stage()}
    <Replay
      bind:this={replay}
      {run}
      {atMs}
      {opening}
      {fork}
      {ontarget}
      {timeline}
      {zoom}
      onfigure={showEffect}
      grows
      onseek={seek}
    >
      {#if comparison}
        <Segmented
          label="Run on the stage"
          choices={sides.map(({ name }) => ({ value: name, label: name }))}
          value={sides.find(({ isShown }) => isShown)?.name ?? null}
          onchange={showSide}
        />
      {/if}
      {@render tools?.({ replay, title: card?.headline ?? run.title, name: run.drill })}
    </Replay>
  {/snippet}
  {#snippet side()}
    <StepsPanel>
      {#snippet actions()}
        {#if onedit}<Button look="link" size="small" onclick={onedit}>Edit</Button>{/if}
      {/snippet}
      <PrefixNote owned={run.owned} />
      <RunSteps
        steps={run.steps}
        source={run.source}
        {atMs}
        {changed}
        onseek={seek}
        onwhatif={
          whatIf?.engines.includes('simulation') ? (change) => void whatIf.onchange(change, 'simulation') : undefined
        }
      />
    </StepsPanel>
    {#if whatIf}<WhatIfList source={run.source} offer={whatIf} />{/if}
  {/snippet}
  {#if showsDetails}<RunDetails bind:this={details} {run} {sides} {zoom} {atMs} {compare} />{/if}
  {@render children?.()}
</DrillLayout>

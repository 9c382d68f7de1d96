<!--
  Replays a run on the stage, above its timeline. The user can play, pause, slow down and step from event to event.
-->
<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import { type ComponentProps, onMount, type Snippet, tick } from 'svelte';
  import { prefersReducedMotion } from 'svelte/motion';
  import { MediaQuery } from 'svelte/reactivity';
  import type { DrillReplayData } from '../../../../main/contract/drill-views.ts';
  import type { ReplayOpening } from '../../../../main/results/timeline/replay-opening.ts';
  import { isWithin } from '../../../../main/results/episodes/periods.ts';
  import {
    buildReplayTimeline,
    listBusyPeriods,
    type RunTimeline,
  } from '../../../../main/results/runs/run-timeline.ts';
  import { createTimeScale, findQuietStretches } from '../../../../main/results/timeline/time-scale.ts';
  import { toListKey } from '../../../../main/results/words/counted-words.ts';
  import type { ClusterModel } from '../../../state/cluster-model.ts';
  import Button from '../../../ui/Button.svelte';
  import IconButton from '../../../ui/IconButton.svelte';
  import Menu from '../../../ui/Menu.svelte';
  import { advancePlayhead, onEachFrame } from './playback.ts';
  import { ReplayStageBuilder } from './replay-stage.ts';
  import {
    hasOnlyProducers,
    preferredStageHeight,
    type StageCard,
    type StageLink,
    type StageTarget,
    type StageView,
  } from '../model/stage-state.ts';
  import Stage from '../Stage.svelte';
  import StageFocus from '../StageFocus.svelte';
  import StageViewSwitch from '../StageViewSwitch.svelte';
  import ConsumerView from '../consumers/ConsumerView.svelte';
  import { drawObservedGroups } from '../consumers/observed-consumers.ts';
  import { RecordedConsumers } from '../consumers/recorded-consumers.ts';
  import LagCurve from '../consumers/LagCurve.svelte';
  import type { RunZoom } from '../timeline/run-zoom.ts';
  import Timeline from '../timeline/Timeline.svelte';
  import ZoomButtons from '../timeline/ZoomButtons.svelte';

  type Props = {
    run: DrillReplayData;
    atMs: number;
    /** Its topic and partition are shown until the user chooses others. */
    opening: ReplayOpening;
    autoplay?: boolean;
    startSpeed?: number;
    /** Playback pauses at each of these times, which are whole milliseconds in ascending order. */
    pausesMs?: readonly number[];
    /** Replaces the stage's caption while playback is paused. */
    pausedCaption?: string | undefined;
    /** Makes the stage fill the flex container. */
    grows?: boolean;
    /** Without a timeline, the lanes have no figures and no folds. */
    timeline?: RunTimeline | undefined;
    zoom?: RunZoom | undefined;
    /** Called with the key of the measure whose cause the user opened, or with null when it is closed. */
    onfigure?: ((key: string | null) => void) | undefined;
    recordList?: ComponentProps<typeof Timeline>['recordList'];
    /** A panel beside the stage, or below it in a small window. */
    beside?: Snippet | undefined;
    /** Called when the user seeks, and a few times per second during playback. */
    onseek: (atMs: number) => void;
    /** For two runs that share the scrubber: the length of the longer one, and the time at which they part. */
    fork?: { readonly lengthMs: number; readonly atMs: number } | undefined;
    /** Makes the brokers and the links clickable. Playback pauses, and `model` is the cluster at that moment. */
    ontarget?: ((target: number | StageLink, anchor: HTMLElement, model: ClusterModel) => void) | undefined;
    /** Additional controls, shown at the end of the playback bar. */
    children?: Snippet;
  };
  const {
    run,
    atMs,
    opening,
    autoplay = false,
    startSpeed = 0.25,
    pausesMs = [],
    pausedCaption,
    grows = false,
    timeline,
    zoom,
    onfigure,
    recordList,
    beside,
    onseek,
    fork,
    ontarget,
    children,
  }: Props = $props();

  /** A recording of several minutes, such as that of a watch, can also be played faster than real time. */
  const speeds = $derived([0.1, 0.25, 1, ...(run.elapsedMs > 120_000 ? [10, 60] : [])]);
  /**
   * The minimum interval between `onseek` calls during playback. A parent may store the position in the URL, and
   * browsers limit how often the URL can change.
   */
  const reportIntervalMs = 250;
  const captionIntervalMs = 50;

  /** In a short window, the brokers get compact cards, so that all of them fit below a verdict. */
  const isShort = new MediaQuery('max-height: 760px');

  const lengthMs = $derived(fork?.lengthMs ?? run.elapsedMs);
  const replay = $derived(new ReplayStageBuilder(run, opening, timeline?.resultHistories));
  let chosen = $state.raw<StageTarget>({ topic: '', partition: null });
  const topic = $derived(
    [chosen.topic, opening.topic, ...run.topics].find((name) => run.topics.includes(name ?? '')) ?? '',
  );
  const stops = $derived(replay.stops(topic, chosen.partition));
  let speed = $derived(startSpeed);
  /** The position during playback, or null while paused. */
  let playheadMs = $state<number | null>(null);
  let reportedMs = 0;
  const isPlaying = $derived(playheadMs !== null);
  /** The frame that is being saved, which overrides the user's position. */
  let savedFrameMs = $state<number | null>(null);
  let container = $state<HTMLElement>();
  const nowMs = $derived(savedFrameMs ?? playheadMs ?? atMs);
  /** From the resting frame and from the end, playback starts again just before the cause. */
  const startsAgain = $derived(atMs === opening.effectMs || atMs >= Math.floor(lengthMs));
  const openingView = $derived(opening.view ?? 'replicas');
  /** The user's choice holds until the replay opens on another view. */
  let chosenView: StageView = $derived(openingView);
  const sampleMs = $derived(run.samples.findLast((sample) => sample.atMs <= nowMs)?.atMs ?? 0);
  /** The Consumers view changes only with a sample, so its caption is not computed for every animation frame. */
  const stageMs = $derived(
    isPlaying && chosenView === 'consumers' ? Math.floor(nowMs / captionIntervalMs) * captionIntervalMs : nowMs,
  );
  const stage = $derived(replay.at(stageMs, topic, chosen.partition));
  const shownTimeline = $derived(timeline ?? buildReplayTimeline(run));
  const isUnrecorded = $derived(shownTimeline.unrecorded.some((gap) => isWithin(nowMs, gap)));
  const caption = $derived.by(() => {
    if (isUnrecorded) return 'This moment was not recorded. The stage shows the last frame before it.';
    return isPlaying ? undefined : pausedCaption;
  });

  const recorded = $derived(new RecordedConsumers(run.samples, run.verdict));
  const isRecorded = $derived(recorded.has(topic));
  const hasConsumers = $derived(isRecorded || stage.groups.length > 0);
  const showsConsumers = $derived(hasConsumers && chosenView === 'consumers');
  const sampledCluster = $derived(replay.clusterAt(nowMs));
  const pictures = $derived(
    isRecorded ? recorded.at(sampleMs, topic, opening.group) : drawObservedGroups(sampledCluster, topic),
  );
  const lagHistory = $derived(isRecorded ? recorded.lagHistory(topic) : replay.observedLagHistory(topic));

  const showsLag = $derived(showsConsumers && lagHistory !== null);
  const scale = $derived.by(() => {
    const visible = zoom?.window ?? { fromMs: 0, toMs: lengthMs };
    // The lag keeps changing in a stretch in which the lanes are quiet.
    if (timeline === undefined || showsLag || zoom?.showsWholeRun === false) return createTimeScale(visible);
    return createTimeScale(visible, findQuietStretches(visible, listBusyPeriods(timeline)));
  });

  const height = $derived.by(() => {
    const preferred = preferredStageHeight(stage.brokers.length);
    if (!isShort.current || stage.brokers.length < 3) return preferred;
    const savedByCompactCards = 84;
    const controllerRowHeight = stage.controllers.length > 0 ? 60 : 0;
    return preferred - savedByCompactCards - controllerRowHeight;
  });

  function seek(toMs: number): void {
    playheadMs = null;
    onseek(Math.round(toMs));
  }

  function openTarget(target: number | StageLink, anchor: HTMLElement): void {
    const model = replay.clusterAt(nowMs);
    seek(nowMs);
    ontarget?.(target, anchor, model);
  }

  function openLostRecords({ client, state }: StageCard): void {
    const key = toListKey(client, 'lost');
    if (state.word === 'lost records' && recordList?.key !== key) recordList?.toggle(key);
  }

  export function togglePlay(): void {
    if (playheadMs !== null) return seek(playheadMs);
    reportedMs = atMs;
    playheadMs = startsAgain ? opening.atMs : atMs;
  }

  onMount(() => {
    if (autoplay && !prefersReducedMotion.current && document.documentElement.dataset['motion'] !== 'reduced')
      togglePlay();
  });

  export function step(direction: 1 | -1): void {
    const stop = direction > 0 ? stops.find((each) => each > nowMs) : stops.findLast((each) => each < nowMs);
    seek(stop ?? (direction > 0 ? lengthMs : 0));
  }

  export const outline = () => ({ stops, elapsedMs: run.elapsedMs });

  export async function showFrame(frameMs: number | null): Promise<{ element: HTMLElement; atMs: number }> {
    if (playheadMs !== null) seek(playheadMs);
    savedFrameMs = frameMs;
    await tick();
    const element = container?.querySelector<HTMLElement>('.stage');
    if (!element) throw new Error('the replay was closed');
    for (const each of element.getAnimations({ subtree: true })) if (each instanceof CSSTransition) each.finish();
    return { element, atMs: nowMs };
  }

  // Pause playback if the parent changes the position, for example after a click on the timeline.
  $effect(() => {
    if (atMs !== reportedMs) playheadMs = null;
  });

  $effect(() => {
    if (!isPlaying) return;
    let nextReportMs = 0;
    return onEachFrame((elapsedMs) => {
      const toMs = advancePlayhead(scale, nowMs, elapsedMs, speed);
      const pauseMs = pausesMs.find((each) => each > nowMs && each <= toMs);
      if (pauseMs !== undefined) return seek(pauseMs);
      if (toMs >= lengthMs) return seek(lengthMs);
      playheadMs = toMs;
      if (performance.now() < nextReportMs) return;
      nextReportMs = performance.now() + reportIntervalMs;
      reportedMs = Math.round(toMs);
      onseek(reportedMs);
    });
  });
</script>

{#snippet consumers()}
  <ConsumerView {pictures} fills={grows} partition={chosen.partition ?? opening.partition} />
{/snippet}

<div class={['top', { split: beside }]}>
  <div class={['frame', { unrecorded: isUnrecorded }]} bind:this={container}>
    <Stage
      stage={caption ? { ...stage, caption: { text: caption, tone: 'degraded' } } : stage}
      {...grows ? { grows } : { height }}
      hidesEmptyGroups={hasOnlyProducers(run.samples.at(-1))}
      consumers={showsConsumers ? consumers : undefined}
      clockMs={nowMs}
      showsLoad={run.samples.length > 0}
      onbroker={ontarget && openTarget}
      onlink={ontarget && openTarget}
      onchoose={(target) => (chosen = target)}
      oncard={openLostRecords}
    >
      {#if showsConsumers}
        <StageFocus topics={run.topics} {topic} onchange={(name) => (chosen = { topic: name, partition: null })} />
      {/if}
      {#if hasConsumers}<StageViewSwitch view={chosenView} onchange={(view) => (chosenView = view)} />{/if}
    </Stage>
  </div>
  {#if beside}<div class="beside">{@render beside()}</div>{/if}
</div>
<div class="controls" role="group" aria-label="Replay">
  <Button look="primary" tip={startsAgain && !isPlaying ? opening.caption : undefined} onclick={togglePlay}>
    {#if isPlaying}<Pause size={12} />{:else}<Play size={12} />{/if}
    <span class="verb">{isPlaying ? 'Pause' : startsAgain ? 'Replay' : 'Play'}</span>
  </Button>
  <Menu align="start" items={speeds.map((each) => ({ kind: 'action', label: `${each}×`, run: () => (speed = each) }))}>
    {#snippet trigger({ props })}
      <Button {...props} look="quiet" aria-label="Speed: {speed}×">{speed}× <ChevronDown size={12} /></Button>
    {/snippet}
  </Menu>
  <IconButton repeats label="Previous event" tip="Previous event (←)" onclick={() => step(-1)}>
    <ChevronLeft size={16} />
  </IconButton>
  <IconButton repeats label="Next event" tip="Next event (→)" onclick={() => step(1)}>
    <ChevronRight size={16} />
  </IconButton>
  <span class="time">
    <output aria-live="off">{(nowMs / 1000).toFixed(2)} s</output> of {(lengthMs / 1000).toFixed(2)} s
  </span>
  {@render children?.()}
  {#if zoom}<ZoomButtons {zoom} atMs={nowMs} />{/if}
</div>
<Timeline
  timeline={shownTimeline}
  {scale}
  forkMs={fork?.atMs}
  playhead={{ atMs: nowMs, lengthMs, seek, step }}
  {onfigure}
  {recordList}
  onzoom={zoom && ((factor, aroundMs) => zoom.scale(factor, aroundMs))}
>
  {#if showsConsumers && lagHistory}
    <LagCurve
      history={lagHistory}
      label={isRecorded ? 'Unprocessed records' : 'Records after the committed offset'}
      fromMs={scale.fromMs}
      toMs={scale.toMs}
      atMs={nowMs}
    />
  {/if}
</Timeline>

<style>
  .top {
    display: contents;
  }
  .split {
    display: grid;
    flex: 1 0 auto;
    grid-template-columns: minmax(0, 1fr) clamp(480px, 42%, 720px);
  }
  /* A long list scrolls, instead of stretching the stage. */
  .beside {
    display: flex;
    contain: size;
    min-height: 320px;
    border-left: 1px solid var(--line);
  }
  @media (max-width: 1279px) {
    .split {
      grid-template-columns: minmax(0, 1fr);
    }
    .beside {
      min-height: 440px;
      border-top: 1px solid var(--line);
      border-left: 0;
    }
  }
  .frame {
    display: flex;
    flex: 1 0 auto;
    flex-direction: column;
  }
  /* The controls stay in view below a stage that is taller than the window. */
  .controls {
    position: sticky;
    bottom: 0;
    background: var(--surface-1);
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px;
    padding: 4px 12px 4px 16px;
  }
  .verb {
    width: 42px;
    text-align: left;
  }
  .unrecorded {
    filter: grayscale(1);
  }
  .time {
    margin: 0 auto 0 6px;
    font-size: var(--size-table);
    color: var(--text-3);
  }
</style>

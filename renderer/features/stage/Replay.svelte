<!--
  Replays a finished drill (a scripted failure scenario) in the animated cluster diagram. The user can play, pause,
  slow down and step from event to event.
-->
<script lang="ts">
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import { onMount, type Snippet, tick, untrack } from 'svelte';
  import { prefersReducedMotion } from 'svelte/motion';
  import { MediaQuery } from 'svelte/reactivity';
  import type { DrillReplayData } from '../../../main/contract/drill-views.ts';
  import type { ReplayOpening } from '../../../main/results/timeline/replay-opening.ts';
  import type { ClusterModel } from '../../state/cluster-model.ts';
  import Button from '../../ui/Button.svelte';
  import IconButton from '../../ui/IconButton.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import { ReplayStageBuilder } from './replay-stage.ts';
  import { preferredStageHeight, type StageLink } from './stage-state.ts';
  import Stage from './Stage.svelte';
  import StageFocus from './StageFocus.svelte';

  type Props = {
    run: DrillReplayData;
    atMs: number;
    /** Its topic and partition are shown until the user chooses others. */
    opening: ReplayOpening;
    autoplay?: boolean;
    /** Called when the user seeks, and a few times per second during playback. */
    onseek: (atMs: number) => void;
    /** For two runs that share the scrubber: the length of the longer one, and the time at which they part. */
    fork?: { readonly lengthMs: number; readonly atMs: number } | undefined;
    /** Makes the brokers and the links clickable. Playback pauses, and `model` is the cluster at that moment. */
    ontarget?: (target: number | StageLink, anchor: HTMLElement, model: ClusterModel) => void;
    /** Additional controls, shown at the end of the playback bar. */
    children?: Snippet;
  };
  const { run, atMs, opening, autoplay = false, onseek, fork, ontarget, children }: Props = $props();

  /** A recording of several minutes, such as that of a watch, can also be played faster than real time. */
  const speeds = $derived(
    ['0.1', '0.25', '1', ...(run.elapsedMs > 120_000 ? ['10', '60'] : [])].map((value) => ({
      value,
      label: `${value}×`,
    })),
  );
  /**
   * The minimum interval between `onseek` calls during playback. A parent may store the position in the URL, and
   * browsers limit how often the URL can change.
   */
  const reportIntervalMs = 250;
  /**
   * The most time that one animation frame may advance playback. It prevents a jump after a long frame, such as the
   * first one after the tab was hidden.
   */
  const frameMsMax = 100;

  /** In a short window, the brokers get compact cards, so that all of them fit below a verdict. */
  const isShort = new MediaQuery('max-height: 760px');

  const lengthMs = $derived(fork?.lengthMs ?? run.elapsedMs);
  const replay = $derived(new ReplayStageBuilder(run, opening));
  let chosen = $state.raw<{ topic: string; partition: number | null }>({ topic: '', partition: null });
  const topic = $derived(
    [chosen.topic, opening.topic, ...run.topics].find((name) => run.topics.includes(name ?? '')) ?? '',
  );
  const stops = $derived(replay.stops(topic, chosen.partition));
  let speed = $state('0.25');
  /** The position during playback, or null while paused. */
  let playheadMs = $state<number | null>(null);
  let reportedMs = 0;
  const isPlaying = $derived(playheadMs !== null);
  /** The frame that is being saved, which overrides the user's position. */
  let savedFrameMs = $state<number | null>(null);
  let container = $state<HTMLElement>();
  const nowMs = $derived(savedFrameMs ?? playheadMs ?? atMs);
  const isAtOpening = $derived(atMs === opening.atMs && !isPlaying && savedFrameMs === null);
  const stage = $derived.by(() => {
    const state = replay.at(nowMs, topic, chosen.partition);
    return isAtOpening ? { ...state, caption: { text: opening.caption, tone: 'accent' as const } } : state;
  });

  const height = $derived.by(() => {
    const preferred = preferredStageHeight(stage.brokers.length);
    if (!isShort.current || stage.brokers.length < 3) return preferred;
    const savedByCompactCards = 68;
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

  export function togglePlay(): void {
    if (playheadMs !== null) return seek(playheadMs);
    reportedMs = atMs;
    playheadMs = atMs >= lengthMs ? opening.atMs : atMs;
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
    let previousMs = performance.now();
    let nextReportMs = 0;
    const advance = (frameMs: number): void => {
      const elapsedMs = Math.max(0, Math.min(frameMsMax, frameMs - previousMs));
      const toMs = untrack(() => nowMs + elapsedMs * Number(speed));
      previousMs = frameMs;
      if (toMs >= lengthMs) return seek(lengthMs);
      playheadMs = toMs;
      frame = requestAnimationFrame(advance);
      if (frameMs < nextReportMs) return;
      nextReportMs = frameMs + reportIntervalMs;
      reportedMs = Math.round(toMs);
      onseek(reportedMs);
    };
    let frame = requestAnimationFrame(advance);
    return () => cancelAnimationFrame(frame);
  });
</script>

<div class="controls" role="group" aria-label="Replay">
  <Button look="primary" size="small" onclick={togglePlay}>
    {#if isPlaying}<Pause size={12} /><span class="verb">Pause</span>{:else}<Play size={12} /><span class="verb"
        >Play</span
      >{/if}
  </Button>
  <Segmented choices={speeds} value={speed} label="Speed" onchange={(value) => (speed = value)} />
  <IconButton label="Previous event" tip="Previous event (←)" onclick={() => step(-1)}
    ><ChevronLeft size={16} /></IconButton
  >
  <div class="track">
    <input
      type="range"
      aria-label="Moment of the run"
      min="0"
      max={lengthMs}
      step="1"
      value={nowMs}
      aria-valuetext="{(nowMs / 1000).toFixed(2)} seconds"
      oninput={(event) => seek(Number(event.currentTarget.value))}
      onkeydown={(event) => {
        if (event.key !== 'ArrowLeft' && event.key !== 'ArrowRight') return;
        event.preventDefault();
        step(event.key === 'ArrowLeft' ? -1 : 1);
      }}
    />
    <svg aria-hidden="true" viewBox="0 0 {Math.max(1, lengthMs)} 1" preserveAspectRatio="none">
      <path d={stops.map((stop) => `M${stop} 0v1`).join('')} />
      {#if fork}<path class="fork" d="M{fork.atMs} -4v5.5" />{/if}
    </svg>
  </div>
  <IconButton label="Next event" tip="Next event (→)" onclick={() => step(1)}><ChevronRight size={16} /></IconButton>
  <output aria-live="off">{(nowMs / 1000).toFixed(2)} s</output>
  <StageFocus topics={run.topics} {topic} onchange={(name) => (chosen = { topic: name, partition: null })} />
  {@render children?.()}
</div>
<div bind:this={container}>
  <Stage
    {stage}
    {height}
    clockMs={nowMs}
    onbroker={ontarget && openTarget}
    onlink={ontarget && openTarget}
    onpartition={(partition) => (chosen = { topic, partition })}
  />
</div>

<style>
  .controls {
    position: sticky;
    top: 0;
    z-index: 3;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 8px;
    min-height: 40px;
    padding: 4px 12px;
    background: var(--surface-2);
    border-bottom: 1px solid var(--line);
  }
  .verb {
    width: 36px;
    text-align: left;
  }
  .track {
    position: relative;
    flex: 1;
    min-width: 120px;
  }
  input {
    display: block;
    width: 100%;
    margin: 0;
  }
  svg {
    position: absolute;
    top: 100%;
    left: 8px;
    width: calc(100% - 16px);
    height: 5px;
    overflow: visible;
    pointer-events: none;
  }
  path {
    stroke: var(--text-3);
    vector-effect: non-scaling-stroke;
  }
  .fork {
    stroke: var(--degraded);
    stroke-width: 3px;
  }
  output {
    min-width: 52px;
  }
</style>

<!-- The live cluster on the stage, above a timeline that takes the stage back to an earlier moment. -->
<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { recentMs } from '../../../state/recent-frames.ts';
  import { measureUnattendedLag } from '../../../state/unattended-lag.svelte.ts';
  import Chip from '../../../ui/Chip.svelte';
  import type { ShownResult } from '../../activity/events/shown-result.svelte.ts';
  import type { BrokerControls } from '../../stage/drawing/broker-button.ts';
  import DemoControls from '../../stage/demo/DemoControls.svelte';
  import DemoNotice from '../../stage/demo/DemoNotice.svelte';
  import { findDisplayedAgeMs, isSteady, LiveStageBuilder } from '../../stage/model/live-stage.ts';
  import { onEachFrame } from '../../stage/replay/playback.ts';
  import { rankCards } from '../../stage/model/stage-ranking.ts';
  import type { StageCard, StageTarget } from '../../stage/model/stage-state.ts';
  import Stage from '../../stage/Stage.svelte';
  import StageViewSwitch from '../../stage/StageViewSwitch.svelte';
  import { buildRecentTimeline, buildTimelineSinceFailure } from '../../stage/timeline/live-timeline.ts';
  import { listPlainLanes } from '../../stage/timeline/timeline-rows.ts';
  import Timeline from '../../stage/timeline/Timeline.svelte';
  import { followFramedPartition } from './framed-partition.svelte.ts';
  import NodeMenus from './NodeMenus.svelte';
  import OverviewConsumers from './OverviewConsumers.svelte';
  import PastControls from './PastControls.svelte';
  import ReplicaTableEmpty from './ReplicaTableEmpty.svelte';
  import { Rewind } from './rewind.svelte.ts';

  type Props = {
    /** The result in the headline, whose lanes and figures stay on the screen with it. */
    result: ShownResult | null;
    headline: string;
    suggestedBrokerId?: BrokerControls['suggestedBrokerId'];
    /** Takes over the brokers' Kill buttons. */
    onkill?: ((brokerId: number) => void) | undefined;
  };
  const { result, headline, suggestedBrokerId, onkill }: Props = $props();
  const { cluster, actions, notices, router, preferences } = getPage();
  const model = getModel();
  $effect(() => cluster.rest.allow(window));
  measureUnattendedLag();

  const framed = followFramedPartition(() => result);
  const { topic } = $derived(framed.current);
  const isLocal = $derived(model.current.facts.external === null);
  const topics = $derived.by(() => {
    const listed = model.listed.topics.flatMap((each) =>
      !each.internal || preferences.showInternal ? each.topic : [],
    );
    return topic === '' || listed.includes(topic) ? listed : [...listed, topic];
  });
  const view = $derived(router.query('stage') === 'consumers' && topic !== '' ? 'consumers' : 'replicas');

  /** The cards forget a result together with the headline. */
  const shownModel = $derived(
    result?.brokers ? model.current : { ...model.current, facts: { ...model.current.facts, results: [] } },
  );
  const ageMs = $derived(isSteady(model.current) ? 0 : cluster.extrapolatedMs);
  const nowMs = $derived(model.current.facts.monotonicMs + findDisplayedAgeMs(model.current, ageMs));
  const builder = new LiveStageBuilder();
  const liveStage = $derived(builder.at(shownModel, { ...framed.current, topics, ageMs }));
  const frames = $derived.by(() => {
    const { monotonicMs } = model.current.facts;
    return cluster.history.frames.filter(({ atMs }) => atMs <= monotonicMs);
  });
  const liveTimeline = $derived.by(() => {
    const moment = { model: model.current, frames, nowMs };
    if (result) return buildTimelineSinceFailure(moment, result);
    return buildRecentTimeline(moment, rankCards(liveStage.cards, liveStage));
  });

  let rewind = $state.raw<Rewind | null>(null);
  const past = $derived(rewind?.frame ?? null);
  const { timeline, scale, cause } = $derived(rewind?.timeline ?? liveTimeline);
  const pastStage = $derived.by(() => {
    if (past === null || past.isRecorded) return past?.stage;
    const text = rewind?.isLoading ? 'Loading the recording…' : 'This moment was not recorded.';
    return { ...past.stage, caption: { text, tone: 'degraded' as const } };
  });
  $effect(() => {
    if (rewind?.hasEnded) rewind = null;
  });
  $effect(() => {
    const playing = rewind;
    if (playing?.isPlaying) return onEachFrame((elapsedMs) => playing.advance(elapsedMs));
  });

  function startRewind(): Rewind {
    const runId = result?.runId;
    return new Rewind({
      timeline: liveTimeline,
      model: model.current,
      frames,
      topics,
      framed: { topic, partition: liveStage.focus?.partition ?? null },
      readRecording: runId === undefined ? undefined : () => readRecording(runId),
    });
  }

  async function readRecording(runId: string) {
    try {
      return (await cluster.bridge.request('failure.get', { runId })).recording;
    } catch (error) {
      notices.refused('The recording could not be read', toDisplayableError(error));
      return null;
    }
  }

  /** Plays the failure of the shown result in place. */
  export function replay(): void {
    rewind = startRewind();
    rewind.replay();
  }

  function seek(atMs: number): void {
    if (atMs >= scale.toMs) rewind = null;
    else (rewind ??= startRewind()).seek(atMs);
  }

  function step(direction: 1 | -1): void {
    if (rewind === null && direction < 0) seek(scale.toMs - 1);
    rewind?.step(direction);
  }

  let surface = $state<HTMLElement>();
  function leavePast(): void {
    rewind = null;
    // The button that had the focus disappears.
    surface?.querySelector<HTMLElement>('[type="range"]')?.focus({ preventScroll: true });
  }

  function choose(target: StageTarget): void {
    if (rewind === null) framed.choose(target);
    else rewind.framed = target;
  }

  let menus = $state<NodeMenus>();
  const brokerControls = $derived<BrokerControls>({
    suggestedBrokerId,
    run(action, { id, faultIds }) {
      if (action === 'kill' && onkill) onkill(id);
      else void (action === 'heal' ? actions.replaceFaults([...faultIds], []) : actions.broker(action, id));
    },
  });

  function hrefOf({ role, name, id }: StageCard): string | undefined {
    if (id === null) return undefined;
    // The page of a client id would also cover the other services that use it.
    if (role === 'producer' && model.current.facts.services?.some((each) => each.name === name))
      return router.href('services', [], { service: name });
    return role === 'group' ? router.href('groups', [id]) : router.href('producers', ['client'], { id });
  }

  const isShort = new MediaQuery('max-height: 800px');
  const lanesMax = $derived(isShort.current ? 6 : 8);
  const clientsMax = $derived(Math.max(2, lanesMax - Math.max(2, listPlainLanes(timeline).length)));
  /** The lanes of a failure have their room in advance, so that the stage does not move when one begins. */
  const laneCount = $derived(Math.min(lanesMax, 2 + liveStage.cards.length));
</script>

{#snippet consumers()}
  <OverviewConsumers
    topic={rewind?.framed.topic ?? topic}
    {topics}
    past={past?.model}
    ontopic={(name) => choose({ topic: name, partition: null })}
  />
{/snippet}

{#snippet demoControls()}<DemoControls />{/snippet}

{#snippet status()}
  {#if rewind}
    <PastControls {rewind} {nowMs} onleave={leavePast} />
  {:else}
    {#if cluster.freshness === 'live'}<Chip tone="ok">Live</Chip>{/if}
    <span class="hint truncate">{cause === null ? 'Drag the timeline to go back.' : `Since ${cause}`}</span>
    <DemoNotice />
  {/if}
{/snippet}

<div
  class={['overview', { past: rewind, empty: topic === '', unrecorded: past?.isRecorded === false }]}
  bind:this={surface}
>
  {#if topic === '' || model.current.facts.state === 'failed'}<ReplicaTableEmpty isOnStage />{/if}
  {const canAct = $derived(rewind === null && isLocal)}
  <Stage
    stage={pastStage ?? liveStage}
    hidesCaption
    clockMs={rewind?.atMs}
    isStill={cluster.freshness !== 'live' || cluster.rest.isResting}
    consumers={view === 'consumers' ? consumers : undefined}
    onchoose={choose}
    {status}
    {hrefOf}
    demoControls={canAct && topic !== '' ? demoControls : undefined}
    brokerControls={canAct ? brokerControls : undefined}
    onbroker={rewind === null ? menus?.open : undefined}
    onrack={canAct ? menus?.open : undefined}
    onlink={canAct ? menus?.open : undefined}
  >
    {#if topic !== ''}
      <StageViewSwitch {view} onchange={(next) => router.setQuery({ stage: next === 'replicas' ? null : next })} />
    {/if}
  </Stage>
  <div class="lanes" style:min-height="calc({laneCount} * var(--reserved-lane) + 66px)">
    {#if pastStage}<p class="moment truncate" aria-live="polite">{pastStage.caption.text}</p>{/if}
    <Timeline
      {timeline}
      {scale}
      {clientsMax}
      {headline}
      recordList={
        result ? { key: '', toggle: (records) => router.go('drills', ['runs', result.runId], { records }) } : undefined
      }
      endText={rewind ? '' : 'now'}
      tickText={(atMs) => (cause === null ? `${(recentMs - atMs) / 1000} s ago` : atMs < 0 ? '' : `${atMs / 1000} s`)}
      playhead={{ atMs: rewind?.atMs ?? scale.toMs, lengthMs: scale.toMs, seek, step }}
    />
  </div>
</div>
<NodeMenus bind:this={menus} />

<style>
  .overview {
    --reserved-lane: 24px;
    position: relative;
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
    padding-top: 4px;
  }
  @media (max-height: 800px) {
    .overview {
      --reserved-lane: 20px;
      padding-top: 2px;
    }
  }
  /* Three brokers and four cards on each side always fit. If the lanes need more room, they scroll. */
  .overview:not(.empty) > :global(.stage.fills) {
    min-height: 308px;
  }
  .past::after {
    content: '';
    position: absolute;
    inset: 0;
    border: 2px dashed var(--text-2);
    border-radius: var(--radius-panel);
    pointer-events: none;
  }
  .unrecorded :global(.picture) {
    filter: grayscale(1);
  }
  .hint {
    font-size: var(--size-table);
    color: var(--text-2);
  }
  /* Toast notices position themselves above this anchor, so that they do not cover the timeline. */
  .lanes {
    anchor-name: --below-notices;
    display: flex;
    flex-direction: column;
    justify-content: safe end;
    overflow: hidden auto;
  }
  .lanes > :global(*) {
    flex: none;
  }
  .moment {
    margin-bottom: auto;
    padding: 0 16px 4px;
    font-weight: 600;
  }
</style>

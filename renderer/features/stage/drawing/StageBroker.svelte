<!-- A node's card on the stage: its status and its button, and for a broker its replicas and the framed partition's log. -->
<script lang="ts">
  import Crown from '@lucide/svelte/icons/crown';
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import Server from '@lucide/svelte/icons/server';
  import ServerOff from '@lucide/svelte/icons/server-off';
  import Snowflake from '@lucide/svelte/icons/snowflake';
  import { type BrokerControls, brokerButtonTexts, chooseBrokerButton } from './broker-button.ts';
  import ReplicaMarks from './ReplicaMarks.svelte';
  import ReplicaStrip from './ReplicaStrip.svelte';
  import { type Box, type BrokerInterior, isSlim, measureBrokerRows } from './stage-layout.ts';
  import {
    isDown,
    isServing,
    showsLossCount,
    type StageBrokerState,
    type StageState,
    type StageTarget,
  } from '../model/stage-state.ts';
  import { brokerLabels, describeLoad, fitLabels, formatLoad, formatSessionTimeLeft } from './stage-text.ts';
  import type { StripScale } from './strip-cells.ts';

  type Props = {
    stage: StageState;
    broker: StageBrokerState;
    box: Box;
    /** Absent for a dedicated controller, which has no replicas. */
    replicas?: {
      readonly interior: BrokerInterior;
      readonly scale: StripScale | null;
      readonly onchoose: (target: StageTarget) => void;
    };
    showsLoad?: boolean | undefined;
    onopen: ((brokerId: number, anchor: HTMLElement) => void) | undefined;
    controls: BrokerControls | undefined;
  };
  const { stage, broker, box, replicas, showsLoad = false, onopen, controls }: Props = $props();

  /** A broker that uses this share of its bandwidth limit is marked as saturated. */
  const saturatedShare = 0.9;
  const kind = $derived(broker.isDedicatedController ? 'controller' : 'broker');
  const rows = $derived(measureBrokerRows(box));
  const replica = $derived(stage.focus?.replicas.find(({ brokerId }) => brokerId === broker.id));
  const mark = $derived(
    stage.topics
      .find(({ topic }) => topic === stage.topic)
      ?.columns[stage.focus?.partition ?? -1]?.marks.get(broker.id),
  );
  const isSaturated = $derived((broker.bandwidthShare ?? 0) >= saturatedShare);
  const action = $derived(chooseBrokerButton(broker));
  /** In a slim row, the marks are between the name and the labels. */
  const nameWidth = $derived(replicas && isSlim(box) ? replicas.interior.logLeft - 20 : null);
  const buttonsWidth = $derived((onopen ? 30 : 0) + (controls ? 62 : 0));
  const labels = $derived.by(() => {
    const crownWidth = broker.isController ? 86 : 0;
    const room = box.width - buttonsWidth - 24 - (nameWidth ?? (broker.isDedicatedController ? 112 : 84) + crownWidth);
    const saturated = isSaturated ? [{ text: 'Saturated', tone: 'degraded' } as const] : [];
    const vote = room >= 260 ? (broker.wideVote ?? broker.vote) : broker.vote;
    return fitLabels([...brokerLabels({ ...broker, vote }), ...saturated], room);
  });
  // Without a bandwidth limit, the bars compare the brokers. An even load fills half of each bar.
  const load = $derived.by(() => {
    const rates = stage.brokers.map(({ perSecond }) => perSecond ?? 0);
    const mean = rates.reduce((sum, rate) => sum + rate, 0) / rates.length;
    return broker.bandwidthShare ?? (broker.perSecond ?? 0) / Math.max(1, 2 * mean, ...rates);
  });
  /** A single partition puts the whole load on its leader, and the producers already show that rate. */
  const isLoadComparable = $derived(stage.partitionCount > 1 || broker.bandwidthShare !== null);
  let menuButton = $state<HTMLElement>();

  function runAction(event: MouseEvent): void {
    event.stopPropagation();
    // The first click changes the action, so the second click of a double click would undo it.
    if (event.detail <= 1) controls?.run(action, broker);
  }
</script>

<!-- Clicking anywhere on the card is a shortcut for its menu. Keyboard users use the menu's button. -->
<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
<div
  class={[
    'broker',
    {
      slim: isSlim(box),
      down: isDown(broker) || broker.process === 'starting',
      dead: isDown(broker),
      paused: broker.process === 'paused',
      isolated: broker.isIsolated,
      clickable: onopen !== undefined,
    },
  ]}
  style:--heading="{rows.heading}px"
  style:left="{box.x}px"
  style:top="{box.y}px"
  style:width="{box.width}px"
  style:height="{box.height}px"
  onclick={({ detail }) => detail <= 1 && menuButton && onopen?.(broker.id, menuButton)}
>
  <div class="heading" aria-hidden="true" style:margin-right="{buttonsWidth}px">
    <span class="name" style:width={nameWidth === null ? null : `${nameWidth}px`}>
      {#if isDown(broker)}
        <ServerOff size={14} />
      {:else if broker.process === 'paused'}
        <Snowflake size={14} />
      {:else}
        <Server size={14} />
      {/if}
      {broker.isDedicatedController ? 'Controller' : 'Broker'}
      {broker.id}
      {#if broker.isController}
        <span class="controller" data-tip="The active controller, which elects the leaders of partitions">
          <Crown size={14} />{#if nameWidth === null}{broker.isDedicatedController ? 'active' : 'controller'}{/if}
        </span>
      {/if}
    </span>
    {#each labels.shown as { text, tone }, index (index)}
      <span class="label status truncate {tone}" data-tip={text}>{text}</span>
    {/each}
    {#if labels.hidden.length > 0}
      <span class="label more" data-tip={labels.hidden.map(({ text }) => text).join('\n')}>
        +{labels.hidden.length}
      </span>
    {/if}
    <span class="figures">
      {#if broker.session}
        <span class="session">{formatSessionTimeLeft(broker.session)}</span>
      {:else if showsLoad && isServing(broker) && isLoadComparable}
        <span class={['load', { saturated: isSaturated }]} data-tip="Broker {broker.id} {describeLoad(broker)}">
          <span class="bar"><i style:scale="{load} 1"></i></span><b>{formatLoad(broker)}</b>
        </span>
      {/if}
    </span>
  </div>
  {#if broker.session}
    <span class="timer" style:scale="{broker.session.leftMs / broker.session.timeoutMs} 1"></span>
  {/if}
  {#if replicas && stage.focus}
    {const { interior, scale, onchoose } = $derived(replicas)}
    {const framed = $derived({ topic: stage.topic, partition: stage.focus.partition })}
    <div
      class="part"
      aria-hidden="true"
      style:left="{interior.marksLeft}px"
      style:top="{rows.logTop + rows.logHeight / 2}px"
    >
      <ReplicaMarks brokerId={broker.id} layout={interior.marks} {framed} {onchoose} />
    </div>
    {#if !isSlim(box) && interior.hasLog}
      <span class="divider" style:left="{interior.logLeft - 12}px"></span>
      <div class="part" aria-hidden="true" style:left="{interior.logLeft}px" style:top="{rows.logTop}px">
        {#if replica && scale}
          <ReplicaStrip
            isExternal={stage.isExternal}
            isLossCounted={showsLossCount(stage)}
            isOffline={mark === 'offline'}
            partition={stage.focus}
            {replica}
            {scale}
            pitch={interior.cellPitch}
            height={rows.logHeight}
          />
        {:else}
          <span class="absent" style:line-height="{rows.logHeight}px">no replica of this partition</span>
        {/if}
      </div>
    {/if}
  {/if}
  {#if controls}
    {const { label, tip } = $derived(brokerButtonTexts[action])}
    <button
      type="button"
      class={['action', action, { suggested: controls.suggestedBrokerId === broker.id }]}
      aria-label="{label} {kind} {broker.id}"
      data-tip={tip}
      onclick={runAction}
      onkeydown={(event) => event.repeat && event.key === 'Enter' && event.preventDefault()}
    >
      {label}
    </button>
  {/if}
  {#if onopen}
    <button
      type="button"
      id="broker-menu-{broker.id}"
      aria-haspopup="menu"
      aria-label="Actions for {kind} {broker.id}"
      bind:this={menuButton}
    >
      <Ellipsis size={16} />
    </button>
  {/if}
</div>

<style>
  .broker {
    --edge: var(--line-strong);
    position: absolute;
    container-type: inline-size;
    border-radius: 8px;
    --card: var(--surface-2);
    background: var(--card);
    outline: 1px solid var(--edge);
    outline-offset: -1px;
    transition: background 160ms var(--ease);
  }
  .slim {
    --edge: var(--line);
    border-radius: 6px;
  }
  .clickable {
    cursor: pointer;
  }
  .clickable:hover:not(.dead, .isolated, .paused) {
    --edge: var(--text-3);
  }
  .down {
    --silent-log: var(--line-strong);
    --card: var(--surface-0);
    outline-style: dashed;
  }
  .dead,
  .isolated {
    --edge: var(--lost);
    outline-width: 2px;
  }
  .dead,
  .isolated {
    --card: color-mix(in srgb, var(--lost-soft) 70%, var(--surface-0));
  }
  .paused {
    --edge: var(--frozen);
    --silent-log: var(--frozen);
    --card: var(--frozen-soft);
    outline-width: 2px;
  }
  .heading {
    display: flex;
    align-items: center;
    gap: 6px;
    height: var(--heading);
    padding: 0 10px 0 12px;
    overflow: hidden;
    font-size: var(--size-caption);
    line-height: 16px;
    white-space: nowrap;
  }
  .name,
  .controller {
    display: flex;
    flex: none;
    align-items: center;
    gap: 6px;
    margin-right: 2px;
    font-size: var(--size-body);
    font-weight: 600;
  }
  .controller {
    gap: 4px;
    margin: 0 0 0 2px;
    font-size: var(--size-table);
    font-weight: 400;
    color: var(--text-1);
  }
  .part {
    position: absolute;
  }
  .divider {
    position: absolute;
    inset-block: calc(var(--heading) + 2px) 8px;
    border-left: 1px solid var(--line-strong);
  }
  .absent {
    font-size: var(--size-caption);
    color: var(--text-3);
    white-space: nowrap;
  }
  .slim .name {
    font-size: var(--size-table);
    font-weight: 500;
  }
  .dead .name {
    color: var(--lost-text);
  }
  .label {
    display: flex;
    align-items: center;
    gap: 4px;
    padding: 1px 7px;
    border-radius: 999px;
    font-weight: 600;
  }
  /* Only the last label, which is the least important one, shrinks to stay clear of the menu button. */
  .status {
    display: block;
  }
  .status:has(+ .status) {
    flex: none;
  }
  .more {
    flex: none;
    color: var(--text-1);
    background: var(--surface-3);
    box-shadow: inset 0 0 0 1px var(--line-strong);
  }
  .label.lost {
    color: var(--surface-1);
    background: var(--lost-text);
  }
  .label.frozen {
    color: var(--surface-1);
    background: var(--frozen-text);
  }
  .label.degraded {
    color: var(--degraded-text);
    background: var(--degraded-soft);
  }
  .label.accent {
    color: var(--accent-text);
    background: var(--accent-soft);
  }
  /* Figures that do not fit beside the labels wrap to a second line, which is hidden. */
  .figures {
    display: flex;
    flex: 1;
    flex-flow: row-reverse wrap;
    gap: 0 12px;
    min-width: 0;
    height: 16px;
    overflow: hidden;
    color: var(--text-3);
  }
  .figures::before {
    content: '';
    height: 16px;
    margin-left: -12px;
  }
  .load {
    display: flex;
    align-items: center;
    gap: 4px;
  }
  .load b {
    min-width: 36px;
    text-align: right;
    font-weight: 500;
    color: var(--text-2);
  }
  .bar,
  .bar i {
    display: block;
    width: 14cqw;
    height: 6px;
    border-radius: 2px;
    background: color-mix(in srgb, var(--line-strong) 45%, transparent);
  }
  .bar i {
    background: var(--text-3);
    transform-origin: left;
  }
  .saturated i {
    background: var(--degraded);
  }
  .session {
    font-weight: 600;
    color: var(--degraded-text);
  }
  .timer {
    position: absolute;
    inset: 0 8px auto;
    height: 3px;
    background: var(--degraded);
    transform-origin: right;
  }
  button {
    position: absolute;
    top: calc(var(--heading) / 2 - 12px);
    right: 6px;
    display: grid;
    place-items: center;
    width: 24px;
    height: 24px;
    border-radius: var(--radius-control);
    color: var(--text-2);
    cursor: inherit;
  }
  .action {
    right: 32px;
    width: 58px;
    border-block: 1px solid transparent;
    background: var(--fill-hover) padding-box;
    font-size: var(--size-table);
    font-weight: 600;
    color: var(--text-1);
    cursor: pointer;
  }
  .action:hover {
    color: var(--accent-text);
  }
  .kill:is(:hover, :focus-visible) {
    background-color: var(--lost-soft);
    color: var(--lost-text);
  }
  .suggested:not(:hover, :focus-visible) {
    background-color: var(--accent);
    color: var(--on-accent);
  }
</style>

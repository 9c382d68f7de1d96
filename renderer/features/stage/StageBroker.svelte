<!-- A node's card in the cluster diagram: its status, and for a broker its load, session timer and replica's log. -->
<script lang="ts">
  import Crown from '@lucide/svelte/icons/crown';
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import Server from '@lucide/svelte/icons/server';
  import ServerOff from '@lucide/svelte/icons/server-off';
  import Snowflake from '@lucide/svelte/icons/snowflake';
  import { formatCount } from '../../text/format.ts';
  import ReplicaStrip from './ReplicaStrip.svelte';
  import type { Box } from './stage-layout.ts';
  import { isDown, isServing, showsLossCount, type StageBrokerState, type StageState } from './stage-state.ts';
  import { brokerLabels, describeLoad, fitLabels, formatLoad, formatSessionTimeLeft } from './stage-text.ts';
  import type { StripScale } from './strip-cells.ts';

  type Props = {
    stage: StageState;
    broker: StageBrokerState;
    box: Box;
    scale: StripScale | null;
    growth?: number;
    /** Puts the replica's role and offsets on the line of the broker's name. */
    hasOneHeader?: boolean;
    onopen: ((brokerId: number, anchor: HTMLElement) => void) | undefined;
    onkill?: ((brokerId: number) => void) | undefined;
  };
  const { stage, broker, box, scale, growth = 0, hasOneHeader = false, onopen, onkill }: Props = $props();

  /** A broker that uses this share of its bandwidth limit is marked as saturated. */
  const saturatedShare = 0.9;
  const replica = $derived(stage.focus?.replicas.find(({ brokerId }) => brokerId === broker.id));
  const isSaturated = $derived((broker.bandwidthShare ?? 0) >= saturatedShare);
  /** On a narrow card, the status labels need the button's space. Kill is then only in the menu. */
  const isCrowded = $derived(box.width < 340 && (isSaturated || brokerLabels(broker).length > 0));
  const canKill = $derived(onkill !== undefined && !isDown(broker) && !isCrowded);
  const labels = $derived.by(() => {
    const nameAndButtonWidth = (broker.isDedicatedController ? 144 : 122) + (canKill ? 36 : 0);
    const crownWidth = !broker.isController ? 0 : box.width < 400 ? 32 : 92;
    const replicaWidth = hasOneHeader && replica ? 220 : 0;
    const saturated = isSaturated ? [{ text: 'Saturated', tone: 'degraded' } as const] : [];
    const vote = box.width >= 400 ? (broker.wideVote ?? broker.vote) : broker.vote;
    return fitLabels(
      [...brokerLabels({ ...broker, vote }), ...saturated],
      box.width - nameAndButtonWidth - crownWidth - replicaWidth,
    );
  });
  // Without a bandwidth limit, the bars compare the brokers. An even load fills half of each bar.
  const load = $derived.by(() => {
    const rates = stage.brokers.map(({ perSecond }) => perSecond ?? 0);
    const mean = rates.reduce((sum, rate) => sum + rate, 0) / rates.length;
    return broker.bandwidthShare ?? (broker.perSecond ?? 0) / Math.max(1, 2 * mean, ...rates);
  });
  /** A single partition puts the whole load on its leader, and the producers already show that rate. */
  const isLoadComparable = $derived(stage.partitionCount > 1 || broker.bandwidthShare !== null);
  let button = $state<HTMLElement>();

  function kill(event: MouseEvent): void {
    event.stopPropagation();
    // The Kill button disappears, so the focus moves to the menu, which can start the broker again.
    button?.focus();
    onkill?.(broker.id);
  }
</script>

<!-- Clicking anywhere on the card is a shortcut for its button. Keyboard users use the button itself. -->
<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
<div
  class={[
    'broker',
    {
      slim: replica === undefined,
      'one-header': hasOneHeader && replica !== undefined,
      leads: replica?.role === 'leader',
      compact: growth < 0,
      down: isDown(broker) || broker.process === 'starting',
      dead: isDown(broker),
      paused: broker.process === 'paused',
      isolated: broker.isIsolated,
      killable: canKill,
      clickable: onopen !== undefined,
    },
  ]}
  style:--heading={replica === undefined ? `${box.height}px` : undefined}
  style:left="{box.x}px"
  style:top="{box.y}px"
  style:width="{box.width}px"
  style:height="{box.height}px"
  onclick={() => button && onopen?.(broker.id, button)}
>
  <div class="heading" aria-hidden="true">
    <span class="name">
      {#if isDown(broker)}<ServerOff size={14} />{:else if broker.process === 'paused'}<Snowflake
          size={14}
        />{:else}<Server size={14} />{/if}
      {broker.isDedicatedController ? 'Controller' : 'Broker'}
      {broker.id}
    </span>
    {#if broker.isController}
      <span class="label controller" data-tip="The active controller, which elects the leaders of partitions">
        <Crown size={12} /><span class="wide">{broker.isDedicatedController ? 'Active' : 'Controller'}</span>
      </span>
    {/if}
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
      {:else if isServing(broker) && !broker.isDedicatedController && isLoadComparable}
        <span class={['load', { saturated: isSaturated }]} data-tip="Broker {broker.id} {describeLoad(broker)}">
          <span class="bar"><i style:scale="{load} 1"></i></span><b>{formatLoad(broker)}</b>
        </span>
        {#if stage.partitionCount > 1}<span>leads {formatCount(broker.leaders)}</span>{/if}
      {/if}
    </span>
  </div>
  {#if broker.session}
    <span class="timer" style:scale="{broker.session.leftMs / broker.session.timeoutMs} 1"></span>
  {/if}
  {#if stage.focus && replica && scale}
    <div aria-hidden="true">
      <ReplicaStrip
        isExternal={stage.isExternal}
        isLossCounted={showsLossCount(stage)}
        topic={stage.topic}
        partition={stage.focus}
        {replica}
        {scale}
        {growth}
        {hasOneHeader}
      />
    </div>
  {/if}
  {#if canKill}
    <button
      type="button"
      class="kill"
      aria-label="Kill broker {broker.id}"
      data-tip="Ends the process at once, as in a crash"
      onclick={kill}
    >
      Kill
    </button>
  {/if}
  {#if onopen}
    <button
      type="button"
      id="broker-menu-{broker.id}"
      aria-haspopup="menu"
      aria-label="Actions for {broker.isDedicatedController ? 'controller' : 'broker'} {broker.id}"
      bind:this={button}
    >
      <Ellipsis size={16} />
    </button>
  {/if}
</div>

<style>
  .broker {
    --edge: var(--line-strong);
    --heading: 30px;
    position: absolute;
    container-type: inline-size;
    border-radius: 8px;
    --card: var(--surface-2);
    background: var(--card);
    outline: 1px solid var(--edge);
    outline-offset: -1px;
    transition: background 160ms var(--ease);
  }
  .compact {
    --heading: 24px;
  }
  .one-header {
    --heading: 34px;
  }
  .one-header.compact {
    --heading: 30px;
  }
  .leads {
    --card: var(--accent-soft);
  }
  .slim {
    --edge: var(--line);
    border-radius: 6px;
  }
  .clickable {
    --menu-width: 26px;
    cursor: pointer;
  }
  .clickable:hover {
    --edge: var(--accent);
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
  .dead {
    --card: color-mix(in srgb, var(--lost-soft) 35%, var(--surface-0));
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
    padding: 0 12px;
    overflow: hidden;
    font-size: var(--size-caption);
    line-height: 16px;
    white-space: nowrap;
  }
  .clickable .heading {
    margin-right: 32px;
    padding-right: 2px;
  }
  .killable .heading {
    margin-right: 68px;
  }
  .name {
    display: flex;
    align-items: center;
    gap: 6px;
    margin-right: 2px;
    font-size: var(--size-body);
    font-weight: 600;
  }
  /* The replica's strip draws its role after the name, and its epoch and log end at the right. */
  .one-header .heading {
    margin-right: calc(160px + var(--menu-width, 0px));
    padding-right: 0;
  }
  .one-header .name {
    flex: none;
    width: 152px;
  }
  .one-header.dead {
    outline-width: 1px;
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
  .more,
  .controller {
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
  .label.plain {
    padding-inline: 0;
    font-weight: 400;
    color: var(--text-2);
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
  .leads .figures {
    color: var(--text-2);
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
  @container (width < 400px) {
    .wide {
      display: none;
    }
  }
  .session {
    font-weight: 600;
    color: var(--degraded-text);
  }
  .timer {
    position: absolute;
    inset: calc(var(--heading) - 4px) 12px auto;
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
  .kill {
    right: 31px;
    width: 34px;
    border-block: 2px solid transparent;
    border-radius: 6px / 8px;
    background: var(--fill) padding-box;
    font-size: var(--size-caption);
    font-weight: 600;
    color: var(--text-1);
  }
  .kill:is(:hover, :focus-visible) {
    background-color: var(--lost-soft);
    color: var(--lost-text);
  }
</style>

<!--
  The header of a broker's column in the partition table, with the broker's address, status, resource usage and action
  menu.
-->
<script lang="ts">
  import Crown from '@lucide/svelte/icons/crown';
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import type { BrokerView } from '../../../../main/contract/views.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { brokerStatus } from '../../../state/replica-rows.ts';
  import { formatTime } from '../../../text/date-time.ts';
  import {
    formatByteRate,
    formatBytes,
    formatCount,
    formatDuration,
    formatPercent,
    formatRate,
  } from '../../../text/format.ts';
  import { brokerStatusStyles } from '../../../state/status-styles.ts';
  import Button from '../../../ui/Button.svelte';
  import Menu from '../../../ui/Menu.svelte';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import { flashOnChange } from '../../../ui/flash.ts';
  import { isExternalBroker } from '../../../state/actions.ts';
  import { buildBrokerMenu, formatBrokerLossImpact } from './broker-menu.ts';
  import RackName from '../../topics/RackName.svelte';

  /** The shortest event-loop pause that the card shows. Users would not notice shorter ones. */
  const pauseShownFromMs = 50;

  // `controller` is the label of the icon that marks the active controller, or null to hide the icon.
  const { broker, controller }: { broker: BrokerView; controller: string | null } = $props();
  const { actions, screen } = getPage();
  const model = getModel();

  const status = $derived(brokerStatus(broker));
  const statusStyle = $derived(brokerStatusStyles[status]);
  const down = $derived(['killed', 'unpowered', 'stopped', 'crashed'].includes(status));
  const isExternal = $derived(isExternalBroker(broker));
  const longPauseMs = $derived(
    (broker.longestPauseMs ?? 0) >= pauseShownFromMs ? (broker.longestPauseMs ?? null) : null,
  );
  const running = $derived(
    status === 'active' || status === 'fenced' || status === 'stopping' || status === 'starting',
  );
</script>

{#snippet replicas()}
  {const counts = $derived(model.replicaCountsOf(broker.id))}
  <span class="whole-words">
    leads&nbsp;{formatCount(counts.leaders.shown)} of&nbsp;{formatCount(counts.replicas.shown)} replicas
  </span>
{/snippet}

<div class="card {status}" {@attach flashOnChange(() => status, 'var(--accent)')}>
  <div class="title">
    <StateGlyph shape={statusStyle.shape} tone={statusStyle.tone} />
    <span class="name">Broker {broker.id}</span>
    <RackName brokerId={broker.id} />
    {#if status !== 'active'}<span class="standing" data-tip={statusStyle.meaning}>{statusStyle.word}</span>{/if}
    <span class="space"></span>
    {#if controller !== null}
      <span class="crown" role="img" aria-label={controller} data-tip={controller}><Crown size={14} /></span>
    {/if}
    <Menu
      heading="Broker {broker.id}"
      notes={() => formatBrokerLossImpact(model.current, broker.id, model.hidden)}
      items={buildBrokerMenu(broker, actions, screen)}
    >
      {#snippet trigger({ props })}
        <button
          type="button"
          {...props}
          id="broker-menu-{broker.id}"
          class="more"
          aria-label="Actions for broker {broker.id}"
        >
          <Ellipsis size={16} />
        </button>
      {/snippet}
    </Menu>
  </div>
  {#if isExternal}
    <div class="line caption" data-tip="{broker.host}:{broker.port}&#10;Rack {broker.rack ?? 'not set'}">
      <span class="mono truncate">{broker.host === '' ? 'address unknown' : `${broker.host}:${broker.port}`}</span>
    </div>
  {:else}
    <div
      class="line caption"
      data-tip="{broker.host}:{broker.port}, controller port {broker.controllerPort ??
      'none'}, metrics {broker.metricsPort === null
        ? 'not served'
        : `http://127.0.0.1:${broker.metricsPort}/metrics`}&#10;{broker.logDir}&#10;Broker epoch {broker.brokerEpoch ??
      '—'}&#10;{broker.pid === null
        ? 'No process'
        : `pid ${broker.pid}, resident memory ${formatBytes(broker.residentBytes)}`}"
    >
      <span class="mono">:{broker.port}</span>{#if running}<span>cpu {formatPercent(broker.cpuShare)}</span>{/if}
    </div>
  {/if}
  {#if status === 'unreachable'}
    <div class="problem" data-tip={statusStyle.meaning}>
      {broker.lastSeenWallMs ? `Last seen ${formatTime(broker.lastSeenWallMs)}` : 'Never responded'}
    </div>
  {:else if status === 'absent'}
    <div class="problem">{statusStyle.meaning}</div>
  {:else if isExternal}
    <dl>
      <div data-tip="Growth of the partitions that it leads (computed between two polls)">
        <dt>in</dt>
        <dd>{formatRate(broker.messagesInPerSecond)} records/s</dd>
      </div>
    </dl>
    <div class="caption line">
      {@render replicas()}
    </div>
  {:else if down}
    <div class="problem truncate">{broker.problem ?? statusStyle.meaning}</div>
    <Button size="small" onclick={() => void actions.broker('start', broker.id)}>Start broker {broker.id}</Button>
  {:else if status === 'frozen'}
    <div class="problem truncate">{statusStyle.meaning}</div>
    <Button size="small" onclick={() => void actions.broker('resume', broker.id)}>Resume broker {broker.id}</Button>
  {:else}
    <dl class={{ quiet: !running }}>
      <div data-tip="Produced to this broker: {formatRate(broker.messagesInPerSecond)} records/s (sampled)">
        <dt>in</dt>
        <dd>{formatByteRate(broker.bytesInPerSecond)}</dd>
      </div>
      <div data-tip="Fetched from this broker, replicas and clients (sampled)">
        <dt>out</dt>
        <dd>{formatByteRate(broker.bytesOutPerSecond)}</dd>
      </div>
    </dl>
    <div
      class="caption line"
      data-tip={
        broker.startedWallMs === null ? undefined : `Up for ${formatDuration(Date.now() - broker.startedWallMs)}`
      }
    >
      {@render replicas()}
      {#if longPauseMs !== null}
        <span
          class="pause"
          data-tip="Longest time that this broker was too busy to respond in the last 30 to 60 seconds"
        >
          <StateGlyph shape="clock" tone="degraded" size={10} /><span class="visually-hidden">paused</span>
          {formatDuration(longPauseMs)}
        </span>
      {/if}
    </div>
  {/if}
</div>

<style>
  .card {
    display: flex;
    flex-direction: column;
    gap: 4px;
    height: 100%;
    padding: 6px 4px 6px 10px;
    border-left: 1px solid var(--line);
    border-top: 2px solid transparent;
    text-align: left;
    font-weight: 400;
    min-width: 0;
  }
  .title {
    display: flex;
    align-items: center;
    gap: 4px;
    height: 20px;
    min-width: 0;
  }
  .name {
    font-weight: 600;
    font-size: var(--size-body);
    white-space: nowrap;
  }
  .standing {
    font-size: var(--size-caption);
    font-weight: 600;
    color: var(--text-2);
  }
  .crown {
    display: grid;
    color: var(--accent-text);
  }
  .space {
    flex: 1;
  }
  .more {
    display: grid;
    place-items: center;
    width: 22px;
    height: 22px;
    flex: none;
    border-radius: var(--radius-control);
    color: var(--text-2);
  }
  .more:hover,
  .more:global([data-state='open']) {
    background: var(--surface-3);
  }
  .pause {
    display: flex;
    flex: none;
    align-items: center;
    gap: 3px;
    margin-left: auto;
    padding-right: 6px;
    color: var(--degraded-text);
  }
  .line {
    display: flex;
    gap: 8px;
    white-space: nowrap;
    overflow: hidden;
  }
  dl {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 2px 8px;
    font-size: var(--size-caption);
    line-height: 14px;
    padding-right: 6px;
  }
  dl > div {
    display: flex;
    gap: 5px;
    white-space: nowrap;
  }
  dt {
    min-width: 18px;
    color: var(--text-3);
  }
  dd {
    font-weight: 500;
    color: var(--text-1);
  }
  .problem {
    font-size: var(--size-caption);
    line-height: 14px;
    color: var(--text-2);
    padding-right: 6px;
  }
  .card :global(.button) {
    margin-right: 6px;
  }
  .absent,
  .killed,
  .crashed {
    background: color-mix(in srgb, var(--lost-soft) 55%, transparent);
    border-top: 2px dashed var(--lost);
  }
  .absent .standing,
  .killed .standing,
  .crashed .standing {
    color: var(--lost-text);
  }
  .frozen {
    background: color-mix(in srgb, var(--frozen-soft) 60%, transparent);
    border-top: 2px solid var(--frozen);
  }
  .frozen .standing {
    color: var(--frozen-text);
  }
  .fenced,
  .starting,
  .stopping {
    border-top: 2px solid var(--degraded);
  }
  .fenced .standing,
  .starting .standing,
  .stopping .standing {
    color: var(--degraded-text);
  }
  .stopped {
    border-top: 2px dashed var(--line-strong);
  }
</style>

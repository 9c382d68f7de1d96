<!--
  A flow diagram from keys to partitions, and on to consumers or brokers. It highlights overloaded consumers and
  brokers.
-->
<script lang="ts">
  import type { SkewMetrics } from '../../../../main/learn/common/models/key-load.ts';
  import { formatByteRate, formatCount, formatPercent, formatRate, plural } from '../../../text/format.ts';
  import {
    flowDiagramViewBoxWidth,
    type FlowDiagramData,
    type ConsumerOrBrokerNode,
    type PartitionLoadRow,
    layOutFlowDiagram,
    bandwidthSaturationThreshold,
  } from './flow-picture.ts';

  type Props = {
    label: string;
    load: FlowDiagramData;
    skew: SkewMetrics;
    recordBytes: number;
    /**
     * The scale of the bars: a partition that receives this fraction of all records gets a full bar. Diagrams shown
     * side by side share this value.
     */
    most: number;
    /** Available height in pixels. */
    room?: number;
    /** Partitions to highlight, because they receive the key that the user has looked up. */
    marked?: ReadonlySet<number>;
    onkey?: (key: string) => void;
  };
  const { label, load, skew, recordBytes, most, room = 0, marked = new Set(), onkey }: Props = $props();

  /** The height in pixels that a consumer or broker needs: 50 for its three lines, 2 for its border and 2 as a gap. */
  const threeLineHeightMin = 54;
  const rowOf = (partition: number): number => load.rows.findIndex((row) => row.partition === partition);
  const diagram = $derived(layOutFlowDiagram(load.flows, load.rows.length, most, room, rowOf));
  const isLive = $derived(load.rows.some(({ lag }) => lag !== null));
  const colours = $derived(
    new Map(load.flows.map(({ key }, index) => [key, key === null ? 'var(--text-3)' : `var(--epoch-${index})`])),
  );
  /** Splits a partition's bar into one segment for each hot key in the diagram, and one for all other keys. */
  const partsOf = (row: PartitionLoadRow) => {
    const parts = load.flows.map(({ key, to }) => ({ key, share: to.get(row.partition) ?? 0 }));
    const total = parts.reduce((sum, { share }) => sum + share, 0);
    return parts
      .filter(({ share }) => share > 0)
      .map(({ key, share }) => ({ key, percent: ((share / total) * row.share * 100) / Math.max(most, row.share) }));
  };
  const isBrokerView = $derived(load.side === 'Brokers');
  const idleCount = $derived(load.blocks.filter(({ rows }) => rows === 0).length);
  const overloadThreshold = $derived(isLive ? (isBrokerView ? bandwidthSaturationThreshold : 0.97) : 1);
  const toneOf = (busyShare: number): string =>
    busyShare > overloadThreshold ? 'lost' : busyShare > 0.8 ? 'degraded' : 'ok';
  function blockTipOf({ name, busyShare, perSecond }: ConsumerOrBrokerNode): string {
    const capacity = isBrokerView ? 'bandwidth' : 'time';
    const share =
      busyShare === null
        ? 'no bandwidth limit'
        : `${formatPercent(busyShare)} of its ${capacity} ${isLive ? 'used in the last 2 s' : 'needed'}`;
    return `${name}: ${share}, ${formatRate(perSecond)} records/s${isBrokerView ? ' written' : ''}`;
  }
  function tipOf(row: PartitionLoadRow): string {
    const leader = row.leader === null || row.leader < 0 ? '' : `, led by broker ${row.leader}`;
    return `Partition ${row.partition}${leader}: ${formatRate(row.perSecond)} records/s, ${formatByteRate(row.perSecond * recordBytes)}, ${formatPercent(row.share)} of all\n${isLive ? 'sampled: acknowledged in the last 2 s' : 'exact: computed from the shares of the keys'}`;
  }
</script>

<div class={['flow', { live: isLive }]} role="group" aria-label={label} style:--height="{diagram.height}px">
  <span class="head">Keys</span>
  <span></span>
  <span class="head figures" aria-hidden="true">
    <span>Partitions</span><span class="figure">records</span><span class="figure {isLive ? 'lag' : 'bytes'}">
      {isLive ? 'lag' : 'bytes'}
    </span>
  </span>
  <span class="head">{isBrokerView ? 'Broker bandwidth' : 'Consumers'}</span>
  <ul class="keys" aria-label="Keys">
    {#each diagram.keys as node (node.key)}
      <li
        style:top="{node.top}px"
        style:height="{node.height}px"
        style:--key={colours.get(node.key)}
        class={{ others: node.key === null }}
      >
        {#if node.key !== null && onkey}
          {const key = $derived(node.key)}
          <button type="button" class="truncate" data-tip="Show where {key} goes" onclick={() => onkey(key)}>
            {key}
          </button>
        {:else}
          <span class="truncate">{node.key ?? (diagram.keys.length === 1 ? 'all keys' : 'all others')}</span>
        {/if}
        <b>{formatPercent(node.share)}</b>
      </li>
    {/each}
  </ul>
  <svg viewBox="0 0 {flowDiagramViewBoxWidth} {diagram.height}" preserveAspectRatio="none" aria-hidden="true">
    {#each diagram.bands as band (`${band.key ?? ''}/${band.partition}`)}
      <path d={band.path} fill={colours.get(band.key)} class={{ others: band.key === null }} />
    {/each}
  </svg>
  <ol class="partitions" aria-label="Partitions" style:--row="{diagram.rowHeight}px">
    {#each load.rows as row (row.partition)}
      <li
        class={{
          marked: marked.has(row.partition),
          hottest: row.partition === skew.hottestPartition && skew.hottestOverEven > 1.5,
        }}
        data-tip={tipOf(row)}
      >
        <span class="number"><span class="visually-hidden">Partition</span>{row.partition}</span>
        <span class="bar" aria-hidden="true">
          {#each partsOf(row) as part (part.key)}
            <i
              class={{ others: part.key === null }}
              style:width="{part.percent}%"
              style:background={colours.get(part.key)}
            ></i>
          {/each}
          <em style:left="{100 / load.rows.length / most}%"></em>
        </span>
        <span class="figure">{formatRate(row.perSecond)}/s</span>
        {#if isLive}
          <span class={['figure lag', { waits: (row.lag ?? 0) > row.perSecond * 2 }]}>
            <span class="visually-hidden">lag</span>{formatCount(row.lag)}
          </span>
        {:else}
          <span class="figure bytes">{formatByteRate(row.perSecond * recordBytes)}</span>
        {/if}
      </li>
    {/each}
  </ol>
  <ul class="members" aria-label={load.side}>
    {#each load.blocks.filter(({ rows }) => rows > 0) as block (`${block.name}/${block.row}`)}
      {const busyShare = $derived(block.busyShare ?? 0)}
      <li
        class={[toneOf(busyShare), { low: block.rows * diagram.rowHeight < threeLineHeightMin }]}
        style:top="{block.row * diagram.rowHeight + 1}px"
        style:height="{block.rows * diagram.rowHeight - 2}px"
        data-tip={blockTipOf(block)}
      >
        <i class="level" style:height="{Math.min(1, busyShare) * 100}%"></i>
        <span class="name">{block.name}</span>
        <strong>{block.busyShare === null ? 'no limit' : formatPercent(busyShare)}</strong>
        <span class="note">
          {#if block.lag !== null}
            lag {formatCount(block.lag)}
          {:else if busyShare > 1}
            {formatRate(block.perSecond * (1 - 1 / busyShare))}/s overload
          {:else}
            keeping up
          {/if}
        </span>
      </li>
    {/each}
  </ul>
  {#if idleCount > 0}
    <p class="idle caption">{plural(idleCount, isBrokerView ? 'broker' : 'consumer')} without a partition</p>
  {/if}
</div>

<style>
  .flow {
    position: relative;
    display: grid;
    grid-template-columns: 126px minmax(48px, 0.6fr) minmax(190px, 1fr) 114px;
    align-items: start;
    padding: 8px 12px 8px 16px;
    font-size: var(--size-table);
    line-height: 16px;
  }
  .live {
    grid-template-columns: 126px minmax(48px, 0.7fr) minmax(220px, 1.2fr) 126px;
  }
  .head {
    height: 18px;
    font-size: var(--size-caption);
    line-height: 14px;
    color: var(--text-3);
  }
  .figures {
    display: flex;
    gap: 6px;
    padding: 0 12px 0 6px;
  }
  .figures span:first-child {
    flex: 1;
  }
  .keys,
  .members {
    position: relative;
    height: var(--height);
  }
  .keys li {
    position: absolute;
    inset-inline: 0;
    display: flex;
    align-items: center;
    gap: 6px;
    padding: 0 8px 0 0;
    border-right: 4px solid var(--key);
  }
  .keys button,
  .keys span {
    flex: 1 1 auto;
    min-width: 0;
    text-align: left;
    border-radius: 2px;
  }
  .keys button:hover {
    text-decoration: underline;
  }
  .keys .others {
    color: var(--text-2);
  }
  b {
    flex: none;
    font-weight: 550;
  }
  svg {
    width: 100%;
    height: var(--height);
  }
  path {
    opacity: 0.42;
  }
  path.others {
    opacity: 0.16;
  }
  .partitions li {
    display: flex;
    align-items: center;
    gap: 6px;
    height: var(--row);
    padding-right: 12px;
    font-size: min(12px, calc(var(--row) - 2px));
    line-height: 1;
    color: var(--text-2);
  }
  .number {
    width: 24px;
    text-align: right;
    color: var(--text-3);
  }
  .marked .number {
    border-radius: 3px;
    background: var(--accent);
    color: var(--on-accent);
    font-weight: 600;
    padding: 2px 3px 2px 0;
  }
  .hottest {
    color: var(--text-1);
    font-weight: 600;
  }
  .bar {
    position: relative;
    display: flex;
    flex: 1;
    height: min(12px, calc(var(--row) - 4px));
    min-width: 0;
    background: var(--surface-2);
    border-radius: 2px;
  }
  .bar i {
    height: 100%;
  }
  .bar i.others {
    opacity: 0.55;
  }
  /* Marks the load that each partition would have under an even distribution. */
  .bar em {
    position: absolute;
    inset-block: -3px;
    border-left: 1px dashed var(--text-2);
  }
  .figure {
    flex: none;
    width: 40px;
    text-align: right;
    white-space: nowrap;
  }
  .bytes {
    width: 54px;
    color: var(--text-3);
    font-weight: 400;
  }
  .lag {
    width: 48px;
  }
  .lag.waits {
    color: var(--lost-text);
    font-weight: 600;
  }
  .members li {
    position: absolute;
    inset-inline: 0;
    display: flex;
    flex-direction: column;
    justify-content: center;
    overflow: hidden;
    padding: 0 8px 0 10px;
    border: 1px solid var(--tone);
    border-left-width: 4px;
    border-radius: 0 var(--radius-control) var(--radius-control) 0;
  }
  .members .low {
    flex-direction: row;
    align-items: center;
    justify-content: space-between;
    gap: 6px;
    font-size: var(--size-caption);
  }
  .members .low .note {
    display: none;
  }
  .ok {
    --tone: var(--ok);
    --soft: var(--ok-soft);
  }
  .degraded {
    --tone: var(--degraded);
    --soft: var(--degraded-soft);
  }
  .lost {
    --tone: var(--lost);
    --soft: var(--lost-soft);
  }
  .level {
    position: absolute;
    inset: auto 0 0;
    background: var(--soft);
    transition: height 160ms var(--ease);
  }
  .members :is(span, strong) {
    position: relative;
    white-space: nowrap;
  }
  .name {
    color: var(--text-2);
  }
  strong {
    font-size: var(--size-heading);
    line-height: 20px;
    font-weight: 600;
  }
  .low strong {
    font-size: var(--size-table);
    line-height: 14px;
  }
  .note {
    font-size: var(--size-caption);
    line-height: 14px;
    color: var(--text-2);
  }
  .idle {
    grid-column: 3 / -1;
    padding-top: 4px;
    text-align: right;
  }
</style>

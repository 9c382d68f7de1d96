<!--
  One of the two panes of the key-skew comparison. It shows the settings, metrics, diagram and summary of either the
  current setup or the proposed fix.
-->
<script lang="ts">
  import type { KeySkewLabSetup, KeySkewLabTuning } from '../../../../main/contract/lab-views.ts';
  import type { Snippet } from 'svelte';
  import { computeBrokerLoads } from '../../../../main/learn/common/models/broker-load.ts';
  import type { KeyLoadDistribution } from '../../../../main/learn/common/models/key-load.ts';
  import { getPage } from '../../../state/context.ts';
  import { formatPercent } from '../../../text/format.ts';
  import { describeBrokerLoad, describeConsumerLoad } from './lab-sentences.ts';
  import Button from '../../../ui/Button.svelte';
  import PanelHead from '../../../ui/PanelHead.svelte';
  import Tiles, { type MetricTile } from '../../../ui/Tiles.svelte';
  import { buildPredictedFlowDiagram } from './flow-picture.ts';
  import KeyFlow from './KeyFlow.svelte';
  import LoadCurve from './LoadCurve.svelte';

  type Props = {
    title: string;
    setup: KeySkewLabSetup;
    layout: KeySkewLabTuning;
    load: KeyLoadDistribution;
    most: number;
    room: number;
    marked: ReadonlySet<number>;
    price: string | null;
    /**
     * A suggestion to keep the plain keys and change the consumer count instead of splitting hot keys. `sentence`
     * describes it, and `use` applies it.
     */
    cheaper?: { readonly sentence: string; readonly use: () => void } | null;
    fields: Snippet;
    onkey: (key: string) => void;
  };
  const { title, setup, load, most, room, marked, price, cheaper = null, fields, onkey }: Props = $props();
  const { router } = getPage();
  const id = $props.id();

  const maxConsumerUtilisation = $derived(Math.max(...load.members.map(({ utilisation }) => utilisation)));
  const brokers = $derived(computeBrokerLoads(setup, load));
  const maxBrokerUtilisation = $derived(Math.max(0, ...brokers.map(({ utilisation }) => utilisation)));
  const brokerTile = $derived<MetricTile>({
    label: 'Busiest broker',
    value: formatPercent(maxBrokerUtilisation),
    tone: maxBrokerUtilisation > 1 ? 'lost' : undefined,
    tip: 'Bytes that consumers need from it, as a share of its bandwidth; computed without keys and protocol overhead',
  });
  const tiles = $derived<readonly MetricTile[]>([
    ...(brokers.length > 0 ? [brokerTile] : []),
    {
      label: 'Busiest consumer',
      value: formatPercent(maxConsumerUtilisation),
      tone: maxConsumerUtilisation > 1 ? 'lost' : undefined,
      tip: 'Incoming work, as a share of what one consumer can do; exact',
    },
    {
      label: 'Hottest / even share',
      value: `${load.skew.hottestOverEven.toFixed(1)}×`,
      tip: `Load of partition ${load.skew.hottestPartition}, divided by an even share; exact`,
    },
  ]);
</script>

<section aria-labelledby={id}>
  <PanelHead {id} {title}>{#snippet actions()}{@render fields()}{/snippet}</PanelHead>
  <Tiles label="{title}: figures" {tiles} />
  {#if router.query('show') === 'curve'}
    <LoadCurve label="{title}: partitions by load" loads={load.partitions} {room} />
  {:else}
    <KeyFlow
      label="{title}: keys, partitions, {brokers.length > 0 ? 'brokers' : 'consumers'}"
      load={buildPredictedFlowDiagram(setup, load)}
      skew={load.skew}
      recordBytes={setup.recordBytes}
      {most}
      {room}
      {marked}
      {onkey}
    />
  {/if}
  {#if brokers.length > 0}<p>{describeBrokerLoad(setup, brokers)}</p>{/if}
  {#if brokers.length === 0 || maxConsumerUtilisation > 1}<p>{describeConsumerLoad(setup, load)}</p>{/if}
  {#if price}<p class="price">{price}</p>{/if}
  {#if cheaper}
    <p class="price">
      {cheaper.sentence}
      <Button size="small" onclick={cheaper.use}>Show it</Button>
    </p>
  {/if}
</section>

<style>
  section {
    --head-inset: 16px;
    min-width: 0;
    background: var(--surface-1);
    container-type: inline-size;
  }
  p {
    padding: 4px 16px 0;
    font-weight: 550;
  }
  .price {
    font-weight: 400;
    font-size: var(--size-table);
    line-height: 16px;
    color: var(--text-2);
  }
</style>

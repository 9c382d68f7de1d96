<!--
  A live run of the key-skew lab. It shows the measured load and lag. The user can change the partition count, the
  consumer count or how records are keyed, and see how long the lag then takes to drain.
-->
<script lang="ts">
  import { epochColors } from '../../../../main/results/timeline/lane-types.ts';
  import {
    areKeySkewTuningsEqual,
    computeKeyLoadDistribution,
    computeSkew,
  } from '../../../../main/learn/common/models/key-load.ts';
  import { listKeysByTraffic } from '../../../../main/learn/common/models/key-stream.ts';
  import type { KeySkewLabRunView } from '../../../../main/contract/lab-views.ts';
  import { getPage } from '../../../state/context.ts';
  import {
    formatByteRate,
    formatCount,
    formatDuration,
    formatPercent,
    formatRate,
    plural,
    unknownValueText,
  } from '../../../text/format.ts';
  import { describeDrawbacksOfSkewFix, describeKeySkewRun } from './lab-sentences.ts';
  import Button from '../../../ui/Button.svelte';
  import PanelHead from '../../../ui/PanelHead.svelte';
  import Tiles, { type MetricTile } from '../../../ui/Tiles.svelte';
  import TimeChart from '../../../ui/TimeChart.svelte';
  import Narrator from '../../drills/runs/Narrator.svelte';
  import { buildMeasuredFlowDiagram } from './flow-picture.ts';
  import KeyFlow from './KeyFlow.svelte';
  import { readKeySkewTuningFromQuery } from './key-setup.ts';
  import LayoutFields from './LayoutFields.svelte';
  import { observeSize } from '../../../ui/observe-size.ts';

  type Props = { run: KeySkewLabRunView; onchange: (layout: KeySkewLabRunView['layout']) => Promise<void> };
  const { run, onchange }: Props = $props();
  const { router } = getPage();

  const setupText = $derived(JSON.stringify(run.setup));
  const setup = $derived(JSON.parse(setupText) as typeof run.setup);
  const keys = $derived(listKeysByTraffic(setup.stream));
  const layoutText = $derived(JSON.stringify(run.layout));
  const appliedLayout = $derived(JSON.parse(layoutText) as typeof run.layout);
  const load = $derived(computeKeyLoadDistribution(setup, keys, appliedLayout));
  const measured = $derived(buildMeasuredFlowDiagram(run, load));
  const skew = $derived(computeSkew(run.partitions.map(({ perSecond }) => perSecond)));
  /**
   * The scale of the bars: a partition that receives this fraction of all records gets a full bar. It is predicted from
   * the key distribution instead of measured, so that it stays constant between samples.
   */
  const maxShare = $derived(
    Math.max(
      ...computeKeyLoadDistribution(setup, keys).partitions.map(({ share }) => share),
      ...load.partitions.map(({ share }) => share),
    ),
  );
  const proposedLayout = $derived(readKeySkewTuningFromQuery((name) => router.query(name), run.setup.layout));
  const hasChanges = $derived(!areKeySkewTuningsEqual(proposedLayout, run.layout));
  const drawbacks = $derived(describeDrawbacksOfSkewFix(setup, keys, proposedLayout, appliedLayout));
  let applying = $state(false);
  /** Height in pixels reserved for the header and padding. */
  const reservedHeight = 74;
  let height = $state(0);

  const lag = $derived(run.samples.at(-1)?.lag ?? 0);
  const lastChange = $derived(run.changes.at(-1));
  const formatDurationOf = (ms: number | null): string => (ms === null ? unknownValueText : formatDuration(ms));
  const tiles = $derived<readonly MetricTile[]>([
    {
      label: 'Records',
      value: formatCount(run.acknowledged),
      note: run.failed > 0 ? `${run.failed} failed` : undefined,
    },
    { label: 'Lag', value: formatCount(lag), tone: lag > setup.perSecond ? 'lost' : undefined },
    { label: 'Highest lag', value: formatCount(run.maxLag) },
    {
      label: 'Drained in',
      value: formatDurationOf(lastChange?.drainedMs ?? null),
      tip: 'From the fix until less than a second’s records were left; measured',
    },
    { label: 'Hottest partition', value: `${skew.hottestOverEven.toFixed(1)}×`, note: 'of an even share' },
  ]);
  const brokers = $derived.by(() => {
    const total = run.partitions.reduce((sum, { perSecond }) => sum + perSecond, 0);
    const ids = [...new Set(run.partitions.map(({ leader }) => leader))].filter((id) => id >= 0).sort((a, b) => a - b);
    return ids.map((id) => {
      const perSecond = run.partitions.reduce((sum, each) => sum + (each.leader === id ? each.perSecond : 0), 0);
      return { id, perSecond, share: total === 0 ? 0 : perSecond / total };
    });
  });
  const memberNames = $derived([...new Set(run.samples.flatMap(({ lagByMember }) => Object.keys(lagByMember)))]);
  const brokerColours = ['accent', 'epoch-3', 'text-2'];
  const chartSpanMs = $derived(Math.max(30_000, run.samples.at(-1)?.atMs ?? 0));

  async function apply(): Promise<void> {
    applying = true;
    await onchange(proposedLayout);
    applying = false;
  }
</script>

<Narrator>{describeKeySkewRun(run)}</Narrator>
<Tiles label="Run summary" {tiles} />
<div class="sides" {@attach observeSize((view) => (height = view.height))}>
  <section aria-label="Measured">
    <PanelHead
      title="Measured"
      meta="{formatRate(setup.perSecond)} records/s into {run.topic}, sampled over the last 2 s"
    />
    {#if run.partitions.length > 0}
      <KeyFlow
        label="Measured: keys, partitions, {measured.side.toLowerCase()}"
        load={measured}
        {skew}
        recordBytes={setup.recordBytes}
        most={maxShare}
        room={height - reservedHeight}
      />
    {/if}
  </section>
  <section aria-label="Lag and fix">
    <PanelHead title="Fix">
      {#snippet actions()}
        <Button
          look="primary"
          size="small"
          disabled={run.state !== 'running' || applying || !hasChanges}
          tip={hasChanges ? undefined : 'These settings are already applied'}
          onclick={() => void apply()}
        >
          Apply
        </Button>
      {/snippet}
    </PanelHead>
    <div class="fields"><LayoutFields layout={proposedLayout} /></div>
    {#if drawbacks}<p class="price">{drawbacks}</p>{/if}
    {#if setup.brokers}
      <div class="chart">
        <h3 class="caption">Sent to consumers, limited to {formatByteRate(setup.brokers.bytesPerSecond)} per broker</h3>
        <TimeChart
          label="Bytes per second sent to consumers, by broker"
          times={run.samples.map(({ atMs }) => atMs)}
          series={setup.brokers.ids.map((id, index) => ({
            label: `Broker ${id}`,
            colour: brokerColours[index] ?? 'accent',
            values: run.samples.map(({ sentByBroker }) => sentByBroker[id] ?? null),
          }))}
          format={(value) => `${formatCount(Math.round(value / 1000))} KB`}
          height={110}
          elapsedMs={chartSpanMs}
        />
      </div>
    {/if}
    <div class="chart">
      <h3 class="caption">Lag by consumer</h3>
      <TimeChart
        label="Lag by consumer"
        times={run.samples.map(({ atMs }) => atMs)}
        series={memberNames.map((name, index) => ({
          label: name,
          colour: epochColors[index % epochColors.length] ?? 'accent',
          fill: index === 0,
          values: run.samples.map(({ lagByMember }) => lagByMember[name] ?? null),
        }))}
        format={(value) => formatCount(Math.round(value))}
        height={setup.brokers ? 110 : 240}
        whole
        elapsedMs={chartSpanMs}
      />
    </div>
    <ul class="changes" aria-label="Fixes">
      {#each run.changes as change (change.atMs)}
        <li>
          <b>{formatDuration(change.atMs)}</b>
          {plural(change.layout.partitions, 'partition')}, {plural(change.layout.members, 'consumer')},
          {change.layout.keying.kind === 'composite'
            ? `hot keys split into ${change.layout.keying.suffixes}`
            : change.layout.keying.kind === 'none'
              ? 'no key'
              : 'plain key'}
          {#if change.drainedMs !== null}<span>drained in {formatDuration(change.drainedMs)}</span>{/if}
        </li>
      {/each}
    </ul>
    {#if !setup.brokers}
      <ul class="brokers" aria-label="Brokers">
        {#each brokers as broker (broker.id)}
          <li>Broker {broker.id} <b>{formatPercent(broker.share)}</b> <span>{formatRate(broker.perSecond)}/s</span></li>
        {/each}
      </ul>
    {/if}
  </section>
</div>

<style>
  .sides {
    display: grid;
    grid-template-columns: minmax(0, 1.15fr) minmax(0, 1fr);
    gap: 1px;
    flex: 1;
    min-height: 0;
    overflow: auto;
    background: var(--line);
  }
  section {
    --head-inset: 16px;
    min-width: 0;
    background: var(--surface-1);
  }
  .fields {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 8px 16px 0;
  }
  .price {
    padding: 8px 16px 0;
    font-size: var(--size-table);
    line-height: 16px;
    color: var(--text-2);
  }
  .chart {
    padding: 12px 8px 4px;
  }
  h3 {
    padding-left: 8px;
  }
  ul {
    display: flex;
    gap: 4px 20px;
    flex-wrap: wrap;
    padding: 4px 16px;
    font-size: var(--size-table);
    line-height: 18px;
    color: var(--text-2);
  }
  .changes {
    display: grid;
  }
  .changes span {
    margin-left: 8px;
    color: var(--text-1);
  }
  b {
    font-weight: 600;
    color: var(--text-1);
  }
  @media (max-width: 1180px) {
    .sides {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>

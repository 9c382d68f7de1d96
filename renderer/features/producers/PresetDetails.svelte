<!-- All measurements of one producer preset, and its settings with an explanation of each. -->
<script lang="ts">
  import type { ProducerPresetBenchmarkResult, ProducerPresetView } from '../../../main/contract/producer-views.ts';
  import { plural, unknownValueText } from '../../text/format.ts';
  import CopyButton from '../../ui/CopyButton.svelte';
  import Tiles, { type MetricTile } from '../../ui/Tiles.svelte';
  import {
    findPresetSetting,
    formatPresetProperties,
    formatProducerSetting,
    formatUncompressedAndCompressedSize,
    metricRangeAcrossRounds,
    type MetricRow,
    performanceMetricRows,
  } from './comparison.ts';

  type Props = {
    preset: ProducerPresetView;
    result: ProducerPresetBenchmarkResult | undefined;
    /** The settings in display order. `differs` is false if all presets have the same value. */
    names: readonly { name: string; differs: boolean }[];
  };
  const { preset, result, names }: Props = $props();

  function tileOf(metric: MetricRow, measured: ProducerPresetBenchmarkResult): MetricTile {
    const value = metric.value(measured);
    const range = metricRangeAcrossRounds(metric, measured);
    const sizes = metric.id === 'bytes' ? formatUncompressedAndCompressedSize(measured) : undefined;
    return {
      label: metric.label,
      value: value === null ? unknownValueText : metric.text(value),
      note: range === null ? sizes : `${metric.text(range.least)} to ${metric.text(range.most)}`,
      tip: metric.tip,
    };
  }
</script>

{#if result}
  {const { partitions, replicationFactor, minInSyncReplicas } = $derived(result.topic)}
  <h3>
    Measured on a topic with {plural(partitions, 'partition')}, {plural(replicationFactor, 'replica')} and
    min.insync.replicas={minInSyncReplicas}
  </h3>
  <Tiles label="Measurements" tiles={performanceMetricRows.map((metric) => tileOf(metric, result))} />
{/if}
<h3>
  Settings
  <CopyButton label="Copy as producer.properties" text={formatPresetProperties(preset)} />
</h3>
<dl>
  {#each names as { name, differs } (name)}
    {const setting = $derived(findPresetSetting(preset, name))}
    <dt class="mono">{name}</dt>
    <dd class={{ differs }}>{formatProducerSetting(name, setting?.value ?? '')}</dd>
    <dd>{setting?.sentence}</dd>
  {/each}
</dl>

<style>
  h3 {
    display: flex;
    align-items: center;
    gap: 4px;
    margin: 10px 0 4px;
    font-size: var(--size-caption);
    font-weight: 600;
    color: var(--text-3);
  }
  dl {
    display: grid;
    grid-template-columns: max-content max-content 1fr;
    gap: 6px 24px;
    margin: 0;
    color: var(--text-2);
  }
  dd {
    margin: 0;
  }
  .differs {
    font-weight: 600;
    color: var(--text-1);
  }
</style>

<!-- Compares producer presets, one per row. A row expands to all of the preset's measurements and settings. -->
<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { PresetMeasurement, ProducerPresetView } from '../../../main/contract/producer-views.ts';
  import { unknownValueText } from '../../text/format.ts';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import {
    findBestPresets,
    findPresetSetting,
    formatProducerSetting,
    listPresetSettingNames,
    mainMetricRows,
  } from './comparison.ts';
  import PresetDetails from './PresetDetails.svelte';

  type Props = {
    presets: readonly ProducerPresetView[];
    results: readonly PresetMeasurement[];
  };
  const { presets, results }: Props = $props();
  let opened = $state<string | null>(null);

  const settingNames = ['acks', 'enable.idempotence', 'retries', 'linger.ms', 'batch.size', 'compression.type'];
  /** The measurements take the place of the summaries, because the settings explain them. */
  const isMeasured = $derived(results.length > 0);
  const metrics = $derived(isMeasured ? mainMetricRows : []);
  const columnCount = $derived(1 + settingNames.length + metrics.length);
  const groups = [
    { isSafe: true, title: 'Safe on topics with min.insync.replicas=2', shape: 'disc', tone: 'ok' },
    { isSafe: false, title: 'Unsafe when a broker fails', shape: 'triangle', tone: 'lost' },
  ] as const;
</script>

{#snippet presetRow(preset: ProducerPresetView)}
  {const result = $derived(results.find((each) => each.preset === preset.name))}
  {const isOpen = $derived(opened === preset.name)}
  {const Chevron = $derived(isOpen ? ChevronDown : ChevronRight)}
  <tr class={['preset', { isOpen }]}>
    <th scope="row">
      <button
        type="button"
        aria-expanded={isOpen}
        data-tip={isMeasured ? preset.summary : undefined}
        onclick={() => (opened = isOpen ? null : preset.name)}
      >
        <Chevron size={14} /><b>{preset.title}</b>{#if !isMeasured}<span>{preset.summary}</span>{/if}
      </button>
    </th>
    {#each settingNames as name (name)}
      {const setting = $derived(findPresetSetting(preset, name))}
      <td data-tip={setting?.sentence}>{setting ? formatProducerSetting(name, setting.value) : unknownValueText}</td>
    {/each}
    {#each metrics as metric (metric.id)}
      {const value = $derived(result ? metric.value(result) : null)}
      {const most = $derived(Math.max(...results.map((each) => metric.value(each) ?? 0)))}
      <td class={{ best: findBestPresets(metric, results).has(preset.name) }}>
        {value === null ? result && unknownValueText : metric.text(value)}
        {#if value}<i aria-hidden="true" style:width="{(value / most) * 100}%"></i>{/if}
      </td>
    {/each}
  </tr>
  {#if isOpen}
    <tr class="isOpen">
      <td class="details" colspan={columnCount}>
        <PresetDetails {preset} {result} names={listPresetSettingNames(presets)} />
      </td>
    </tr>
  {/if}
{/snippet}

<div role="region" aria-label="Presets side by side">
  <table class={['plain-table', { isMeasured }]}>
    <thead>
      <tr>
        <th scope="col">Preset</th>
        {#each settingNames as name (name)}<th scope="col" class="figure">{name}</th>{/each}
        {#each metrics as { id, label, tip } (id)}<th scope="col" class="figure" data-tip={tip}>{label}</th>{/each}
      </tr>
    </thead>
    {#each groups as { isSafe, title, shape, tone } (title)}
      <tbody>
        <tr>
          <th class="group" colspan={columnCount} scope="rowgroup" style:color="var(--{tone}-text)">
            <span><StateGlyph {shape} {tone} size={9} />{title}</span>
          </th>
        </tr>
        {#each presets.filter((each) => each.isSafe === isSafe) as preset (preset.name)}
          {@render presetRow(preset)}
        {/each}
      </tbody>
    {/each}
  </table>
</div>

<style>
  div {
    overflow-x: auto;
  }
  table {
    width: 100%;
  }
  tr > :first-child {
    padding-left: 16px;
  }
  .group {
    font-size: var(--size-caption);
    font-weight: 500;
    color: var(--text-3);
    white-space: nowrap;
  }
  .group span {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 4px 0 0 2px;
  }
  .figure,
  .preset td {
    width: 88px;
    padding-left: 8px;
    text-align: right;
    white-space: nowrap;
  }
  .isMeasured .figure,
  .isMeasured .preset td {
    width: auto;
    padding-left: 0;
  }
  .preset:hover,
  .isOpen {
    background: var(--surface-2);
  }
  button {
    display: grid;
    width: 100%;
    grid-template-columns: 14px 132px 1fr;
    align-items: center;
    gap: 6px;
    min-height: 24px;
    text-align: left;
    color: var(--text-2);
  }
  b,
  .best {
    font-weight: 600;
    color: var(--text-1);
    overflow-wrap: anywhere;
  }
  i {
    display: block;
    height: 3px;
    min-width: 2px;
    margin: 2px 0 0 auto;
    border-radius: 2px;
    background: var(--line-strong);
  }
  .best i {
    background: var(--accent);
  }
  .details {
    padding: 4px 16px 16px 36px;
  }
</style>

<!-- Compares producer presets, one per row. A row expands to all of the preset's measurements and settings. -->
<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { ProducerBenchmarkView, ProducerPresetView } from '../../../main/contract/producer-views.ts';
  import { getPage } from '../../state/context.ts';
  import { unknownValueText } from '../../text/format.ts';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import {
    describeLeaderKillOutcome,
    findBestPresets,
    findPresetSetting,
    formatProducerSetting,
    listPresetSettingNames,
    performanceMetricRows,
  } from './comparison.ts';
  import PresetDetails from './PresetDetails.svelte';

  type Props = {
    presets: readonly ProducerPresetView[];
    measurement: ProducerBenchmarkView | null;
    chosen: ReadonlySet<string>;
    ontoggle: (preset: string) => void;
    ondelete: (preset: string) => void;
  };
  const { presets, measurement, chosen, ontoggle, ondelete }: Props = $props();
  const { router } = getPage();

  const results = $derived(measurement?.results ?? []);
  const hasKill = $derived(results.some((result) => result.kill !== null));
  const settingNames = ['acks', 'enable.idempotence', 'retries', 'linger.ms', 'batch.size', 'compression.type'];
  /** The measurements take the place of the summaries, because the settings explain them. */
  const isMeasured = $derived(results.length > 0);
  const metrics = $derived(
    results.length === 0 ? [] : performanceMetricRows.filter(({ id }) => ['rate', 'p50', 'p99'].includes(id)),
  );
  const columnCount = $derived(1 + settingNames.length + metrics.length + (hasKill ? 1 : 0));
  const groups = [
    { isSafe: true, title: 'Safe on topics with min.insync.replicas=2', shape: 'disc', tone: 'ok' },
    { isSafe: false, title: 'Unsafe when a broker fails', shape: 'triangle', tone: 'lost' },
  ] as const;
</script>

{#snippet presetRow(preset: ProducerPresetView)}
  {@const result = results.find((each) => each.preset === preset.name)}
  {@const isOpen = router.query('preset') === preset.name}
  {@const Chevron = isOpen ? ChevronDown : ChevronRight}
  <tr class="preset" class:isOpen class:current={measurement?.current?.preset === preset.name}>
    <th scope="row">
      <div class="name">
        <input
          type="checkbox"
          aria-label="Measure {preset.title}"
          checked={chosen.has(preset.name)}
          onchange={() => ontoggle(preset.name)}
        />
        <button
          type="button"
          aria-expanded={isOpen}
          data-tip={isMeasured ? preset.summary : undefined}
          onclick={() => router.setQuery({ preset: isOpen ? null : preset.name })}
        >
          <Chevron size={14} /><b>{preset.title}</b>{#if !isMeasured}<span>{preset.summary}</span>{/if}
        </button>
      </div>
    </th>
    {#each settingNames as name (name)}
      {@const setting = findPresetSetting(preset, name)}
      <td data-tip={setting?.sentence}>{setting ? formatProducerSetting(name, setting.value) : unknownValueText}</td>
    {/each}
    {#each metrics as metric (metric.id)}
      {@const value = result ? metric.value(result) : null}
      {@const most = Math.max(...results.map((each) => metric.value(each) ?? 0))}
      <td class:best={findBestPresets(metric, results).has(preset.name)}>
        {value === null ? unknownValueText : metric.text(value)}
        {#if value}<i aria-hidden="true" style:width="{(value / most) * 100}%"></i>{/if}
      </td>
    {/each}
    {#if hasKill}
      {@const verdict = result ? describeLeaderKillOutcome(result, preset.isSafe) : null}
      <td class="verdict" style:color={verdict && `var(--${verdict.tone}-text)`}>{verdict?.text ?? unknownValueText}</td
      >
    {/if}
  </tr>
  {#if isOpen}
    <tr class="isOpen"
      ><td class="details" colspan={columnCount}
        ><PresetDetails
          {preset}
          {result}
          names={listPresetSettingNames(presets)}
          ondelete={() => ondelete(preset.name)}
        /></td
      ></tr
    >
  {/if}
{/snippet}

<div role="region" aria-label="Presets side by side">
  <table class="plain-table" class:isMeasured>
    <thead>
      <tr>
        <th scope="col">Preset</th>
        {#each settingNames as name (name)}<th scope="col" class="figure">{name}</th>{/each}
        {#each metrics as { id, label, tip } (id)}<th scope="col" class="figure" data-tip={tip}>{label}</th>{/each}
        {#if hasKill}<th scope="col" class="verdict">With a leader killed</th>{/if}
      </tr>
    </thead>
    {#each groups as { isSafe, title, shape, tone } (title)}
      <tbody>
        <tr>
          <th class="group" colspan={columnCount} scope="rowgroup" style:color="var(--{tone}-text)"
            ><span><StateGlyph {shape} {tone} size={9} />{title}</span></th
          >
        </tr>
        {#each presets.filter((each) => each.isSafe === isSafe) as preset (preset.name)}{@render presetRow(
            preset,
          )}{/each}
      </tbody>
    {/each}
  </table>
</div>

<style>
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
  .isMeasured .preset td:not(.verdict) {
    width: auto;
    padding-left: 0;
  }
  .preset td.verdict {
    width: 200px;
    padding-left: 16px;
    font-weight: 550;
    text-align: left;
    white-space: normal;
  }
  .preset:hover,
  .isOpen {
    background: var(--surface-2);
  }
  .preset.current {
    background: var(--accent-soft);
  }
  .name {
    display: flex;
    align-items: center;
    gap: 10px;
  }
  input {
    margin: 0;
  }
  button {
    display: grid;
    flex: 1;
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
    padding: 4px 16px 16px 59px;
  }
</style>

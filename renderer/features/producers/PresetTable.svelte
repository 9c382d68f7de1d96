<!--
  Compares producer presets in columns: their measurements, their behavior when a leader is killed, and their settings.
-->
<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type {
    ProducerBenchmarkView,
    ProducerPresetView,
    ProducerPresetBenchmarkResult,
  } from '../../../main/contract/producer-views.ts';
  import { plural, unknownValueText } from '../../text/format.ts';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import {
    findBestPresets,
    formatUncompressedAndCompressedSize,
    failoverMetricRows,
    performanceMetricRows,
    type MetricRow,
    metricRangeAcrossRounds,
    listPresetSettingNames,
    findPresetSetting,
    formatProducerSetting,
    describeLeaderKillOutcome,
  } from './comparison.ts';

  type Props = {
    presets: readonly ProducerPresetView[];
    measurement: ProducerBenchmarkView | null;
    chosen: ReadonlySet<string>;
    ontoggle: (preset: string) => void;
  };
  const { presets, measurement, chosen, ontoggle }: Props = $props();

  const results = $derived(measurement?.results ?? []);
  const resultOf = (preset: string): ProducerPresetBenchmarkResult | undefined =>
    results.find((result) => result.preset === preset);
  const settings = $derived(listPresetSettingNames(presets));
  const topicText = $derived.by(() => {
    const topic = results[0]?.topic;
    if (topic === undefined) return '';
    return `, on a topic with ${plural(topic.partitions, 'partition')}, ${plural(topic.replicationFactor, 'replica')} and min.insync.replicas=${topic.minInSyncReplicas}`;
  });
  const hasKill = $derived(results.some((result) => result.kill !== null));
  let expandedSetting = $state<string | null>('acks');

  /** Returns the table cells that explain a setting. Adjacent presets with the same explanation share one cell. */
  function sentencesOf(name: string): readonly { readonly sentence: string; readonly columns: number }[] {
    const cells: { sentence: string; columns: number }[] = [];
    for (const preset of presets) {
      const sentence = findPresetSetting(preset, name)?.sentence ?? '';
      const last = cells.at(-1);
      if (last?.sentence === sentence) last.columns += 1;
      else cells.push({ sentence, columns: 1 });
    }
    return cells;
  }
</script>

{#snippet measured(row: MetricRow)}
  {@const best = findBestPresets(row, results)}
  {@const most = Math.max(0, ...results.map((result) => row.value(result) ?? 0))}
  <tr>
    <th scope="row" data-tip={row.tip}>{row.label}</th>
    {#each presets as preset (preset.name)}
      {@const result = resultOf(preset.name)}
      {@const value = result ? row.value(result) : null}
      {@const range = result ? metricRangeAcrossRounds(row, result) : null}
      <td
        class:best={best.has(preset.name)}
        class:harm={row.isHarm && value !== null && value > 0}
        class:none={value === null}
        data-tip={row.id === 'bytes' && result ? formatUncompressedAndCompressedSize(result) : undefined}
      >
        {#if value === null}{unknownValueText}{:else}
          <span class="figure"
            >{#if row.isHarm && value > 0}<StateGlyph shape="cross" tone="lost" size={9} />{/if}{row.text(value)}</span
          >
          {#if range !== null}<span class="range">{row.text(range.least)} to {row.text(range.most)}</span>{/if}
          {#if row.better === 'more' || row.id === 'p99'}
            <i class="bar" aria-hidden="true" style:width="{most === 0 ? 0 : (value / most) * 100}%"></i>
          {/if}
        {/if}
      </td>
    {/each}
  </tr>
{/snippet}

<!-- A scrollable region must be focusable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="scroll" tabindex="0" role="region" aria-label="Presets side by side">
  <table>
    <thead>
      <tr>
        <th class="corner"><span class="visually-hidden">Metric</span></th>
        {#each presets as preset (preset.name)}
          {@const current = measurement?.current?.preset === preset.name}
          <th scope="col" class:current>
            <label>
              <input type="checkbox" checked={chosen.has(preset.name)} onchange={() => ontoggle(preset.name)} />
              <span>{preset.title}</span>
            </label>
            <span
              class="safety"
              class:unsafe={!preset.isSafe}
              data-tip={preset.isSafe
                ? 'A topic setting. Kafka’s default is 1: then the leader alone can acknowledge.'
                : undefined}
            >
              <StateGlyph shape={preset.isSafe ? 'disc' : 'triangle'} tone={preset.isSafe ? 'ok' : 'lost'} size={9} />
              {#if preset.isSafe}<span>safe with min.insync.<wbr />replicas=2</span>{:else}unsafe{/if}
            </span>
            <p>{preset.summary}</p>
          </th>
        {/each}
      </tr>
    </thead>
    <tbody>
      <tr class="section"><th colspan={presets.length + 1} scope="rowgroup">Measured on this cluster{topicText}</th></tr
      >
      {#each performanceMetricRows as row (row.id)}{@render measured(row)}{/each}
    </tbody>
    <tbody>
      <tr class="section"
        ><th colspan={presets.length + 1} scope="rowgroup"
          >With a leader killed at 10,000 records per second{hasKill ? '' : ': not measured yet'}</th
        ></tr
      >
      {#if hasKill}
        <tr>
          <th scope="row">Verdict</th>
          {#each presets as preset (preset.name)}
            {@const result = resultOf(preset.name)}
            {@const verdict = result ? describeLeaderKillOutcome(result, preset.isSafe) : null}
            <td class="verdict {verdict?.tone ?? 'none'}">{verdict?.text ?? unknownValueText}</td>
          {/each}
        </tr>
        {#each failoverMetricRows as row (row.id)}{@render measured(row)}{/each}
      {/if}
    </tbody>
    <tbody>
      <tr class="section"><th colspan={presets.length + 1} scope="rowgroup">Settings</th></tr>
      {#each settings as { name, differs } (name)}
        <tr class:same={!differs}>
          <th scope="row">
            <button
              type="button"
              class="mono"
              aria-expanded={expandedSetting === name}
              onclick={() => (expandedSetting = expandedSetting === name ? null : name)}
              >{#if expandedSetting === name}<ChevronDown size={14} />{:else}<ChevronRight
                  size={14}
                />{/if}{name}</button
            >
          </th>
          {#each presets as preset (preset.name)}
            {@const setting = findPresetSetting(preset, name)}
            <td class="mono" data-tip={setting?.sentence}>{formatProducerSetting(name, setting?.value ?? '')}</td>
          {/each}
        </tr>
        {#if expandedSetting === name}
          <tr class="why">
            <td class="corner"></td>
            {#each sentencesOf(name) as { sentence, columns }, index (index)}
              <td colspan={columns}><p>{sentence}</p></td>
            {/each}
          </tr>
        {/if}
      {/each}
    </tbody>
  </table>
</div>

<style>
  .scroll {
    flex: 1;
    min-height: 0;
    overflow: auto;
    background: var(--surface-1);
  }
  .range {
    display: block;
    font-size: var(--size-caption);
    color: var(--text-3);
  }
  .scroll:focus-visible {
    outline-offset: -2px;
  }
  table {
    border-collapse: separate;
    border-spacing: 0;
    min-width: 100%;
    font-size: var(--size-table);
    line-height: 16px;
  }
  th,
  td {
    padding: 5px 8px 5px 10px;
    text-align: left;
    vertical-align: top;
    border-bottom: 1px solid var(--line);
    /* Eight preset columns must fit on a laptop screen. */
    min-width: 118px;
  }
  thead th {
    position: sticky;
    top: 0;
    z-index: 2;
    padding: 10px 8px 10px 10px;
    font-weight: 400;
    background: var(--surface-1);
    border-bottom-color: var(--line-strong);
  }
  thead th.current {
    background: var(--accent-soft);
  }
  .corner,
  tbody th[scope='row'] {
    position: sticky;
    left: 0;
    z-index: 1;
    width: 176px;
    min-width: 176px;
    padding-left: 16px;
    font-weight: 400;
    color: var(--text-2);
    background: var(--surface-1);
    border-right: 1px solid var(--line);
    white-space: nowrap;
  }
  tbody th[scope='row']:has(button) {
    white-space: normal;
    overflow-wrap: anywhere;
  }
  thead .corner {
    z-index: 3;
  }
  label {
    display: flex;
    align-items: center;
    gap: 6px;
    font-size: var(--size-table);
    font-weight: 600;
  }
  @media (max-width: 1560px) {
    /* Reserve two lines for every name, so that the content below is aligned across columns. */
    label {
      align-items: flex-start;
      min-height: 32px;
    }
  }
  input {
    accent-color: var(--accent);
    margin: 0;
  }
  .safety {
    display: flex;
    align-items: center;
    gap: 5px;
    margin: 2px 0 4px;
    font-size: var(--size-caption);
    font-weight: 550;
    color: var(--ok-text);
  }
  .safety.unsafe {
    color: var(--lost-text);
  }
  thead p,
  .why p {
    max-width: 210px;
    font-size: var(--size-caption);
    line-height: 15px;
    color: var(--text-2);
    white-space: normal;
  }
  .section th {
    padding: 14px 16px 5px;
    font-size: var(--size-caption);
    font-weight: 600;
    color: var(--text-3);
    background: var(--surface-1);
  }
  tbody td {
    position: relative;
    font-weight: 450;
    white-space: nowrap;
  }
  td.none {
    color: var(--text-3);
  }
  td.best {
    font-weight: 600;
    color: var(--text-1);
  }
  td.harm {
    color: var(--lost-text);
    font-weight: 600;
  }
  .figure {
    display: inline-flex;
    align-items: center;
    gap: 5px;
  }
  .bar {
    position: absolute;
    left: 10px;
    bottom: 0;
    max-width: calc(100% - 18px);
    height: 2px;
    background: var(--line-strong);
  }
  td.best .bar {
    background: var(--accent);
  }
  .verdict {
    white-space: normal;
    font-weight: 600;
  }
  .verdict.ok {
    color: var(--ok-text);
  }
  .verdict.degraded {
    color: var(--degraded-text);
  }
  .verdict.lost {
    color: var(--lost-text);
  }
  th button {
    display: flex;
    gap: 4px;
    margin-left: -4px;
    border-radius: 2px;
    text-align: left;
    font-size: var(--size-caption);
    color: inherit;
  }
  th button:hover {
    color: var(--text-1);
  }
  th button > :global(svg) {
    flex: none;
    color: var(--text-3);
  }
  .same td,
  .same th {
    color: var(--text-3);
  }
  .why td {
    padding-top: 0;
    white-space: normal;
  }
</style>

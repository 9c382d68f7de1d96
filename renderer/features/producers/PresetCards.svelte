<!-- The choice of a preset. The safe presets and the user's own are cards, and the unsafe built-in ones share a row. -->
<script lang="ts">
  import type { ProducerPresetView } from '../../../main/contract/producer-views.ts';
  import Chip from '../../ui/Chip.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import { toSettingValues } from './compared-sides.ts';
  import { formatProducerSetting } from './comparison.ts';

  type Props = {
    presets: readonly ProducerPresetView[];
    selected: ProducerPresetView;
    onselect: (name: string) => void;
  };
  const { presets, selected, onselect }: Props = $props();

  const purposes: Readonly<Record<string, string>> = {
    durable: 'For records that must not be lost.',
    throughput: 'Waits longer for larger batches.',
    'low-latency': 'Sends each record at once.',
    'kafka-defaults': 'The Java producer’s defaults.',
  };
  const origins = { 'built-in': '', saved: 'Saved with this cluster.', project: 'Defined in the project file.' };
  const hasCard = ({ isSafe, origin }: ProducerPresetView): boolean => isSafe || origin !== 'built-in';
  const unsafe = $derived(presets.filter((each) => !hasCard(each)));

  function describeBatching(preset: ProducerPresetView): string {
    const { 'linger.ms': lingerMs, 'batch.size': bytes = '', 'compression.type': codec } = toSettingValues(preset);
    return `linger.ms=${lingerMs} · ${formatProducerSetting('batch.size', bytes)}${codec === 'none' ? '' : ` · ${codec}`}`;
  }
</script>

<div class="cards" role="group" aria-label="Presets">
  {#each presets.filter(hasCard) as preset (preset.name)}
    <button
      type="button"
      class="panel-surface"
      aria-pressed={preset === selected}
      data-tip={preset.summary}
      onclick={() => onselect(preset.name)}
    >
      <span class="title">
        {preset.title}
        <Chip tone={preset.isSafe ? 'ok' : 'lost'}>{preset.isSafe ? 'Safe' : 'Unsafe'}</Chip>
      </span>
      <span>
        {preset.library ? `Saved from ${preset.library}.` : (purposes[preset.name] ?? origins[preset.origin])}
      </span>
      <span class="mono caption">{describeBatching(preset)}</span>
    </button>
  {/each}
</div>
<div class="unsafe">
  <span aria-hidden="true">Unsafe presets</span>
  <Segmented
    label="Unsafe presets"
    value={selected.name}
    choices={unsafe.map(({ name, title, summary }) => ({ value: name, label: title, tip: summary }))}
    onchange={onselect}
  />
  <p>Safe presets need a topic with min.insync.replicas=2.</p>
</div>

<style>
  .cards {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(210px, 1fr));
    gap: var(--panel-gap);
  }
  button {
    display: flex;
    flex-direction: column;
    align-items: stretch;
    gap: 4px;
    padding: 12px var(--panel-padding);
    border: 1px solid var(--line);
    background: var(--surface-1);
    color: var(--text-2);
    text-align: left;
    outline-offset: -4px;
  }
  button:hover {
    border-color: var(--line-strong);
  }
  button[aria-pressed='true'] {
    border-color: var(--accent);
    box-shadow: inset 0 0 0 1px var(--accent);
  }
  @media (forced-colors: active) {
    button[aria-pressed='true'] {
      border-width: 3px;
    }
  }
  .title {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    font-size: var(--size-heading);
    font-weight: 600;
    color: var(--text-1);
    overflow-wrap: anywhere;
  }
  .unsafe {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 8px;
    font-size: var(--size-table);
    color: var(--text-3);
  }
  p {
    margin-left: auto;
  }
</style>

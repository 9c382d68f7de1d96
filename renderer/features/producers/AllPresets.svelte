<!-- The folded part of the Presets tab: the parameters of a measurement, and the table of all presets. -->
<script lang="ts">
  import type { ProducerPresetView } from '../../../main/contract/producer-views.ts';
  import { getModel } from '../../state/context.ts';
  import Card from '../../ui/Card.svelte';
  import NumberField from '../../ui/NumberField.svelte';
  import { findMeasurement } from './compared-sides.ts';
  import { noisyMachineWarning } from './comparison.ts';
  import MeasureButton from './MeasureButton.svelte';
  import PresetTable from './PresetTable.svelte';
  import type { SpeedMeasurement } from './speed-measurement.svelte.ts';

  const { presets, speed }: { presets: readonly ProducerPresetView[]; speed: SpeedMeasurement } = $props();
  const model = getModel();
  const canMeasure = $derived(model.current.facts.external === null);
  const results = $derived(presets.flatMap((preset) => findMeasurement(preset, speed.view?.results ?? []) ?? []));
  const noiseWarning = $derived(speed.isRunning ? null : noisyMachineWarning(results));
</script>

<details ontoggle={({ currentTarget }) => currentTarget.scrollIntoView({ block: 'nearest' })}>
  <summary>{canMeasure ? 'All presets and measurement options' : 'All presets'}</summary>
  <Card label="All presets">
    {#if canMeasure}
      <div class="options">
        <NumberField
          label="Seconds per phase"
          inline
          width={72}
          min={0.5}
          max={60}
          step={0.5}
          required
          bind:value={speed.seconds}
          bind:fits={speed.areSecondsValid}
        />
        <NumberField
          label="Record size, B"
          inline
          width={72}
          min={120}
          max={100_000}
          required
          bind:value={speed.recordBytes}
          bind:fits={speed.areBytesValid}
        />
        <span class="caption">takes about {speed.estimateSeconds(presets.length)} s</span>
        <MeasureButton label="Measure all presets" sides={presets} {speed} />
      </div>
    {/if}
    {#if noiseWarning}<p>{noiseWarning}</p>{/if}
    <PresetTable {presets} {results} />
  </Card>
</details>

<style>
  summary {
    width: fit-content;
    padding: 2px;
    color: var(--text-2);
    cursor: pointer;
    outline-offset: -2px;
  }
  [open] summary {
    margin-bottom: 8px;
  }
  .options {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 16px;
  }
  .caption {
    margin-left: auto;
  }
  p {
    color: var(--degraded-text);
  }
</style>

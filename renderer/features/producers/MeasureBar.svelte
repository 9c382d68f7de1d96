<!-- The toolbar that configures and starts a producer benchmark, and shows its progress. -->
<script lang="ts">
  import type {
    ProducerBenchmarkView,
    ProducerPresetView,
    ProducerBenchmarkPhase,
  } from '../../../main/contract/producer-views.ts';
  import { plural } from '../../text/format.ts';
  import Button from '../../ui/Button.svelte';
  import NumberField from '../../ui/NumberField.svelte';
  import Switch from '../../ui/Switch.svelte';
  import Toolbar from '../../ui/Toolbar.svelte';
  import type { Placement } from '../../../main/contract/placement.ts';
  import RunButton from '../shell/RunButton.svelte';

  type Props = {
    measurement: ProducerBenchmarkView | null;
    presets: readonly ProducerPresetView[];
    chosen: readonly string[];
    onmeasure: (options: Placement & { withKill: boolean; seconds: number; recordBytes: number }) => void;
    oncancel: () => void;
  };
  const { measurement, presets, chosen, onmeasure, oncancel }: Props = $props();

  const phases: Readonly<Record<ProducerBenchmarkPhase, string>> = {
    'warm-up': 'warming up',
    throughput: 'at full speed',
    latency: 'latency at a steady rate',
    kill: 'with a broker killed',
    counting: 'reading the log',
  };
  let withKill = $state(false);
  let seconds = $state(3);
  let recordBytes = $state(200);
  let areSecondsValid = $state(true);
  let areBytesValid = $state(true);
  /**
   * The estimated time to benchmark one producer configuration (preset), in seconds. It covers setup, the throughput
   * and latency phases, and the optional phase that kills a leader.
   */
  const estimatedSecondsPerPreset = $derived(seconds * 2 + 2.5 + (withKill ? 7 + seconds : 0));
  const roundText = $derived.by(() => {
    const current = measurement?.current;
    const isInRounds = current?.phase === 'throughput' || current?.phase === 'latency';
    return isInRounds ? `, round ${current.round} of ${measurement?.rounds ?? 0}` : '';
  });
  const running = $derived(measurement?.isRunning === true);
  const title = $derived(presets.find((preset) => preset.name === measurement?.current?.preset)?.title ?? '');
</script>

<Toolbar label="Measure presets">
  {#if running}
    <span class="pulse" aria-hidden="true"></span>
    <p role="status">
      {#if title === ''}Preparing the cluster{:else}Measuring <b>{title}</b>{measurement?.current
          ? `: ${phases[measurement.current.phase]}`
          : ''}{roundText}{(measurement?.waiting.length ?? 0) > 0
          ? `, ${plural(measurement?.waiting.length ?? 0, 'preset')} left`
          : ''}
      {/if}
    </p>
    <span class="space"></span>
    <Button size="small" onclick={oncancel}>Cancel</Button>
  {:else}
    <NumberField
      label="Seconds per phase"
      inline
      width={72}
      min={0.5}
      max={60}
      step={0.5}
      required
      bind:value={seconds}
      bind:fits={areSecondsValid}
    />
    <NumberField
      label="Record size, B"
      inline
      width={72}
      min={120}
      max={100_000}
      required
      bind:value={recordBytes}
      bind:fits={areBytesValid}
    />
    <Switch
      label="Also kill a leader and count lost records"
      checked={withKill}
      tip="Kills a leader under 10,000 records per second, starts it again after 3 s, and reads everything back"
      onchange={(on) => (withKill = on)}
    />
    <span class="space"></span>
    {#if chosen.length > 0}<span class="caption"
        >takes about {Math.ceil(estimatedSecondsPerPreset * chosen.length)} s</span
      >{/if}
    <RunButton
      disabled={chosen.length === 0 || !areSecondsValid || !areBytesValid}
      onrun={(placement) => onmeasure({ ...placement, withKill, seconds, recordBytes })}
      >{chosen.length > 1 ? 'Compare' : 'Measure'} {plural(chosen.length, 'preset')}</RunButton
    >
  {/if}
</Toolbar>

<style>
  .space {
    flex: 1;
  }
  b {
    font-weight: 600;
  }
  .pulse {
    width: 8px;
    height: 8px;
    margin-left: 8px;
    border-radius: 50%;
    background: var(--accent);
  }
</style>

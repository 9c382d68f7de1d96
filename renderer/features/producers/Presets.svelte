<!-- Compares and explains producer presets, and measures them. -->
<script lang="ts">
  import type { ErrorResponse } from '../../../main/contract/contract.ts';
  import type { ProducerBenchmarkView } from '../../../main/contract/producer-views.ts';
  import type { ClientView } from '../../../main/contract/request-views.ts';
  import { toDisplayableError } from '../../engine/engine-link.ts';
  import { withItemToggled } from '../../state/toggled.ts';
  import { noisyMachineWarning } from './comparison.ts';
  import MeasureBar from './MeasureBar.svelte';
  import OwnConfig from './OwnConfig.svelte';
  import PresetTable from './PresetTable.svelte';
  import { getModel, getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import PanelHead from '../../ui/PanelHead.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import * as v from 'valibot';
  import UserImpactNote from '../shell/UserImpactNote.svelte';

  type Props = { clients: readonly ClientView[]; onmeasuring: (isRunning: boolean) => void };
  const { clients, onmeasuring }: Props = $props();
  const { cluster, appPreferences } = getPage();
  const model = getModel();
  const presets = new RequestState(cluster.responses.last('producers.presets', {}));
  let measurement = $state.raw<ProducerBenchmarkView | null>(null);
  let refusal = $state.raw<ErrorResponse | null>(null);
  /** The presets to compare. The default pair differs in `acks`. */
  const checked = $derived(
    new Set(appPreferences.get('comparedPresets', v.array(v.string()), ['durable', 'leader-only'])),
  );

  function load(): void {
    void presets.load(cluster.responses.request('producers.presets', {}));
    void cluster.bridge.request('producers.measurements', {}).then(
      (view) => (measurement = view),
      (error: unknown) => (refusal = toDisplayableError(error)),
    );
  }

  $effect(() => {
    load();
    return cluster.bridge.subscribe('producers.measurement', (view) => (measurement = view));
  });

  $effect(() => onmeasuring(measurement?.isRunning === true));

  function toggle(name: string): void {
    appPreferences.set('comparedPresets', [...withItemToggled(checked, name)]);
  }

  /** Names of the presets to measure, in the table's order. */
  const chosenNames = $derived((presets.value ?? []).map((preset) => preset.name).filter((name) => checked.has(name)));
  const chosen = $derived(new Set(chosenNames));

  const noiseWarning = $derived(
    measurement?.isRunning === true ? null : noisyMachineWarning(measurement?.results ?? []),
  );

  async function awaitRequest(request: Promise<null>): Promise<void> {
    refusal = null;
    try {
      await request;
    } catch (error) {
      refusal = toDisplayableError(error);
    }
  }
</script>

<OwnConfig presets={presets.value ?? []} {clients} onsaved={load} />
<PanelHead title="Compare presets" meta="producer settings for common goals, with their costs and risks" />
{#if model.current.facts.external}
  <p>Measuring writes at full speed and can kill a broker, so it needs a local cluster.</p>
{:else}<MeasureBar
    {measurement}
    presets={presets.value ?? []}
    chosen={chosenNames}
    onmeasure={(how) =>
      void awaitRequest(cluster.bridge.request('producers.measure', { presets: [...chosenNames], ...how }))}
    oncancel={() => void awaitRequest(cluster.bridge.request('producers.cancel', {}))}
  />{/if}
{#if presets.refusal}<RefusalBox refusal={presets.refusal} />{/if}
{#if refusal}<RefusalBox {refusal} />{/if}
{#if measurement?.problem}
  <RefusalBox refusal={{ code: 'NOT_MEASURED', message: measurement.problem, advice: null }} />
{/if}
{#if measurement?.userImpact}<UserImpactNote impact={measurement.userImpact} />{/if}
{#if noiseWarning !== null}<p role="status">{noiseWarning}</p>{/if}
{#if presets.value}
  <PresetTable
    presets={presets.value}
    {measurement}
    {chosen}
    ontoggle={toggle}
    ondelete={(name) => void awaitRequest(cluster.bridge.request('producers.deletePreset', { name })).then(load)}
  />
{/if}

<style>
  p {
    flex: none;
    padding: 8px 16px;
    border-bottom: 1px solid var(--line);
    background: var(--surface-1);
    font-size: var(--size-table);
    color: var(--text-2);
  }
</style>

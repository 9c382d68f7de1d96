<!-- A dialog that changes one durability setting of a finished drill, in order to run it again and compare. -->
<script lang="ts" module>
  export type ChangeEngine = 'simulation' | 'real';
</script>

<script lang="ts">
  import type { ErrorResponse } from '../../../../main/contract/contract.ts';
  import type { WhatIfChange, PresetChoice } from '../../../../main/drills/common/what-if/what-ifs.ts';
  import {
    listSettingChoices,
    nameDrillSetting,
    type DrillSetting,
  } from '../../../../main/drills/common/what-if/drill-variants.ts';
  import { capitalize } from '../../../text/format.ts';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import Field from '../../../ui/Field.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import Segmented from '../../../ui/Segmented.svelte';

  type Props = {
    settings: readonly DrillSetting[];
    engines: readonly ChangeEngine[];
    isBusy: boolean;
    presets: readonly PresetChoice[];
    refusal?: ErrorResponse | null;
    onchange: (change: WhatIfChange, engine: ChangeEngine) => Promise<void> | void;
    onclose: () => void;
  };
  const { settings, engines, isBusy, presets, refusal, onchange, onclose }: Props = $props();

  const engineLabels = { simulation: 'Simulated', real: 'On real brokers' };
  let chosenEngine = $state<ChangeEngine>();
  const engine = $derived(chosenEngine ?? engines[0] ?? 'simulation');
  let index = $state(0);
  const setting = $derived(settings[index]);
  const presetNames = $derived(presets.map(({ name }) => name));
  const choices = $derived(setting ? listSettingChoices(setting, presetNames) : []);
  let value = $derived(choices[0]);
  const preset = $derived(setting?.kind === 'preset' ? presets.find(({ name }) => name === value) : undefined);

  async function run(): Promise<void> {
    if (setting !== undefined && value !== undefined)
      await onchange({ kind: 'setting', setting, value, definition: preset?.definition ?? null }, engine);
    onclose();
  }
</script>

<Dialog bind:open={() => true, onclose} title="What if a setting changed?" width={560}>
  <DialogForm
    onsubmit={run}
    {onclose}
    submit="Run and compare"
    submitting="Starting…"
    disabled={isBusy || value === undefined}
    columns={2}
  >
    <Field label="Setting">
      {#snippet control(props)}
        <select {...props} bind:value={index}>
          {#each settings as each, position (position)}
            <option value={position}>
              {each.kind === 'min.insync.replicas' ? nameDrillSetting(each) : capitalize(nameDrillSetting(each))}
            </option>
          {/each}
        </select>
      {/snippet}
    </Field>
    <Field label="New value" hint="was {setting?.value ?? 'the default'}">
      {#snippet control(props)}
        <select {...props} bind:value>
          {#each choices as each (each)}<option>{each}</option>{/each}
        </select>
      {/snippet}
    </Field>
    {#if refusal}<RefusalBox {refusal} />{/if}
    {#if choices.length === 0 && setting?.range}
      <p class="wide">No other value suits this drill’s brokers and steps.</p>
    {/if}
    {#if preset}
      <p class="wide">{preset.summary} It runs with the preset’s own timeouts, unless the file sets others.</p>
    {/if}
    {#if engines.length > 1}
      <div class="wide">
        <Segmented
          label="Brokers"
          choices={engines.map((each) => ({ value: each, label: engineLabels[each] }))}
          value={engine}
          onchange={(each) => (chosenEngine = each)}
        />
      </div>
    {/if}
    <p class="note">
      {#if engine === 'real'}
        The drill runs again with the same seed, on a temporary cluster.
      {:else}
        The simulation uses the same seed. There you can also skip or change a step, or add one by clicking a broker or
        a link at any moment.
      {/if}
    </p>
  </DialogForm>
</Dialog>

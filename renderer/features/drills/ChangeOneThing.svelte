<!-- A dialog that changes one durability setting of a finished drill, in order to run it again and compare. -->
<script lang="ts" module>
  export type ChangeOffer = {
    isBusy: boolean;
    presets: readonly PresetChoice[];
    /** The error with which the presets failed to load. */
    refusal?: ErrorResponse | null;
    /** States how the drill runs again. */
    note: string;
    onrun: (setting: DrillSetting, value: string, definition: unknown) => Promise<void> | void;
  };
</script>

<script lang="ts">
  import type { ErrorResponse } from '../../../main/contract/contract.ts';
  import type { PresetChoice } from '../../../main/what-if/branches.ts';
  import { listSettingChoices, nameDrillSetting, type DrillSetting } from '../../../main/what-if/drill-variants.ts';
  import { capitalize } from '../../text/format.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';
  import Field from '../../ui/Field.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';

  type Props = ChangeOffer & { settings: readonly DrillSetting[]; onclose: () => void };
  const { settings, isBusy, presets, refusal, note, onrun, onclose }: Props = $props();

  let index = $state(0);
  const setting = $derived(settings[index]);
  const presetNames = $derived(presets.map(({ name }) => name));
  const choices = $derived(setting ? listSettingChoices(setting, presetNames) : []);
  let value = $derived(choices[0]);
  const preset = $derived(setting?.kind === 'preset' ? presets.find(({ name }) => name === value) : undefined);

  async function run(): Promise<void> {
    if (setting !== undefined && value !== undefined) await onrun(setting, value, preset?.definition);
    onclose();
  }
</script>

<Dialog bind:open={() => true, onclose} title="Change one thing and compare" width={560}>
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
            <option value={position}
              >{each.kind === 'min.insync.replicas'
                ? nameDrillSetting(each)
                : capitalize(nameDrillSetting(each))}</option
            >
          {/each}
        </select>
      {/snippet}
    </Field>
    <Field label="New value" hint="was {setting?.value ?? 'the default'}">
      {#snippet control(props)}
        <select {...props} bind:value
          >{#each choices as each (each)}<option>{each}</option>{/each}</select
        >
      {/snippet}
    </Field>
    {#if refusal}<RefusalBox {refusal} />{/if}
    {#if choices.length === 0 && setting?.range}
      <p class="wide">No other value suits this drill’s brokers and steps.</p>
    {/if}
    {#if preset}<p class="wide">
        {preset.summary} It runs with the preset’s own timeouts, unless the file sets others.
      </p>{/if}
    <p class="note">{note}</p>
  </DialogForm>
</Dialog>

<!-- A dialog that saves the producer settings of a configuration under a name. -->
<script lang="ts">
  import type { ProducerConfigInput } from '../../../main/contract/producer-config-views.ts';
  import type { ProducerPresetView } from '../../../main/contract/producer-views.ts';
  import { getPage } from '../../state/context.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';
  import Field from '../../ui/Field.svelte';
  import FormConsent from '../../ui/FormConsent.svelte';

  type Props = {
    config: ProducerConfigInput;
    presets: readonly ProducerPresetView[];
    onsaved: () => void;
    onclose: () => void;
  };
  const { config, presets, onsaved, onclose }: Props = $props();
  const { cluster, router } = getPage();
  let name = $state('');
  const replace = $derived(presets.some((each) => each.name === name && each.origin === 'saved'));

  async function save(): Promise<void> {
    await cluster.bridge.request('producers.savePreset', { name, config, replace }).finally(onsaved);
    router.go('producers', [], { preset: name });
    onclose();
  }
</script>

<Dialog bind:open={() => true, onclose} title="Save as preset">
  <DialogForm onsubmit={save} {onclose} submit="Save preset" disabled={name === ''}>
    <Field label="Name" hint="lower-case letters, digits and “-”">
      {#snippet control(props)}<input {...props} bind:value={name} spellcheck="false" autocomplete="off" />{/snippet}
    </Field>
    {#if replace}<FormConsent warning="A preset named {name} exists." label="Replace its settings" />{/if}
    <p class="note">
      Only the settings for delivery and batching are saved with this cluster, under the Java producer’s names. The
      preset keeps its library’s verdict.
    </p>
  </DialogForm>
</Dialog>

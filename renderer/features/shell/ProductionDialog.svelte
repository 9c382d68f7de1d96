<!-- Asks the user to type the cluster's name before a destructive action on a production cluster. -->
<script lang="ts">
  import { getPage } from '../../state/context.ts';
  import { describeRequestEffect } from './change-words.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';
  import Field from '../../ui/Field.svelte';

  const { production } = getPage();
  const confirmation = $derived(production.question);
  let enteredName = $state('');
  $effect(() => {
    void confirmation;
    enteredName = '';
  });
  const isNameConfirmed = $derived(confirmation !== null && enteredName.trim() === confirmation.cluster);
</script>

{#if confirmation}
  <Dialog
    bind:open={() => true, () => confirmation.answer(false)}
    title="{confirmation.cluster} is a production cluster"
    description="This {describeRequestEffect(confirmation.endpoint, confirmation.input)}."
    width={440}
  >
    <DialogForm
      onsubmit={() => confirmation.answer(true)}
      onclose={() => confirmation.answer(false)}
      submit="Confirm"
      close="Cancel"
      danger
      disabled={!isNameConfirmed}
    >
      <Field label="Type its name to continue" hint={confirmation.cluster}>
        {#snippet control(props)}
          <input {...props} type="text" bind:value={enteredName} spellcheck="false" autocomplete="off" />
        {/snippet}
      </Field>
    </DialogForm>
  </Dialog>
{/if}

<!-- Asks the user to type the cluster's name before a destructive action on a production cluster. -->
<script lang="ts">
  import { getPage } from '../../state/context.ts';
  import { describeRequestEffect } from './change-words.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';
  import Field from '../../ui/Field.svelte';

  const { production } = getPage();
  const question = $derived(production.question);
  let typed = $state('');
  $effect(() => {
    void question;
    typed = '';
  });
  const isNameConfirmed = $derived(question !== null && typed.trim() === question.cluster);
</script>

{#if question}
  <Dialog
    bind:open={() => true, () => question.answer(false)}
    title="{question.cluster} is a production cluster"
    description="This {describeRequestEffect(question.endpoint, question.input)}."
    width={440}
  >
    <DialogForm
      onsubmit={() => question.answer(true)}
      onclose={() => question.answer(false)}
      submit="Confirm"
      close="Cancel"
      danger
      disabled={!isNameConfirmed}
    >
      <Field label="Type its name to continue" hint={question.cluster}>
        {#snippet control(props)}
          <input {...props} type="text" bind:value={typed} spellcheck="false" autocomplete="off" />
        {/snippet}
      </Field>
    </DialogForm>
  </Dialog>
{/if}

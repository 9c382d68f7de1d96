<!-- Asks for confirmation before an action that can destroy records. -->
<script lang="ts">
  import { getPage } from '../../state/context.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';

  const { screen } = getPage();
  const answer = (isConfirmed: boolean): void => screen.dataLoss?.answer(isConfirmed);
</script>

{#if screen.dataLoss}
  <Dialog bind:open={() => true, () => answer(false)} title={screen.dataLoss.title} width={440}>
    <DialogForm onsubmit={() => answer(true)} onclose={() => answer(false)} submit={screen.dataLoss.submit} danger>
      <ul class="consequences">
        {#each screen.dataLoss.consequences as consequence (consequence)}<li>{consequence}</li>{/each}
      </ul>
    </DialogForm>
  </Dialog>
{/if}

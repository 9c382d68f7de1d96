<!-- Asks before Highwater runs the commands of a project's services for the first time, or after they have changed. -->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import { serviceConsentNote } from '../../../../main/contract/declared-services.ts';
  import { getPage } from '../../../state/context.ts';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import RiskList from '../../../ui/RiskList.svelte';

  const { services } = getPage();
  const decline = () => void (services.question = null);
  onDestroy(decline);
</script>

{#if services.question !== null}
  {const question = $derived(services.question)}
  <Dialog bind:open={() => true, decline} title="Run the commands of this project?" width={620}>
    <DialogForm
      onsubmit={() => services.accept(question)}
      onclose={decline}
      submit="Allow and {question.action}"
      submitting="Starting…"
      danger
    >
      <RiskList risks={question.risks} hasCommands />
      <p>{serviceConsentNote} Highwater asks again if a command, its folder, its variables or a Compose file change.</p>
    </DialogForm>
  </Dialog>
{/if}

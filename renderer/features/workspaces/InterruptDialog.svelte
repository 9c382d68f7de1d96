<!-- Asks before a stop or a disconnection interrupts the cluster's running jobs. -->
<script lang="ts">
  import type { WorkspaceView } from '../../../main/contract/workspace-views.ts';
  import { getPage } from '../../state/context.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';

  const { workspace }: { workspace: WorkspaceView } = $props();
  const { workspaceActions } = getPage();
  const close = (): void => workspaceActions.close();
  const verb = $derived(workspace.settings.kind === 'external' ? 'disconnect' : 'stop');
</script>

<Dialog bind:open={() => true, close} title="A job of {workspace.name} is still running" width={480}>
  <DialogForm
    onsubmit={() => workspaceActions.stopNow(workspace).then(close)}
    onclose={close}
    submit="Interrupt and {verb}"
    danger
  >
    <ul class="consequences">
      {#each workspace.openJobs ?? [] as { text }, index (index)}<li>{text}</li>{/each}
      <li>You can continue when you open the cluster again.</li>
    </ul>
  </DialogForm>
</Dialog>

<!-- Asks before a stop of the cluster ends its on-call exercise. -->
<script lang="ts">
  import type { WorkspaceView } from '../../../../main/contract/workspace-views.ts';
  import { getPage } from '../../../state/context.ts';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';

  const { workspace }: { workspace: WorkspaceView } = $props();
  const { workspaceActions } = getPage();
  const close = (): void => workspaceActions.close();

  function stop(): void {
    const stopped = workspace;
    close();
    void workspaceActions.stopUnlessDataIsAtRisk(stopped);
  }
</script>

<Dialog bind:open={() => true, close} title="End the on-call exercise?" width={480}>
  <DialogForm onsubmit={stop} onclose={close} submit="End it and stop {workspace.name}" close="Keep working" danger>
    <p class="consequences">Stopping {workspace.name} ends the exercise, and you cannot continue it afterwards.</p>
  </DialogForm>
</Dialog>

<!-- Asks before a stop or a disconnection interrupts the cluster's running jobs, or leaves a throttle. -->
<script lang="ts">
  import { describeRunningJobs, type WorkspaceView } from '../../../../main/contract/workspace-views.ts';
  import { getPage } from '../../../state/context.ts';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';

  const { workspace }: { workspace: WorkspaceView } = $props();
  const { workspaceActions, workspaces } = getPage();
  const current = $derived(workspaces.find(workspace.id) ?? workspace);
  const jobs = $derived(describeRunningJobs(current));
  const isOnlyThrottle = $derived(jobs.length === 0 && current.figures?.throttledTopics !== undefined);
  const close = (): void => workspaceActions.close();
  const verb = $derived(workspace.settings.kind === 'external' ? 'disconnect' : 'stop');
</script>

<Dialog
  bind:open={() => true, close}
  title={isOnlyThrottle ? `Leave a throttle on ${workspace.name}?` : `Interrupt the jobs of ${workspace.name}?`}
  width={480}
>
  <DialogForm
    onsubmit={() => workspaceActions.stopNow(current).then(close)}
    onclose={close}
    submit={isOnlyThrottle ? 'Disconnect anyway' : `Interrupt and ${verb}`}
    danger
  >
    <ul class="consequences">
      {#each jobs as text, index (index)}<li>{text}</li>{/each}
      {#if current.figures?.throttledTopics}
        <li>Kafka finishes the move, but its throttle remains until you connect again with changes allowed.</li>
      {:else}
        <li>{current.openJobs ? 'You can continue when you open the cluster again.' : 'The jobs have now ended.'}</li>
      {/if}
    </ul>
  </DialogForm>
</Dialog>

<!-- Offers the YAML that would let Highwater run a service that the user has started. -->
<script lang="ts">
  import { getPage } from '../../../state/context.ts';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import { writeDeclaration } from './service-yaml.ts';

  const { name, onclose }: { name: string; onclose: () => void } = $props();
  const { router, workspaces } = getPage();
  const project = $derived(workspaces.find(router.route.workspace)?.project);
  const text = $derived(writeDeclaration(name, project?.hasServices === true));
</script>

<Dialog bind:open={() => true, onclose} title="Run {name} with Highwater" width={560}>
  <DialogForm {onclose} close="Close">
    <p>
      {#if project === undefined}
        Save this as <code>highwater.yaml</code> in your project, and open that folder.
      {:else}
        Add this to <code>{project.fileName}</code>{project.hasServices ? ', under its services' : ''}.
      {/if}
      Fill in the command. You can then start and stop the service here, and read its output.
    </p>
    <pre class="mono" data-no-terms>{text}</pre>
    <p class="note">The service gets its address in <code>KAFKA_BOOTSTRAP_SERVERS</code>.</p>
    {#snippet before()}<CopyButton {text} label="Copy the YAML" look="primary" />{/snippet}
  </DialogForm>
</Dialog>

<style>
  pre {
    margin: 0;
    padding: 10px 12px;
    overflow-x: auto;
    border: 1px solid var(--line);
    border-radius: 6px;
    background: var(--surface-0);
    font-size: var(--size-table);
  }
</style>

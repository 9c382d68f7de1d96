<!-- Shows the command that runs a drill of the same services in CI. -->
<script lang="ts">
  import type { ServiceDrill } from '../../../../main/contract/service-drill.ts';
  import { formatList } from '../../../../main/core/text/format.ts';
  import { formatCiCommand, isStartedByFile } from '../../../../main/service-drill/common/reports.ts';
  import { isTested } from '../../../../main/service-drill/common/service-verdict.ts';
  import { getPage } from '../../../state/context.ts';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';

  let { drill, open = $bindable() }: { drill: ServiceDrill; open: boolean } = $props();
  const { router, workspaces, services } = getPage();
  const project = $derived(workspaces.find(router.route.workspace)?.project);
  const file = $derived(project?.fileName ?? null);
  const command = $derived(formatCiCommand(drill, file, services.list));
  const untested = $derived(drill.services.filter((each) => !isTested(each)).map(({ name }) => name));
</script>

<Dialog bind:open title="Run it in CI" width={640}>
  <DialogForm onclose={() => (open = false)} close="Close">
    <p>This command drills the same services on a temporary cluster, and then stops them.</p>
    <pre class="mono">{command}</pre>
    <ul class="consequences">
      {#if file !== null && isStartedByFile(drill, services.list)}
        <li>It starts the services and the traffic that <code>{file}</code> declares, without a question.</li>
      {:else}
        <li>
          Replace <code>./start.sh</code> with a command that starts some traffic and your services, unless the project
          file declares them. It gets the cluster’s address in <code>KAFKA_BOOTSTRAP_SERVERS</code>.
        </li>
      {/if}
      {#if file === null}
        <li>If your services need existing topics, add <code>--file highwater.yaml</code> with a project file.</li>
      {:else}
        <li>Run it in the folder of <code>{file}</code>.</li>
      {/if}
      {#if untested.length > 0}
        <li>It leaves out {formatList(untested)}, which this drill did not test.</li>
      {/if}
      <li>It exits with 0 if the services pass, with 1 if one fails, and with 3 if the drill is undecided.</li>
    </ul>
    {#snippet before()}<CopyButton text={command} label="Copy the command" look="primary" />{/snippet}
  </DialogForm>
</Dialog>

<style>
  pre {
    margin: 0;
    padding: 10px 12px;
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    background: var(--surface-0);
    font-size: var(--size-table);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    user-select: all;
  }
</style>

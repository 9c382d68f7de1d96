<!-- The actions that get a cluster past whatever keeps it from running here. -->
<script lang="ts">
  import type { WorkspaceView } from '../../../../main/contract/workspace-views.ts';
  import { getPage } from '../../../state/context.ts';
  import { workspaceActionDisabledReason } from '../../../state/workspace-words.ts';
  import Button from '../../../ui/Button.svelte';

  const { workspace }: { workspace: WorkspaceView } = $props();
  const { router, workspaces, workspaceActions } = getPage();
  const kind = $derived(workspace.obstacle?.kind);

  async function openAsConnection(): Promise<void> {
    const id = await workspaceActions.connectToOtherProcess(workspace, workspaces.list?.workspaces ?? []);
    if (id !== null) router.enter(id);
  }
</script>

{#snippet action(dialog: 'edit' | 'checkpoints' | 'reset' | 'delete', label: string)}
  {const reason = $derived(workspaceActionDisabledReason(dialog, workspace))}
  <Button
    disabled={reason !== null}
    tip={reason ?? undefined}
    onclick={() => workspaceActions.open({ kind: dialog, workspace })}
  >
    {label}
  </Button>
{/snippet}

{#if workspace.runBy !== null}
  <Button look="primary" onclick={() => void openAsConnection()}>Open as a connection</Button>
{:else if kind === 'port-taken'}
  {@render action('edit', 'Change the port…')}
{:else if kind === 'no-space'}
  {@render action('checkpoints', 'Checkpoints…')}
  {@render action('reset', 'Start clean…')}
{:else if kind === 'damaged'}
  {@render action('delete', 'Delete the whole cluster…')}
{/if}

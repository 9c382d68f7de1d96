<!-- Replaces the cluster's header above Drills and Learn while the cluster is not running. -->
<script lang="ts">
  import type { WorkspaceView } from '../../main/contract/workspace-views.ts';
  import WayOut from '../features/shell/cluster-list/WayOut.svelte';
  import { getPage } from '../state/context.ts';
  import { workspaceActionDisabledReason, workspaceStatusStyle } from '../state/workspace-words.ts';
  import Button from '../ui/Button.svelte';
  import Chip from '../ui/Chip.svelte';

  const { workspace }: { workspace: WorkspaceView } = $props();
  const { router, workspaceActions } = getPage();
  const isStarting = $derived(workspace.state === 'starting');
  const problem = $derived(workspace.obstacle?.text ?? workspace.problem);
</script>

<header>
  <b class="truncate">{workspace.name}</b>
  <Chip>{workspaceStatusStyle(workspace).word}</Chip>
  <p>{problem ?? 'A run on real brokers needs a running cluster.'}</p>
  <WayOut {workspace} />
  <Button onclick={() => router.go('drills', ['what-if'])}>Simulate a drill</Button>
  {#if workspace.runBy === null}
    <Button
      look="primary"
      disabled={isStarting || workspaceActionDisabledReason('start', workspace) !== null}
      onclick={() => void workspaceActions.start(workspace)}
    >
      {isStarting ? 'Starting…' : 'Start'}
    </Button>
  {/if}
</header>

<style>
  header {
    display: flex;
    flex: none;
    align-items: center;
    gap: 8px;
    min-height: 44px;
    padding: 4px var(--page-gutter);
    background: var(--surface-1);
    border-bottom: 1px solid var(--line);
  }
  b {
    max-width: 30%;
    font-size: var(--size-heading);
    font-weight: 600;
  }
  p {
    flex: 1;
    min-width: 0;
    color: var(--text-2);
    overflow-wrap: anywhere;
  }
</style>

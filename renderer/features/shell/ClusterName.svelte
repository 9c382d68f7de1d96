<!-- A button that shows the current cluster's name and opens the cluster's menu. -->
<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import { getPage } from '../../state/context.ts';
  import { environmentBadge } from '../../state/workspace-words.ts';
  import Badge from '../../ui/Badge.svelte';
  import Menu, { type MenuItem } from '../../ui/Menu.svelte';

  const { name, tip, items }: { name: string; tip: string; items: readonly MenuItem[] } = $props();
  const { router, workspaces, showsIncidentCluster } = getPage();
  const currentWorkspace = $derived(workspaces.find(router.route.workspace));
  const environment = $derived(currentWorkspace === null ? null : environmentBadge(currentWorkspace));
</script>

<h1 data-tip={tip}>
  {#if showsIncidentCluster}
    <span class="temporary">Temporary cluster</span>
  {:else}
    <Menu {items} align="start">
      {#snippet trigger({ props })}
        <button {...props} type="button" aria-label="Cluster {currentWorkspace?.name ?? name}, show its menu">
          <span class="truncate">{currentWorkspace?.name ?? name}</span><ChevronDown size={14} />
        </button>
      {/snippet}
    </Menu>
  {/if}
</h1>
{#if environment}<Badge tone={environment.tone} tip={environment.meaning}>{environment.word}</Badge>{/if}

<style>
  h1 {
    flex: none;
    margin-left: -8px;
    font-size: var(--size-heading);
    line-height: 20px;
    font-weight: 600;
    letter-spacing: -0.01em;
  }
  .temporary {
    padding: 0 8px;
  }
  button {
    display: flex;
    align-items: center;
    gap: 6px;
    max-width: 220px;
    height: 28px;
    padding: 0 6px 0 8px;
    border-radius: var(--radius-control);
    font: inherit;
    letter-spacing: inherit;
  }
  button > :global(svg) {
    flex: none;
    color: var(--text-3);
  }
  button:hover {
    background: var(--surface-3);
  }
</style>

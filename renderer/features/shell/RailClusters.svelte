<!-- The sidebar's list of clusters. It shows the states that the engine pushes anyway, and sends no requests. -->
<script lang="ts">
  import type { WorkspaceView } from '../../../main/contract/workspace-views.ts';
  import { clusterStatus } from '../../state/cluster-status.ts';
  import { getPage } from '../../state/context.ts';
  import { formatRouteHash } from '../../state/route.ts';
  import { chooseScreenAfterSwitch, clusterKindOf } from '../../state/sidebar.ts';
  import { environmentBadge, sidebarStatusStyle } from '../../state/workspace-words.ts';
  import StateGlyph from '../../ui/StateGlyph.svelte';

  const { cluster, router, workspaces, showsIncidentCluster } = getPage();
  const openId = $derived(workspaces.find(router.route.workspace)?.id);
  const isConnected = $derived(cluster.connection.phase === 'connected');
  const openStatus = $derived(
    cluster.model === null || cluster.paused || showsIncidentCluster ? null : clusterStatus(cluster.model),
  );
  let list = $state<HTMLElement>();

  function addressOf(workspace: WorkspaceView): string {
    if (workspace.id === openId) return router.href('cluster');
    const screen = chooseScreenAfterSwitch(router.route, clusterKindOf(workspace));
    return formatRouteHash({ workspace: workspace.id, screen, path: [], query: {} });
  }

  // Keep the open cluster in view. `scrollIntoView` would also move the point at which the Tab key starts.
  $effect(() => {
    if (openId === undefined || !list) return;
    const link = list.querySelector<HTMLElement>('[aria-current]');
    if (link) list.scrollTop = link.offsetTop - (list.clientHeight - link.offsetHeight) / 2;
  });
</script>

<div class="clusters" bind:this={list}>
  {#each workspaces.list?.workspaces ?? [] as workspace (workspace.id)}
    {const isOpen = $derived(workspace.id === openId)}
    {const status = $derived(sidebarStatusStyle(workspace, { isConnected, openStatus: isOpen ? openStatus : null }))}
    <a
      href={addressOf(workspace)}
      aria-current={isOpen && !showsIncidentCluster ? 'true' : undefined}
      data-tip="{workspace.name} ({environmentBadge(workspace).word})&#10;{status.word}. {status.meaning}"
    >
      <StateGlyph shape={status.shape} tone={status.tone} size={10} />
      <span class="cluster-name">{workspace.name}</span>
      <span class="cluster-state">{status.word}</span>
      {#if workspace.openJobs}
        <span class="jobs">
          {workspace.openJobs.every(({ isRunning }) => isRunning) ? 'Job running' : 'Unfinished job'}
        </span>
      {/if}
    </a>
  {/each}
</div>

<style>
  .clusters {
    position: relative;
    overflow: hidden auto;
    scrollbar-width: auto;
    scrollbar-color: auto;
  }
  /* A styled scrollbar is always visible, so it shows that there are more clusters, and it leaves room for their names. */
  .clusters::-webkit-scrollbar {
    width: 4px;
  }
  .clusters::-webkit-scrollbar-thumb {
    border-radius: 2px;
    background: var(--line-strong);
  }
  a {
    position: relative;
    display: grid;
    grid-template-columns: 10px minmax(0, 1fr);
    align-items: center;
    gap: 0 9px;
    padding: 4px 0 4px 9px;
    border-radius: var(--radius-control);
    font-size: var(--size-table);
    line-height: 15px;
    color: var(--text-2);
    text-decoration: none;
    outline-offset: -2px;
  }
  a:hover,
  a[aria-current] {
    background: var(--surface-3);
    color: var(--text-1);
  }
  .cluster-name {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
    overflow-wrap: anywhere;
  }
  .cluster-state {
    grid-column: 2;
    font-size: var(--size-caption);
    color: var(--text-2);
  }
  @media (max-width: 1180px) {
    .clusters {
      margin-inline: -3px;
    }
    a {
      grid-template-columns: minmax(0, 1fr);
      justify-items: center;
      gap: 2px;
      padding-left: 0;
      font-size: var(--size-caption);
      line-height: 13px;
      text-align: center;
    }
    /* The glyph and the tooltip show the state. The word remains for screen readers. */
    .cluster-state {
      position: absolute;
      font-size: 0;
    }
  }
  .jobs {
    grid-column: -2;
    font-size: var(--size-caption);
    color: var(--degraded-text);
  }
</style>

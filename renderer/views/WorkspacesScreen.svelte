<!-- The Clusters screen: all local clusters and all connections to external clusters. -->
<script lang="ts">
  import Cable from '@lucide/svelte/icons/cable';
  import FolderOpen from '@lucide/svelte/icons/folder-open';
  import Plus from '@lucide/svelte/icons/plus';
  import Upload from '@lucide/svelte/icons/upload';
  import { followDiskUse } from '../features/shell/cluster-list/disk-use.svelte.ts';
  import WorkspaceDetails from '../features/shell/cluster-list/WorkspaceDetails.svelte';
  import WorkspaceTable from '../features/shell/cluster-list/WorkspaceTable.svelte';
  import { getPage } from '../state/context.ts';
  import { formatBytes, plural } from '../text/format.ts';
  import Button from '../ui/Button.svelte';
  import EmptyState from '../ui/EmptyState.svelte';
  import PageBody from '../ui/PageBody.svelte';
  import PageHead from '../ui/PageHead.svelte';
  import RefusalBox from '../ui/RefusalBox.svelte';
  import SearchBox from '../ui/SearchBox.svelte';
  import SplitPane from '../ui/SplitPane.svelte';
  import StateGlyph from '../ui/StateGlyph.svelte';
  import Toolbar from '../ui/Toolbar.svelte';

  const { router, workspaces, workspaceActions } = getPage();
  const diskUseOf = followDiskUse();
  let detailWidth = $state(332);

  const list = $derived(workspaces.list?.workspaces ?? []);
  const filter = $derived(router.query('filter'));
  const words = $derived(filter.toLowerCase().split(/\s+/).filter(Boolean));
  const shown = $derived(list.filter(({ name }) => words.every((word) => name.toLowerCase().includes(word))));
  const selected = $derived(
    shown.find(({ id }) => id === router.query('selected')) ??
      shown.find(({ id }) => id === router.route.workspace) ??
      shown.find(({ isHome }) => isHome) ??
      shown[0] ??
      null,
  );
  const running = $derived(
    list.filter(({ figures, settings, runBy }) => (figures !== null || runBy !== null) && settings.kind === 'local'),
  );
  const memory = $derived(running.reduce((sum, { figures }) => sum + (figures?.residentBytes ?? 0), 0));
  const notices = $derived([
    ...(workspaces.list?.notices ?? []),
    ...list.flatMap(({ name, openJobs = [] }) => openJobs.map(({ text }) => `${name}: ${text}`)),
  ]);
</script>

<main>
  <PageHead title="Clusters">
    {#snippet facts()}
      <span>{plural(list.length, 'cluster')}, {running.length} running on this machine</span>
      {#if memory > 0}
        <span class="caption" data-tip="Resident memory of all broker processes (sampled)">
          {formatBytes(memory)} memory
        </span>
      {/if}
    {/snippet}
    {#snippet actions()}
      {#if window.highwater}
        <Button
          size="small"
          tip="Links a cluster to a folder’s highwater.yaml"
          onclick={() => window.highwater?.openProject(null)}
        >
          <FolderOpen size={14} /> Open project
        </Button>
      {/if}
      <Button size="small" onclick={() => workspaceActions.open({ kind: 'import' })}>
        <Upload size={14} /> Import
      </Button>
      <Button size="small" onclick={() => workspaceActions.open({ kind: 'connect' })}>
        <Cable size={14} /> Connect
      </Button>
      <Button size="small" look="primary" onclick={() => workspaceActions.open({ kind: 'create' })}>
        <Plus size={14} /> Create cluster
      </Button>
    {/snippet}
  </PageHead>

  <PageBody>
    {#each notices as notice, index (index)}
      <div class="recovered" role="status"><StateGlyph shape="triangle" tone="degraded" />{notice}</div>
    {/each}
    {#if workspaces.list === null}
      {#if workspaces.refusal}
        <div class="refused"><RefusalBox refusal={workspaces.refusal} /></div>
      {/if}
    {:else if list.length === 0}
      <EmptyState title="No clusters yet">
        A cluster is a few real brokers on this machine, with its own data directory.
        {#snippet actions()}
          <Button look="primary" onclick={() => workspaceActions.open({ kind: 'create' })}>Create a cluster</Button>
        {/snippet}
      </EmptyState>
    {:else}
      <Toolbar label="Cluster filters">
        <SearchBox label="Filter clusters" value={filter} oninput={(value) => router.setQuery({ filter: value })} />
        <span class="caption truncate">in <span class="mono">{workspaces.list.root}</span></span>
      </Toolbar>
      <SplitPane
        label="Details panel width"
        bind:size={detailWidth}
        least={300}
        second={selected ? details : undefined}
      >
        {#snippet first()}
          <WorkspaceTable workspaces={shown} total={list.length} selected={selected?.id ?? null} {diskUseOf} />
        {/snippet}
      </SplitPane>
    {/if}
  </PageBody>
</main>

{#snippet details()}
  {#if selected}<WorkspaceDetails workspace={selected} {diskUseOf} />{/if}
{/snippet}

<style>
  .recovered {
    display: flex;
    align-items: center;
    gap: 8px;
    flex: none;
    padding: 8px 16px;
    background: var(--degraded-soft);
    color: var(--degraded-text);
  }
  .refused {
    padding: 16px;
  }
</style>

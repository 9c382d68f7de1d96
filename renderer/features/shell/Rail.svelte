<!-- The sidebar with the screens of the open cluster, and the user's clusters. -->
<script lang="ts">
  import Cable from '@lucide/svelte/icons/cable';
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import Plus from '@lucide/svelte/icons/plus';
  import Search from '@lucide/svelte/icons/search';
  import Moon from '@lucide/svelte/icons/moon';
  import Monitor from '@lucide/svelte/icons/monitor';
  import Sun from '@lucide/svelte/icons/sun';
  import { getPage } from '../../state/context.ts';
  import {
    chooseScreenPath,
    clusterKindOf,
    findSidebarEntry,
    listSidebarEntries,
    type SidebarEntry,
  } from '../../state/sidebar.ts';
  import Menu from '../../ui/Menu.svelte';
  import RailClusters from './RailClusters.svelte';
  import { screens } from '../navigation/screens.ts';
  import { focusContent } from '../../ui/focus-content.ts';

  const { cluster, drills, preferences, screen, router, workspaces, workspaceActions } = getPage();
  const themeNames = { system: 'system', dark: 'dark', light: 'light' } as const;

  const workspace = $derived(workspaces.find(router.route.workspace));
  const entries = $derived(listSidebarEntries(clusterKindOf(workspace)));
  const withDefinition = (entry: SidebarEntry) =>
    screens.filter(({ name }) => name === entry.screen).map((definition) => ({ ...definition, ...entry }));
  /** An on-call exercise runs at the same address as any other drill. */
  const showsOnCall = $derived(
    router.route.screen === 'drills' && router.route.path[0] === 'run' && drills.run?.onCall,
  );
  const current = $derived(showsOnCall ? 'learn' : findSidebarEntry(router.route).screen);
  let moreButton = $state<HTMLElement>();
  let hasChosenScreen = false;
  const moreItems = $derived(
    entries.more.flatMap(withDefinition).map(({ name, label, key, icon }) => ({
      kind: 'action' as const,
      label,
      icon,
      hint: `G ${key.toUpperCase()}`,
      run() {
        hasChosenScreen = true;
        router.go(name);
      },
    })),
  );

  function focusAfterMenu(): void {
    if (hasChosenScreen) focusContent();
    else moreButton?.focus();
    hasChosenScreen = false;
  }

  function addCluster(kind: 'create' | 'connect'): void {
    router.go('workspaces');
    workspaceActions.open({ kind });
  }
</script>

<nav class="rail" aria-label="Sidebar">
  <button type="button" class="skip" onclick={focusContent}>Go to the content</button>
  <div class="brand">
    <svg class="logo" viewBox="0 0 32 32" width="22" height="22" role="img" aria-label="Highwater">
      <path d="M4 13h6v15H4zM13 13h6v15h-6zM22 13h6v15h-6z" fill="var(--accent)" />
      <path d="M4 5h6v5H4zM22 8h6v2h-6z" fill="var(--accent)" opacity="0.45" />
      <path d="M1.500 11.500h29" stroke="var(--text-1)" stroke-width="2" stroke-linecap="round" />
    </svg>
    <span class="name" aria-hidden="true">Highwater</span>
  </div>
  <nav aria-label="Screens">
    {#each entries.main.flatMap(withDefinition) as { name, label, hint, key, icon: Icon } (name)}
      <a
        class={['item', { current: current === name }]}
        href={router.href(name, chooseScreenPath(name, cluster.model?.facts.services))}
        aria-current={current === name ? 'page' : undefined}
        data-tip="{hint} (G {key.toUpperCase()})"
      >
        <Icon size={16} />{label}
      </a>
    {/each}
    <Menu items={moreItems} align="start" onclosed={focusAfterMenu}>
      {#snippet trigger({ props })}
        <button
          {...props}
          bind:this={moreButton}
          type="button"
          class={['item', { current: entries.more.some((each) => each.screen === current) }]}
        >
          <Ellipsis size={16} />More
        </button>
      {/snippet}
    </Menu>
  </nav>
  <nav class="list" aria-label="Clusters">
    <a
      class={['item heading', { current: current === 'workspaces' }]}
      href={router.href('workspaces')}
      aria-current={current === 'workspaces' ? 'page' : undefined}
      data-tip="Start, stop, copy and delete clusters (G W)"
    >
      Clusters
    </a>
    <RailClusters />
    <button type="button" class="item" data-tip="Create a cluster on this machine" onclick={() => addCluster('create')}>
      <Plus size={16} />New cluster
    </button>
    <button
      type="button"
      class="item"
      data-tip="Connect to a Kafka cluster that already runs"
      onclick={() => addCluster('connect')}
    >
      <Cable size={16} />Connect cluster
    </button>
  </nav>
  <div class="tools">
    <button
      type="button"
      class="tool"
      aria-label="All actions"
      data-tip="All actions (Ctrl K)"
      onclick={() => (screen.paletteOpen = true)}
    >
      <Search size={16} />
    </button>
    <button
      type="button"
      class="tool"
      aria-label="Theme: {themeNames[preferences.theme]}"
      data-tip="Theme: {themeNames[preferences.theme]} (T)"
      onclick={() => preferences.nextTheme()}
    >
      {#if preferences.theme === 'system'}
        <Monitor size={16} />
      {:else if preferences.theme === 'dark'}
        <Moon size={16} />
      {:else}
        <Sun size={16} />
      {/if}
    </button>
  </div>
</nav>

<style>
  .rail {
    grid-area: rail;
    display: flex;
    flex-direction: column;
    gap: 2px;
    padding: 10px 8px 8px;
    overflow: hidden auto;
    background: var(--surface-1);
    border-right: 1px solid var(--line);
  }
  .skip {
    position: fixed;
    z-index: 40;
    top: 8px;
    left: 8px;
    padding: 5px 10px;
    border-radius: var(--radius-control);
    background: var(--accent);
    color: var(--on-accent);
    font-weight: 600;
  }
  .skip:not(:focus) {
    width: 1px;
    height: 1px;
    padding: 0;
    overflow: hidden;
    clip-path: inset(50%);
  }
  .brand {
    display: flex;
    align-items: center;
    gap: 8px;
    flex: none;
    padding: 0 4px 14px;
    font-weight: 600;
  }
  .rail > nav {
    display: flex;
    flex-direction: column;
    gap: inherit;
  }
  /* The list is at the bottom, so that it stays under the pointer when the next cluster has other screens. */
  .list {
    flex: 0 1 auto;
    min-height: 130px;
    margin-top: auto;
    padding-top: 4px;
    border-top: 1px solid var(--line);
  }
  .heading {
    font-weight: 600;
  }
  .item {
    display: flex;
    align-items: center;
    flex: none;
    gap: 6px;
    height: 28px;
    padding: 0 0 0 6px;
    border-radius: var(--radius-control);
    font-size: var(--size-table);
    color: var(--text-2);
    text-decoration: none;
    white-space: nowrap;
  }
  .item > :global(svg) {
    flex: none;
  }
  .tools {
    display: flex;
    flex: none;
    gap: 4px;
  }
  .tool {
    display: grid;
    place-items: center;
    width: 32px;
    height: 28px;
    border-radius: var(--radius-control);
    color: var(--text-3);
  }
  .tool:hover,
  .item:hover {
    background: var(--surface-3);
    color: var(--text-1);
  }
  .current,
  .current:hover {
    background: var(--accent-soft);
    color: var(--accent-text);
  }
  @media (max-width: 1180px) {
    .rail {
      gap: 0;
      padding-inline: 4px;
    }
    .name,
    .list .item > :global(svg) {
      display: none;
    }
    .item {
      flex-direction: column;
      gap: 1px;
      height: auto;
      min-height: 24px;
      padding: 6px 0;
      font-size: var(--size-caption);
      line-height: 13px;
      text-align: center;
      white-space: normal;
    }
    .brand {
      justify-content: center;
      padding-bottom: 8px;
    }
    .list .item {
      padding-block: 4px;
    }
    /* Without their icons, the buttons would look like the names of clusters. */
    .list button {
      color: var(--accent-text);
    }
    .tools {
      gap: 0;
    }
  }
  @media (max-height: 679px) {
    .list {
      flex: none;
    }
  }
</style>

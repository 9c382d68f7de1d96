<!-- The sidebar with links to the screens, grouped by task. In narrow windows it shows only icons. -->
<script lang="ts">
  import Siren from '@lucide/svelte/icons/siren';
  import Search from '@lucide/svelte/icons/search';
  import Moon from '@lucide/svelte/icons/moon';
  import Monitor from '@lucide/svelte/icons/monitor';
  import Sun from '@lucide/svelte/icons/sun';
  import { getPage } from '../../state/context.ts';
  import { sidebarSections } from '../../state/screen-list.ts';
  import { screens } from './screens.ts';

  const { drills, preferences, screen, router, workspaces } = getPage();
  const themeNames = { system: 'system', dark: 'dark', light: 'light' } as const;

  /** One entry per screen, plus the screen sections that are marked `inSidebar`. */
  const allEntries = screens.flatMap(({ name, label, hint, key, icon, task, parts = [] }) => [
    {
      id: name,
      screen: name,
      path: [] as readonly string[],
      label,
      tip: `${hint} (G ${key.toUpperCase()})`,
      icon,
      task,
    },
    ...parts
      .filter(({ inSidebar: inSideBar }) => inSideBar)
      .map((part) => ({
        id: part.label,
        screen: name,
        path: part.path ?? [],
        label: part.label,
        tip: part.hint,
        icon: Siren,
        task,
      })),
  ]);
  const hasConnect = $derived(workspaces.find(router.route.workspace)?.connect !== undefined);
  const hidden = $derived(screens.filter(({ needsConnect }) => needsConnect && !hasConnect).map(({ name }) => name));
  const entries = $derived(allEntries.filter((entry) => !hidden.includes(entry.screen)));
  let width = $state(innerWidth);
  /** Must match the breakpoint in the styles below. */
  const hasLabels = $derived(width > 1180);
  const current = $derived.by(() => {
    const { screen: name, path } = router.route;
    const section = path[0] === 'run' && drills.run?.onCall ? 'on-call' : path[0];
    const part = entries.find((entry) => entry.screen === name && entry.path.length > 0 && entry.path[0] === section);
    return part?.id ?? name;
  });
</script>

<svelte:window bind:innerWidth={width} />

<nav class="rail" aria-label="Screens">
  <div class="brand">
    <svg class="logo" viewBox="0 0 32 32" width="22" height="22" role="img" aria-label="Highwater">
      <path d="M4 13h6v15H4zM13 13h6v15h-6zM22 13h6v15h-6z" fill="var(--accent)" />
      <path d="M4 5h6v5H4zM22 8h6v2h-6z" fill="var(--accent)" opacity="0.45" />
      <path d="M1.500 11.500h29" stroke="var(--text-1)" stroke-width="2" stroke-linecap="round" />
    </svg>
    <span class="name" aria-hidden="true">Highwater</span>
  </div>
  {#each sidebarSections as task (task.id)}
    {#if task.id === 'app'}<span class="space"></span>{/if}
    <div class="task" role="group" aria-label={task.label ?? 'Highwater'}>
      {#if task.label}<span class="heading" aria-hidden="true">{task.label}</span>{/if}
      {#each entries.filter((entry) => entry.task === task.id) as entry (entry.id)}
        {@const Icon = entry.icon}
        <a
          class="item"
          class:current={current === entry.id}
          href={router.href(entry.screen, entry.path)}
          aria-current={current === entry.id ? 'page' : undefined}
          data-tip={hasLabels ? entry.tip : `${entry.label}: ${entry.tip}`}
          ><Icon size={16} /><span class="label">{entry.label}</span></a
        >
      {/each}
    </div>
  {/each}
  <div class="tools">
    <button
      type="button"
      class="tool"
      aria-label="All actions"
      data-tip="All actions (Ctrl K)"
      onclick={() => (screen.paletteOpen = true)}><Search size={16} /></button
    >
    <button
      type="button"
      class="tool"
      aria-label="Theme: {themeNames[preferences.theme]}"
      data-tip="Theme: {themeNames[preferences.theme]} (T)"
      onclick={() => preferences.nextTheme()}
    >
      {#if preferences.theme === 'system'}<Monitor size={16} />{:else if preferences.theme === 'dark'}<Moon
          size={16}
        />{:else}<Sun size={16} />{/if}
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
  .brand {
    display: flex;
    align-items: center;
    gap: 8px;
    flex: none;
    padding: 0 8px 6px;
    font-weight: 600;
  }
  .task {
    display: grid;
    flex: none;
    gap: 1px;
  }
  .heading {
    padding: 10px 8px 3px;
    font-size: var(--size-caption);
    line-height: 14px;
    color: var(--text-3);
  }
  .item {
    display: flex;
    align-items: center;
    gap: 10px;
    height: 28px;
    padding: 0 8px;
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
  .space {
    flex: 1;
  }
  @media (max-width: 1180px) {
    .rail {
      padding-inline: 6px;
    }
    .name,
    .label {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
    .heading {
      height: 1px;
      margin: 6px 8px;
      padding: 0;
      overflow: hidden;
      background: var(--line);
      color: transparent;
    }
    .item {
      justify-content: center;
      width: 36px;
    }
    .brand {
      justify-content: center;
    }
    .tools {
      flex-direction: column;
    }
  }
</style>

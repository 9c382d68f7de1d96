<!-- A tab bar and its panel. The caller keeps track of the current tab, usually in the URL. Arrow keys switch tabs. -->
<script lang="ts" module>
  export type Tab = { readonly id: string; readonly label: string; readonly count?: string | number | undefined };
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';

  type Props = {
    tabs: readonly Tab[];
    current: string;
    label: string;
    onchange: (id: string) => void;
    /** Rendered at the right end of the tab bar. */
    actions?: Snippet;
    /** Replaces the tab bar. It receives the tabs, so that a page can show them in its head. */
    head?: Snippet<[Snippet]>;
    /** Content of the selected tab. */
    children: Snippet;
  };
  const { tabs, current, label, onchange, actions, head, children }: Props = $props();
  const uid = $props.id();

  function onkeydown(event: KeyboardEvent, index: number): void {
    const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
    const next = tabs[(index + step + tabs.length) % tabs.length];
    if (step === 0 || !next) return;
    event.preventDefault();
    onchange(next.id);
    document.getElementById(`${uid}-${next.id}`)?.focus();
  }
</script>

{#snippet list()}
  <div class="tabs" role="tablist" aria-label={label}>
    {#each tabs as tab, index (tab.id)}
      <button
        type="button"
        role="tab"
        class="page-tab"
        id="{uid}-{tab.id}"
        aria-selected={tab.id === current}
        aria-controls="{uid}-panel"
        tabindex={tab.id === current ? 0 : -1}
        onclick={() => onchange(tab.id)}
        onkeydown={(event) => onkeydown(event, index)}
      >
        {tab.label}{#if tab.count !== undefined}<span class="count">{tab.count}</span>{/if}
      </button>
    {/each}
  </div>
{/snippet}

{#if head}{@render head(list)}{:else}
  <div class="bar">
    {@render list()}
    <span class="space"></span>
    {@render actions?.()}
  </div>{/if}
<div class="panel" role="tabpanel" id="{uid}-panel" aria-labelledby="{uid}-{current}" tabindex="-1">
  {@render children()}
</div>

<style>
  .bar {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 40px;
    flex: none;
    padding: 4px 8px;
    background: var(--surface-1);
    border-bottom: 1px solid var(--line);
  }
  .tabs {
    display: flex;
    flex-wrap: wrap;
    gap: 2px;
    min-width: 0;
  }
  .count {
    font-size: var(--size-table);
    font-weight: 400;
    color: var(--text-3);
  }
  .space {
    flex: 1;
  }
  .panel {
    display: flex;
    flex-direction: column;
    flex: 1;
    min-height: 0;
    min-width: 0;
  }
  .panel:focus-visible {
    outline: none;
  }
</style>

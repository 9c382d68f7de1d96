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
    /** Content of the selected tab. */
    children: Snippet;
  };
  const { tabs, current, label, onchange, actions, children }: Props = $props();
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

<div class="bar">
  <div class="tabs" role="tablist" aria-label={label}>
    {#each tabs as tab, index (tab.id)}
      <button
        type="button"
        role="tab"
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
  <span class="space"></span>
  {@render actions?.()}
</div>
<div class="panel" role="tabpanel" id="{uid}-panel" aria-labelledby="{uid}-{current}" tabindex="-1">
  {@render children()}
</div>

<style>
  .bar {
    display: flex;
    align-items: center;
    gap: 8px;
    height: 36px;
    flex: none;
    padding: 0 8px 0 8px;
    background: var(--surface-1);
    border-bottom: 1px solid var(--line);
  }
  .tabs {
    display: flex;
    align-self: stretch;
    min-width: 0;
  }
  button {
    position: relative;
    display: flex;
    align-items: center;
    gap: 6px;
    padding: 0 10px;
    font-weight: 500;
    color: var(--text-2);
    white-space: nowrap;
  }
  button:hover {
    color: var(--text-1);
  }
  button[aria-selected='true'] {
    color: var(--text-1);
    font-weight: 550;
  }
  button[aria-selected='true']::after {
    content: '';
    position: absolute;
    inset: auto 6px -1px 6px;
    height: 2px;
    background: var(--accent);
  }
  button:focus-visible {
    outline-offset: -3px;
  }
  .count {
    padding: 0 5px;
    border-radius: 999px;
    background: var(--surface-3);
    font-size: var(--size-caption);
    line-height: 16px;
    font-weight: 500;
    color: var(--text-2);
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

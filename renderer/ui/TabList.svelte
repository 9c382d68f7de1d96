<!-- A row of tabs. The caller keeps track of the current tab, usually in the URL. Arrow keys switch tabs. -->
<script lang="ts">
  type Props = {
    /** The same id as that of the `TabPanel` that shows the current tab. */
    id: string;
    tabs: readonly { readonly id: string; readonly label: string; readonly count?: string | number | undefined }[];
    current: string;
    label: string;
    onchange: (id: string) => void;
  };
  const { id, tabs, current, label, onchange }: Props = $props();

  function onkeydown(event: KeyboardEvent, index: number): void {
    const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
    const next = tabs[(index + step + tabs.length) % tabs.length];
    if (step === 0 || !next) return;
    event.preventDefault();
    onchange(next.id);
    document.getElementById(`${id}-${next.id}`)?.focus();
  }
</script>

<div class="tabs" role="tablist" aria-label={label}>
  {#each tabs as tab, index (tab.id)}
    <button
      type="button"
      role="tab"
      class="page-tab"
      id="{id}-{tab.id}"
      aria-selected={tab.id === current}
      aria-controls="{id}-panel"
      tabindex={tab.id === current ? 0 : -1}
      onclick={() => onchange(tab.id)}
      onkeydown={(event) => onkeydown(event, index)}
    >
      {tab.label}{#if tab.count !== undefined}<span class="count">{tab.count}</span>{/if}
    </button>
  {/each}
</div>

<style>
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
</style>

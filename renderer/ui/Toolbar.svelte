<!-- A toolbar: a labeled row of controls, such as filters and buttons. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  const { children, label, edge = true }: { children: Snippet; label: string; edge?: boolean } = $props();
</script>

<div class={['toolbar', { edge }]} data-actions role="group" aria-label={label}>{@render children()}</div>

<style>
  .toolbar {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 8px;
    min-height: 40px;
    flex: none;
    padding: 6px 8px;
    background: var(--surface-1);
  }
  .edge {
    border-bottom: 1px solid var(--line);
  }
</style>

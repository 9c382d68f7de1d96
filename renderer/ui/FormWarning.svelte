<!-- A warning box. In a dialog form, it spans all columns. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  const { children }: { children: Snippet } = $props();
</script>

<div class="wide" role="note">{@render children()}</div>

<style>
  div {
    padding: 8px 12px;
    border-radius: var(--radius-control);
    background: var(--degraded-soft);
  }
</style>

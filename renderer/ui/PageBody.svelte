<!-- The panel that fills a screen below its head. It has no padding, so that toolbars and tables reach its edges. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  const { children }: { children: Snippet } = $props();
</script>

<div class="page-body panel-surface">{@render children()}</div>

<style>
  .page-body {
    display: flex;
    flex-direction: column;
    flex: 1;
    min-width: 0;
    min-height: 0;
    overflow: auto;
  }
</style>

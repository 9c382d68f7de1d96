<!-- The content of the current tab of the `TabList` with the same id. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  const { id, current, children }: { id: string; current: string; children: Snippet } = $props();
</script>

<div class="panel" role="tabpanel" id="{id}-panel" aria-labelledby="{id}-{current}" tabindex="-1">
  {@render children()}
</div>

<style>
  .panel {
    display: flex;
    flex-direction: column;
    flex: 1;
    min-height: 0;
    min-width: 0;
    outline: none;
  }
</style>

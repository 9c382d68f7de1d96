<!-- A line above a group's tabs about something that happened to the group. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  const { children }: { children: Snippet } = $props();
</script>

<p role="note">{@render children()}</p>

<style>
  p {
    flex: none;
    padding: 6px 16px;
    border-bottom: 1px solid var(--line);
    color: var(--text-2);
    font-size: var(--size-table);
    overflow-wrap: anywhere;
  }
</style>

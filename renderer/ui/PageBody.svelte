<!-- The panel that fills a screen below its head. It has no padding, so that toolbars and tables reach its edges. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  type Props = {
    children: Snippet;
    /** A line of facts about the page's subject, for a page whose head is filled by its tabs. */
    facts?: Snippet;
    /** Leaves out the panel and the facts, for content that brings its own cards. */
    isBare?: boolean;
  };
  const { children, facts, isBare = false }: Props = $props();
</script>

<div class={['page-body', { 'panel-surface': !isBare }]}>
  {#if facts && !isBare}<div class="facts">{@render facts()}</div>{/if}
  {@render children()}
</div>

<style>
  .page-body {
    display: flex;
    flex-direction: column;
    flex: 1;
    min-width: 0;
    min-height: 0;
    overflow: auto;
  }
  .facts {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 16px;
    min-height: 28px;
    padding: 8px 12px 2px;
    font-size: var(--size-table);
    color: var(--text-2);
  }
</style>

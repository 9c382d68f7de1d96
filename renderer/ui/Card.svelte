<!-- A padded panel on the page's background, with an optional heading. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  type Props = {
    title?: string | undefined;
    /** The region's accessible name, if it differs from the title. */
    label?: string | undefined;
    meta?: string | undefined;
    actions?: Snippet | undefined;
    children: Snippet;
  };
  const { title, label, meta, actions, children }: Props = $props();
</script>

<section class="card panel-surface" aria-label={label ?? title}>
  {#if title !== undefined}
    <header>
      <h2>{title}</h2>
      <span class="meta truncate">{meta}</span>
      {@render actions?.()}
    </header>
  {/if}
  {@render children()}
</section>

<style>
  .card {
    display: flex;
    flex-direction: column;
    gap: 8px;
    min-width: 0;
    min-height: 0;
    padding: 14px var(--panel-padding);
  }
  header {
    display: flex;
    flex: none;
    align-items: center;
    gap: 8px;
  }
  h2 {
    font-size: var(--size-heading);
    line-height: 20px;
    font-weight: 600;
  }
  .meta {
    flex: 1;
    font-size: var(--size-table);
    color: var(--text-3);
  }
</style>

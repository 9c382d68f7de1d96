<!-- The header of a panel, with a title, a description and actions. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  type Props = {
    title: string;
    /** Keeps the end of the title if it does not fit, because names often share a long prefix. */
    isName?: boolean;
    /** Id of the title element, for the panel's `aria-labelledby`. */
    id?: string | undefined;
    meta?: string | undefined;
    /** Custom content, rendered instead of `meta`. */
    facts?: Snippet;
    actions?: Snippet | undefined;
    /** Draws a bottom border, for content that has no top border of its own. */
    edge?: boolean;
  };
  const { title, isName = false, id, meta, facts, actions, edge = true }: Props = $props();
</script>

<header class={{ edge }}>
  <h2 {id} class={['truncate', { 'keep-end': isName }]}><bdi>{title}</bdi></h2>
  {#if facts}{@render facts()}{:else if meta}<span class="caption truncate">{meta}</span>{/if}
  <span class="space"></span>
  {@render actions?.()}
</header>

<style>
  header {
    display: flex;
    align-items: center;
    gap: 8px;
    height: 36px;
    flex: none;
    min-width: 0;
    /* A panel can set `--head-inset` to align this header with its indented content. */
    padding: 0 8px 0 var(--head-inset, 12px);
    background: var(--surface-1);
  }
  .edge {
    border-bottom: 1px solid var(--line);
  }
  h2 {
    flex: 0 1 auto;
    min-width: 48px;
    font-size: var(--size-heading);
    line-height: 20px;
    font-weight: 600;
  }
  /* When space is short, the caption shrinks first, so that the title stays readable. */
  .caption {
    flex: 1000 1 0;
    min-width: 0;
  }
  .space {
    flex: 1;
  }
</style>

<!-- The one row at the top of a screen: breadcrumbs, the title, tabs, a summary and actions. -->
<script lang="ts" module>
  export type Breadcrumb = { readonly label: string; readonly href: string };
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';

  type Props = {
    title: string;
    crumbs?: readonly Breadcrumb[];
    facts?: Snippet | undefined;
    actions?: Snippet | undefined;
    mono?: boolean;
    /** Small buttons that belong to the title, such as one that copies it. */
    titleButtons?: Snippet;
    tabs?: Snippet | undefined;
    /** The name that several screens share. It is shown instead of the title, which remains for screen readers. */
    section?: string | undefined;
  };
  const { title, crumbs = [], facts, actions, mono = false, titleButtons, tabs, section }: Props = $props();
  /** Titles with at least this many characters may be truncated. */
  const longTextLengthMin = 40;
  const isCrumbShrinkable = $derived((crumbs.at(-1)?.label.length ?? 0) >= longTextLengthMin / 2);
</script>

<div class="head">
  {#if crumbs.length > 0}
    <nav aria-label="Breadcrumb" class={{ gives: isCrumbShrinkable }}>
      {#each crumbs as crumb (crumb.href)}<a href={crumb.href}>{crumb.label}</a><span aria-hidden="true">/</span>{/each}
    </nav>
  {/if}
  {#if section !== undefined && section !== title}
    <h1 class="visually-hidden">{title}</h1>
    <span class="title" aria-hidden="true">{section}</span>
  {:else}
    <h1 class={['title truncate', { mono, long: title.length >= longTextLengthMin }]}>{title}</h1>
  {/if}
  {#if titleButtons}<div class="title-buttons">{@render titleButtons()}</div>{/if}
  {#if tabs}<div class="tabs">{@render tabs()}</div>{/if}
  <div class="facts">{@render facts?.()}</div>
  <span class="space"></span>
  <div class="actions" data-actions>{@render actions?.()}</div>
</div>

<style>
  .head {
    display: flex;
    align-items: center;
    gap: 4px 8px;
    min-height: calc(36px + var(--page-gutter));
    flex: none;
    padding: 6px 0;
    white-space: nowrap;
  }
  nav {
    display: flex;
    flex: none;
    gap: 8px;
    font-size: var(--size-heading);
    color: var(--text-3);
  }
  /* When space is short, let a long last breadcrumb shrink faster than the summary line. */
  .gives {
    flex: 0 8 auto;
    min-width: 0;
  }
  a {
    flex: none;
    color: var(--text-2);
    text-decoration: none;
    border-radius: 2px;
  }
  .gives a:last-of-type {
    flex: 0 1 auto;
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  a:hover {
    color: var(--accent-text);
    text-decoration: underline;
  }
  .title {
    flex: none;
    max-width: 100%;
    font-size: var(--size-title);
    line-height: 28px;
    font-weight: 600;
    letter-spacing: -0.01em;
  }
  nav + .title {
    font-size: var(--size-headline);
  }
  /* A name gets its room before the tabs, which move to a second line. */
  .head:has(.tabs) {
    flex-wrap: wrap;
  }
  .title:has(~ .tabs) {
    flex: none;
    white-space: normal;
    overflow-wrap: anywhere;
  }
  .gives + .title:not(.long) {
    flex: none;
  }
  .title-buttons {
    display: flex;
    flex: none;
    align-items: center;
  }
  .tabs {
    flex: none;
    max-width: 100%;
    margin-left: 10px;
  }
  /* When space is short, truncate a long title first. The values in the summary line are useless when cut off. */
  .long {
    flex: 0 10000 auto;
    min-width: 140px;
  }
  .facts {
    display: flex;
    align-items: center;
    /* A fact that does not fit wraps out of view, instead of being cut within a word. */
    flex-wrap: wrap;
    gap: 8px 12px;
    min-width: 0;
    height: 26px;
    line-height: 26px;
    overflow: hidden;
    margin-left: 4px;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .facts > :global(span:last-child) {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .tabs + .facts {
    flex: 1000 1 0;
  }
  .space {
    flex: 1;
  }
  .actions {
    display: flex;
    align-items: center;
    gap: 8px;
    flex: none;
    margin-left: auto;
  }
  /* At a high zoom level, the row wraps so that every action stays within reach. */
  @media (max-width: 959px) {
    .head,
    .actions {
      flex-wrap: wrap;
    }
    .head .facts {
      flex: 0 1 auto;
      height: auto;
    }
    .space,
    .facts:empty {
      display: none;
    }
    .actions {
      max-width: 100%;
    }
  }
</style>

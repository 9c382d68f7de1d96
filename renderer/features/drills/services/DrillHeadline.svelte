<!-- The sentence above a drill of the user's services. -->
<script lang="ts">
  import Sentence from '../../../ui/Sentence.svelte';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import type { PageHeadline } from './page-headline.ts';

  const { headline }: { headline: PageHeadline } = $props();
  const { tone, title, detail, note } = $derived(headline);
  const shapes = { ok: 'disc', degraded: 'half', lost: 'cross', muted: 'ring' } as const;
</script>

<section class="panel-surface" aria-label="Verdict">
  <span class="glyph"><StateGlyph shape={shapes[tone]} {tone} size={14} /></span>
  <p class="title" aria-live="polite"><Sentence text={title} /></p>
  <p class="detail">
    <Sentence text={detail} />
    {#if note}
      <span class="note"><Sentence text={note} /></span>
    {/if}
  </p>
</section>

<style>
  section {
    display: grid;
    flex: none;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 2px 8px;
    padding: 10px var(--panel-padding);
    overflow-wrap: anywhere;
  }
  .glyph {
    display: flex;
    align-items: center;
    height: 24px;
  }
  .title {
    font-size: var(--size-headline);
    line-height: 24px;
    font-weight: 600;
    letter-spacing: -0.01em;
  }
  .detail {
    grid-column: 2;
    color: var(--text-2);
  }
  .note {
    color: var(--text-3);
  }
</style>

<!-- Text with syntax colors and highlighted matches. It renders only text nodes, so data never becomes markup. -->
<script lang="ts">
  import { startsLikeJson, splitIntoHighlightSpans } from './text-spans.ts';

  type Props = {
    text: string;
    search?: string;
    /** Whether to color the text as JSON. By default, this is guessed from the start of the text. */
    isJson?: boolean | undefined;
    /** Colors the text as source code instead. */
    isCode?: boolean;
    /**
     * At most this many JSON tokens are colored, and at most this many search matches are highlighted. The default is
     * enough for a table cell.
     */
    countMax?: number;
  };
  const { text, search = '', isJson, isCode = false, countMax = 32 }: Props = $props();
  const spans = $derived(
    splitIntoHighlightSpans(text, { isJson: isJson ?? startsLikeJson(text), isCode, search, countMax }),
  );
</script>

{#each spans as span, index (index)}
  {#if span.kind === 'plain'}
    {span.text}
  {:else if span.kind === 'match'}
    <mark>
      {span.text}
    </mark>
  {:else}
    <span class={span.kind}>{span.text}</span>
  {/if}
{/each}

<style>
  .name {
    color: var(--syntax-name);
  }
  .string {
    color: var(--syntax-string);
  }
  .number {
    color: var(--syntax-number);
  }
  .literal {
    color: var(--syntax-literal);
  }
  .comment {
    color: var(--text-3);
  }
  /* The underline marks a match without relying on color. */
  mark {
    background: var(--match);
    color: var(--text-1);
    text-decoration: underline;
  }
</style>

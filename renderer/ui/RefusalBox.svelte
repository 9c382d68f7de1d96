<!-- Displays an error response: its code, its message and any advice on how to fix it. -->
<script lang="ts">
  import type { ErrorResponse } from '../../main/contract/contract.ts';
  import Button from './Button.svelte';
  import StateGlyph from './StateGlyph.svelte';

  type Props = {
    refusal: ErrorResponse;
    /** Replaces the code, where that means nothing to the user. */
    title?: string;
    /** Adds a "Try again" button, for errors that may be transient. */
    onretry?: () => unknown;
  };
  const { refusal, title, onretry }: Props = $props();
</script>

<div class="refusal" role="alert">
  <StateGlyph shape="triangle" tone="lost" />
  <div>
    <strong class={{ mono: title === undefined }}>{title ?? refusal.code}</strong>
    <p>{refusal.message}</p>
    {#if refusal.advice}<p class="advice">{refusal.advice}</p>{/if}
  </div>
  {#if onretry}<Button size="small" onclick={() => void onretry()}>Try again</Button>{/if}
</div>

<style>
  .refusal {
    display: flex;
    gap: 10px;
    grid-column: 1 / -1;
    padding: 10px 12px;
    border-radius: var(--radius-control);
    background: var(--lost-soft);
    color: var(--lost-text);
  }
  .refusal > :global(svg) {
    margin-top: 3px;
  }
  div > div {
    flex: 1;
    min-width: 0;
  }
  p {
    color: var(--text-1);
    overflow-wrap: anywhere;
    white-space: pre-line;
  }
  .advice {
    color: var(--text-2);
  }
</style>

<!--
  Replaces its content with an error message if rendering throws. Without a boundary, Svelte stops updating the content,
  which then shows old data as if it were current.
-->
<script lang="ts">
  import { type Snippet, untrack } from 'svelte';
  import { errorMessage } from '../../main/core/error-message.ts';
  import Button from './Button.svelte';
  import EmptyState from './EmptyState.svelte';

  /** After an error, a change of `resetKey` renders the content again. */
  const { resetKey, children }: { resetKey: unknown; children: Snippet } = $props();
  let failure: { readonly resetKey: unknown; reset(): void } | null = null;

  function onerror(error: unknown, reset: () => void): void {
    failure = { resetKey, reset };
    // Report the error as uncaught, so that the console has its stack and browser tests fail on it.
    reportError(error);
  }

  function retry(): void {
    const failed = failure;
    failure = null;
    failed?.reset();
  }

  $effect(() => {
    if (resetKey !== failure?.resetKey) untrack(retry);
  });
</script>

<svelte:boundary {onerror}>
  {@render children()}
  {#snippet failed(error)}
    <main>
      <EmptyState title="This screen could not be shown">
        <p role="alert">Highwater failed while rendering it: {errorMessage(error)}</p>
        {#snippet actions()}<Button look="primary" onclick={retry}>Try again</Button>{/snippet}
      </EmptyState>
    </main>
  {/snippet}
</svelte:boundary>

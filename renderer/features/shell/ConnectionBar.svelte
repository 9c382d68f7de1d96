<!--
  A banner shown while the page is disconnected from Highwater's backend (the engine). It shows a countdown to the next
  attempt, or the reason why the connection was rejected.
-->
<script lang="ts">
  import { getPage } from '../../state/context.ts';
  import { formatDuration } from '../../text/format.ts';
  import Button from '../../ui/Button.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';

  const { cluster } = getPage();
  const connection = $derived(cluster.connection);
</script>

{#if connection.phase === 'reconnecting' || connection.phase === 'rejected'}
  <div class="bar" role="alert">
    <StateGlyph shape="cross" tone="lost" />
    {#if connection.phase === 'reconnecting'}
      <strong>Disconnected, reconnecting</strong>
      <span class="truncate">
        {cluster.model === null
          ? 'The engine is not responding.'
          : 'The page shows the last known state. The cluster may still be running.'}
      </span>
      <span class="space"></span>
      <span class="when" aria-hidden="true">
        attempt {connection.attempt + 1} in {formatDuration(Math.max(0, connection.retryAtMs - cluster.nowMs))}
      </span>
      <Button size="small" onclick={() => cluster.retry()}>Retry now</Button>
    {:else}
      <strong>The engine refused this page.</strong>
      <span class="truncate">
        {connection.reason ||
          'Its address lacks the token, or is from an earlier session. Open the address that “highwater app” prints.'}
      </span>
    {/if}
  </div>
{/if}

<style>
  .bar {
    display: flex;
    align-items: center;
    gap: 10px;
    height: 36px;
    flex: none;
    padding: 0 8px 0 16px;
    background: var(--lost-soft);
    color: var(--lost-text);
    border-bottom: 1px solid var(--lost);
    white-space: nowrap;
  }
  strong {
    font-weight: 600;
  }
  .space {
    flex: 1;
  }
  .when {
    font-size: var(--size-table);
  }
</style>

<!--
  The status line of the "Per key" view, which shows the latest value of each key. It warns when the list may not
  include every key.
-->
<script lang="ts">
  import { formatCount, plural } from '../../../text/format.ts';
  import { type RecordFeed, retainedRecordsMax } from '../record-feed.svelte.ts';

  /** `newer` is the number of offsets beyond the end of the scanned range. */
  const { feed, newer }: { feed: RecordFeed; newer: number } = $props();
  const incompletePartitionCount = $derived(feed.latest.unfinished + feed.unanswered.length);
  const isScanning = $derived(feed.loading || feed.query?.from.kind !== 'latest');
  const isIncomplete = $derived(!isScanning && (incompletePartitionCount > 0 || !feed.atEnd));
</script>

<p class={{ warning: isIncomplete || feed.latest.isLimited }} role="status" aria-live={isScanning ? 'off' : 'polite'}>
  {#if isScanning}
    Scanning: {plural(feed.scanned, 'record')} so far. A partition’s keys appear once it is read to its end.
  {:else if isIncomplete}
    Incomplete: {incompletePartitionCount > 0 ? plural(incompletePartitionCount, 'partition') : 'the topic'} not read to
    the end, so those keys are not shown.
    {feed.refusal?.message ?? ''}
  {:else}
    The latest committed value of each key, per partition. Deleted keys are hidden.
    {#if newer > 0}{plural(newer, 'later offset')} not included: new, or behind an open transaction.{/if}
  {/if}
  {#if feed.latest.isLimited}
    The limit of {formatCount(retainedRecordsMax)} keys was reached, so others are missing. Add a filter or choose a
    partition.
  {/if}
  {#if feed.latest.keyless > 0}Skipped {plural(feed.latest.keyless, 'record')} without a key.{/if}
</p>

<style>
  p {
    flex: none;
    padding: 4px 16px;
    border-bottom: 1px solid var(--line);
    background: var(--surface-2);
    color: var(--text-2);
    font-size: var(--size-table);
  }
  .warning {
    background: var(--degraded-soft);
    color: var(--degraded-text);
  }
</style>

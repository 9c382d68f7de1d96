<!--
  Shows notices about the message list: offset gaps, quota throttling, filter errors and records that could not be
  decoded.

  If the schema lookup failed for a record in the list, this component retries it and reloads the list once it
  succeeds. A live view does not retry.
-->
<script lang="ts">
  import type { RecordView } from '../../../main/contract/endpoints/records.ts';
  import { formatReadWarnings } from '../../../main/records/common/search/read-obstacles.ts';
  import { getPage } from '../../state/context.ts';
  import Button from '../../ui/Button.svelte';
  import type { RecordFeed } from './record-feed.svelte.ts';
  import {
    countUndecodedRecords,
    describeFilterFailures,
    describeUndecodedRecords,
  } from '../../../main/records/common/undecoded-text.ts';

  type Props = { feed: RecordFeed; searching: boolean; onagain: () => void };
  const { feed, searching, onagain }: Props = $props();
  const { cluster } = getPage();
  const checkIntervalMs = 2000;
  const warningsText = $derived(formatReadWarnings(feed.warnings));
  // A plain list can read more records than it shows, so it counts only its rows.
  const undecoded = $derived(searching ? feed.undecoded : countUndecodedRecords(feed.messages));

  const awaitsRegistry = ({ decoded }: RecordView): boolean => decoded.hasFailedLookup;
  // A record whose schema lookup failed. The effect below fetches it periodically and reloads the list once the lookup
  // succeeds. Always undefined in a live view, where a reload would discard the rows received so far.
  const recordAwaitingSchema = $derived(feed.query?.live ? undefined : feed.messages.find(awaitsRegistry));
  $effect(() => {
    if (recordAwaitingSchema === undefined || feed.query === null) return;
    const { topic, decoders } = feed.query;
    const input = { topic, partition: recordAwaitingSchema.partition, offset: recordAwaitingSchema.offset, decoders };
    let isActive = true;
    const check = async (): Promise<void> => {
      // Ignore request errors, because the next poll tries again.
      const message = await cluster.bridge.request('messages.one', input).catch(() => null);
      if (!isActive) return;
      if (message !== null && !awaitsRegistry(message)) onagain();
      else timer = setTimeout(() => void check(), checkIntervalMs);
    };
    let timer = setTimeout(() => void check(), checkIntervalMs);
    return () => {
      isActive = false;
      clearTimeout(timer);
    };
  });
</script>

{#if warningsText !== ''}
  <p class="notice" role="status" aria-live={feed.query?.live ? 'off' : 'polite'}>{warningsText}</p>
{/if}
{#if feed.failed > 0}
  <p class="notice" role="status" aria-live={feed.query?.live ? 'off' : 'polite'}>
    {describeFilterFailures(feed.failed, feed.failedReason)}
  </p>
{/if}
{#if undecoded.length > 0}
  <p class="notice" role="status" aria-live={feed.query?.live ? 'off' : 'polite'}>
    <span>
      {describeUndecodedRecords(undecoded)}{searching ? ' The search may have missed matches among them.' : ''}
    </span>
    <Button size="small" onclick={onagain}>Try again</Button>
  </p>
{/if}

<style>
  .notice {
    display: flex;
    flex: none;
    align-items: center;
    gap: 8px;
    margin: 0;
    padding: 4px 16px;
    background: var(--degraded-soft);
    color: var(--degraded-text);
    font-size: var(--size-table);
  }
</style>

<!--
  The footer of the message list. It shows message counts, the offset range that was read, errors and paging buttons.
-->
<script lang="ts">
  import { getModel } from '../../state/context.ts';
  import { describeRejectingLeaders } from '../../text/external-words.ts';
  import { listLeftOutPartitions } from './newest-records.ts';
  import type { RecordFeed } from './record-feed.svelte.ts';
  import { formatBytes, formatCount, formatList, plural } from '../../text/format.ts';
  import {
    describeSearchedRange,
    isWholeRangeSearched,
    startBoundsAt,
    summarizeSearchedRange,
  } from './searched-range.ts';
  import Button from '../../ui/Button.svelte';
  import SearchAllButton from './search/SearchAllButton.svelte';
  import { formatTime } from '../../text/date-time.ts';

  type Props = {
    feed: RecordFeed;
    live: boolean;
    waiting: number;
    deletedCount: number;
    /** The approximate number of older records that the "Newest" view does not show. Null for other start positions. */
    older: number | null;
    onolder: (() => void) | undefined;
    onagain: () => void;
    /** Extends the search to older offsets. If undefined, the "Search further back" button is hidden. */
    onfurther: (() => void) | undefined;
    /** Scrolls a live view to the newest messages. If undefined, the "Jump to newest" button is hidden. */
    onnewest: (() => void) | undefined;
    /** Returns to the order of the log. It is undefined unless the user has sorted the rows. */
    onunsort: (() => void) | undefined;
  };
  const { feed, live, waiting, deletedCount, older, onolder, onagain, onfurther, onnewest, onunsort }: Props = $props();
  /** While the user types, the rows are still those of the previous query, so the feed's query decides. */
  const searching = $derived(feed.query !== null && (feed.query.text !== '' || feed.query.expression !== ''));
  const formatPartitionList = (partitionIds: readonly number[]): string =>
    partitionIds.length > 6
      ? plural(partitionIds.length, 'partition')
      : `${partitionIds.length === 1 ? 'partition' : 'partitions'} ${formatList(partitionIds)}`;
  /**
   * The partitions' offset ranges to show in the footer. They exclude any offsets that the Refresh button counts as
   * new.
   */
  const bounds = $derived.by(() => {
    if (live || waiting === 0) return feed.bounds;
    const ends = new Map(feed.positions.map(({ partition, offset }) => [partition, offset]));
    return feed.bounds.map((each) => ({ ...each, endOffset: ends.get(each.partition) ?? each.endOffset }));
  });
  const chosenStart = $derived((['time', 'offset'] as const).find((kind) => kind === feed.query?.from.kind));
  const requestedBounds = $derived(chosenStart ? startBoundsAt(feed.started, bounds) : bounds);
  /**
   * Whether the read is still waiting for its first records, in which case the footer shows "Reading…". Always false in
   * a live view.
   */
  const isAwaitingFirstResponse = $derived(feed.loading && !live && feed.scanned === 0);
  /**
   * True if the read failed and the list is empty. The footer then hides its counts, which may be from an earlier read.
   */
  const hasReadFailed = $derived(feed.refusal !== null && feed.messages.length === 0);
  const isPerKey = $derived(feed.query?.from.kind === 'latest');
  const lostCount = $derived(feed.messages.filter(({ isLost }) => isLost).length);
  const leftOut = $derived(older && !feed.loading ? listLeftOutPartitions(bounds, feed.messages) : []);
  const model = getModel();
  const rejection = $derived(
    describeRejectingLeaders(
      model.current.facts,
      model.current.partitions.get(feed.query?.topic ?? ''),
      feed.unanswered,
    ),
  );
  const unreadCount = $derived(feed.problems.length + feed.unanswered.length);
  const hasNoReadablePartition = $derived(unreadCount > 0 && feed.problems.length >= feed.positions.length);
  const total = $derived.by(() => {
    if (isAwaitingFirstResponse) return 'Reading…';
    if (hasReadFailed) return 'Not read';
    if (isPerKey) return plural(feed.messages.length, 'key');
    if (!searching) return plural(feed.messages.length, 'record');
    const matches = plural(feed.messages.length + feed.older + feed.dropped, 'match', 'matches');
    const isComplete = unreadCount === 0 && isWholeRangeSearched(feed.started, feed.positions, requestedBounds);
    return live || isComplete ? matches : `${matches} so far`;
  });
  const hasRange = $derived(feed.bounds.length > 0 && !isAwaitingFirstResponse && !hasReadFailed);
  const rangeTip = $derived(
    `${searching ? 'Searched' : 'Read'} ${describeSearchedRange(feed.started, feed.positions, bounds)}\n` +
      `${plural(feed.scanned, 'record')}${isPerKey ? '' : `, ${formatBytes(feed.scannedBytes)}`} scanned`,
  );
</script>

<div class="foot">
  <!-- Screen readers should not announce the constantly changing counts of a live view. -->
  <div class="words" role="status" aria-live={live ? 'off' : 'polite'}>
    <b data-tip={hasRange ? rangeTip : undefined}>{total}</b>
    {#if lostCount > 0}<span class="lost">{formatCount(lostCount)} lost</span>{/if}
    {#if deletedCount > 0}<span class="degraded">{formatCount(deletedCount)} since deleted</span>{/if}
    {#if feed.dropped > 0}<span class="degraded">{formatCount(feed.dropped)} older records dropped</span>{/if}
    {#if hasRange && !live && unreadCount === 0}
      {#if searching}
        <span data-tip={rangeTip}>
          {summarizeSearchedRange(feed.started, feed.positions, requestedBounds, feed.scanned)}
          {#if chosenStart}from that {chosenStart}{/if}
        </span>
      {:else if older !== null}
        <span>{older > 0 ? 'the newest' : 'nothing older'}</span>
        {#if leftOut.length > 0}<span class="degraded">none from {formatPartitionList(leftOut)}</span>{/if}
      {/if}
    {/if}
    {#if onunsort}<span class="degraded">only these loaded rows are sorted</span>{/if}
    {#if feed.stopped}<span class="degraded">stopped</span>{/if}
    {#if feed.failed > 0}
      <span class="degraded">{formatCount(feed.failed)} could not be evaluated by the filter</span>
    {/if}
    {#if feed.unanswered.length > 0}
      <span class="lost">{formatPartitionList(feed.unanswered)} not read: {rejection ?? 'no leader responded'}</span>
    {/if}
    {#each feed.problems as problem (problem.partition)}
      <span class="lost">partition {problem.partition}: {problem.message}</span>
    {/each}
    {#if live && !feed.paused && (feed.refusal !== null || hasNoReadablePartition)}
      <span class="lost" data-tip={feed.refusal?.message}>interrupted, retrying</span>
    {:else if live}
      <span class={feed.paused ? 'degraded' : 'ok'}>
        {feed.paused ? `paused, ${formatCount(waiting)} new` : 'live'}
      </span>
    {:else if feed.loading && !isAwaitingFirstResponse}
      <span>reading…</span>
    {/if}
  </div>
  {#if onunsort}<Button size="small" onclick={onunsort}>Clear sorting</Button>{/if}
  {#if searching}<SearchAllButton />{/if}
  {#if onnewest}<Button size="small" onclick={onnewest}>Jump to newest</Button>{/if}
  {#if onolder && !feed.loading}<Button size="small" onclick={onolder}>Show older</Button>{/if}
  {#if onfurther && !feed.loading}<Button size="small" onclick={onfurther}>Search further back</Button>{/if}
  {#if feed.loading && !live}<Button size="small" onclick={() => feed.stop()}>Stop</Button>{/if}
  {#if !live && !isPerKey && !feed.loading && !feed.atEnd && !hasReadFailed && feed.positions.length > 0}
    <Button size="small" onclick={() => void feed.more()}>{searching ? 'Continue search' : 'Next 200'}</Button>
  {/if}
  {#if !live && !hasReadFailed && feed.startedWallMs !== null}
    <span class="age">as of {formatTime(feed.startedWallMs)}</span>
  {/if}
  {#if !live}
    <Button size="small" look="quiet" onclick={onagain}>
      {waiting > 0 && !feed.loading ? `Refresh (${formatCount(waiting)} new)` : 'Refresh'}
    </Button>
  {/if}
</div>

<style>
  .foot {
    display: flex;
    align-items: center;
    flex-wrap: wrap;
    gap: 4px 12px;
    flex: none;
    min-height: 34px;
    padding: 4px 8px 4px 16px;
    background: var(--surface-1);
    border-top: 1px solid var(--line);
    font-size: var(--size-table);
    color: var(--text-2);
    white-space: nowrap;
    overflow: hidden;
  }
  /* Notices stay above the total. In a lower window the screen scrolls, and they would scroll away with it. */
  @media (min-height: 520px) {
    .foot {
      anchor-name: --below-notices;
    }
  }
  .words {
    display: flex;
    flex: 1 1 auto;
    flex-wrap: wrap;
    gap: 0 12px;
    max-height: 3lh;
    min-width: 0;
    overflow: hidden;
  }
  b {
    font-weight: 600;
    color: var(--text-1);
  }
  .degraded {
    color: var(--degraded-text);
  }
  .lost {
    color: var(--lost-text);
  }
  .ok {
    color: var(--ok-text);
    font-weight: 600;
  }
  .age {
    white-space: nowrap;
  }
</style>

<!-- The footer of the message list: counts, the range that was read, errors, and paging buttons. -->
<script lang="ts">
  import type { MessageFeed } from './message-feed.svelte.ts';
  import { formatBytes, formatCount, formatList, plural } from '../../text/format.ts';
  import { computeSearchedRange } from './searched-range.ts';
  import Button from '../../ui/Button.svelte';

  type Props = {
    feed: MessageFeed;
    live: boolean;
    searching: boolean;
    waiting: number;
    /** When showing the newest messages, the number of older offsets that are not shown. Otherwise null. */
    older: number | null;
    onolder: (() => void) | undefined;
    onagain: () => void;
    /** Extends the search to older offsets. Undefined if there are none. */
    onfurther: (() => void) | undefined;
    /** Scrolls back to the newest messages. Undefined if they are already in view. */
    onnewest: (() => void) | undefined;
  };
  const { feed, live, searching, waiting, older, onolder, onagain, onfurther, onnewest }: Props = $props();
  const partitionsWithout = (some: readonly number[]): string =>
    some.length > 6
      ? plural(some.length, 'partition')
      : `${some.length === 1 ? 'partition' : 'partitions'} ${formatList(some)}`;
  /**
   * The offset bounds for the summary. They exclude offsets written since the read, which the Refresh button counts.
   */
  const bounds = $derived.by(() => {
    if (live || waiting === 0) return feed.bounds;
    const ends = new Map(feed.positions.map(({ partition, offset }) => [partition, offset]));
    return feed.bounds.map((each) => ({ ...each, endOffset: ends.get(each.partition) ?? each.endOffset }));
  });
  /** There is nothing to summarize before the first response. */
  const isFirst = $derived(feed.loading && !live && feed.scanned === 0);
  /** The read failed. The error is shown above, and counts from earlier reads would be misleading. */
  const isUnread = $derived(feed.refusal !== null && feed.messages.length === 0);
  const isPerKey = $derived(feed.question?.from.kind === 'latest');
</script>

<div class="foot">
  <!-- Screen readers should not announce the constantly changing counts of a live view. -->
  <div class="words" role="status" aria-live={live ? 'off' : 'polite'}>
    <span
      >{isFirst ? 'Reading…' : isUnread ? 'Not read' : plural(feed.messages.length, isPerKey ? 'key' : 'message')}</span
    >
    {#if feed.dropped > 0}<span class="degraded">{formatCount(feed.dropped)} older messages dropped</span>{/if}
    {#if feed.bounds.length > 0 && !isFirst && !isUnread}
      <span
        class="truncate"
        data-tip="{formatCount(feed.scanned)} records{isPerKey ? '' : `, ${formatBytes(feed.scannedBytes)}`} scanned"
        >{#if searching || older === null}{`${searching ? 'searched' : 'read'} ${computeSearchedRange(feed.started, feed.positions, bounds)}`}{:else if older > 0}the
          newest; {formatCount(older)} older offsets not shown{:else}all of them{/if}</span
      >
    {/if}
    {#if searching && !isPerKey && !isFirst && !isUnread}<span
        >{formatCount(feed.messages.length + feed.older + feed.dropped)} of {formatCount(feed.scanned)} scanned match</span
      >{/if}
    {#if feed.stopped}<span class="degraded">stopped</span>{/if}
    {#if feed.failed > 0}<span class="degraded">{formatCount(feed.failed)} could not be evaluated by the filter</span
      >{/if}
    {#if feed.unanswered.length > 0}<span class="lost"
        >{partitionsWithout(feed.unanswered)} not read: no leader responds</span
      >{/if}
    {#each feed.problems as problem (problem.partition)}<span class="lost"
        >partition {problem.partition}: {problem.message}</span
      >{/each}
    {#if live}
      <span class={feed.paused ? 'degraded' : 'ok'}>{feed.paused ? `paused, ${formatCount(waiting)} new` : 'live'}</span
      >
    {:else if feed.loading && !isFirst}<span>reading…</span>{/if}
  </div>
  {#if onnewest}<Button size="small" onclick={onnewest}>Jump to newest</Button>{/if}
  {#if onolder && !feed.loading}<Button size="small" onclick={onolder}>Show older</Button>{/if}
  {#if onfurther && !feed.loading}<Button size="small" onclick={onfurther}>Search further back</Button>{/if}
  {#if feed.loading && !live}<Button size="small" onclick={() => feed.stop()}>Stop</Button>{/if}
  {#if !live && !isPerKey && !feed.loading && !feed.atEnd && !isUnread && feed.positions.length > 0}
    <Button size="small" onclick={() => void feed.more()}>{searching ? 'Continue search' : 'Next 200'}</Button>
  {/if}
  {#if !live}<Button size="small" look="quiet" onclick={onagain}
      >{waiting > 0 && !feed.loading ? `Refresh (${formatCount(waiting)} new)` : 'Refresh'}</Button
    >{/if}
</div>

<style>
  .foot {
    display: flex;
    align-items: center;
    gap: 12px;
    flex: none;
    height: 34px;
    padding: 0 8px 0 16px;
    background: var(--surface-1);
    border-top: 1px solid var(--line);
    font-size: var(--size-table);
    color: var(--text-2);
    white-space: nowrap;
    overflow: hidden;
  }
  .words {
    display: flex;
    flex: 1;
    gap: 12px;
    min-width: 0;
    overflow: hidden;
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
</style>

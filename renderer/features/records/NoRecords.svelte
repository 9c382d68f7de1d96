<!-- The empty state of the message list: why it is empty, what was searched, and what to try next. -->
<script lang="ts">
  import { capitalize } from '../../../main/core/text/format.ts';
  import { describeRejectingLeaders } from '../../text/external-words.ts';
  import { explainEmptyTopic } from './empty-topic-words.ts';
  import type { RecordFeed } from './record-feed.svelte.ts';
  import { formatBytes, formatCount, plural } from '../../text/format.ts';
  import Button from '../../ui/Button.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import { getModel } from '../../state/context.ts';

  type Props = {
    feed: RecordFeed;
    topic: string;
    begin: 'last' | 'oldest' | 'offset' | 'time' | 'live' | 'latest';
    searching: boolean;
    /** The estimated number of records in the selected partitions (log end offset minus log start offset). */
    total: number;
    /**
     * The number of older offsets that the search did not reach. It is 0 unless the user is searching in the "Newest"
     * view.
     */
    leftOut: number;
    onfurther: () => void;
    onclear: () => void;
    onproduce: () => void;
    onoldest: () => void;
  };
  const { feed, topic, begin, searching, total, leftOut, onfurther, onclear, onproduce, onoldest }: Props = $props();
  const model = getModel();
  /**
   * Whether to show the "Show oldest" button. It is hidden during a search of the newest records, because the user can
   * extend that search instead.
   */
  const hasOlder = $derived(total > 0 && begin !== 'oldest' && !(searching && begin === 'last'));
  const unsearchedText = $derived.by(() => {
    if (leftOut > 0) return `, the newest. ${formatCount(leftOut)} older records were not searched`;
    return feed.atEnd ? ', up to the end of the log' : '';
  });
  const explain = (unread: readonly number[]): string | null =>
    describeRejectingLeaders(model.current.facts, model.current.partitions.get(topic), unread);
  const rejection = $derived(explain(feed.unanswered));
  const partitionErrorsShownMax = 3;
  const partitionErrors = $derived(
    [
      ...feed.problems.map(({ partition, message }) => `Partition ${partition}: ${message}.`),
      ...feed.unanswered.map(
        (partition) => `Partition ${partition}: ${explain([partition]) ?? 'its leader did not respond'}.`,
      ),
    ].slice(0, partitionErrorsShownMax),
  );
  const noMatchTitle = $derived.by(() => {
    if (feed.failed > 0) return 'No match among the evaluated records';
    return feed.undecoded.length > 0 ? 'No match among the decoded records' : 'No record matches';
  });
</script>

{#if feed.refusal}
  <div class="refused"><RefusalBox refusal={feed.refusal} /></div>
{:else if !feed.loading && rejection !== null && feed.bounds.length === 0}
  <EmptyState title={capitalize(rejection)}>Check the user and the password in the connection’s settings.</EmptyState>
{:else if !feed.loading && feed.unanswered.length > 0 && feed.bounds.length === 0}
  <EmptyState title="No leader responded">
    The records are still there. They can be read once the partition has a leader again.
  </EmptyState>
{:else if !feed.loading && partitionErrors.length > 0}
  <EmptyState title="Not all partitions could be read">
    {partitionErrors.join(' ')}
    {searching ? `Nothing matches in the ${plural(feed.scanned, 'record')} that could be scanned.` : ''}
  </EmptyState>
{:else if feed.stopped}
  <EmptyState title="Stopped">Nothing was found in the first {plural(feed.scanned, 'record')}.</EmptyState>
{:else if begin === 'latest' && !feed.loading && total > 0}
  <EmptyState title={feed.atEnd ? (searching ? 'No latest value matches' : 'No key has a value') : 'Scan incomplete'}>
    Scanned {plural(feed.scanned, 'record')}. {searching ? 'Older values of a key are not searched.' : ''}
    {#snippet actions()}
      {#if searching}<Button onclick={onclear}>Clear the search</Button>{/if}
    {/snippet}
  </EmptyState>
{:else if begin === 'live'}
  <EmptyState title={feed.paused ? 'Paused' : 'Waiting for new records'}>
    {feed.paused ? '' : `Following the end of ${topic}${searching ? '; only matches are shown' : ''}.`}
  </EmptyState>
{:else if !feed.loading && feed.query !== null}
  <EmptyState title={searching ? noMatchTitle : 'No records here'}>
    {searching
      ? `Searched ${plural(feed.scanned, 'record')} (${formatBytes(feed.scannedBytes)})${unsearchedText}.`
      : total > 0
        ? 'There are no records after this position.'
        : explainEmptyTopic(topic, feed.bounds, model.current.events)}
    {#snippet actions()}
      {#if leftOut > 0}<Button look="primary" onclick={onfurther}>Search further back</Button>{/if}
      {#if searching}<Button onclick={onclear}>Clear the search</Button>{/if}
      {#if total === 0 && !searching && model.current.facts.external?.isReadOnly !== true}
        <Button look="primary" onclick={onproduce}>
          {feed.bounds.some(({ endOffset }) => endOffset > 0) ? 'Write a record' : 'Write the first record'}
        </Button>
      {/if}
      {#if hasOlder}<Button onclick={onoldest}>Show oldest</Button>{/if}
    {/snippet}
  </EmptyState>
{/if}

<style>
  .refused {
    padding: 16px;
  }
</style>

<!-- The matches of a search across topics, oldest first, with the groups that have committed past each of them. -->
<script lang="ts" module>
  import type { SearchHit } from '../../../../main/records/common/search/cross-topic-search.ts';

  export const keyOfHit = ({ topic, message }: SearchHit): string => `${topic}:${message.partition}:${message.offset}`;
</script>

<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import type { Snippet } from 'svelte';
  import { findRecordReaders } from '../../../../main/records/common/record-readers.ts';
  import { getModel } from '../../../state/context.ts';
  import { isToday } from '../../../text/date-time.ts';
  import { formatCount, formatList, formatTimeOfDayWithMillis } from '../../../text/format.ts';
  import DataTable, { type Column } from '../../../ui/DataTable.svelte';
  import { timestampText } from '../record-parts.ts';
  import RecordCell from '../RecordCell.svelte';

  type Props = {
    hits: readonly SearchHit[];
    selectedKey: string | null;
    /** True if some groups could not be fetched, so that a topic without known groups may still have some. */
    areGroupsIncomplete: boolean;
    onselect: (hit: SearchHit) => void;
    onopen: (hit: SearchHit) => void;
    empty: Snippet;
  };
  const { hits, selectedKey, areGroupsIncomplete, onselect, onopen, empty }: Props = $props();
  const model = getModel();
  const groups = $derived(model.current.groups);
  const showsDates = $derived(hits.some(({ message }) => !isToday(Number(message.timestamp))));
  const columns = $derived<readonly Column<SearchHit>[]>([
    {
      id: 'timestamp',
      label: showsDates ? 'Timestamp' : 'Today at',
      width: showsDates ? 188 : 116,
      quiet: true,
      text: ({ message: { timestamp } }) =>
        showsDates ? timestampText(timestamp) : formatTimeOfDayWithMillis(Number(timestamp)),
    },
    { id: 'topic', label: 'Topic', width: 130, text: ({ topic }) => topic },
    {
      id: 'groups',
      label: 'Committed past it',
      tip: 'The groups whose committed offset is after this record. A group may also have skipped the record.',
      width: 200,
      cell: groupsCell,
    },
    { id: 'key', label: 'Key', width: 110, hideable: true, cell: partCell },
    { id: 'value', label: 'Value', width: 160, grow: true, hideable: true, cell: partCell },
    {
      id: 'position',
      label: 'Partition @ offset',
      width: 124,
      align: 'end',
      hideable: true,
      text: ({ message }) => `${message.partition} @ ${formatCount(message.offset)}`,
    },
  ]);
</script>

{#snippet partCell({ message }: SearchHit, id: string)}
  <RecordCell {message} part={id === 'key' ? 'key' : 'value'} />
{/snippet}
{#snippet groupsCell({ topic, message }: SearchHit)}
  {const { committedPast, notCommitted } = $derived(findRecordReaders(groups, topic, message))}
  {#if committedPast.length > 0}
    <span class="past"><Check size={13} /></span>
    <span class="truncate" data-tip="Committed past it: {formatList(committedPast)}">{committedPast.join(', ')}</span>
  {/if}
  {#if notCommitted.length > 0}
    <span class="truncate pending" data-tip="Not committed past it: {formatList(notCommitted)}">
      not yet: {notCommitted.join(', ')}
    </span>
  {:else if committedPast.length === 0}
    <span class="none">{areGroupsIncomplete ? 'unknown' : 'no group'}</span>
  {/if}
{/snippet}

<DataTable
  rows={hits}
  {columns}
  rowHeight={26}
  keyOf={keyOfHit}
  label="Matches"
  {selectedKey}
  {onselect}
  {onopen}
  {empty}
/>

<style>
  .past {
    display: grid;
    flex: none;
    color: var(--ok-text);
  }
  .pending {
    color: var(--degraded-text);
  }
  .none {
    color: var(--text-2);
    font-style: italic;
  }
</style>

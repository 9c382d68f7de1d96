<!-- The records behind a count of a drill: lost or duplicated ones, or the inputs with no result or too many. -->
<script lang="ts">
  import { inputPlacesMax } from '../../../../main/contract/unanswered-inputs.ts';
  import { capitalize, formatCount, plural } from '../../../../main/core/text/format.ts';
  import { getPage } from '../../../state/context.ts';
  import { unknownValueText } from '../../../text/format.ts';
  import CloseButton from '../../../ui/CloseButton.svelte';
  import DataTable, { type Column } from '../../../ui/DataTable.svelte';
  import PanelHead from '../../../ui/PanelHead.svelte';
  import CountedRecords from '../runs/CountedRecords.svelte';
  import type { DrillRecordList, ListedInput } from './record-lists.ts';

  const { list, onclose }: { list: DrillRecordList; onclose: () => void } = $props();
  const { router } = getPage();

  function open({ topic, partition, offset }: ListedInput): void {
    const position = { partition: `${partition}`, offset: `${offset}`, message: `${partition}-${offset}` };
    router.go('messages', [topic], { from: 'offset', ...position });
  }

  const columns: Column<ListedInput>[] = [
    { id: 'topic', label: 'Topic', width: 220, cell: topicLink, text: ({ topic }) => topic },
    { id: 'partition', label: 'Partition', width: 90, align: 'end', text: ({ partition }) => String(partition) },
    { id: 'offset', label: 'Offset', width: 110, align: 'end', text: ({ offset }) => formatCount(offset) },
    { id: 'key', label: 'Id or key', width: 220, text: ({ key }) => key ?? unknownValueText },
    { id: 'failure', label: 'Failure', width: 260, grow: true, text: ({ failure }) => capitalize(failure) },
  ];
</script>

{#snippet topicLink({ topic }: ListedInput)}<span class="link truncate">{topic}</span>{/snippet}
{#snippet empty()}{/snippet}

<div class="panel-surface list">
  {#if list.kind === 'counted'}
    <CountedRecords runIds={list.runIds} count={list.count} {onclose} />
  {:else}
    {const outcome = $derived(list.kind === 'withoutResult' ? 'without a result' : 'handled twice')}
    <section aria-label="Inputs {outcome}" {@attach (element) => element.scrollIntoView({ block: 'nearest' })}>
      <PanelHead title="{plural(list.count, 'input')} {outcome}" edge={false}>
        {#snippet actions()}<CloseButton label="Close the list of inputs" onclick={onclose} />{/snippet}
      </PanelHead>
      <p>
        {#if list.kind === 'withoutResult'}
          {list.service} moved past these records without giving them their results.
        {:else}
          The check of {list.service} printed the ids of these records more often than in calm times.
        {/if}
        Each row opens its record.
        {#if list.inputs.length > list.count}
          The list also has the inputs whose results the brokers lost, which are counted as lost instead.
        {:else if list.inputs.length < list.count}
          It lists at most {formatCount(inputPlacesMax)} for each failure.
        {/if}
      </p>
      <DataTable
        rows={list.inputs}
        {columns}
        keyOf={({ topic, partition, offset }) => `${topic} ${partition} ${offset}`}
        label="Inputs"
        onopen={open}
        {empty}
      />
    </section>
  {/if}
</div>

<style>
  .list,
  section {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .list {
    flex: 1 0 340px;
    overflow: hidden;
  }
  p {
    margin: 0 12px 8px;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .link {
    color: var(--accent-text);
  }
</style>

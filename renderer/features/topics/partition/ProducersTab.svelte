<!-- The producer state that the partition's leader keeps for idempotence and transactions. -->
<script lang="ts">
  import type { ProducerView, SegmentEndpointOutputs } from '../../../../main/contract/endpoints/segments.ts';
  import type { PartitionView } from '../../../../main/contract/views.ts';
  import { formatCount } from '../../../text/format.ts';
  import { formatDateTime } from '../../../text/date-time.ts';
  import Badge from '../../../ui/Badge.svelte';
  import Button from '../../../ui/Button.svelte';
  import DataTable, { type Column, type TableSortOrder } from '../../../ui/DataTable.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import Toolbar from '../../../ui/Toolbar.svelte';

  type Props = {
    view: PartitionView;
    answer: SegmentEndpointOutputs['partition.replicas'] | null;
    onreload: () => void;
  };
  const { view, answer, onreload }: Props = $props();
  let sort = $state<TableSortOrder | null>({ column: 'time', descending: true });

  const columns: readonly Column<ProducerView>[] = [
    {
      id: 'id',
      label: 'Producer id',
      width: 110,
      mono: true,
      text: (row) => `${row.producerId}`,
      sortBy: (row) => row.producerId,
    },
    {
      id: 'epoch',
      label: 'Epoch',
      width: 70,
      align: 'end',
      text: (row) => `${row.producerEpoch}`,
      sortBy: (row) => row.producerEpoch,
    },
    {
      id: 'sequence',
      label: 'Last sequence',
      width: 120,
      align: 'end',
      text: (row) => formatCount(row.lastSequence),
      sortBy: (row) => row.lastSequence,
      tip: 'The next batch must begin with the next sequence number; anything else is out of order or a duplicate',
    },
    {
      id: 'time',
      label: 'Last write',
      width: 210,
      text: (row) => formatDateTime(row.lastTimestamp),
      sortBy: (row) => row.lastTimestamp,
    },
    {
      id: 'transaction',
      label: 'Transaction',
      width: 220,
      grow: true,
      cell: transactionCell,
      sortBy: (row) => row.currentTxnStartOffset,
    },
    {
      id: 'coordinator',
      label: 'Coordinator epoch',
      width: 130,
      align: 'end',
      quiet: true,
      text: (row) => (row.coordinatorEpoch < 0 ? '—' : `${row.coordinatorEpoch}`),
    },
  ];
</script>

{#snippet transactionCell(row: ProducerView)}
  {#if row.currentTxnStartOffset >= 0}
    <Badge tone="degraded" tip="It holds back the last stable offset">
      open since offset {formatCount(row.currentTxnStartOffset)}
    </Badge>
  {:else}
    <span class="none">none open</span>
  {/if}
{/snippet}

<Toolbar label="Producers">
  <span class="words">
    Last batch of each producer, with which {view.leader < 0 ? 'the leader' : `broker ${view.leader}`} detects
    duplicates and gaps (DescribeProducers, exact)
  </span>
  <span class="space"></span>
  <Button size="small" onclick={onreload}>Refresh</Button>
</Toolbar>
<DataTable
  rows={answer?.producers ?? []}
  {columns}
  bind:sort
  keyOf={(row) => row.producerId}
  label="Producers of {view.topic}-{view.partition}"
>
  {#snippet empty()}
    {#if answer}
      <EmptyState title={answer.producersProblem ? 'The leader did not respond' : 'No producers'}>
        {answer.producersProblem ?? 'Only idempotent producers are listed. Others write without an id and sequence.'}
      </EmptyState>
    {/if}
  {/snippet}
</DataTable>

<style>
  .words {
    padding-left: 8px;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .space {
    flex: 1;
  }
  .none {
    color: var(--text-3);
  }
</style>

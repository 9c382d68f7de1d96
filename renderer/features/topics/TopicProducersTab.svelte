<!-- Lists the clients that have written to a topic. -->
<script lang="ts">
  import { stateStyles } from '../../../main/results/history/state-table.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { formatAge, formatCount, formatRate, unknownValueText } from '../../text/format.ts';
  import DataTable, { type Column, type TableSortOrder } from '../../ui/DataTable.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import { ProducerFeed } from './active-producers/producer-feed.svelte.ts';
  import { formatAcks, formatClientId, idleMsMin } from './active-producers/producer-totals.ts';
  import type { ServiceWrites } from './active-producers/writes-by-service.ts';

  const { topic }: { topic: string } = $props();
  const { cluster, router } = getPage();
  const feed = new ProducerFeed(cluster.bridge, getModel());
  const producers = $derived(feed.serviceWrites.filter((each) => each.topic === topic));
  let sort = $state<TableSortOrder | null>({ column: 'client', descending: false });

  const columns: readonly Column<ServiceWrites>[] = [
    {
      id: 'client',
      label: 'Producer',
      width: 220,
      grow: true,
      text: (row) => formatClientId(row.name),
      sortBy: (row) => row.name,
    },
    {
      id: 'acks',
      label: 'acks',
      width: 60,
      text: (row) => (row.acks === null ? unknownValueText : formatAcks(row.acks)),
    },
    {
      id: 'rate',
      label: 'Records /s',
      width: 96,
      align: 'end',
      text: (row) => (row.wait && !row.perSecond ? stateStyles[row.wait.state].word : formatRate(row.perSecond)),
      sortBy: (row) => row.perSecond,
    },
    {
      id: 'records',
      label: 'Records',
      width: 96,
      align: 'end',
      tip: 'Accepted from its client id since the cluster was started, including retries of accepted batches. Unknown if several services share that id',
      text: (row) => formatCount(row.records),
      sortBy: (row) => row.records,
    },
    {
      id: 'last',
      label: 'Last sent',
      width: 90,
      align: 'end',
      text: (row) =>
        row.silentMs === null ? unknownValueText : formatAge(row.silentMs < idleMsMin ? 0 : row.silentMs),
      sortBy: (row) => (row.silentMs === null ? null : -row.silentMs),
    },
    {
      id: 'failed',
      label: 'Failed requests',
      width: 120,
      align: 'end',
      text: (row) => formatCount(row.failedRequests),
      sortBy: (row) => row.failedRequests,
    },
    { id: 'error', label: 'Last error', width: 160, grow: true, text: (row) => row.lastError ?? '' },
  ];
</script>

{#if !feed.isAvailable}
  <EmptyState title="Producers cannot be seen">
    {feed.unavailableReason} A partition’s page lists the ids of its idempotent producers.
  </EmptyState>
{:else if feed.refusal}
  <RefusalBox refusal={feed.refusal} />
{:else}
  <DataTable
    rows={producers}
    {columns}
    bind:sort
    keyOf={(row) => `client ${row.name}`}
    label="Clients that write to {topic}"
    tone={(row) => (row.wait ? 'degraded' : null)}
    onopen={(row) => router.go('producers', ['client'], { id: row.clientId })}
  >
    {#snippet empty()}
      {#if feed.isLoaded}
        <EmptyState title="No producer has been seen">This list covers {feed.scopeText}.</EmptyState>
      {/if}
    {/snippet}
  </DataTable>
{/if}

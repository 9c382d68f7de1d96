<!-- Lists a segment's batches, and shows the bytes of the selected one. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import RefreshCw from '@lucide/svelte/icons/refresh-cw';
  import type { BatchView } from '../../../../main/contract/endpoints/segments.ts';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { getPage } from '../../../state/context.ts';
  import { formatTimestamp } from '../../../text/date-time.ts';
  import { formatCount, plural } from '../../../text/format.ts';
  import Badge from '../../../ui/Badge.svelte';
  import Button from '../../../ui/Button.svelte';
  import DataTable, { type Column } from '../../../ui/DataTable.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import SplitPane from '../../../ui/SplitPane.svelte';
  import BatchInspector from './BatchInspector.svelte';

  const { segment }: { segment: { topic: string; partition: number; brokerId: number; baseOffset: number } } = $props();
  const { cluster, router } = getPage();
  const batchesPage = 200;

  let batches = $state.raw<readonly BatchView[]>([]);
  let nextPosition = $state<number | null>(null);
  let problem = $state<string | null>(null);
  let loadingMore = $state(true);
  let size = $state(Math.max(620, Math.round(innerWidth * 0.42)));
  const position = $derived(router.query('batch') === '' ? null : Number(router.query('batch')));
  const hasEarlierBatches = $derived((batches[0]?.position ?? 0) > 0);

  onMount(() => void refresh());

  /** Reloads one page of batches. The selected batch stays in the list. */
  async function refresh(): Promise<void> {
    await loadBatches(batches[0]?.position ?? 0, true);
    if (position !== null && !batches.some((batch) => batch.position === position)) await loadBatches(position, true);
  }

  async function loadBatches(from: number, fromStart: boolean): Promise<void> {
    loadingMore = true;
    try {
      const page = await cluster.bridge.request('segment.batches', { ...segment, position: from, limit: batchesPage });
      batches = fromStart ? page.batches : [...batches, ...page.batches];
      nextPosition = page.nextPosition;
      problem = page.problem;
    } catch (error) {
      problem = toDisplayableError(error).message;
    } finally {
      loadingMore = false;
    }
  }

  const columns: readonly Column<BatchView>[] = [
    { id: 'offsets', label: 'Offsets', width: 124, cell: offsetsCell },
    { id: 'count', label: 'Records', width: 64, align: 'end', text: (row) => formatCount(row.recordCount) },
    { id: 'bytes', label: 'Bytes', width: 64, align: 'end', text: (row) => formatCount(row.bytes) },
    { id: 'codec', label: 'Codec', width: 62, text: (row) => row.compression, quiet: true, hideable: true },
    { id: 'epoch', label: 'Epoch', width: 58, align: 'end', text: (row) => `${row.leaderEpoch}` },
    { id: 'time', label: 'Max timestamp', width: 118, text: (row) => formatTimestamp(row.maxTimestamp), quiet: true },
    {
      id: 'position',
      label: 'Position',
      width: 76,
      align: 'end',
      quiet: true,
      hideable: true,
      text: (row) => formatCount(row.position),
    },
    {
      id: 'producer',
      label: 'Producer',
      width: 140,
      grow: true,
      quiet: true,
      hideable: true,
      text: (row) =>
        row.producerId < 0 ? '—' : `${row.producerId}/${row.producerEpoch} seq ${formatCount(row.baseSequence)}`,
      tip: 'Producer id / epoch and the first sequence',
    },
  ];
</script>

{#snippet offsetsCell(row: BatchView)}
  {#if row.crcHolds === false}<Badge tone="lost" tip="The checksum is wrong">CRC ✗</Badge>{/if}
  <span class="mono truncate">{row.baseOffset}{row.lastOffset === row.baseOffset ? '' : `–${row.lastOffset}`}</span>
  {#if row.isControl}<Badge tone="frozen">control</Badge>{:else if row.isTransactional}<Badge>txn</Badge>{/if}
{/snippet}

{#snippet inspector()}
  {#if position !== null}
    {#key position}
      <BatchInspector
        place={{ ...segment, position }}
        onclose={() => router.setQuery({ view: 'batches', batch: null, record: null })}
      />
    {/key}
  {/if}
{/snippet}
<SplitPane
  label="Batch panel size"
  bind:size
  least={360}
  leastFirst={320}
  second={position !== null ? inspector : undefined}
>
  {#snippet first()}
    <DataTable
      rows={batches}
      {columns}
      rowHeight={26}
      keyOf={(row) => row.position}
      label="Batches of segment {segment.baseOffset}"
      selectedKey={position}
      tone={(row) => (row.crcHolds === false ? 'lost' : null)}
      onselect={(row) => router.setQuery({ batch: `${row.position}`, record: null })}
    >
      {#snippet empty()}
        {#if !loadingMore}
          <EmptyState title="This segment is empty">
            {problem ?? 'Nothing has been appended yet.'}
          </EmptyState>
        {/if}
      {/snippet}
    </DataTable>
    <div class="more">
      {#if problem}
        <span class="lost truncate">{problem}</span>
      {:else}
        <span class="caption">
          {plural(batches.length, 'batch', 'batches')} shown, up to
          {nextPosition === null ? 'the end' : `position ${formatCount(nextPosition)}`}
        </span>
      {/if}
      <span class="space"></span>
      {#if hasEarlierBatches}
        <Button size="small" disabled={loadingMore} onclick={() => void loadBatches(0, true)}>
          First {batchesPage}
        </Button>
      {/if}
      {#if nextPosition !== null}
        <Button size="small" disabled={loadingMore} onclick={() => void loadBatches(nextPosition ?? 0, false)}>
          {loadingMore ? 'Loading…' : `Next ${batchesPage}`}
        </Button>
      {/if}
      <Button size="small" onclick={() => void refresh()}><RefreshCw size={13} /> Refresh</Button>
    </div>
  {/snippet}
</SplitPane>

<style>
  .space {
    flex: 1;
  }
  .lost {
    color: var(--lost-text);
  }
  .more {
    display: flex;
    align-items: center;
    gap: 8px;
    flex: none;
    height: 34px;
    padding: 0 8px 0 16px;
    border-top: 1px solid var(--line);
    background: var(--surface-1);
    font-size: var(--size-table);
  }
</style>

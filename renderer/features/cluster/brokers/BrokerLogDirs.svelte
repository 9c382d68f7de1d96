<!-- A broker's log directories, with the volume's usage and the sizes of the largest replicas. -->
<script lang="ts">
  import type { LogDirView } from '../../../../main/contract/endpoints/brokers.ts';
  import { getPage } from '../../../state/context.ts';
  import { pollWhileVisible } from '../../../state/polled.svelte.ts';
  import { formatBytes, formatCount, formatPercent, plural } from '../../../text/format.ts';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import DataTable, { type Column, type TableSortOrder } from '../../../ui/DataTable.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import PollNotice from '../../../ui/PollNotice.svelte';

  const { brokerId }: { brokerId: number } = $props();
  const { cluster } = getPage();
  const refreshMs = 5000;
  const logDirsRequest = pollWhileVisible(() => cluster.bridge.request('broker.logDirs', { brokerId }), {
    intervalMs: refreshMs,
  });
  type Row = LogDirView['replicas'][number];
  let sort = $state<TableSortOrder | null>({ column: 'size', descending: true });
</script>

<PollNotice polled={logDirsRequest} />
{#each logDirsRequest.value ?? [] as directory (directory.path)}
  {const full = $derived(
    directory.totalBytes && directory.usableBytes !== null ? 1 - directory.usableBytes / directory.totalBytes : null,
  )}
  <div class="head">
    <span class="mono path truncate">{directory.path}</span>
    <CopyButton text={directory.path} label="Copy the path" />
    {#if directory.error}
      <strong class="mono">{directory.error}</strong>
    {:else}
      <span>{formatBytes(directory.usedBytes)} in {plural(directory.replicaCount, 'replica')}</span>
    {/if}
    {#if full !== null && directory.usableBytes !== null}
      <span class="meter" aria-hidden="true"><i class={{ high: full > 0.9 }} style:width="{full * 100}%"></i></span>
      <span data-tip="The whole volume, including other files">
        volume {formatPercent(full)} full, {formatBytes(directory.usableBytes)} left
      </span>
    {/if}
    {#if directory.replicas.length < directory.replicaCount}
      <span class="caption">the {formatCount(directory.replicas.length)} largest</span>
    {/if}
  </div>
  <DataTable
    label="Replicas in {directory.path}"
    rows={directory.replicas}
    bind:sort
    keyOf={(row) => `${row.topic}-${row.partition}`}
    columns={
      [
        {
          id: 'replica',
          label: 'Replica',
          width: 260,
          grow: true,
          text: (row) => `${row.topic}-${row.partition}`,
          sortBy: (row) => `${row.topic}-${row.partition}`,
        },
        {
          id: 'size',
          label: 'Size',
          width: 120,
          align: 'end',
          text: (row) => formatBytes(row.sizeBytes),
          sortBy: (row) => row.sizeBytes,
        },
        {
          id: 'lag',
          label: 'Lag',
          width: 120,
          align: 'end',
          tip: 'Records that the replica lacks, from DescribeLogDirs',
          text: (row) => formatCount(row.offsetLag),
          sortBy: (row) => row.offsetLag,
        },
      ] satisfies Column<Row>[]
    }
  >
    {#snippet empty()}
      {#if directory.error}
        <EmptyState title="The broker has taken this directory offline">
          Its replicas are offline, and their contents are not reported. Free space on the disk or repair it, then
          restart the broker.
        </EmptyState>
      {:else}
        <EmptyState title="No replicas yet">A broker gets replicas when topics are created.</EmptyState>
      {/if}
    {/snippet}
  </DataTable>
{/each}

<style>
  .head {
    display: flex;
    align-items: center;
    gap: 12px;
    flex: none;
    padding: 8px 16px;
    font-size: var(--size-table);
    color: var(--text-2);
    background: var(--surface-1);
    border-bottom: 1px solid var(--line);
    white-space: nowrap;
  }
  .path {
    color: var(--text-1);
    direction: ltr;
  }
  strong {
    color: var(--lost-text);
  }
  .meter {
    width: 120px;
    height: 6px;
    border-radius: 3px;
    background: var(--surface-3);
    overflow: hidden;
  }
  .meter i {
    display: block;
    height: 100%;
    background: var(--accent);
  }
  .meter i.high {
    background: var(--lost);
  }
</style>

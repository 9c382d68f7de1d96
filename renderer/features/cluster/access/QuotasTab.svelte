<!-- The Quotas tab: rate limits for users, clients and IP addresses. -->
<script lang="ts">
  import Pencil from '@lucide/svelte/icons/pencil';
  import { quotaKeys, type QuotaView } from '../../../../main/contract/endpoints/access.ts';
  import { getPage } from '../../../state/context.ts';
  import { pollWhileVisible } from '../../../state/polled.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import DataTable, { type Column, type TableSortOrder } from '../../../ui/DataTable.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import IconButton from '../../../ui/IconButton.svelte';
  import PollNotice from '../../../ui/PollNotice.svelte';
  import Toolbar from '../../../ui/Toolbar.svelte';
  import QuotaDialog from './QuotaDialog.svelte';
  import { quotaEntityText, formatQuotaValue, quotaLabels } from './quota-text.ts';

  const { cluster } = getPage();
  const quotas = pollWhileVisible(() => cluster.responses.request('access.quotas', {}), {
    known: cluster.responses.last('access.quotas', {}),
  });
  const { reload } = quotas;
  let sort = $state<TableSortOrder | null>({ column: 'who', descending: false });
  let open = $state(false);
  let edited = $state.raw<QuotaView | null>(null);
  function edit(quota: QuotaView | null): void {
    edited = quota;
    open = true;
  }
</script>

{#snippet editCell(row: QuotaView)}
  <IconButton label="Edit the quota of {quotaEntityText(row.entity)}" onclick={() => edit(row)}>
    <Pencil size={14} />
  </IconButton>
{/snippet}

<Toolbar label="Quotas">
  <span class="words">Each broker applies a quota separately: three brokers allow three times as much.</span>
  <span class="space"></span>
  <Button size="small" onclick={() => edit(null)}>Add quota…</Button>
</Toolbar>
<PollNotice polled={quotas} />
<DataTable
  label="Quotas"
  rows={quotas.value ?? []}
  bind:sort
  keyOf={(row) => quotaEntityText(row.entity)}
  onopen={edit}
  columns={
    [
      {
        id: 'who',
        label: 'Entity',
        width: 240,
        grow: true,
        text: (row) => quotaEntityText(row.entity),
        sortBy: (row) => quotaEntityText(row.entity),
      },
      ...quotaKeys.map((key): Column<QuotaView> => ({
        id: key,
        label: quotaLabels[key].label,
        width: 116,
        align: 'end',
        tip: quotaLabels[key].tip,
        text: (row) => formatQuotaValue(key, row.values[key]),
        sortBy: (row) => row.values[key] ?? null,
      })),
      { id: 'edit', label: 'Actions', hidesLabel: true, width: 48, cell: editCell },
    ] satisfies Column<QuotaView>[]
  }
>
  {#snippet empty()}
    {#if quotas.value}
      <EmptyState title="No quotas">
        A quota slows down clients that exceed it. A controller mutation quota can also reject requests.
        {#snippet actions()}<Button look="primary" onclick={() => edit(null)}>Add quota…</Button>{/snippet}
      </EmptyState>
    {/if}
  {/snippet}
</DataTable>
<QuotaDialog bind:open quota={edited} quotas={quotas.value} onsaved={reload} />

<style>
  .words {
    padding-left: 8px;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .space {
    flex: 1;
  }
</style>

<!--
  Finds and aborts hanging transactions (KIP-664). Such a transaction is open on a partition, but no coordinator will
  ever end it.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { ClusterView } from '../../../../main/contract/views.ts';
  import { identifyTopics } from '../../../../main/contract/previewed.ts';
  import type {
    HangingTransactionSearchResult,
    HangingTransaction,
  } from '../../../../main/contract/endpoints/transactions.ts';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { formatDateTime } from '../../../text/date-time.ts';
  import { formatCount, plural } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import DataTable, { type Column } from '../../../ui/DataTable.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import NumberField from '../../../ui/NumberField.svelte';

  let { open = $bindable() }: { open: boolean } = $props();
  const { cluster, notices } = getPage();
  const minuteMs = 60_000;
  /**
   * A transaction is listed only if its last write is at least this many minutes old. The default is Kafka's default
   * transaction.max.timeout.ms, as in `kafka-transactions find-hanging`.
   */
  let minutes = $state(15);
  const model = getModel();
  /** `topics` holds the topics as they were when the search began. */
  const search = new RequestState<HangingTransactionSearchResult & Pick<ClusterView, 'topics'>>();
  function reload(): Promise<void> {
    const topics = untrack(() => model.current.topics);
    const request = cluster.bridge.request('transactions.hanging', { openForMs: Math.round(minutes * minuteMs) });
    return search.load(request.then((result) => ({ ...result, topics })));
  }
  $effect(() => {
    if (open && minutes >= 0) void reload();
  });

  const uncheckedByReason = $derived(search.value?.unseen ?? []);

  let aborting = $state.raw<HangingTransaction | null>(null);

  async function abort(row: HangingTransaction): Promise<void> {
    aborting = row;
    const { topic, partition, producerId, producerEpoch, coordinatorEpoch } = row;
    try {
      const previewed = { topics: identifyTopics(search.value ?? model.current, [topic]) };
      const abortInput = { topic, partition, producerId, producerEpoch, coordinatorEpoch, previewed };
      await cluster.bridge.request('transactions.abortHanging', abortInput);
      notices.done(`The transaction of producer ${producerId} on ${topic}-${partition} was aborted.`);
      await reload();
    } catch (error) {
      if (open) search.refusal = toDisplayableError(error);
      else notices.refused(`The transaction on ${topic}-${partition} was not aborted`, toDisplayableError(error));
    } finally {
      aborting = null;
    }
  }
</script>

{#snippet abortCell(row: HangingTransaction)}
  <Button
    size="small"
    disabled={aborting !== null || row.doubt !== null}
    tip={row.doubt === null ? undefined : `It might not be hanging: ${row.doubt}.`}
    onclick={() => void abort(row)}
  >
    {aborting === row ? 'Aborting…' : 'Abort'}
  </Button>
{/snippet}

<Dialog
  changesCluster
  bind:open
  title="Hanging transactions"
  description="Open on a partition but unknown to every coordinator. Nothing ends them, and consumers with read_committed wait forever."
  width={720}
>
  <DialogForm onclose={() => (open = false)} close="Close" refusal={search.refusal}>
    <div class="since">
      <NumberField label="No write for at least" hint="minutes" inline min={0} required bind:value={minutes} />
    </div>
    <div class="found">
      <DataTable
        label="Hanging transactions"
        rows={search.value?.found ?? []}
        keyOf={(row) => `${row.topic}-${row.partition}-${row.producerId}`}
        rowHeight={34}
        columns={
          [
            {
              id: 'partition',
              label: 'Partition',
              width: 160,
              grow: true,
              text: (row) => `${row.topic}-${row.partition}`,
            },
            { id: 'producer', label: 'Producer id', width: 96, align: 'end', text: (row) => String(row.producerId) },
            {
              id: 'first',
              label: 'Since offset',
              width: 100,
              align: 'end',
              text: (row) => formatCount(row.firstOffset),
            },
            { id: 'last', label: 'Last write', width: 170, text: (row) => formatDateTime(row.lastWallMs) },
            { id: 'abort', label: 'Actions', hidesLabel: true, width: 80, cell: abortCell },
          ] satisfies Column<HangingTransaction>[]
        }
      >
        {#snippet empty()}
          <p class="none">
            {#if search.loading}
              Checking every leader…
            {:else if search.refusal === null}
              {uncheckedByReason.length > 0
                ? 'None in the partitions that could be checked.'
                : 'None: every transaction that has been idle this long is known to its coordinator.'}
            {/if}
          </p>
        {/snippet}
      </DataTable>
    </div>
    {#each new Set(search.value?.found.flatMap(({ doubt }) => doubt ?? [])) as doubt (doubt)}
      <p class="missing">Some might not be hanging, and can’t be aborted here: {doubt}.</p>
    {/each}
    {#each uncheckedByReason as { reason, partitions } (reason)}
      <p class="missing">Without {plural(partitions, 'partition')}: {reason}.</p>
    {/each}
  </DialogForm>
</Dialog>

<style>
  .since {
    max-width: 320px;
  }
  .found {
    display: flex;
    height: 200px;
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    overflow: hidden;
  }
  .missing {
    font-size: var(--size-table);
    color: var(--degraded-text);
  }
  .none {
    padding: 12px 16px;
    font-size: var(--size-table);
    color: var(--text-3);
  }
</style>

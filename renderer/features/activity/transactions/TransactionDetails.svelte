<!--
  Shows one transaction's partitions and how many of their records read_committed consumers cannot read yet. The user
  can fence its producer.
-->
<script lang="ts">
  import {
    isOpenTransactionState,
    type TransactionPartition,
    type TransactionView,
  } from '../../../../main/contract/endpoints/transactions.ts';
  import {
    isTransactionEntry,
    describeTransactionEvent,
  } from '../../../../main/results/timeline/transaction-sentences.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { formatTimestamp } from '../../../text/date-time.ts';
  import { formatCount, formatPeriod, plural, unknownValueText } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import DataTable, { type Column } from '../../../ui/DataTable.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import CloseButton from '../../../ui/CloseButton.svelte';
  import KeyValueList from '../../../ui/KeyValueList.svelte';
  import PanelHead from '../../../ui/PanelHead.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import { transactionStatusStyle } from './transaction-styles.ts';

  type Props = { transaction: TransactionView; onclose: () => void; onchanged: () => Promise<void> };
  const { transaction, onclose, onchanged }: Props = $props();
  const { cluster, notices, router } = getPage();
  const model = getModel();
  const eventsShown = 12;

  const transactionalId = $derived(transaction.transactionalId);
  const statusStyle = $derived(transactionStatusStyle(transaction.state));
  const partitions = new RequestState<readonly TransactionPartition[]>();
  $effect(() => {
    // The effect reruns on every refresh of the transaction list, which keeps an open transaction's partitions up to
    // date.
    if (isOpenTransactionState(transaction.state))
      partitions.poll(() => cluster.bridge.request('transactions.partitions', { transactionalId }));
    else partitions.value = null;
  });
  const rows = $derived(partitions.value ?? []);
  const heldBack = ({ highWatermark, lastStableOffset }: TransactionPartition): number | null =>
    highWatermark === null || lastStableOffset === null ? null : Math.max(0, highWatermark - lastStableOffset);
  /**
   * Total number of records that `read_committed` consumers cannot read yet in the transaction's partitions, or null if
   * any partition's count is unknown.
   */
  const heldBackSum = $derived(
    rows.reduce<number | null>((sum, row) => {
      const partitionHeldBack = heldBack(row);
      return sum === null || partitionHeldBack === null ? null : sum + partitionHeldBack;
    }, 0),
  );
  const events = $derived(
    model.current.events
      .filter(({ entry }) => isTransactionEntry(entry) && entry.transactionalId === transactionalId)
      .slice(-eventsShown)
      .toReversed(),
  );

  let isConfirmingFence = $state(false);
  async function fence(): Promise<void> {
    const outcome = transaction.state === 'Ongoing' ? '; its open transaction was aborted' : '';
    await cluster.bridge.request('transactions.fence', { transactionalId });
    notices.done(`The producer of ${transactionalId} is fenced${outcome}.`);
    isConfirmingFence = false;
    await onchanged();
  }
</script>

<section aria-label="Transaction {transactionalId}">
  <PanelHead title={transactionalId}>
    {#snippet actions()}
      <Button size="small" onclick={() => (isConfirmingFence = true)}>Fence…</Button>
      <CloseButton label="Close" onclick={onclose} />
    {/snippet}
  </PanelHead>
  <div class="facts">
    <p>{statusStyle.meaning}</p>
    <KeyValueList
      entries={[
        { key: 'State', value: transaction.state, mono: true },
        {
          key: 'Producer',
          value: `id ${transaction.producerId}, epoch ${transaction.producerEpoch}`,
        },
        {
          key: 'Started',
          value: transaction.startedWallMs === null ? unknownValueText : formatTimestamp(transaction.startedWallMs),
        },
        { key: 'Timeout', value: formatPeriod(transaction.timeoutMs) },
        { key: 'Coordinator', value: `broker ${transaction.coordinator}` },
      ]}
    />
  </div>
  {#if isOpenTransactionState(transaction.state)}
    <PanelHead
      title="Held back"
      meta={
        partitions.value === null || heldBackSum === null
          ? undefined
          : `${plural(heldBackSum, 'record')} for read_committed consumers`
      }
    />
    {#if partitions.refusal}<RefusalBox refusal={partitions.refusal} />{/if}
    <div class="table">
      <DataTable
        label="Partitions of the transaction"
        {rows}
        keyOf={(row) => `${row.topic}-${row.partition}`}
        onopen={(row) => router.go('topics', [row.topic, String(row.partition)], { tab: 'producers' })}
        columns={
          [
            {
              id: 'partition',
              label: 'Partition',
              width: 120,
              grow: true,
              keepsEnd: true,
              text: (row) => `${row.topic}-${row.partition}`,
            },
            {
              id: 'first',
              label: 'First',
              width: 78,
              align: 'end',
              tip: 'Offset of its first record there',
              text: (row) => formatCount(row.firstOffset),
            },
            {
              id: 'stable',
              label: 'Stable',
              width: 78,
              align: 'end',
              tip: 'The last stable offset: read_committed consumers stop here',
              text: (row) => formatCount(row.lastStableOffset),
            },
            { id: 'held', label: 'Blocked', width: 70, align: 'end', text: (row) => formatCount(heldBack(row)) },
          ] satisfies Column<TransactionPartition>[]
        }
      />
    </div>
    {#each new Set(rows.flatMap(({ problem }) => problem ?? [])) as problem (problem)}
      <p class="missing">Some leaders did not report: {problem}.</p>
    {/each}
  {/if}
  <PanelHead title="Recent events" />
  <!-- A scrollable region must be focusable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <ol tabindex="0" aria-label="Recent events of the transaction">
    {#each events as event (event.id)}
      <li>
        <time>{formatTimestamp(event.wallMs)}</time>
        <a href={router.href('events', [], { event: event.id })}>
          {isTransactionEntry(event.entry) ? describeTransactionEvent(event.entry) : ''}
        </a>
      </li>
    {:else}
      <li class="none">No events in the journal.</li>
    {/each}
  </ol>
</section>

<Dialog changesCluster bind:open={isConfirmingFence} title="Fence the producer of {transactionalId}?" width={440}>
  <DialogForm
    onsubmit={fence}
    onclose={() => (isConfirmingFence = false)}
    submit="Fence producer"
    submitting="Fencing…"
    close="Cancel"
    danger
  >
    <ul class="consequences">
      <li>
        {transaction.state === 'PrepareCommit'
          ? 'Its transaction is already committing, and is not aborted.'
          : isOpenTransactionState(transaction.state)
            ? 'Its open transaction is aborted. Its records stay in the log, but read_committed consumers never see them.'
            : 'It has no open transaction.'}
      </li>
      <li>
        Producers with epoch {transaction.producerEpoch} now get <span class="mono">PRODUCER_FENCED</span> or
        <span class="mono">INVALID_PRODUCER_EPOCH</span> and must start again.
      </li>
    </ul>
  </DialogForm>
</Dialog>

<style>
  section {
    display: flex;
    flex-direction: column;
    flex: 1;
    min-height: 0;
    background: var(--surface-1);
  }
  .facts {
    display: grid;
    gap: 10px;
    padding: 10px 12px 12px;
    border-bottom: 1px solid var(--line);
  }
  .facts p {
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .table {
    display: flex;
    flex: 0 1 auto;
    height: 180px;
    min-height: 84px;
    border-bottom: 1px solid var(--line);
  }
  .missing {
    padding: 6px 12px;
    font-size: var(--size-table);
    color: var(--degraded-text);
  }
  ol {
    flex: 1 1 96px;
    min-height: 0;
    overflow: auto;
    padding: 6px 12px;
    font-size: var(--size-table);
    line-height: 16px;
    list-style: none;
  }
  li {
    padding: 3px 0;
  }
  time {
    color: var(--text-3);
  }
  a {
    color: inherit;
    text-decoration: none;
  }
  a:hover {
    text-decoration: underline;
  }
  .none {
    color: var(--text-3);
  }
</style>

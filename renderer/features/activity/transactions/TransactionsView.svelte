<!--
  Lists the transactional ids that the coordinators report, with each one's state and the age of its open transaction.
-->
<script lang="ts">
  import { isOpenTransactionState, type TransactionView } from '../../../../main/contract/endpoints/transactions.ts';
  import type { TimelineLane } from '../../../../main/results/timeline/lane-types.ts';
  import { formatPartitionsByTopic } from '../../../../main/results/timeline/partitions-text.ts';
  import {
    buildTransactionLanes,
    addOpenTransactionSpans,
  } from '../../../../main/results/timeline/transaction-lanes.ts';
  import { keepActive } from '../../../state/activity.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { pollWhileVisible } from '../../../state/polled.svelte.ts';
  import { formatCount, formatDuration, formatPeriod, formatList, unknownValueText } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import DataTable, { type Column, type TableSortOrder } from '../../../ui/DataTable.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import PollNotice from '../../../ui/PollNotice.svelte';
  import SearchBox from '../../../ui/SearchBox.svelte';
  import Segmented from '../../../ui/Segmented.svelte';
  import SplitPane from '../../../ui/SplitPane.svelte';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import Toolbar from '../../../ui/Toolbar.svelte';
  import { createTimeScale } from '../../../../main/results/timeline/time-scale.ts';
  import Timeline from '../../stage/timeline/Timeline.svelte';
  import { toPlainTimeline } from '../../stage/timeline/timeline-rows.ts';
  import HangingDialog from './HangingDialog.svelte';
  import { transactionStatusStyle } from './transaction-styles.ts';
  import TransactionDetails from './TransactionDetails.svelte';

  const { cluster, router } = getPage();
  const model = getModel();
  const refreshMs = 1500;
  const windowMs = 60_000;
  const lanesMax = 6;

  const list = pollWhileVisible(() => cluster.responses.request('transactions.list', {}), {
    known: cluster.responses.last('transactions.list', {}),
    intervalMs: refreshMs,
  });
  const { reload } = list;

  const isUnsupported = $derived(list.value?.isUnsupported === true);
  const hasCounts = $derived(Boolean(list.value) && !isUnsupported);
  const stateFilter = $derived(router.query('show') === 'open' ? 'open' : 'all');
  const text = $derived(router.query('q').toLowerCase());
  const allTransactions = $derived(list.value?.transactions ?? []);
  const openCount = $derived(allTransactions.filter(({ state }) => isOpenTransactionState(state)).length);
  const rows = $derived(
    allTransactions.filter(
      (each) =>
        each.transactionalId.toLowerCase().includes(text) &&
        (stateFilter === 'all' || isOpenTransactionState(each.state)),
    ),
  );
  const selected = $derived(allTransactions.find((each) => each.transactionalId === router.query('id')) ?? null);
  // Sort the longest-open transactions first, because they block consumers.
  let sort = $state<TableSortOrder | null>({ column: 'age', descending: true });
  let detailsWidth = $state(420);
  let hangingOpen = $state(false);

  /**
   * Timeline rows for the last minute, one per transactional id, built from the cluster's recent events and the open
   * transactions. Brokers record only a sample of short committed transactions, so an active id may have no row.
   */
  const lanes = $derived.by((): readonly TimelineLane[] => {
    const beginMs = model.current.facts.wallMs - windowMs;
    const events = model.current.events.map((event) => ({ ...event, atMs: event.wallMs - beginMs }));
    const open = allTransactions
      .filter(({ state }) => isOpenTransactionState(state))
      .flatMap(({ transactionalId, startedWallMs }) =>
        startedWallMs === null ? [] : [{ transactionalId, fromMs: startedWallMs - beginMs }],
      );
    return addOpenTransactionSpans(buildTransactionLanes({ events, topics: null }), open)
      .map((lane) => ({
        ...lane,
        spans: lane.spans.filter(({ toMs }) => toMs === null || toMs > 0),
        marks: lane.marks.filter(({ atMs }) => atMs > 0),
      }))
      .filter(({ spans, marks }) => spans.length + marks.length > 0);
  });
  const ageOf = ({ startedWallMs }: TransactionView): number | null =>
    startedWallMs === null ? null : Math.max(0, cluster.engineNowMs - startedWallMs);
</script>

{#snippet stateCell(row: TransactionView)}
  {const statusStyle = $derived(transactionStatusStyle(row.state))}
  <StateGlyph shape={statusStyle.shape} tone={statusStyle.tone} size={10} /><span
    data-tip="{row.state}. {statusStyle.meaning}"
  >
    {statusStyle.word}
  </span>
{/snippet}
{#snippet details()}
  {#if selected}
    {#key selected.transactionalId}
      <TransactionDetails transaction={selected} onclose={() => router.setQuery({ id: null })} onchanged={reload} />
    {/key}
  {/if}
{/snippet}

<Toolbar label="Filter transactions">
  <SearchBox
    value={router.query('q')}
    label="Filter transactional ids"
    oninput={(value) => router.setQuery({ q: value })}
  />
  <Segmented
    label="Transactions shown"
    choices={[
      { value: 'all', label: 'All', ...(hasCounts ? { count: formatCount(allTransactions.length) } : {}) },
      { value: 'open', label: 'Open', ...(hasCounts ? { count: formatCount(openCount) } : {}) },
    ]}
    value={stateFilter}
    onchange={(value) => router.setQuery({ show: value === 'open' ? 'open' : null })}
  />
  {#if list.value && list.value.total > allTransactions.length}
    <span class="caption">
      {formatCount(allTransactions.length)} of {formatCount(list.value.total)}, open ones first
    </span>
  {/if}
  {#if list.value && list.value.silentBrokers.length > 0}
    <span class="silent">
      <StateGlyph shape="triangle" tone="degraded" size={10} />missing: broker {formatList(list.value.silentBrokers)}
    </span>
  {/if}
  <span class="space"></span>
  <Button size="small" onclick={() => (hangingOpen = true)}>Find hanging…</Button>
</Toolbar>
<PollNotice polled={list} />
{#if lanes.length > 0}
  <div class="lanes">
    {const shown = $derived(keepActive(lanes, lanesMax, ({ spans }) => spans.some(({ toMs }) => toMs === null)))}
    <Timeline
      timeline={toPlainTimeline(shown)}
      scale={createTimeScale({ fromMs: 0, toMs: windowMs })}
      tickText={(atMs) => (atMs === windowMs ? 'now' : `${(windowMs - atMs) / 1000} s ago`)}
    />
    {#if lanes.length > lanesMax}
      <p class="caption">{lanes.length - lanesMax} more ids were active in the last minute.</p>
    {/if}
  </div>
{/if}
<SplitPane
  label="Details panel width"
  bind:size={detailsWidth}
  least={340}
  leastFirst={420}
  second={selected ? details : undefined}
>
  {#snippet first()}
    <DataTable
      label="Transactions"
      {rows}
      bind:sort
      keyOf={(row) => row.transactionalId}
      selectedKey={selected?.transactionalId ?? null}
      onselect={(row) => router.setQuery({ id: row.transactionalId })}
      tone={(row) => (row.state === 'Ongoing' && (ageOf(row) ?? 0) > row.timeoutMs ? 'degraded' : null)}
      columns={
        [
          {
            id: 'id',
            label: 'Transactional id',
            width: 200,
            grow: true,
            text: (row) => row.transactionalId,
            sortBy: (row) => row.transactionalId,
          },
          { id: 'state', label: 'State', width: 110, cell: stateCell, sortBy: (row) => row.state },
          {
            id: 'age',
            label: 'Open for',
            width: 84,
            align: 'end',
            tip: 'Since its first partition; exact, from the coordinator',
            text: (row) =>
              isOpenTransactionState(row.state) && ageOf(row) !== null
                ? formatDuration(ageOf(row) ?? 0)
                : unknownValueText,
            sortBy: (row) => (isOpenTransactionState(row.state) ? ageOf(row) : null),
          },
          {
            id: 'timeout',
            label: 'Timeout',
            width: 84,
            align: 'end',
            tip: 'transaction.timeout.ms of its producer: the coordinator aborts transactions that are open for longer',
            text: (row) => formatPeriod(row.timeoutMs),
            sortBy: (row) => row.timeoutMs,
          },
          {
            id: 'partitions',
            label: 'Writes to',
            width: 180,
            grow: true,
            quiet: true,
            text: (row) => (row.partitions.length === 0 ? unknownValueText : formatPartitionsByTopic(row.partitions)),
          },
          {
            id: 'producer',
            label: 'Producer id',
            width: 90,
            align: 'end',
            hideable: true,
            text: (row) => String(row.producerId),
            sortBy: (row) => row.producerId,
          },
          {
            id: 'epoch',
            label: 'Epoch',
            width: 64,
            align: 'end',
            tip: 'Increases with every transaction (version 2) or every new process (version 1); older epochs are fenced',
            text: (row) => String(row.producerEpoch),
            sortBy: (row) => row.producerEpoch,
          },
          {
            id: 'coordinator',
            label: 'Coordinator',
            width: 92,
            quiet: true,
            hideable: true,
            text: (row) => `broker ${row.coordinator}`,
            sortBy: (row) => row.coordinator,
          },
        ] satisfies Column<TransactionView>[]
      }
    >
      {#snippet empty()}
        {#if allTransactions.length > 0}
          <EmptyState
            title={stateFilter === 'open' && text === '' ? 'No open transactions' : 'No transactional id matches'}
          >
            {#snippet actions()}
              <Button onclick={() => router.setQuery({ q: null, show: null })}>Show all</Button>
            {/snippet}
          </EmptyState>
        {:else if isUnsupported}
          <EmptyState title="This cluster does not support listing transactions">
            Kafka reports them since version 3.0. Transactions may be open here.
          </EmptyState>
        {:else if list.value}
          {#if model.current.facts.external}
            <EmptyState title="No visible transactions">
              The coordinators report no transactions that this user may describe.
            </EmptyState>
          {:else}
            <EmptyState title="No transactions yet">
              They appear with the first producer that has a <span class="mono">transactional.id</span>. The drills
              “Exactly once” and “A zombie process resumes” show some.
              {#snippet actions()}
                <Button look="primary" onclick={() => router.go('drills')}>Go to drills</Button>
              {/snippet}
            </EmptyState>
          {/if}
        {/if}
      {/snippet}
    </DataTable>
  {/snippet}
</SplitPane>
<HangingDialog bind:open={hangingOpen} />

<style>
  .silent {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    font-size: var(--size-table);
    color: var(--degraded-text);
  }
  .space {
    flex: 1;
  }
  .lanes {
    flex: none;
    padding-bottom: 6px;
    background: var(--surface-1);
    border-bottom: 1px solid var(--line);
  }
  .lanes .caption {
    padding: 0 16px;
  }
</style>

<!--
  Shows what happened to one client's records in a drill run. It counts the records by outcome, such as lost or
  duplicated, and lists the records that had the selected outcome.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { DrillRunRecord, LedgerOutcome, LedgerRecord } from '../../../../main/contract/drill-views.ts';
  import { getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { formatCount, formatList, unknownValueText } from '../../../text/format.ts';
  import { deliveryOutcomeLabels, formatDeliveryOutcomes } from './ledger-sentences.ts';
  import Button from '../../../ui/Button.svelte';
  import DataTable, { type Column } from '../../../ui/DataTable.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import PanelHead from '../../../ui/PanelHead.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import Segmented from '../../../ui/Segmented.svelte';
  import ConsumerView from '../../stage/consumers/ConsumerView.svelte';
  import { RecordedConsumers } from '../../stage/consumers/recorded-consumers.ts';

  const { runId, client, title }: { runId: string; client: string; title: string } = $props();
  const { cluster, router } = getPage();
  const run = new RequestState<DrillRunRecord>();
  $effect(() => {
    const id = runId;
    untrack(() => void run.load(cluster.bridge.request('drill.get', { runId: id })));
  });

  const pictures = $derived.by(() => {
    if (!run.value) return [];
    const recorded = new RecordedConsumers(run.value.samples, run.value.verdict);
    return run.value.topics.flatMap((topic) => recorded.at(Infinity, topic)).filter(({ name }) => name === client);
  });

  const buckets: readonly LedgerOutcome[] = ['lost', 'twice', 'unknown', 'once'];
  const ledger = $derived(run.value?.verdict?.ledgers?.find((each) => each.client === client));
  let selectedBucket = $state<LedgerOutcome | null>(null);
  /**
   * The delivery outcome (lost, duplicated and so on) whose records are listed. It defaults to the worst outcome that
   * occurred.
   */
  const bucket = $derived(
    selectedBucket !== null && (ledger?.[selectedBucket] ?? 0) > 0
      ? selectedBucket
      : (buckets.find((each) => (ledger?.[each] ?? 0) > 0) ?? 'once'),
  );
  const records = $derived(ledger?.records.filter((record) => record.bucket === bucket) ?? []);
  const isProgram = $derived(records.some(({ sending }) => sending === null));
  const seconds = (ms: number): string => `${(ms / 1000).toFixed(2)} s`;

  const columns = $derived<Column<LedgerRecord>[]>([
    {
      id: 'number',
      label: isProgram ? 'Read at offset' : 'Record',
      width: 110,
      align: 'end',
      text: ({ number }) => formatCount(number),
      sortBy: ({ number }) => number,
    },
    ...(isProgram
      ? []
      : ([
          {
            id: 'sent',
            label: 'Sent',
            width: 80,
            align: 'end',
            text: ({ sending }) => (sending ? seconds(sending.sentMs) : unknownValueText),
            sortBy: ({ sending }) => sending?.sentMs ?? null,
          },
          {
            id: 'attempts',
            label: 'Attempts',
            width: 76,
            align: 'end',
            text: ({ sending }) => String(sending?.attempts ?? unknownValueText),
            sortBy: ({ sending }) => sending?.attempts ?? null,
          },
          {
            id: 'told',
            label: 'Response to the producer',
            width: 230,
            grow: true,
            text: ({ sending }) =>
              sending === null
                ? unknownValueText
                : `${sending.told}${sending.endMs === null ? '' : `, after ${formatCount(sending.endMs - sending.sentMs)} ms`}`,
          },
        ] satisfies Column<LedgerRecord>[])),
    {
      id: 'offsets',
      label: isProgram ? 'Offsets of its copies' : 'Offset in the log',
      width: 170,
      grow: isProgram,
      text: ({ offsets }) =>
        offsets.length === 0 ? 'nowhere' : `${offsets.length === 1 ? 'offset' : 'offsets'} ${formatList(offsets)}`,
    },
    ...(isProgram
      ? []
      : ([
          {
            id: 'read',
            label: 'Read by the group',
            width: 220,
            grow: true,
            text: ({ readBy }) =>
              readBy.length === 0
                ? 'never'
                : readBy.map(({ offset, atMs }) => `${offset} at ${seconds(atMs)}`).join(', '),
          },
        ] satisfies Column<LedgerRecord>[])),
  ]);
  const replay = (record: LedgerRecord): void =>
    router.go('drills', ['runs', runId], record.sending ? { at: String(record.sending.sentMs) } : {});
</script>

{#snippet empty()}<EmptyState title={run.loading ? 'Loading the run' : 'No records'} />{/snippet}

<section aria-label="Records">
  <PanelHead {title}>
    {#snippet facts()}
      {#if ledger}<output>{formatDeliveryOutcomes(ledger)}</output>{/if}
    {/snippet}
    {#snippet actions()}
      {#if ledger}
        <Segmented
          label="Outcome"
          value={bucket}
          choices={buckets.map((each) => ({
            value: each,
            label: deliveryOutcomeLabels[each],
            count: formatCount(ledger[each]),
            alarm: ledger[each] === 0 || each === 'once' ? null : each === 'lost' ? 'lost' : 'degraded',
          }))}
          onchange={(next) => (selectedBucket = next)}
        />
      {/if}
      <Button size="small" onclick={() => router.go('drills', ['runs', runId])}>Replay</Button>
    {/snippet}
  </PanelHead>
  {#if run.refusal}<RefusalBox refusal={run.refusal} />{/if}
  {#if pictures.length > 0}
    <div class="picture"><ConsumerView {pictures} /></div>
  {/if}
  <DataTable
    label="Records with this outcome"
    rows={records}
    {columns}
    keyOf={({ number }) => number}
    onopen={replay}
    {empty}
  />
  {#if ledger && records.length < ledger[bucket]}
    <p class="caption">
      The first {records.length} of {formatCount(ledger[bucket])}. Click a row or press Enter to see it in the replay.
    </p>
  {/if}
</section>

<style>
  section {
    --head-inset: 16px;
    display: flex;
    flex-direction: column;
    height: 100%;
    min-height: 0;
    background: var(--surface-1);
  }
  .picture {
    flex: none;
    padding-top: 6px;
  }
  output {
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
    font-size: var(--size-table);
    font-weight: 550;
  }
  .caption {
    flex: none;
    padding: 4px 16px;
  }
</style>

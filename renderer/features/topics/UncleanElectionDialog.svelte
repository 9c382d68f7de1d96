<!-- Confirms an unclean leader election, after showing how many records each partition may lose. -->
<script lang="ts">
  import type { UncleanElectionPrediction } from '../../../main/contract/endpoints/topics.ts';
  import { getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import { withItemToggled } from '../../state/toggled.ts';
  import { countRecordsAtRisk, formatRecordsAtRisk, describeTotalRecordsAtRisk } from './election-losses.ts';
  import { formatCount, plural, unknownValueText } from '../../text/format.ts';
  import DataTable, { type Column } from '../../ui/DataTable.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import { PreviewedTopics } from '../../state/previewed-topics.svelte.ts';

  type Props = {
    open: boolean;
    topic: string;
    /** Limits the election to this partition. */
    only?: number | null;
  };
  let { open = $bindable(), topic, only = null }: Props = $props();
  const { cluster, actions } = getPage();
  const preview = new PreviewedTopics(() => (open ? [topic] : []));
  const response = new RequestState<{ readonly losses: readonly UncleanElectionPrediction[] }>();
  let excludedPartitions = $state.raw<ReadonlySet<number>>(new Set());
  $effect(() => {
    if (!open) return;
    excludedPartitions = new Set();
    void response.load(cluster.bridge.request('topic.electionLosses', { topic }), { forget: true });
  });
  const losses = $derived(
    (response.value?.losses ?? []).filter(({ partition }) => only === null || partition === only),
  );
  const chosen = $derived(
    losses.filter(({ partition, brokerId }) => brokerId !== null && !excludedPartitions.has(partition)),
  );

  function toggle(partition: number): void {
    excludedPartitions = withItemToggled(excludedPartitions, partition);
  }

  async function elect(): Promise<void> {
    const partitions = chosen.map(({ partition }) => partition);
    const candidates = chosen.map(({ partition, brokerId }) => ({ topic, partition, brokerId }));
    const previewed = { topics: preview.topics, candidates };
    open = false;
    await actions.electLeaders(topic, partitions, true, previewed);
  }

  const columns: readonly Column<UncleanElectionPrediction>[] = [
    { id: 'partition', label: 'Partition', width: 90, cell: partitionCell },
    {
      id: 'leader',
      label: 'New leader',
      width: 100,
      text: ({ brokerId }) => (brokerId === null ? 'none is up' : `broker ${brokerId}`),
    },
    {
      id: 'end',
      label: 'Its log end',
      width: 110,
      align: 'end',
      text: ({ logEndOffset }) => (logEndOffset === null ? unknownValueText : formatCount(logEndOffset)),
    },
    {
      id: 'last',
      label: 'Last known end',
      width: 110,
      align: 'end',
      tip: 'High watermark when the partition last had a leader',
      text: ({ lastEndOffset }) => (lastEndOffset === null ? unknownValueText : formatCount(lastEndOffset)),
    },
    { id: 'loss', label: 'May be lost', width: 120, grow: true, align: 'end', cell: lossCell },
  ];
</script>

{#snippet partitionCell(row: UncleanElectionPrediction)}
  <label>
    <input
      type="checkbox"
      aria-label="Elect a leader for partition {row.partition}"
      checked={row.brokerId !== null && !excludedPartitions.has(row.partition)}
      disabled={row.brokerId === null}
      onchange={() => toggle(row.partition)}
    />{row.partition}
  </label>
{/snippet}
{#snippet lossCell(row: UncleanElectionPrediction)}
  <span class={countRecordsAtRisk(row) === 0 ? 'quiet' : 'lost'}>{formatRecordsAtRisk(row)}</span>
{/snippet}

<Dialog
  changesCluster
  bind:open
  title={
    only === null
      ? `Elect leaders of ${topic} from outside the ISR?`
      : `Elect a leader of ${topic}-${only} from outside the ISR?`
  }
  width={600}
>
  <DialogForm
    onsubmit={elect}
    onclose={() => (open = false)}
    submit="Elect {chosen.length === 1 ? 'a leader' : 'leaders'}"
    close="Wait for the replicas"
    danger
    disabled={chosen.length === 0}
  >
    {#if response.refusal}<RefusalBox refusal={response.refusal} />{/if}
    <div class="table" style:height="min(40vh, {30 + 28 * Math.max(1, losses.length)}px)">
      <DataTable rows={losses} {columns} keyOf={(row) => row.partition} label="Possible data loss">
        {#snippet empty()}
          {#if response.loading}
            <p class="none">Comparing the replicas’ logs…</p>
          {:else if response.value}
            <p class="none">Every partition has a leader again.</p>
          {/if}
        {/snippet}
      </DataTable>
    </div>
    <ul class="consequences">
      <li role="status">
        {#if chosen.length > 0}
          {describeTotalRecordsAtRisk(chosen)} in {plural(chosen.length, 'partition')}{chosen.some(
            (each) => countRecordsAtRisk(each) !== 0,
          )
            ? ', including records that were acknowledged with acks=all'
            : ''}.
        {/if}
      </li>
      <li>An in-sync replica that returns later truncates its log to match the new leader’s.</li>
      <li>This can’t be undone.</li>
    </ul>
  </DialogForm>
</Dialog>

<style>
  .table {
    display: flex;
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    overflow: hidden;
  }
  label {
    display: inline-flex;
    align-items: center;
    gap: 6px;
  }
  .lost {
    color: var(--lost-text);
    font-weight: 550;
  }
  .quiet,
  .none {
    color: var(--text-3);
  }
  .none {
    padding: 6px 16px;
  }
</style>

<!-- Exports messages to a file: the selected ones, those loaded in the list, all matches, or a range of offsets. -->
<script lang="ts">
  import type { RecordView } from '../../../main/contract/endpoints/records.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import type { RecordFeed } from './record-feed.svelte.ts';
  import { formatCount, plural } from '../../text/format.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';
  import Field from '../../ui/Field.svelte';
  import NumberField from '../../ui/NumberField.svelte';
  import {
    needsDecodedColumns,
    type ExportFormat,
    exportFormatLabels,
  } from '../../../main/records/common/export-records.ts';
  import { describeUndecodedRecords } from '../../../main/records/common/undecoded-text.ts';
  import ChoiceField from '../../ui/ChoiceField.svelte';
  import JobStatus from './jobs/JobStatus.svelte';
  import { DialogJob } from './jobs/dialog-job.svelte.ts';
  import type { PlanOf } from '../../../main/contract/record-job-views.ts';
  import { describeExportScope, type ExportScope } from './export-words.ts';
  import { requireLoadable } from './full-records.ts';
  import { toSelection } from '../../../main/records/common/selection.ts';
  import { mergeRecordsInLogOrder } from '../../../main/records/common/log-order.ts';
  import { identifyTopics } from '../../../main/contract/previewed.ts';

  type Props = {
    open: boolean;
    feed: RecordFeed;
    shown: readonly RecordView[];
    chosen: readonly RecordView[];
  };
  let { open = $bindable(), feed, shown, chosen }: Props = $props();
  const job = new DialogJob(getPage());
  const model = getModel();

  let selectedScope = $state<ExportScope | null>(null);
  /** Only the list holds the latest value of each key, so that view exports its rows. */
  const unselectedScope = $derived(feed.query?.from.kind === 'latest' ? 'shown' : 'all');
  const scope = $derived<ExportScope>(selectedScope ?? (chosen.length > 0 ? 'chosen' : unselectedScope));
  let format = $state<ExportFormat>('ndjson');
  let from = $state(0);
  let to = $state(1000);
  const { record } = $derived(job);
  const progress = $derived(job.details.exported);
  $effect(() => {
    if (!open) return;
    selectedScope = null;
    job.clear();
  });

  const query = $derived(feed.query);
  const searching = $derived(query !== null && (query.text !== '' || query.expression !== ''));

  async function save(): Promise<void> {
    if (query === null) return;
    const { topic, partitions, isolation, timeZone, control, decoders } = query;
    const { text, expression } = scope === 'all' ? query : { text: '', expression: '' };
    const plan: PlanOf<'export'> = {
      action: 'export',
      topic,
      previewed: { topics: identifyTopics(model.current, [topic]) },
      format,
      hasDecodedColumns: needsDecodedColumns(query, Boolean(model.current.facts.schemaRegistryUrl)),
      query: { isolation, text, expression, timeZone, control, decoders },
      savedFiles: 0,
      selection: null,
      ranges: [],
      unanswered: [],
    };
    if (scope === 'all') return job.start({ plan, total: 0, wanted: { partitions, from: 0, until: null } });
    if (scope === 'range') return job.start({ plan, total: 0, wanted: { partitions, from, until: to } });
    const messages = mergeRecordsInLogOrder(scope === 'chosen' ? chosen : shown);
    messages.forEach(requireLoadable);
    const listed = messages.map((message) => (message.isWhole ? message : null));
    await job.start({ plan: { ...plan, selection: toSelection(messages) }, total: messages.length, listed });
  }
</script>

<Dialog bind:open title="Export records" width={480}>
  <DialogForm onsubmit={save} onclose={() => (open = false)} submit="Save" close="Close">
    <ChoiceField
      label="Records"
      value={scope}
      onchange={(value) => (selectedScope = value)}
      choices={[
        { value: 'chosen', label: 'Selected', count: formatCount(chosen.length), disabled: chosen.length === 0 },
        { value: 'shown', label: 'Visible', count: formatCount(shown.length) },
        { value: 'all', label: searching ? 'All that match' : 'All' },
        { value: 'range', label: 'A range of offsets' },
      ]}
      meaning={query === null ? '' : describeExportScope(scope, query)}
    />
    {#if scope === 'range'}
      <div class="line">
        <NumberField label="From offset" min={0} required bind:value={from} />
        <NumberField label="To offset" hint="not included" min={(from || 0) + 1} required bind:value={to} />
      </div>
    {/if}
    <Field label="Format">
      {#snippet control(props)}
        <select {...props} bind:value={format}>
          {#each Object.entries(exportFormatLabels) as [value, label] (value)}<option {value}>{label}</option>{/each}
        </select>
      {/snippet}
    </Field>
    <p class="note">
      {format === 'raw'
        ? 'Keys and headers are omitted, and nulls and line breaks in values can’t be recovered. To import the file again, choose JSON or CSV.'
        : 'Whole records, byte for byte: the file can be imported again.'}
    </p>
    {#if progress && progress.undecoded.length + progress.guessed > 0}
      <p class="note undecoded" role="status">
        {describeUndecodedRecords(progress.undecoded)}
        {progress.guessed > 0 ? `The format of ${plural(progress.guessed, 'record')} was guessed.` : ''}
      </p>
    {/if}
    {#if progress && progress.uncommitted > 0 && format !== 'raw'}
      <p class="note">
        The file marks {plural(progress.uncommitted, 'record')} as aborted or uncommitted. An import skips such records
        by default.
      </p>
    {/if}
    {#if progress?.warning}<p class="note undecoded" role="status">{progress.warning}</p>{/if}
    {#if record?.state === 'stopped'}
      <p class="note">To export only the rest, close this dialog and choose Continue in the banner.</p>
    {/if}
    {#snippet before()}
      {#if record !== null}<JobStatus {record} label="Records read" />{/if}
    {/snippet}
  </DialogForm>
</Dialog>

<style>
  .line {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 12px;
  }
  .undecoded {
    color: var(--degraded-text);
  }
</style>

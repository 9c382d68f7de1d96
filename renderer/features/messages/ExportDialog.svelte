<!-- Exports messages to a file: the selected ones, those loaded in the list, all matches, or a range of offsets. -->
<script lang="ts">
  import type { MessageView } from '../../../main/contract/endpoints/messages.ts';
  import { formatReadWarnings } from '../../../main/search/read-obstacles.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import type { MessageFeed } from './message-feed.svelte.ts';
  import { formatBytes, formatCount, formatList, plural } from '../../text/format.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';
  import Field from '../../ui/Field.svelte';
  import NumberField from '../../ui/NumberField.svelte';
  import ProgressBar from '../../ui/ProgressBar.svelte';
  import { saveBlob } from '../../ui/save-file.ts';
  import {
    needsDecodedColumns,
    createExportEncoder,
    type ExportFormat,
    exportFormatLabels,
  } from './export-messages.ts';
  import {
    exportBytesMax,
    exportListedMessages,
    type ExportProgress,
    type TopicRangeToExport,
    exportRange,
  } from './export-run.ts';
  import { describeFilterFailures, describeUndecodedRecords } from './undecoded-text.ts';
  import ChoiceField from '../../ui/ChoiceField.svelte';

  type Props = {
    open: boolean;
    feed: MessageFeed;
    shown: readonly MessageView[];
    chosen: readonly MessageView[];
  };
  let { open = $bindable(), feed, shown, chosen }: Props = $props();
  const { cluster } = getPage();
  const model = getModel();

  type ExportScope = 'chosen' | 'shown' | 'all' | 'range';
  let selectedScope = $state<ExportScope | null>(null);
  const scope = $derived<ExportScope>(selectedScope ?? (chosen.length > 0 ? 'chosen' : 'shown'));
  let format = $state<ExportFormat>('ndjson');
  let from = $state(0);
  let to = $state(1000);
  let abortController = $state.raw<AbortController | null>(null);
  let progress = $state.raw<ExportProgress | null>(null);
  let resultText = $state<string | null>(null);
  $effect(() => {
    if (open) [selectedScope, progress, resultText] = [null, null, null];
  });

  const warningsText = $derived(progress === null ? '' : formatReadWarnings(progress.warnings));
  const query = $derived(feed.query);
  const searching = $derived(query !== null && (query.text !== '' || query.expression !== ''));
  const clamp = (offset: number, low: number, high: number): number => Math.max(low, Math.min(high, offset));

  function fileName(): string {
    const ending = { json: 'json', ndjson: 'ndjson', csv: 'csv', raw: 'txt' }[format];
    return `${query?.topic ?? 'messages'}.${ending}`;
  }

  function rangeOf(
    which: 'all' | 'range',
  ): Pick<TopicRangeToExport, 'positions' | 'until'> & { text?: ''; expression?: '' } {
    const isRange = which === 'range';
    return {
      ...(isRange ? { text: '', expression: '' } : {}),
      positions: feed.bounds.map(({ partition, logStartOffset, endOffset }) => ({
        partition,
        offset: isRange ? clamp(from, logStartOffset, endOffset) : logStartOffset,
      })),
      until: feed.bounds.map(({ partition, logStartOffset, endOffset }) => ({
        partition,
        offset: isRange ? clamp(to, logStartOffset, endOffset) : endOffset,
      })),
    };
  }

  async function save(): Promise<void> {
    if (query === null) return;
    resultText = null;
    const controller = new AbortController();
    abortController = controller;
    const form = createExportEncoder(
      format,
      needsDecodedColumns(query, Boolean(model.current.facts.schemaRegistryUrl)),
    );
    const exportOptions = { form, signal: controller.signal, onProgress: (now: ExportProgress) => (progress = now) };
    try {
      const isList = scope === 'chosen' || scope === 'shown';
      const result = isList
        ? await exportListedMessages(cluster.bridge, query, scope === 'chosen' ? chosen : shown, exportOptions)
        : await exportRange(cluster.bridge, { ...query, ...rangeOf(scope) }, exportOptions);
      saveBlob(fileName(), result.blob);
      resultText =
        `${plural(result.messages, 'record')}${isList ? '' : ` of ${formatCount(result.scanned)} read`} saved` +
        {
          whole: '.',
          'by hand': ', then cancelled.',
          'too large': `; the file ends at ${formatBytes(exportBytesMax)}.`,
        }[result.ended] +
        (isList || feed.unanswered.length === 0
          ? ''
          : ` Skipped (no leader): partition ${formatList(feed.unanswered)}.`);
    } finally {
      abortController = null;
    }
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
      meaning={{
        chosen: 'The rows that you selected.',
        shown: 'The rows that the list has loaded.',
        all:
          query?.from.kind === 'latest'
            ? 'This includes the older values of each key.'
            : 'From the first offset to the last.',
        range: 'The filters do not apply.',
      }[scope]}
    />
    {#if scope === 'range'}
      <div class="line">
        <NumberField label="From offset" min={0} required bind:value={from} />
        <NumberField label="To offset" hint="not included" min={0} required bind:value={to} />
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
    {#if progress && progress.failed > 0}
      <p class="note undecoded" role="status">{describeFilterFailures(progress.failed, progress.failedReason)}</p>
    {/if}
    {#if warningsText !== ''}<p class="note undecoded" role="status">{warningsText}</p>{/if}
    {#snippet before()}
      {#if abortController && progress}
        <ProgressBar
          label="Records read"
          done={progress.scanned}
          of={progress.of}
          text="{formatCount(progress.messages)} of {formatCount(progress.scanned)}, {formatBytes(progress.bytes)}"
          oncancel={() => abortController?.abort()}
        />
      {:else}<span class="done" role="status">{resultText ?? ''}</span>{/if}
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
  .done {
    font-size: var(--size-table);
    color: var(--ok-text);
  }
</style>

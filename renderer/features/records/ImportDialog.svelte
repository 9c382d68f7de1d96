<!--
  Imports records from a file or pasted text into a topic. It first previews the parsed records, and asks the user to
  clarify an ambiguous format. After writing, the preview shows offsets and errors.
-->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { PartitionView } from '../../../main/contract/views.ts';
  import { getPage } from '../../state/context.ts';
  import { formatBytes, formatCount } from '../../text/format.ts';
  import Button from '../../ui/Button.svelte';
  import DataTable, { type Column } from '../../ui/DataTable.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';
  import Field from '../../ui/Field.svelte';
  import FormConsent from '../../ui/FormConsent.svelte';
  import NumberField from '../../ui/NumberField.svelte';
  import { FileImport } from './import/file-import.svelte.ts';
  import type { PreviewRecord } from '../../../main/serde/import/import-job.ts';
  import ImportFoot from './import/ImportFoot.svelte';
  import ImportMapping from './import/ImportMapping.svelte';
  import ImportNotes from './import/ImportNotes.svelte';
  import { ImportSchemas } from './import/import-schemas.svelte.ts';
  import SchemaVersions from './import/SchemaVersions.svelte';
  import { DialogJob } from './jobs/dialog-job.svelte.ts';
  import ImportQuestions from './import/ImportQuestions.svelte';
  import InternalTopicConsent from './InternalTopicConsent.svelte';
  import { formatUtcTimestamp } from './record-parts.ts';
  import RetentionWarning from './RetentionWarning.svelte';
  import SchemaConsent from './SchemaConsent.svelte';
  import TombstoneWarning from './TombstoneWarning.svelte';
  import { getTopicUiState } from './unfinished-work.ts';
  import PartitionerWarning from './PartitionerWarning.svelte';
  import type { Partitioner } from '../../../main/serde/records/key-placement.ts';
  import { PreviewedTopics } from '../../state/previewed-topics.svelte.ts';
  import Switch from '../../ui/Switch.svelte';

  type Props = { open: boolean; topic: string; partitions: readonly PartitionView[]; onimported: () => void };
  let { open = $bindable(), topic, partitions, onimported }: Props = $props();
  const { cluster, screen } = getPage();
  const writing = new DialogJob(getPage());
  const job = new FileImport(writing);
  const preview = new PreviewedTopics(() => [topic]);
  let partitioner = $state<Partitioner>('murmur2');
  let isDestroyed = false;
  $effect(() => () => {
    isDestroyed = true;
    clearTimeout(debounceTimer);
    job.end();
  });

  const schemas = new ImportSchemas(cluster.bridge, () => topic);
  $effect(() => {
    if (open) untrack(() => schemas.load());
  });
  $effect(() => {
    const { choices } = schemas;
    untrack(() => job.setSchemas(choices));
  });

  // The text outlives this dialog, which is removed when its topic is recreated. Text that a job has taken over is
  // dropped: importing it again would write duplicates.
  const unfinished = untrack(() => getTopicUiState(screen, topic));
  let text = $state(unfinished.importText);
  $effect(() => {
    unfinished.importText = job.record === null && !job.isRunning ? text : '';
  });
  onMount(() => {
    if (text !== '') handleInput(text);
  });

  /** Records per second, or null for no limit. */
  let rate = $state<number | null>(null);
  let isCheckingSchema = $state(false);
  let isCheckingKeys = $state(false);
  let needsTimestampChoice = $state(false);
  let picker = $state<HTMLInputElement | null>(null);

  const { found } = $derived(job);
  const file = $derived(job.source?.fileName ?? null);
  const fileFacts = $derived(
    [
      formatBytes(job.source?.blob.size ?? 0),
      ...(found?.view.packaging.isGzip === true ? ['gzip'] : []),
      ...(found?.view.packaging.isAvro === true ? ['Avro container: its records are written as JSON'] : []),
    ].join(', '),
  );
  const hasOpenQuestions = $derived(found !== null && found.view.questions.length > 0);
  const canImport = $derived(
    found !== null && !job.isReading && !hasOpenQuestions && found.records > 0 && job.record?.state !== 'done',
  );
  /** The preview rows. Progress updates replace `found` but keep this array, so they do not rebuild the table. */
  const previewRecords = $derived(found?.shown ?? []);
  const { refusedRecords = [], outcomes = {} } = $derived(writing.details);
  const rows = $derived(refusedRecords.length === 0 ? previewRecords : [...previewRecords, ...refusedRecords]);
  const submitLabel = $derived.by(() => {
    if (job.record?.state === 'stopped') return 'Continue';
    return found === null || found.records === 0 ? 'Import' : `Import ${formatCount(found.records)}`;
  });

  /** The pause in typing after which the text is parsed. */
  const debounceMs = 120;
  let debounceTimer: ReturnType<typeof setTimeout> | undefined;
  function handleInput(value: string): void {
    [text, schemas.jsonEncoding] = [value, 'unknown'];
    clearTimeout(debounceTimer);
    debounceTimer = setTimeout(() => job.take({ blob: new Blob([value]), fileName: null }), debounceMs);
  }

  function loadFile(chosen: File | undefined): void {
    if (!chosen) return;
    clearTimeout(debounceTimer);
    [text, schemas.jsonEncoding] = ['', 'unknown'];
    job.take({ blob: chosen, fileName: chosen.name });
  }

  function handleDrop(event: DragEvent): void {
    const [dropped] = event.dataTransfer?.files ?? [];
    if (!dropped || job.isRunning) return;
    event.preventDefault();
    loadFile(dropped);
  }

  async function run(): Promise<void> {
    const availablePartitions = partitions.filter(({ leader }) => leader >= 0).map(({ partition }) => partition);
    await job.write(cluster.bridge, {
      topic,
      previewed: { topics: preview.topics },
      partitioner,
      availablePartitions,
      rate: rate ?? 0,
    });
    if (!isDestroyed) onimported();
  }

  function stateOf({ index, problem }: PreviewRecord): { word: string; tone: 'ok' | 'lost' | 'quiet' } {
    // Do not highlight parse errors while the file's format is still ambiguous. They may disappear once the user
    // chooses a format.
    if (problem !== null && hasOpenQuestions) return { word: problem, tone: 'quiet' };
    if (problem !== null) return { word: `skipped: ${problem}`, tone: 'lost' };
    const outcome = outcomes[index];
    if (outcome === undefined) return { word: '', tone: 'quiet' };
    if ('offset' in outcome) return { word: `${outcome.partition} @ ${formatCount(outcome.offset)}`, tone: 'ok' };
    return { word: `${outcome.code}: ${outcome.message}`, tone: 'lost' };
  }
  const hasTimes = $derived(found !== null && found.view.mapping.timestamp !== null);
  const columns: readonly Column<PreviewRecord>[] = $derived([
    { id: 'line', label: 'Line', width: 62, align: 'end', text: (row) => formatCount(row.line) },
    { id: 'key', label: 'Key', width: 120, mono: true, cell: keyCell },
    { id: 'value', label: 'Value', width: 200, grow: true, mono: true, cell: valueCell },
    ...(hasTimes ? [{ id: 'time', label: 'Timestamp', width: 168, text: timeOf }] : []),
    { id: 'result', label: 'Result', width: 260, grow: Boolean(found?.invalid), cell: resultCell },
  ]);

  function timeOf({ timestamp, problem }: PreviewRecord): string {
    if (problem !== null) return '';
    if (timestamp === null) return 'now';
    return formatUtcTimestamp(timestamp)?.replace('T', ' ').slice(0, 19) ?? `${timestamp}`;
  }
</script>

{#snippet textCell(value: string | null, problem: string | null)}
  {#if value !== null}
    <span class="truncate">{value}</span>
  {:else if problem === null}
    <span class="quiet">null</span>
  {/if}
{/snippet}
{#snippet keyCell(row: PreviewRecord)}{@render textCell(row.key, row.problem)}{/snippet}
{#snippet valueCell(row: PreviewRecord)}{@render textCell(row.value, row.problem)}{/snippet}
{#snippet resultCell(row: PreviewRecord)}
  {const state = $derived(stateOf(row))}
  <span class="truncate {state.tone}" data-tip={state.word}>{state.word}</span>
{/snippet}

<Dialog changesCluster bind:open title="Import into {topic}" width={900}>
  <DialogForm
    onsubmit={run}
    onclose={() => (open = false)}
    submit={submitLabel}
    close="Close"
    disabled={
      !canImport ||
      job.isRunning ||
      isCheckingSchema ||
      isCheckingKeys ||
      needsTimestampChoice ||
      schemas.loaded.loading
    }
  >
    <InternalTopicConsent {topic} />
    <div
      class="source"
      role="group"
      aria-label="Source"
      ondragover={(event) => event.preventDefault()}
      ondrop={handleDrop}
    >
      {#if file === null}
        <Field label="Records" hint="JSON, CSV, output of Kafka’s command-line tools, or plain lines" wide>
          {#snippet control(props)}
            <textarea
              {...props}
              rows="4"
              class="mono"
              spellcheck="false"
              disabled={job.isRunning}
              value={text}
              oninput={(event) => handleInput(event.currentTarget.value)}
            ></textarea>
          {/snippet}
        </Field>
      {:else}
        <p class="chosen"><strong class="truncate">{file}</strong> {fileFacts}</p>
      {/if}
      <div class="buttons">
        <input
          bind:this={picker}
          type="file"
          aria-label="File of records"
          hidden
          onchange={(event) => {
            loadFile(event.currentTarget.files?.[0]);
            // Reset the input, so that the same file can be chosen again after an edit.
            event.currentTarget.value = '';
          }}
        />
        <Button size="small" disabled={job.isRunning} onclick={() => picker?.click()}>Choose file…</Button>
        {#if file !== null}
          <Button size="small" look="quiet" disabled={job.isRunning} onclick={() => job.take(null)}>Remove</Button>
        {:else}
          <span class="quiet">or drop it here; Avro and gzip files work too</span>
        {/if}
      </div>
    </div>
    {#if job.failure !== null}
      <p class="lost" role="alert">{job.failure}</p>
      <!-- The failure can be a schema that cannot be compiled, so the user must be able to choose another. -->
      {#if schemas.parts.length > 0}
        <fieldset><SchemaVersions {schemas} disabled={false} /></fieldset>
      {/if}
    {/if}
    {#if found !== null}
      <ImportQuestions
        {found}
        onanswer={(choices) => job.choose(choices)}
        ondecimals={(encoding) => (schemas.jsonEncoding = encoding)}
      />
      <fieldset disabled={job.isRunning}>
        <ImportMapping
          {found}
          choices={job.choices}
          isFile={file !== null}
          onchange={(choices) => job.choose(choices)}
        />
        <SchemaVersions {schemas} disabled={job.record !== null} />
        <NumberField label="Records/s" min={1} max={100_000} placeholder="no limit" bind:value={rate} />
      </fieldset>
      {#if !hasOpenQuestions}<ImportNotes notes={found.notes} />{/if}
      {#if job.record === null && (found.uncommitted > 0 || job.choices.includesUncommitted === true)}
        <Switch
          label="Include aborted and uncommitted records"
          checked={job.choices.includesUncommitted === true}
          onchange={(includesUncommitted) => job.choose({ includesUncommitted })}
        />
      {/if}
      {#if job.record === null && found.view.mapping.partition === null && found.shown.some(({ key }) => key !== null)}
        <PartitionerWarning {topic} source={found.sourceKeys} bind:partitioner bind:isChecking={isCheckingKeys} />
      {/if}
    {/if}
    {#if schemas.loaded.refusal !== null}
      <p class="note">
        Nothing is encoded, because the topic’s schemas could not be loaded: {schemas.loaded.refusal.message}
      </p>
    {/if}
    <SchemaConsent
      {topic}
      unframed={found?.unframed ?? { key: false, value: false }}
      source={job.source}
      bind:isChecking={isCheckingSchema}
    />
    {#if job.schemaProblem !== null}
      <FormConsent
        warning="{job.schemaProblem} The file may come from another registry, and consumers could then read wrong data. highwater produce --reencode encodes such a file again."
        label="Write the bytes unchanged"
      />
    {/if}
    {#if found !== null && found.tombstones > 0 && partitioner === 'murmur2' && found.view.mapping.partition === null}
      <TombstoneWarning
        partitionCount={partitions.length}
        advice="If the file has the partitions, choose their column."
      />
    {/if}
    <RetentionWarning
      {topic}
      oldestTimestamp={found?.oldestTimestamp ?? null}
      isStarted={job.record !== null || job.isRunning}
      onreplace={() => job.choose({ mapping: { ...job.choices.mapping, timestamp: null } })}
      bind:needsChoice={needsTimestampChoice}
    />
    <div class="preview">
      <DataTable {rows} {columns} rowHeight={26} keyOf={(row) => row.index} label="Lines to import">
        {#snippet empty()}
          <p class="none">{job.isReading ? 'Reading…' : 'The records appear here before anything is written.'}</p>
        {/snippet}
      </DataTable>
    </div>
    {#snippet before()}<ImportFoot {job} />{/snippet}
  </DialogForm>
</Dialog>

<style>
  .source {
    display: grid;
    gap: 6px;
  }
  .chosen {
    display: flex;
    gap: 8px;
    align-items: baseline;
    margin: 0;
    min-width: 0;
    color: var(--text-2);
  }
  .chosen strong {
    color: var(--text-1);
    font-weight: 500;
  }
  .buttons {
    display: flex;
    align-items: center;
    gap: 8px;
    font-size: var(--size-table);
  }
  fieldset {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(150px, 1fr));
    gap: 8px;
    margin: 0;
    padding: 0;
    border: 0;
    min-width: 0;
  }
  .preview {
    display: flex;
    height: 240px;
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    overflow: hidden;
  }
  .none {
    padding: 16px;
    color: var(--text-3);
  }
  .ok {
    color: var(--ok-text);
  }
  .lost {
    color: var(--lost-text);
  }
  .quiet {
    color: var(--text-3);
  }
</style>

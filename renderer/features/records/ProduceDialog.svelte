<!--
  Produces a message with a key, value, headers and producer settings. Stays open so that several can be sent in a row.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { PreviewedTopics } from '../../state/previewed-topics.svelte.ts';
  import { encodeBase64 } from '../../../main/core/encoding/bytes.ts';
  import { errorMessage } from '../../../main/core/error-message.ts';
  import type { SubjectView } from '../../../main/contract/endpoints/schemas.ts';
  import type { ErrorResponse } from '../../../main/contract/contract.ts';
  import { toDisplayableError } from '../../engine/engine-link.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { formatBytes, formatCount, formatDuration } from '../../text/format.ts';
  import Button from '../../ui/Button.svelte';
  import CodeEditor from '../../ui/CodeEditor.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';
  import Field from '../../ui/Field.svelte';
  import FormConsent from '../../ui/FormConsent.svelte';
  import NumberField from '../../ui/NumberField.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import Switch from '../../ui/Switch.svelte';
  import InternalTopicConsent from './InternalTopicConsent.svelte';
  import SchemasDialog from './SchemasDialog.svelte';
  import type { SavedSchema } from '../../../main/serde/decoders/schema-decoders.ts';
  import FormatSelect from './produce/FormatSelect.svelte';
  import HeaderFields from './produce/HeaderFields.svelte';
  import SchemaEditor from './produce/SchemaEditor.svelte';
  import { type SchemaIdLocation, SchemaCodec } from './produce/schema-codec.ts';
  import { candidateSubjects } from './produce/subjects-for.ts';
  import {
    encodeKeyOrValueBytes,
    createKeyOrValueDraft,
    emptyDraft,
    emptyKeyOrValueDraft,
    buildRecordHeaders,
    isTooLargeToEdit,
    encodeKeyOrValue,
    type KeyOrValueDraft,
    type RecordDraft,
  } from './record-draft.ts';
  import type { RecordContent } from './saved/saved-records.ts';
  import SaveRecordDialog from './saved/SaveRecordDialog.svelte';
  import { showRelatedRecords } from './search/show-related.ts';
  import { getTopicUiState } from './unfinished-work.ts';
  import TombstoneWarning from './TombstoneWarning.svelte';
  import { identifySchema } from './produce/identify-schema.ts';
  import { pollWhileVisible } from '../../state/polled.svelte.ts';
  import PartitionerWarning from './PartitionerWarning.svelte';
  import { choosePartitionByKey, type Partitioner } from '../../../main/serde/records/key-placement.ts';

  type Props = { open: boolean; topic: string; partitionCount: number; draft: RecordDraft; onproduced: () => void };
  let { open = $bindable(), topic, partitionCount, draft, onproduced }: Props = $props();
  const page = getPage();
  const { cluster, schemas, screen } = page;
  const model = getModel();
  const previewedTopics = new PreviewedTopics(() => (open ? [topic] : []));

  let form = $state<RecordDraft>(emptyDraft(null));
  let compression = $state<'none' | 'gzip' | 'snappy' | 'lz4' | 'zstd'>('none');
  let acks = $state<-1 | 0 | 1>(-1);
  let count = $state(1);
  let resultText = $state<string | null>(null);
  let written = $state.raw<{ topic: string; partition: number; offset: number } | null>(null);
  let isSaving = $state(false);
  let readingFile = $state(false);
  $effect(() => {
    if (!open) return;
    const { key, value, headers, partition, chosePlain } = draft;
    const copied = headers.map((header) => ({ ...header, value: { ...header.value } }));
    form = { key: { ...key }, value: { ...value }, headers: copied, partition, chosePlain: { ...chosePlain } };
    resultText = null;
    count = 1;
    // Read the cluster model without tracking it. It changes constantly, and each change would reset the form.
    untrack(() => {
      baselineContent = content;
      schemaProblem = null;
    });
  });

  /** The fields that count as a user's edit. The schema does not count, because the dialog may preselect it. */
  const editedFields = ({ text, isNull, encoder }: KeyOrValueDraft) => [text, isNull, encoder];
  const content = $derived(
    JSON.stringify([
      form.partition,
      editedFields(form.key),
      editedFields(form.value),
      form.headers.map(({ key, value }) => [key, editedFields(value)]),
    ]),
  );
  /**
   * The form's content when it was opened or last sent. If the user changes it, the form is saved as the topic's draft.
   */
  let baselineContent = '';
  $effect(() => {
    if (open && content !== baselineContent) getTopicUiState(screen, topic).draft = form;
  });

  const usesRegistry = $derived(open && Boolean(model.current.facts.schemaRegistryUrl));
  $effect(() => {
    if (usesRegistry) lookupState = 'running';
  });
  const registry = pollWhileVisible(findSchemas, { isActive: () => usesRegistry });
  let subjects = $state.raw<readonly SubjectView[]>([]);
  /** Why a schema is unavailable, and how to retry. */
  let schemaProblem = $state.raw<{ readonly refusal: ErrorResponse; readonly onretry?: () => unknown } | null>(null);
  /**
   * The state of `findSchemas`. `unknown` means that the request for the registry's subjects failed, so it is not known
   * whether the topic has schemas.
   */
  let lookupState = $state<'done' | 'running' | 'unknown'>('done');
  const choices = $derived({
    key: candidateSubjects(topic, 'key', subjects),
    value: candidateSubjects(topic, 'value', subjects),
  });

  /** The parts (`key`, `value`) that would be sent as plain text although the user never chose that format. */
  const defaultPlainParts = $derived(
    (['key', 'value'] as const).filter((name) => {
      const { isNull, schema, encoder, given } = form[name];
      const isFramed = given?.bytes[0] === 0;
      return !isNull && schema === null && encoder === 'text' && !isFramed && !form.chosePlain?.[name];
    }),
  );
  const partsWithoutSchema = $derived(
    defaultPlainParts.filter(
      (name) => lookupState === 'unknown' || (lookupState === 'done' && choices[name].topicSubject !== null),
    ),
  );

  /**
   * The key and value if they use the latest version of a subject. A saved schema has version 0, and the copy of a
   * record keeps the version with which it was written.
   */
  const followedParts = $derived(
    (['key', 'value'] as const).flatMap((part) => {
      const { schema: codec, given, pinnedSchema } = form[part];
      if (codec === null || codec.schema.version === 0 || codec === given?.schema || codec === pinnedSchema) return [];
      return [{ part, codec, listed: subjects.find(({ subject }) => subject === codec.schema.subject) }];
    }),
  );
  const deletedSubject = $derived(
    lookupState === 'done'
      ? followedParts.find(({ part, listed }) => listed === undefined && !form[part].isNull)?.codec.schema.subject
      : undefined,
  );

  /** Loads the registry's subjects, and brings the form's schemas up to date. The typed text never changes. */
  async function findSchemas(): Promise<void> {
    try {
      ({ subjects } = await cluster.bridge.request('schemas.list', {}));
      await updateFollowedSchemas();
    } catch (error) {
      if (lookupState === 'running') lookupState = 'unknown';
      throw error;
    }
    // A subject that appears later only adds a warning, so that the editor does not change while the user types.
    if (lookupState !== 'done') await preselectSchemas();
  }

  async function updateFollowedSchemas(): Promise<void> {
    for (const { part, codec, listed } of followedParts) {
      const { subject, id, text } = codec.schema;
      // Some registries reuse the id of a deleted schema, so the text is compared too when the dialog opens.
      if (listed === undefined || (listed.latest?.id === id && lookupState === 'done')) continue;
      const latest = await cluster.bridge.request('schemas.forWriting', { subject });
      if (latest.id === id && latest.text === text) continue;
      const updated = await SchemaCodec.load(latest);
      if (form[part].schema !== codec) continue;
      form[part].schema = updated;
      if (!updated.messages.includes(form[part].message ?? '')) form[part].message = null;
    }
  }

  /**
   * Preselects `<topic>-key` and `<topic>-value`. A key or value is left alone if it came from an existing record or
   * file, or if the user has already chosen its format.
   */
  async function preselectSchemas(): Promise<void> {
    lookupState = 'running';
    for (const part of ['key', 'value'] as const) {
      const { topicSubject } = choices[part];
      const isWanted = (draft: KeyOrValueDraft): boolean =>
        draft.given === null && draft.schema === null && !form.chosePlain?.[part];
      if (topicSubject !== null && isWanted(form[part])) await useSchema(part, topicSubject.subject, isWanted);
    }
    lookupState = 'done';
  }

  /**
   * Loads the subject's schema and selects it for the key or value. `isWanted` is checked after loading, because the
   * user may have chosen another format in the meantime.
   */
  async function useSchema(
    part: 'key' | 'value',
    subject: string,
    isWanted = (_: KeyOrValueDraft) => true,
  ): Promise<void> {
    try {
      const schema = await SchemaCodec.load(await cluster.bridge.request('schemas.forWriting', { subject }));
      if (!isWanted(form[part])) return;
      form[part].schema = schema;
      form[part].message = null;
      // While `findSchemas` is running, do not clear an earlier error. That function loads the key schema and then the
      // value schema. If the key schema failed to load, its error must stay visible even if the value schema loads.
      if (lookupState !== 'running') schemaProblem = null;
    } catch (error) {
      const refusal = toDisplayableError(error);
      const message = `${subject} can’t be used: ${refusal.message}`;
      schemaProblem = { refusal: { ...refusal, message }, onretry: () => useSchema(part, subject, isWanted) };
    }
  }

  /** Switches to a saved schema that the user chose, replacing any registry schema. */
  async function selectSavedSchema(part: 'key' | 'value', saved: SavedSchema): Promise<void> {
    try {
      form[part].schema = await SchemaCodec.loadSaved(saved);
      form[part].message = saved.message;
      schemaProblem = null;
    } catch (error) {
      const message = `${saved.name} can’t be used: ${errorMessage(error)}`;
      schemaProblem = { refusal: { code: 'INVALID_SCHEMA', message, advice: null } };
    }
  }
  let pasteTarget = $state<'key' | 'value'>('value');
  let pasteOpen = $state(false);
  function openPasteDialog(part: 'key' | 'value'): void {
    pasteTarget = part;
    pasteOpen = true;
  }
  function usePasted(name: string): void {
    const saved = schemas.list.find((one) => one.name === name);
    if (saved !== undefined) void selectSavedSchema(pasteTarget, saved);
  }

  const isMissingJson = (part: KeyOrValueDraft): boolean =>
    part.schema !== null && !part.isNull && part.text.trim() === '';

  /**
   * Returns the error from encoding a key, value or header value, or null. If a schema is selected, an empty input
   * field is not reported as an error.
   */
  function problemOf(part: KeyOrValueDraft): string | null {
    if (part.isNull || isTooLargeToEdit(part) || isMissingJson(part)) return null;
    try {
      encodeKeyOrValueBytes(part);
      return null;
    } catch (error) {
      return errorMessage(error);
    }
  }
  const keyProblem = $derived(problemOf(form.key));
  const valueProblem = $derived(problemOf(form.value));
  const headerProblem = $derived(form.headers.map((header) => problemOf(header.value)).find((one) => one !== null));
  let partitioner = $state<Partitioner>('murmur2');
  let isCheckingKeys = $state(false);
  /** The partition that the key hashes to. Null if the key is null or cannot be encoded. */
  const keyPartition = $derived.by((): number | null => {
    if (form.key.isNull || keyProblem !== null || isMissingJson(form.key)) return null;
    const { bytes } = encodeKeyOrValue(form.key);
    return bytes === null ? null : choosePartitionByKey(partitioner, bytes, partitionCount);
  });
  const looksLikeJson = $derived(form.value.encoder === 'text' && /^\s*[[{]/.test(form.value.text));

  function checkJson(text: string): { from: number; to: number; message: string }[] {
    if (form.value.encoder !== 'text' || !/^\s*[[{]/.test(text)) return [];
    try {
      JSON.parse(text);
      return [];
    } catch (error) {
      const message = error instanceof Error ? error.message : 'not JSON';
      return [{ from: Math.max(0, text.length - 1), to: text.length, message }];
    }
  }

  async function loadFile(input: HTMLInputElement): Promise<void> {
    const [file] = input.files ?? [];
    if (!file) return;
    // Block sending until the file is read. Otherwise the previous value would be sent.
    readingFile = true;
    try {
      form.value = createKeyOrValueDraft(new Uint8Array(await file.arrayBuffer()), false);
    } finally {
      readingFile = false;
      // Reset the input, so that the same file can be chosen again after an edit.
      input.value = '';
    }
  }

  /** Whether the schema id goes into a payload prefix or a header. One choice applies to both key and value. */
  const schemaIdLocation = $derived((form.value.schema === null ? form.key : form.value).naming);
  const canUseHeader = $derived([form.key, form.value].some((part) => part.schema?.schema.guid));
  function setSchemaIdLocation(location: SchemaIdLocation): void {
    form.key.naming = location;
    form.value.naming = location;
  }

  function encodeForm(): RecordContent {
    const encodedParts = { key: encodeKeyOrValue(form.key), value: encodeKeyOrValue(form.value) };
    const base64 = (bytes: Uint8Array | null): string | null => (bytes === null ? null : encodeBase64(bytes));
    return {
      topic,
      partition: form.partition,
      key: base64(encodedParts.key.bytes),
      value: base64(encodedParts.value.bytes),
      headers: buildRecordHeaders(form, encodedParts).map(({ key, value }) => ({ key, value: base64(value) })),
    };
  }

  async function produce(): Promise<void> {
    resultText = null;
    const sent = content;
    const previewed = { topics: previewedTopics.topics, schemas: [form.key, form.value].flatMap(identifySchema) };
    const request = cluster.bridge.request('messages.produce', {
      ...encodeForm(),
      // Without a partitioner, the engine samples the topic's keys itself.
      partitioner: isCheckingKeys ? undefined : partitioner,
      compression,
      acks,
      count,
      previewed,
    });
    const response = await previewedTopics.renewIfOutdated(request);
    const { partition, baseOffset: offset } = response;
    written = offset === null ? null : { topic, partition, offset };
    resultText =
      response.baseOffset === null
        ? `Sent to partition ${response.partition}. With acks=0, the broker sends no acknowledgement.`
        : `Partition ${response.partition}, ${count > 1 ? 'offsets' : 'offset'} ${formatCount(response.baseOffset)}${count > 1 ? ` to ${formatCount(response.baseOffset + count - 1)}` : ''}, in ${formatDuration(response.tookMs)}.`;
    baselineContent = sent;
    if (content === sent) getTopicUiState(screen, topic).draft = null;
    onproduced();
  }
</script>

{#snippet kept(part: KeyOrValueDraft, name: string, replace: () => void)}
  <p class="kept">
    {formatBytes(part.given?.bytes.length ?? 0)}, sent unchanged.
    <Button size="small" onclick={replace}>Type {name}</Button>
  </p>
{/snippet}

<Dialog changesCluster bind:open title="Produce to {topic}" width={form.key.schema || form.value.schema ? 860 : 640}>
  <DialogForm
    onsubmit={produce}
    onclose={() => (open = false)}
    submit="Produce"
    submitting="Producing…"
    close="Close"
    disabled={
      readingFile ||
      (lookupState === 'running' && defaultPlainParts.length + followedParts.length > 0) ||
      deletedSubject !== undefined ||
      isMissingJson(form.key) ||
      isMissingJson(form.value) ||
      valueProblem !== null ||
      keyProblem !== null ||
      headerProblem !== undefined
    }
  >
    <InternalTopicConsent {topic} />
    <div class="line key">
      {#if form.key.schema !== null && !isTooLargeToEdit(form.key)}
        <div class="by-schema">
          <span class="label">Key</span>
          <SchemaEditor bind:part={form.key} schema={form.key.schema} label="Key" height={64} />
          {#if keyProblem}<span class="problem">{keyProblem}</span>{/if}
        </div>
      {:else if isTooLargeToEdit(form.key)}
        {@render kept(form.key, 'a key', () => (form.key = emptyKeyOrValueDraft(true)))}
      {:else}
        <Field label="Key" error={keyProblem}>
          {#snippet control(props)}
            <input
              {...props}
              type="text"
              class="mono"
              placeholder={form.key.isNull ? 'null' : 'empty, 0 bytes'}
              bind:value={form.key.text}
              oninput={(event) => (form.key.isNull = event.currentTarget.value === '')}
              spellcheck="false"
            />
          {/snippet}
        </Field>
      {/if}
      <Switch
        label="null"
        tip="Turn off and leave the field blank to send an empty key instead of null"
        checked={form.key.isNull}
        onchange={(on) => (form.key.isNull = on)}
      />
      <Field label="Key as">
        {#snippet control(props)}
          <FormatSelect
            control={props}
            bind:part={form.key}
            subjects={choices.key}
            onschema={(subject) => void useSchema('key', subject)}
            own={schemas.list}
            onown={(schema) => void selectSavedSchema('key', schema)}
            onpaste={() => openPasteDialog('key')}
            onplain={() => (form.chosePlain = { ...form.chosePlain, key: true })}
          />
        {/snippet}
      </Field>
      <Field label="Partition">
        {#snippet control(props)}
          <select {...props} bind:value={form.partition}>
            <option value={null}>
              {form.key.isNull ? 'Any' : keyPartition === null ? 'By key' : `By key: ${keyPartition}`}
            </option>
            {#each { length: partitionCount }, number}<option value={number}>{number}</option>{/each}
          </select>
        {/snippet}
      </Field>
    </div>
    {#if !form.key.isNull && form.partition === null}
      <PartitionerWarning {topic} bind:partitioner bind:isChecking={isCheckingKeys} />
    {/if}
    {#if form.value.isNull && !form.key.isNull && form.partition === null && partitioner === 'murmur2'}
      <TombstoneWarning {partitionCount} advice="To be sure, choose the partition of the stored record." />
    {/if}
    <div class="value">
      <div class="value-head">
        <span class="label">Value</span>
        <span class="caption">{looksLikeJson && form.value.schema === null ? 'JSON' : ''}</span>
        <span class="space"></span>
        <Switch label="null (tombstone)" checked={form.value.isNull} onchange={(on) => (form.value.isNull = on)} />
        <label class="file">
          From a file
          <input type="file" class="visually-hidden" onchange={(event) => void loadFile(event.currentTarget)} />
        </label>
        <label class="as">
          <span>as</span>
          <FormatSelect
            label="Value as"
            bind:part={form.value}
            subjects={choices.value}
            onschema={(subject) => void useSchema('value', subject)}
            own={schemas.list}
            onown={(schema) => void selectSavedSchema('value', schema)}
            onpaste={() => openPasteDialog('value')}
            onplain={() => (form.chosePlain = { ...form.chosePlain, value: true })}
          />
        </label>
      </div>
      {#if form.value.isNull}
        <p class="kept">No value: in a compacted topic it removes the key.</p>
      {:else if isTooLargeToEdit(form.value)}
        {@render kept(form.value, 'a value', () => (form.value = emptyKeyOrValueDraft(false)))}
      {:else if form.value.schema !== null}
        <SchemaEditor bind:part={form.value} schema={form.value.schema} label="Value" height={200} />
      {:else}
        <CodeEditor bind:text={form.value.text} language="json" label="Value" height={150} check={checkJson} />
      {/if}
      {#if valueProblem}<span class="problem">{valueProblem}</span>{/if}
    </div>
    {#if deletedSubject !== undefined}
      <span class="problem" role="alert">
        {deletedSubject} was deleted from the registry. Register it again, or choose another format.
      </span>
    {/if}
    {#if registry.refusal}<RefusalBox refusal={registry.refusal} onretry={registry.reload} />{/if}
    {#if schemaProblem}<RefusalBox {...schemaProblem} />{/if}
    {#if partsWithoutSchema.length > 0}
      <FormConsent
        warning="The {partsWithoutSchema.join(
          ' and ',
        )} would be sent as plain text. Consumers that need a schema can’t read it."
        label="Send without a schema"
      />
    {/if}
    <HeaderFields bind:form problem={headerProblem} />
    <div class="line even">
      <Field label="acks" hint={acks === -1 ? 'all in sync' : acks === 1 ? 'leader only' : 'no acknowledgement'}>
        {#snippet control(props)}
          <select {...props} bind:value={acks}>
            <option value={-1}>all</option>
            <option value={1}>1</option>
            <option value={0}>0</option>
          </select>
        {/snippet}
      </Field>
      <Field label="Compression">
        {#snippet control(props)}
          <select {...props} bind:value={compression}>
            {#each ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as codec (codec)}
              <option value={codec}>
                {codec}
              </option>
            {/each}
          </select>
        {/snippet}
      </Field>
      {#if canUseHeader}
        <Field label="Schema id">
          {#snippet control(props)}
            <select
              {...props}
              value={schemaIdLocation}
              onchange={({ currentTarget }) =>
                setSchemaIdLocation(currentTarget.value === 'header' ? 'header' : 'bytes')
              }
            >
              <option value="bytes">in the payload prefix</option>
              <option value="header">in a header</option>
            </select>
          {/snippet}
        </Field>
      {/if}
      <NumberField label="Count" hint="in one batch" min={1} max={10_000} required bind:value={count} />
    </div>
    {#snippet before()}
      <span class="done" role="status">{resultText ?? ''}</span>
      {#if resultText !== null && written !== null}
        {const record = $derived(written)}
        <Button size="small" onclick={() => void showRelatedRecords(page, record, 'following')}>Follow it</Button>
        <Button size="small" onclick={() => (isSaving = true)}>Save by name…</Button>
      {/if}
    {/snippet}
  </DialogForm>
</Dialog>
<SaveRecordDialog bind:open={isSaving} load={encodeForm} />
<SchemasDialog bind:open={pasteOpen} onsaved={usePasted} />

<style>
  .line {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 110px 110px;
    align-items: end;
    gap: 12px;
  }
  .key {
    grid-template-columns: minmax(0, 1fr) auto 110px 110px;
  }
  .even {
    grid-template-columns: repeat(auto-fit, minmax(150px, 1fr));
  }
  .value,
  .by-schema {
    display: grid;
    gap: 4px;
    min-width: 0;
  }
  .value-head {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .label {
    font-weight: 500;
  }
  .as {
    display: flex;
    align-items: center;
    gap: 6px;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .space {
    flex: 1;
  }
  .kept {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 8px 12px;
    border: 1px dashed var(--line-strong);
    border-radius: var(--radius-control);
    color: var(--text-2);
  }
  .file {
    padding: 2px 8px;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-control);
    font-size: var(--size-table);
    font-weight: 500;
    cursor: pointer;
  }
  .file:focus-within {
    outline: 1px solid var(--accent);
  }
  .problem {
    font-size: var(--size-table);
    color: var(--lost-text);
  }
  .done {
    font-size: var(--size-table);
    color: var(--ok-text);
  }
</style>

<!--
  Registers a schema or a new version. The registry checks it as the user types, and only a compatible schema can be
  submitted.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import * as v from 'valibot';
  import type { ErrorResponse } from '../../../../main/contract/contract.ts';
  import {
    schemaKinds,
    type SchemaCheckResult,
    type SchemaKind,
    type SchemaVersionView,
  } from '../../../../main/contract/endpoints/schemas.ts';
  import { indentJson } from '../../../../main/serde/json/exact-json.ts';
  import { getPage } from '../../../state/context.ts';
  import { sendDebouncedRequest } from '../../../state/debounced-request.ts';
  import { rememberForm } from '../../../state/form-memory.svelte.ts';
  import { schemaKindLabels, parseSchemaReferences } from '../../../text/schema-words.ts';
  import ChoiceField from '../../../ui/ChoiceField.svelte';
  import CodeEditor from '../../../ui/CodeEditor.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import Field from '../../../ui/Field.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import SchemaChanges from './SchemaChanges.svelte';

  type Props = {
    /** Null to register a new subject. */
    subject: string | null;
    latest: SchemaVersionView | null;
    onclose: () => void;
    onregistered: (subject: string) => void;
  };
  const { subject, latest, onclose, onregistered }: Props = $props();
  const { cluster, notices, clusterPreferences } = getPage();

  // The component is recreated each time the dialog opens, so the initial values of the props are enough.
  // svelte-ignore state_referenced_locally
  let name = $state(subject ?? '');
  // svelte-ignore state_referenced_locally
  let kind = $state<SchemaKind>(latest?.kind ?? 'AVRO');
  // svelte-ignore state_referenced_locally
  let text = $state(latest === null ? '' : latest.kind === 'PROTOBUF' ? latest.text : indentJson(latest.text));
  // svelte-ignore state_referenced_locally
  let referenceText = $state(
    (latest?.references ?? []).map((each) => `${each.name} = ${each.subject} ${each.version}`).join('\n'),
  );
  let check = $state.raw<SchemaCheckResult | null>(null);
  /** The error if the compatibility check itself failed, or null. */
  let checkError = $state.raw<ErrorResponse | null>(null);
  let retryCount = $state(0);

  // Remembers the unsent draft. Its key includes the subject's latest version, so a draft of an older version is not
  // restored.
  const savedForm = rememberForm(
    clusterPreferences,
    untrack(() => `registerSchema:${latest?.version ?? 0}:${subject ?? ''}`),
    {
      schema: v.object({
        name: v.string(),
        kind: v.picklist(schemaKinds),
        text: v.string(),
        referenceText: v.string(),
      }),
      read: () => ({ name, kind, text, referenceText }),
      write: (saved) => ({ name, kind, text, referenceText } = saved),
    },
  );

  function close(): void {
    savedForm.discard();
    onclose();
  }

  const references = $derived(parseSchemaReferences(referenceText));
  const input = $derived(
    'problem' in references || name.trim() === '' || text.trim() === ''
      ? null
      : { subject: name.trim(), kind, text, references: [...references.references] },
  );
  const isReady = $derived(
    input !== null && check !== null && check.problem === null && check.conflict === null && check.known === null,
  );

  const checkDebounceMs = 250;
  $effect(() => {
    const requested = input;
    void retryCount;
    check = null;
    checkError = null;
    if (requested === null) return;
    return sendDebouncedRequest(
      checkDebounceMs,
      () => cluster.bridge.request('schemas.check', requested),
      (response) => (check = response),
      (error) => (checkError = error),
    );
  });

  async function register(): Promise<void> {
    const sent = input;
    if (sent === null) return;
    const { id, version } = await cluster.bridge.request('schemas.register', sent);
    notices.done(`${sent.subject} is now at version ${version}, with schema id ${id}.`);
    close();
    onregistered(sent.subject);
  }
</script>

<Dialog
  changesCluster
  bind:open={() => true, () => onclose()}
  title={subject === null ? 'Register a schema' : `New version of ${subject}`}
  width={680}
>
  <DialogForm
    onsubmit={register}
    onclose={close}
    submit={subject === null ? 'Register schema' : 'Register version'}
    submitting="Registering…"
    disabled={!isReady}
  >
    {#if subject === null}
      <Field label="Subject" hint="usually a topic’s name with -value or -key">
        {#snippet control(props)}
          <input
            {...props}
            type="text"
            bind:value={name}
            placeholder="orders-value"
            spellcheck="false"
            autocomplete="off"
          />
        {/snippet}
      </Field>
      <ChoiceField
        label="Type"
        choices={(['AVRO', 'PROTOBUF', 'JSON'] as const).map((value) => ({ value, label: schemaKindLabels[value] }))}
        value={kind}
        onchange={(value) => (kind = value)}
      />
    {/if}
    <div>
      <span class="label">Schema</span>
      <CodeEditor bind:text language={kind === 'PROTOBUF' ? 'text' : 'json'} label="Schema" height={240} numbered />
    </div>
    <Field
      label="References"
      hint="one per line, optional: name in the schema = subject version"
      error={'problem' in references ? references.problem : null}
    >
      {#snippet control(props)}
        <textarea
          {...props}
          class="mono"
          rows="2"
          bind:value={referenceText}
          spellcheck="false"
          placeholder="customer.proto = customer.proto 1"
        ></textarea>
      {/snippet}
    </Field>
    {#if checkError}<RefusalBox refusal={checkError} onretry={() => (retryCount += 1)} />{/if}
    <div class="verdict" role="status">
      {#if check?.problem}
        <p class="lost">{check.problem}</p>
      {:else if check?.conflict}
        <p class="lost">Not compatible with version {check.conflict.version}:</p>
        <ul>
          {#each check.conflict.reasons as reason}<li>{reason}</li>{/each}
        </ul>
      {:else if check?.known}
        <p>This is version {check.known} already.</p>
      {:else if check}
        <p>Compatible.</p>
      {/if}
      {#if check && check.changes.length > 0}<SchemaChanges changes={check.changes} />{/if}
    </div>
  </DialogForm>
</Dialog>

<style>
  .label {
    display: block;
    margin-bottom: 4px;
    font-weight: 500;
  }
  .verdict {
    display: grid;
    gap: 6px;
    min-height: 20px;
    max-height: 200px;
    overflow: auto;
  }
  .lost {
    color: var(--lost-text);
  }
  ul {
    margin: 0;
    padding-left: 18px;
    font-size: var(--size-table);
    line-height: 16px;
  }
</style>

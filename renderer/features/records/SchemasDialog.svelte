<!--
  Manages the schemas that the user pastes or loads to decode and encode messages. They are stored by the app.
-->
<script lang="ts">
  import { getPage } from '../../state/context.ts';
  import { readFileAsText } from '../../text/read-text.ts';
  import Button from '../../ui/Button.svelte';
  import CodeEditor from '../../ui/CodeEditor.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';
  import Field from '../../ui/Field.svelte';
  import { schemaTextLengthMax } from '../../../main/contract/endpoints/records.ts';
  import {
    validateSchemaText,
    type SavedSchema,
    savedSchemaKindLabels,
  } from '../../../main/serde/decoders/schema-decoders.ts';
  import { detectSchemaLanguage } from '../../../main/serde/schemas/schema-files.ts';

  let { open = $bindable(), onsaved }: { open: boolean; onsaved: (name: string) => void } = $props();
  const { schemas } = getPage();

  let name = $state('');
  let kind = $state<SavedSchema['kind']>('avro');
  let text = $state('');
  let message = $state<string | null>(null);
  const empty = $derived(text.trim() === '');
  const tooLong = $derived(text.length > schemaTextLengthMax);
  const validation = $derived(empty || tooLong ? { problem: null, messages: [] } : validateSchemaText(kind, text));
  const nameProblem = $derived(
    name !== '' && !/^[\w.-]{1,80}$/.test(name) ? 'Letters, digits, dots, dashes and underscores; at most 80.' : null,
  );
  const isNameTaken = $derived(schemas.list.some((schema) => schema.name === name));
  const sizeLimitText = `A saved schema can have at most ${schemaTextLengthMax / 1024 / 1024} MB.`;
  /** The name of the chosen file if it was too large to read. */
  let oversizedFileName = $state<string | null>(null);

  async function load(file: File | undefined): Promise<void> {
    if (!file) return;
    oversizedFileName = file.size > schemaTextLengthMax ? file.name : null;
    if (oversizedFileName !== null) return;
    text = await readFileAsText(file);
    kind = detectSchemaLanguage(file.name, text);
    if (name === '') name = file.name.replace(/\.(avsc|proto|json|txt)$/i, '').replaceAll(/[^\w.-]/g, '-');
  }

  function edit(schema: SavedSchema): void {
    ({ name, kind, text, message } = schema);
  }

  function save(): void {
    // The selected Protobuf message type may no longer exist, because the schema text can change after it is chosen.
    const isMessageDefined = kind === 'protobuf' && validation.messages.some((one) => one === message);
    schemas.save({ name, kind, text, message: isMessageDefined ? message : null });
    onsaved(name);
    open = false;
    // The dialog stays mounted. Clear the form, so that the next schema is not saved under this schema's name.
    [name, kind, text, message, oversizedFileName] = ['', 'avro', '', null, null];
  }
</script>

<Dialog
  bind:open
  title="Manage saved schemas"
  description="Saved schemas let you read and produce records without a registry. They are stored with your preferences. Confluent’s wire format is recognized."
  width={680}
>
  <DialogForm
    onsubmit={save}
    onclose={() => (open = false)}
    submit={isNameTaken ? 'Replace and use' : 'Save and use'}
    close="Close"
    disabled={name === '' || empty || tooLong || nameProblem !== null || validation.problem !== null}
  >
    {#if schemas.list.length > 0}
      <ul aria-label="Saved schemas">
        {#each schemas.list as schema (schema.name)}
          <li>
            <span class="name truncate">{schema.name}</span>
            <span class="caption">{savedSchemaKindLabels[schema.kind]}</span>
            <span class="space"></span>
            <Button size="small" onclick={() => edit(schema)}>Edit {schema.name}</Button>
            <Button size="small" look="quiet" onclick={() => schemas.remove(schema.name)}>Remove {schema.name}</Button>
          </li>
        {/each}
      </ul>
    {/if}
    <div class="line">
      <Field label="Name" error={nameProblem}>
        {#snippet control(props)}<input {...props} type="text" spellcheck="false" bind:value={name} />{/snippet}
      </Field>
      <Field label="Language">
        {#snippet control(props)}
          <select {...props} bind:value={kind}>
            <option value="avro">Avro (.avsc)</option>
            <option value="protobuf">Protobuf (.proto)</option>
            <option value="json">JSON Schema (.json)</option>
          </select>
        {/snippet}
      </Field>
      {#if kind === 'protobuf'}
        <Field label="Message">
          {#snippet control(props)}
            <select {...props} bind:value={message}>
              <option value={null}>from the framing, or the first</option>
              {#each validation.messages as one (one)}<option value={one}>{one}</option>{/each}
            </select>
          {/snippet}
        </Field>
      {/if}
    </div>
    <div class="head">
      <span class="label">Schema</span>
      <label class="file">
        From a file:
        <input
          type="file"
          accept=".avsc,.avdl,.json,.proto,.txt"
          onchange={(event) => void load(event.currentTarget.files?.[0])}
        />
      </label>
    </div>
    <CodeEditor bind:text language="json" label="Schema" height={220} />
    {#if oversizedFileName !== null}
      <p class="problem" role="alert">{oversizedFileName} is too large. {sizeLimitText}</p>
    {/if}
    {#if tooLong}
      <p class="problem" role="alert">{sizeLimitText}</p>
    {:else if validation.problem}
      <p class="problem" role="alert">The schema can’t be used: {validation.problem}.</p>
    {/if}
  </DialogForm>
</Dialog>

<style>
  ul {
    margin: 0;
    padding: 0;
    max-height: 112px;
    overflow: auto;
    list-style: none;
  }
  li,
  .head {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  li {
    padding: 2px 0;
    border-bottom: 1px solid var(--line);
  }
  .name,
  .label {
    font-weight: 500;
  }
  .space {
    flex: 1;
  }
  .line {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(150px, 1fr));
    gap: 12px;
  }
  .head {
    justify-content: space-between;
  }
  .file {
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .problem {
    font-size: var(--size-table);
    color: var(--lost-text);
    overflow-wrap: anywhere;
  }
</style>

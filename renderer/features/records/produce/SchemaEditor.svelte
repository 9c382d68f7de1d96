<!--
  Edits a key or value that has a schema, either as JSON or as a form. Both modes edit the same JSON text. The user can
  also insert a generated example.
-->
<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import CodeEditor from '../../../ui/CodeEditor.svelte';
  import { errorMessage } from '../../../../main/core/error-message.ts';
  import { getPage } from '../../../state/context.ts';
  import Segmented from '../../../ui/Segmented.svelte';
  import type { KeyOrValueDraft } from '../record-draft.ts';
  import ValueForm from './form/ValueForm.svelte';
  import type { SchemaCodec, EditorTextProblem } from './schema-codec.ts';
  import VersionSelect from './VersionSelect.svelte';

  type Props = { part: KeyOrValueDraft; schema: SchemaCodec; label: string; height: number };
  let { part = $bindable(), schema, label, height }: Props = $props();
  const { preferences } = getPage();
  const fields = $derived(schema.fieldsOf(part.message));
  const form = $derived(preferences.valueEditor === 'form' ? schema.form(part.message) : null);
  let failure = $state<string | null>(null);

  function check(text: string): readonly EditorTextProblem[] {
    const problem = text.trim() === '' ? null : schema.validate(text, part.message);
    return problem === null ? [] : [problem];
  }

  function insertExample(): void {
    try {
      part.text = schema.example(part.message);
      part.isNull = false;
      failure = null;
    } catch (error) {
      failure = errorMessage(error);
    }
  }
</script>

<div class="line">
  {#if schema.schema.version > 0}<VersionSelect bind:part {schema} {label} />{/if}
  {#if schema.messages.length > 1}
    <label>
      Message
      <select
        value={part.message ?? schema.defaultMessage}
        onchange={({ currentTarget }) => (part.message = currentTarget.value)}
      >
        {#each schema.messages as name (name)}<option>{name}</option>{/each}
      </select>
    </label>
  {/if}
  <Segmented
    label="Editor of the {label.toLowerCase()}"
    value={preferences.valueEditor}
    choices={[
      { value: 'json', label: 'JSON' },
      { value: 'form', label: 'Form' },
    ]}
    onchange={(next) => (preferences.valueEditor = next)}
  />
  <Button size="small" onclick={insertExample}>{part.text === '' ? 'Insert example' : 'Another example'}</Button>
  {#if failure !== null}<span class="lost" role="alert">{failure}</span>{/if}
</div>
{#if !part.isNull && form !== null}
  {#key form}
    <ValueForm
      bind:text={part.text}
      type={form}
      {label}
      height={Math.max(height, 320)}
      validate={(text) => schema.validate(text, part.message)}
    />
  {/key}
{:else if !part.isNull}
  <div class={['parts', { alone: fields.length === 0 }]}>
    <CodeEditor bind:text={part.text} language="json" {label} {height} {check} />
    {#if fields.length > 0}
      <dl aria-label="Fields of the {label.toLowerCase()}" style:max-height="{height}px">
        {#each fields as { name, text }, index (index)}
          <div>
            <dt class="mono">{name}</dt>
            <dd>{text}</dd>
          </div>
        {/each}
      </dl>
    {/if}
  </div>
{/if}

<style>
  .line,
  label {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .parts {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 250px;
    gap: 12px;
  }
  .alone {
    grid-template-columns: minmax(0, 1fr);
  }
  dl {
    display: grid;
    align-content: start;
    gap: 4px;
    overflow: auto;
    font-size: var(--size-table);
    line-height: 16px;
  }
  dt {
    overflow-wrap: anywhere;
  }
  dd {
    color: var(--text-3);
    overflow-wrap: anywhere;
  }
  .lost {
    color: var(--lost-text);
  }
</style>

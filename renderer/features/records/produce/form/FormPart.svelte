<!-- Renders the input for one field of a value. -->
<script lang="ts">
  import { isArray, isObject, type Json, JsonNumber, printJson } from '../../../../../main/serde/json/json-tree.ts';
  import { initialFormValue, parseNumberInput } from '../../../../../main/serde/schemas/forms/form-type.ts';
  import Button from '../../../../ui/Button.svelte';
  import ChoicePart from './ChoicePart.svelte';
  import ListPart from './ListPart.svelte';
  import MapPart from './MapPart.svelte';
  import type { NestedFieldSnippet, FormFieldProps } from './part-props.ts';
  import RecordPart from './RecordPart.svelte';

  const {
    type,
    value,
    label,
    absent,
    problem,
    onchange,
    inner,
    isRoot = false,
  }: FormFieldProps & { readonly inner: NestedFieldSnippet } = $props();
  const isInvalid = $derived(problem?.length === 0);

  /** The text for the input, or null if the value cannot be edited as text. */
  const inputText = $derived.by((): string | null => {
    if (value === undefined) return '';
    if (type.kind === 'any') return printJson(value);
    if (value instanceof JsonNumber) return value.text;
    // Text fields normalize line endings and would lose carriage returns.
    return typeof value === 'string' && !value.includes('\r') ? value : null;
  });
  const placeholder = $derived(value === '' ? 'empty' : (absent ?? 'needed'));

  function handleInput(text: string): void {
    if (type.kind === 'number') return onchange(parseNumberInput(text));
    onchange(type.kind === 'any' ? jsonOrText(text) : text);
  }

  /**
   * Wraps the typed text so that it is copied into the JSON document verbatim, even if it is invalid JSON. `JsonNumber`
   * is used as the wrapper only because `printJson` prints its text unchanged.
   */
  function jsonOrText(text: string): Json | undefined {
    return text.trim() === '' ? undefined : new JsonNumber(text);
  }

  const choices = $derived(type.kind === 'truth' ? [true, false] : type.kind === 'enum' ? type.symbols : []);
  const chosen = $derived(value === undefined ? -1 : choices.findIndex((each) => printJson(each) === printJson(value)));
  const nameOf = (choice: Json): string => (typeof choice === 'string' ? choice : printJson(choice));
</script>

{#snippet other()}
  <span class="other">
    <code>{printJson(value ?? null)}</code>
    <Button size="small" onclick={() => onchange(initialFormValue(type))}>Reset</Button>
  </span>
{/snippet}

{#if type.kind === 'choice'}
  <ChoicePart {isRoot} {type} {value} {label} {absent} {problem} {onchange} {inner} />
{:else if type.kind === 'truth' || type.kind === 'enum'}
  <select
    aria-label={label}
    aria-invalid={isInvalid}
    value={value !== undefined && chosen < 0 ? 'other' : `${chosen}`}
    onchange={({ currentTarget }) => onchange(choices[Number(currentTarget.value)])}
  >
    {#if absent !== null || value === undefined}<option value="-1">{absent ?? 'Choose'}</option>{/if}
    {#if value !== undefined && chosen < 0}<option value="other" disabled>{nameOf(value)}</option>{/if}
    {#each choices as choice, index (index)}<option value={`${index}`}>{nameOf(choice)}</option>{/each}
  </select>
{:else if type.kind === 'null'}
  <span class="quiet">null</span>
{:else if type.kind === 'number' || type.kind === 'text' || type.kind === 'any'}
  {#if inputText === null}
    {@render other()}
  {:else if inputText.includes('\n')}
    <textarea
      rows={Math.min(8, inputText.split('\n').length)}
      spellcheck="false"
      aria-label={label}
      aria-invalid={isInvalid}
      value={inputText}
      oninput={({ currentTarget }) => handleInput(currentTarget.value)}
    ></textarea>
  {:else}
    <input
      type="text"
      spellcheck="false"
      autocomplete="off"
      inputmode={type.kind === 'number' ? 'decimal' : undefined}
      aria-label={label}
      aria-invalid={isInvalid}
      {placeholder}
      value={inputText}
      oninput={({ currentTarget }) => handleInput(currentTarget.value)}
    />
  {/if}
{:else if value === undefined}
  <span class="other">
    <span class="quiet">{absent ?? 'needed'}</span>
    <Button size="small" onclick={() => onchange(initialFormValue(type))}>Set</Button>
  </span>
{:else if type.kind === 'record' && isObject(value)}
  <RecordPart {isRoot} {type} {value} {label} {problem} {onchange} {inner} />
{:else if type.kind === 'list' && isArray(value)}
  <ListPart items={type.items} {value} {label} {problem} {onchange} {inner} />
{:else if type.kind === 'map' && isObject(value)}
  <MapPart items={type.items} {value} {label} {problem} {onchange} {inner} />
{:else}
  {@render other()}
{/if}

<style>
  :is(input, select, textarea) {
    width: 100%;
  }
  .quiet {
    color: var(--text-3);
  }
  .other {
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 26px;
    min-width: 0;
  }
  code {
    font-family: var(--font-mono);
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>

<!-- The form controls for one value of a drill file, derived from the value's shape. -->
<script lang="ts" module>
  export type EditedValue = {
    readonly shape: DrillShape;
    readonly label: string;
    readonly hint?: string | undefined;
    readonly value: unknown;
    /** The problems at or below this value, without its path. */
    readonly problems: readonly FileProblem[];
    readonly isRequired?: boolean;
    /** True for a whole step, which has too many alternatives for a drop-down list. */
    readonly isStep?: boolean;
    readonly fallback?: string | undefined;
    /** Receives undefined if the value is to be left out of the file. */
    readonly onchange: (value: unknown) => void;
  };
</script>

<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import { untrack, type Snippet } from 'svelte';
  import type { DrillField, DrillShape } from '../../../../main/contract/drill-grammar.ts';
  import { assignProblems, formatProblems, problemsAt } from '../../../../main/drills/common/drill-problems.ts';
  import { asYamlMap, formatYamlValue, isYamlMap } from '../../../../main/serde/yaml/edit-yaml.ts';
  import Button from '../../../ui/Button.svelte';
  import Field from '../../../ui/Field.svelte';
  import IconButton from '../../../ui/IconButton.svelte';
  import type { FileProblem } from '../../../../main/core/text/file-problems.ts';
  import {
    describeAlternative,
    describeOption,
    findShortField,
    hasTarget,
    initialFields,
    initialValue,
    listAlternatives,
    parseTypedValue,
    type FormOption,
  } from './drill-forms.ts';
  import { listValues, replaceEntry, type DrillScope } from './drill-names.ts';
  import DurationInput from './DurationInput.svelte';
  import StepPicker from './StepPicker.svelte';
  import TargetStage from './TargetStage.svelte';

  /** `nested` renders this component for a member of the value. Importing it here would be an import cycle. */
  type Props = EditedValue & { scope: DrillScope; showsAll: boolean; nested: Snippet<[EditedValue]> };
  const {
    scope,
    showsAll,
    shape,
    label,
    hint,
    value,
    problems,
    isRequired = true,
    isStep = false,
    fallback,
    onchange,
    nested,
  }: Props = $props();
  const uid = $props.id();

  const toText = (each: unknown): string => (typeof each === 'string' ? each : formatYamlValue(each));
  const parts = $derived(value === undefined || value === null ? [] : [value].flat().map(toText));
  const text = $derived(parts.join(', '));
  const known = $derived(listValues(scope, shape));
  const isSelect = $derived(shape.kind === 'choice' || (shape.kind === 'text' && Boolean(shape.refersTo?.length)));
  /** The text as it was typed, so that `0.50` is not rewritten as `0.5` under the cursor. */
  let typedText = $state('');
  let isStageOpen = $state(false);

  const shortField = $derived(findShortField(shape));
  const map = $derived(shortField && !isYamlMap(value) ? { [shortField.key]: value } : asYamlMap(value));
  const isShort = $derived(shape.kind === 'fields' && shape.short !== undefined && !shortField && !isYamlMap(value));
  const fields = $derived(shape.kind === 'fields' ? shape.fields : []);
  const chosen = $derived(fields.find((each) => each.group && each.key in map));
  const alternatives = $derived(listAlternatives(scope, shape));
  const problemsOf = $derived(assignProblems(fields, map, isShort ? [] : problems));
  /** An advanced field that had a value when the form opened stays visible when it is emptied. */
  const openedWith = untrack(() => map);
  /** Only a step that acts on a broker can name it. */
  const takesAlias = $derived(chosen !== undefined && hasTarget(chosen.shape));

  function isShown({ key, group, isAdvanced, shape: member }: DrillField): boolean {
    if (group || (key === 'as' && !takesAlias && !(key in map))) return false;
    const isSet = [map, openedWith].some((values) => key in values && values[key] !== (member.initial ?? null));
    return !isAdvanced || showsAll || isSet || problemsOf(key).length > 0;
  }

  function setField(key: string, member: unknown): void {
    const next = replaceEntry(map, key, key, member);
    onchange(shortField?.key === key && !isYamlMap(value) ? member : next);
  }

  /** Switches between a single value, fields and no value, or to another alternative, which keeps a target that fits. */
  function setForm(form: string): void {
    const next = alternatives.find(({ key }) => key === form);
    if (next === undefined) {
      if (form === 'short' && shape.kind === 'fields' && shape.short) return onchange(initialValue(scope, shape.short));
      return onchange(form === '' ? undefined : initialFields(scope, shape));
    }
    const given = map[chosen?.key ?? ''];
    const old = isYamlMap(given) ? given['of'] : given;
    const isRepair = [chosen?.shape, next.shape].some((each) => each?.kind === 'role' && each.downState !== undefined);
    const fits = typeof old === 'string' && !isRepair && listValues(scope, next.shape).includes(old);
    onchange(replaceEntry(map, chosen?.key ?? null, form, fits ? old : initialValue(scope, next.shape)));
  }

  function setRoles(roles: readonly string[]): void {
    onchange(roles.length > 1 ? roles : roles[0]);
  }

  function addItem(item: DrillShape, items: readonly unknown[]): void {
    onchange([...items, listValues(scope, item).find((each) => !items.includes(each)) ?? initialValue(scope, item)]);
  }

  /** Keeps the rows of a map apart while two of them have the same key, as happens during typing. */
  let typedEntries = $state.raw<readonly (readonly [string, unknown])[]>();
  const entries = $derived(typedEntries ?? Object.entries(map));
  function setEntries(next: readonly (readonly [string, unknown])[]): void {
    typedEntries = next;
    const complete = next.filter(([key]) => key !== '');
    onchange(complete.length === 0 && !isRequired ? undefined : Object.fromEntries(complete));
  }
</script>

{#snippet member(field: DrillField, name: string)}
  {@render nested({
    shape: field.shape,
    label: name,
    hint: field.hint,
    value: map[field.key],
    problems: problemsOf(field.key),
    isRequired: field.isRequired || field === chosen,
    fallback: field.fallback,
    onchange: (next) => setField(field.key, field === chosen ? (next ?? '') : next),
  })}
{/snippet}

{#snippet options(all: readonly FormOption[])}
  {#each new Set(all.map((each) => each.group)) as group (group)}
    {const members = $derived(all.filter((each) => each.group === group))}
    {#snippet rows()}
      {#each members as each (each.value)}
        <option value={each.value} disabled={each.isDisabled}>
          {each.label}
        </option>
      {/each}
    {/snippet}
    {#if group}<optgroup label={group}>{@render rows()}</optgroup>{:else}{@render rows()}{/if}
  {/each}
{/snippet}

{#snippet failure(own: readonly FileProblem[])}
  {#if own.length > 0}<p role="alert">{formatProblems(own)}</p>{/if}
{/snippet}

{#snippet remover(name: string, onclick: () => void)}
  <IconButton label="Remove {name}" size={28} {onclick}><X size={14} /></IconButton>
{/snippet}

{#if shape.kind === 'fields'}
  {#if isStep}
    <StepPicker
      steps={alternatives.map((field) => describeAlternative(scope, field))}
      chosen={chosen?.key}
      onchoose={setForm}
    />
  {:else if alternatives.length > 0 || shape.shortLabel || isShort || !isRequired}
    <Field {label}>
      {#snippet control(props)}
        <select
          {...props}
          value={value === undefined && !isRequired ? '' : isShort ? 'short' : (chosen?.key ?? 'fields')}
          onchange={(event) => setForm(event.currentTarget.value)}
        >
          {#if !isRequired}<option value="">{fallback === undefined ? 'None' : `Default (${fallback})`}</option>{/if}
          {#if shape.shortLabel || isShort}<option value="short">{shape.shortLabel ?? 'Duration'}</option>{/if}
          {#if alternatives.length === 0}<option value="fields">{shape.fieldsLabel ?? 'Custom'}</option>{/if}
          {@render options(alternatives.map((field) => describeAlternative(scope, field)))}
        </select>
      {/snippet}
    </Field>
  {/if}
  {#if isShort && shape.short}
    {#if value !== undefined}
      {const name = $derived(shape.shortLabel ?? 'Duration')}
      {@render nested({ shape: shape.short, label: name, value, problems, onchange: (next) => onchange(next ?? '') })}
    {/if}
  {:else if value !== undefined || isRequired}
    {#if chosen && !(chosen.shape.kind === 'choice' && chosen.shape.options[0] === map[chosen.key])}
      {#key chosen.key}{@render member(chosen, chosen.valueLabel ?? chosen.label)}{/key}
    {:else if chosen}
      {@render failure(problemsOf(chosen.key))}
    {/if}
    {#each fields.filter(isShown) as field (field.key)}{@render member(field, field.label)}{/each}
    {@render failure(problemsOf(''))}
  {/if}
{:else if shape.kind === 'list'}
  {const items = $derived(value === undefined ? [] : [value].flat())}
  <fieldset>
    <legend>{label} <span>{hint}</span></legend>
    {#each items as item, index (index)}
      <div class={['row', { pair: shape.item.kind === 'fields' || shape.item.kind === 'role' }]}>
        {@render nested({
          shape: shape.item,
          label: `${shape.itemLabel} ${index + 1}`,
          value: item,
          problems: problemsAt(problems, [index]),
          onchange: (next) => onchange(items.with(index, next ?? '')),
        })}
        {@render remover(`${shape.itemLabel.toLowerCase()} ${index + 1}`, () =>
          onchange(items.length > 1 ? items.toSpliced(index, 1) : undefined),
        )}
      </div>
    {/each}
    <Button size="small" onclick={() => addItem(shape.item, items)}>Add {shape.itemLabel.toLowerCase()}</Button>
    {@render failure(problems.filter(({ path }) => typeof path[0] !== 'number'))}
  </fieldset>
{:else if shape.kind === 'map'}
  <fieldset>
    <legend>{label} <span>{hint}</span></legend>
    {#each entries as [key, member], index (index)}
      <div class="row pair">
        {@render nested({
          shape: shape.key,
          label: 'Key',
          value: key,
          problems: [],
          onchange: (next) => setEntries(entries.with(index, [toText(next ?? ''), member])),
        })}
        {@render nested({
          shape: shape.value,
          label: 'Value',
          value: member,
          problems: [],
          onchange: (next) => setEntries(entries.with(index, [key, next ?? ''])),
        })}
        {@render remover(key || 'the entry', () => setEntries(entries.toSpliced(index, 1)))}
      </div>
    {/each}
    <Button size="small" onclick={() => setEntries([...entries, ['', '']])}>Add to {label.toLowerCase()}</Button>
    {@render failure(problems)}
  </fieldset>
{:else}
  <Field {label} {hint} error={formatProblems(problems)}>
    {#snippet control(props)}
      {#if shape.kind === 'duration'}
        <DurationInput control={props} {value} {fallback} {onchange} />
      {:else if isSelect}
        <select
          {...props}
          value={text}
          onchange={(event) => onchange(parseTypedValue(shape, event.currentTarget.value))}
        >
          {#if !isRequired}
            <option value="">
              {fallback === undefined ? 'None' : `Default: ${describeOption(scope, shape, fallback).label}`}
            </option>
          {:else if text === ''}
            <option value="">
              {known.length === 0 ? 'The drill has none yet' : 'Choose one'}
            </option>
          {/if}
          {@render options(
            [...new Set([...known, text])].filter(Boolean).map((each) => describeOption(scope, shape, each)),
          )}
        </select>
      {:else}
        <input
          {...props}
          value={parseTypedValue(shape, typedText) === value ? typedText : text}
          placeholder={fallback}
          spellcheck="false"
          autocomplete="off"
          list={shape.kind === 'text' && known.length > 0 ? uid : undefined}
          onfocus={() => (isStageOpen = true)}
          oninput={({ currentTarget: { value: typed } }) => {
            typedText = typed;
            if (shape.kind === 'role' && shape.isList && typed.includes(', ')) setRoles(typed.split(', '));
            else onchange(parseTypedValue(shape, typed));
          }}
        />
        {#if shape.kind === 'text'}
          <datalist id={uid}>
            {#each known as option (option)}<option value={option}></option>{/each}
          </datalist>
        {/if}
      {/if}
    {/snippet}
  </Field>
  {#if shape.kind === 'role' && (isRequired || isStageOpen)}
    <TargetStage {scope} {shape} {label} chosen={parts} onchange={setRoles} />
  {/if}
{/if}

<style>
  fieldset {
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    grid-column: 1 / -1;
    gap: 8px;
    min-width: 0;
    margin: 0;
    padding: 8px;
    border: 1px solid var(--line);
    border-radius: var(--radius-panel);
  }
  legend {
    padding: 0 4px;
    font-weight: 500;
  }
  :is(span, p) {
    color: var(--text-3);
    font-size: var(--size-table);
    font-weight: 400;
  }
  p {
    grid-column: 1 / -1;
    width: 100%;
    color: var(--lost-text);
  }
  .row {
    display: flex;
    align-items: end;
    gap: 4px;
  }
  .row > :global(.field) {
    flex: 1 1 96px;
    width: 96px;
  }
  .pair {
    flex-wrap: wrap;
    width: 100%;
    gap: 8px;
  }
</style>

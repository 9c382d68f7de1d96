<!-- Edits a union value: a type selector and the field for the chosen type. -->
<script lang="ts">
  import type { Json } from '../../../../../main/serde/json/json-tree.ts';
  import { initialFormValue, type TypeChoiceForm } from '../../../../../main/serde/schemas/forms/form-type.ts';
  import type { ValuePath } from '../../../../../main/serde/schemas/value-problem.ts';
  import type { NestedFieldSnippet } from './part-props.ts';
  import { narrowErrorPathToField } from './problem-path.ts';

  type Props = {
    type: TypeChoiceForm;
    value: Json | undefined;
    label: string;
    absent: string | null;
    problem: ValuePath | null;
    onchange: (next: Json | undefined) => void;
    inner: NestedFieldSnippet;
    isRoot: boolean;
  };
  const { type, value, label, absent, problem, onchange, inner, isRoot }: Props = $props();
  const options = $derived(type.options());
  const chosen = $derived(value === undefined ? null : type.chosen(value));
  const index = $derived(chosen?.index ?? -1);
  /**
   * The index of the union's first non-null type. It is -1 unless that type is text or a number.
   *
   * The form shows a text box for this type while the value is null or unset. The user can then enter a value without
   * choosing a type first.
   */
  const defaultIndex = $derived.by(() => {
    const nonNullIndex = options.findIndex(({ kind }) => kind !== 'null');
    const kind = options[nonNullIndex]?.kind;
    return kind === 'text' || kind === 'number' ? nonNullIndex : -1;
  });
  const shownIndex = $derived(options[index]?.kind === 'null' || index < 0 ? defaultIndex : index);
  const option = $derived(options[shownIndex]);
  /**
   * The location of the validation error within the chosen type's value, or null. For a wrapped value such as
   * `{"string": "x"}`, the leading type name is removed from the path.
   */
  const innerProblem = $derived.by(() => {
    if (problem === null || problem.length === 0 || chosen === null || chosen.value === value) return problem;
    return narrowErrorPathToField(problem, problem[0]);
  });

  /** Remembers the input for each type, to restore it when the user switches back. */
  const inputsByType = new Map<number, Json>();
  function choose(next: number): void {
    const blank = options[next];
    if (chosen !== null) inputsByType.set(chosen.index, chosen.value);
    if (blank === undefined) return onchange(undefined);
    onchange(type.written(next, inputsByType.get(next) ?? initialFormValue(blank)));
  }
</script>

<div class={['choice', { wide: option !== undefined && !['text', 'number', 'enum', 'truth'].includes(option.kind) }]}>
  <select
    aria-label="Type of {label}"
    aria-invalid={problem?.length === 0 && index < 0}
    value={`${index}`}
    onchange={({ currentTarget }) => choose(Number(currentTarget.value))}
  >
    {#if index < 0}
      <option value="-1" disabled>
        {value === undefined ? (absent ?? 'Choose') : 'none of these'}
      </option>
    {/if}
    {#each options as each, position (position)}<option value={`${position}`}>{each.words}</option>{/each}
  </select>
  {#if option !== undefined}
    {@render inner({
      type: option,
      value: index === shownIndex ? chosen?.value : undefined,
      label,
      isRoot,
      absent: value === undefined || option.kind === 'truth' || option.kind === 'enum' ? absent : 'null',
      problem: innerProblem,
      onchange: (next) => onchange(next === undefined ? undefined : type.written(shownIndex, next)),
    })}
  {/if}
</div>

<style>
  .choice {
    display: grid;
    grid-template-columns: minmax(80px, 130px) minmax(0, 1fr);
    gap: 4px;
    align-items: start;
    min-width: 0;
  }
  .wide {
    grid-template-columns: minmax(0, 1fr);
  }
  select {
    width: 100%;
  }
</style>

<!-- Edits the entries of a map, or of an object without declared properties. -->
<script lang="ts">
  import Plus from '@lucide/svelte/icons/plus';
  import X from '@lucide/svelte/icons/x';
  import type { Json, JsonObject } from '../../../../../main/serde/json/json-tree.ts';
  import { initialFormValue, type InputFormDescription } from '../../../../../main/serde/schemas/forms/form-type.ts';
  import type { ValuePath } from '../../../../../main/serde/schemas/value-problem.ts';
  import Button from '../../../../ui/Button.svelte';
  import IconButton from '../../../../ui/IconButton.svelte';
  import type { NestedFieldSnippet } from './part-props.ts';
  import { narrowErrorPathToField } from './problem-path.ts';

  type Props = {
    items: () => InputFormDescription;
    value: JsonObject;
    label: string;
    problem: ValuePath | null;
    onchange: (next: Json) => void;
    inner: NestedFieldSnippet;
  };
  const { items, value, label, problem, onchange, inner }: Props = $props();
  const type = $derived(items());
  /** A name that was rejected because another entry already uses it. */
  let taken = $state<string | null>(null);

  function add(): void {
    let name = 'key';
    for (let number = 2; value.has(name); number++) name = `key${number}`;
    onchange(new Map([...value, [name, initialFormValue(type)]]));
  }

  function duplicateKey(input: HTMLInputElement, old: string): void {
    const name = input.value;
    taken = name !== old && value.has(name) ? name : null;
    if (taken !== null) {
      input.value = old;
      return;
    }
    onchange(new Map(Array.from(value, ([key, each]) => [key === old ? name : key, each])));
  }
</script>

<div class="map">
  {#each value as [name, each], index (index)}
    <div class="entry">
      <input
        type="text"
        class="mono"
        spellcheck="false"
        aria-label="Name in {label}"
        placeholder="empty"
        value={name}
        onchange={({ currentTarget }) => duplicateKey(currentTarget, name)}
      />
      <div class="part">
        {@render inner({
          type,
          value: each,
          label: `${label}.${name}`,
          absent: null,
          problem: narrowErrorPathToField(problem, name),
          onchange: (next) => onchange(new Map([...value, [name, next ?? null]])),
        })}
      </div>
      <IconButton
        label="Remove {label}.{name}"
        onclick={() => onchange(new Map([...value].filter(([key]) => key !== name)))}
      >
        <X size={13} />
      </IconButton>
    </div>
  {/each}
  {#if taken !== null}<span class="lost" role="alert">The entry “{taken}” already exists.</span>{/if}
  <span>
    <Button size="small" onclick={add}><Plus size={13} /> Entry of {label}</Button>
  </span>
</div>

<style>
  .map {
    display: grid;
    gap: 4px;
    min-width: 0;
  }
  .entry {
    display: grid;
    grid-template-columns: minmax(60px, 140px) minmax(0, 1fr) 24px;
    gap: 4px;
    align-items: start;
  }
  .part {
    min-width: 0;
  }
  .lost {
    color: var(--lost-text);
  }
</style>

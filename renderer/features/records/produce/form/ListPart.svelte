<!-- Edits the items of a list. -->
<script lang="ts">
  import { tick } from 'svelte';
  import Plus from '@lucide/svelte/icons/plus';
  import X from '@lucide/svelte/icons/x';
  import type { Json } from '../../../../../main/serde/json/json-tree.ts';
  import {
    initialFormValue,
    type InputFormDescription,
    needsWideLayout,
  } from '../../../../../main/serde/schemas/forms/form-type.ts';
  import type { ValuePath } from '../../../../../main/serde/schemas/value-problem.ts';
  import { formatCount } from '../../../../text/format.ts';
  import Button from '../../../../ui/Button.svelte';
  import IconButton from '../../../../ui/IconButton.svelte';
  import type { NestedFieldSnippet } from './part-props.ts';
  import { narrowErrorPathToField } from './problem-path.ts';

  type Props = {
    items: () => InputFormDescription;
    value: readonly Json[];
    label: string;
    problem: ValuePath | null;
    onchange: (next: Json) => void;
    inner: NestedFieldSnippet;
  };
  const { items, value, label, problem, onchange, inner }: Props = $props();
  const type = $derived(items());
  /** The number of items to render. Long lists are revealed in steps, because rendering many inputs is slow. */
  let shownMax = $state(50);
  let list = $state<HTMLElement>();

  async function addAt(index: number): Promise<void> {
    onchange(value.toSpliced(index, 0, initialFormValue(type)));
    shownMax = Math.max(shownMax, index + 1);
    await tick();
    list?.children[index]?.querySelector<HTMLElement>('input, select, textarea, button')?.focus();
  }

  /** In a list of simple values, Enter adds an item after the current one. */
  function handleKeydown(event: KeyboardEvent, index: number): void {
    if (event.key !== 'Enter' || !(event.target instanceof HTMLInputElement) || event.defaultPrevented) return;
    if (needsWideLayout(type)) return;
    event.preventDefault();
    void addAt(index + 1);
  }
</script>

<div class="list">
  <div class="items" bind:this={list}>
    {#each value.slice(0, shownMax) as item, index (index)}
      <!-- svelte-ignore a11y_no_static_element_interactions -->
      <div class="item" onkeydown={(event) => handleKeydown(event, index)}>
        <span class="index">{index}</span>
        <div class="part">
          {@render inner({
            type,
            value: item,
            label: `${label}[${index}]`,
            absent: null,
            problem: narrowErrorPathToField(problem, index),
            onchange: (next) => onchange(value.with(index, next ?? null)),
          })}
        </div>
        <IconButton label="Remove {label}[{index}]" onclick={() => onchange(value.toSpliced(index, 1))}>
          <X size={13} />
        </IconButton>
      </div>
    {/each}
  </div>
  {#if value.length > shownMax}
    <Button size="small" onclick={() => (shownMax *= 4)}>Show more of {formatCount(value.length)} items</Button>
  {/if}
  <span>
    <Button size="small" onclick={() => void addAt(value.length)}><Plus size={13} /> Item of {label}</Button>
  </span>
</div>

<style>
  .list,
  .items {
    display: grid;
    gap: 4px;
    min-width: 0;
  }
  .item {
    display: grid;
    grid-template-columns: 20px minmax(0, 1fr) 24px;
    gap: 4px;
    align-items: start;
  }
  .index {
    padding-top: 5px;
    color: var(--text-3);
    font-size: var(--size-caption);
  }
  .part {
    min-width: 0;
  }
</style>

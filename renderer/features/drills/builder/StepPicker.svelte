<!-- Chooses the kind of a step. It offers the common steps, and the others through a filter or a full list. -->
<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import { filterSteps, type FormOption } from './drill-forms.ts';

  type Props = { steps: readonly FormOption[]; chosen: string | undefined; onchoose: (key: string) => void };
  const { steps, chosen, onchoose }: Props = $props();
  const uid = $props.id();
  let filter = $state('');
  let showsAll = $state(false);
  let list = $state<HTMLElement>();

  const matches = $derived(showsAll ? steps : filterSteps(steps, filter));
  /** The chosen step is always listed, because the fields below belong to it. */
  const listed = $derived([...new Set([...matches, ...steps.filter(({ value }) => value === chosen)])]);

  /** Enter chooses the best match. Submitting the form instead would add the step that was chosen before. */
  function onkeydown(event: KeyboardEvent): void {
    const isFiltered = filter.trim() !== '';
    if (event.key !== 'ArrowDown' && !(event.key === 'Enter' && isFiltered)) return;
    event.preventDefault();
    const key = isFiltered ? matches.find(({ isDisabled }) => !isDisabled)?.value : chosen;
    if (key === undefined) return;
    if (key !== chosen) onchoose(key);
    list?.querySelector<HTMLElement>(`[value="${key}"]`)?.focus();
  }

  function toggleAll(): void {
    showsAll = !showsAll;
    filter = '';
  }
</script>

<div class="picker">
  <div class="filter">
    <input
      aria-label="Filter steps"
      placeholder="Filter steps, such as freeze, disk or consumer"
      autocomplete="off"
      spellcheck="false"
      bind:value={filter}
      oninput={() => (showsAll = false)}
      {onkeydown}
    />
    <Button look="quiet" aria-expanded={showsAll} onclick={toggleAll}>
      {showsAll ? 'Show common steps' : `Show all ${steps.length}`}
    </Button>
  </div>
  {#if matches.length === 0}<p class="caption" role="status">No step matches “{filter}”.</p>{/if}
  <div class="options" role="radiogroup" aria-label="Step" bind:this={list}>
    {#each listed as { value, label, group, isDisabled }, index (value)}
      {#if showsAll && group !== listed[index - 1]?.group}<span class="caption">{group}</span>{/if}
      <label>
        <input
          type="radio"
          name={uid}
          {value}
          checked={value === chosen}
          disabled={isDisabled}
          onchange={() => onchoose(value)}
        />
        {label}
      </label>
    {/each}
  </div>
</div>

<style>
  .picker {
    display: grid;
    grid-column: 1 / -1;
    gap: 8px;
  }
  .filter {
    display: grid;
    grid-template-columns: 1fr auto;
    gap: 8px;
  }
  .options {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    max-height: 204px;
    overflow-y: auto;
  }
  span {
    width: 100%;
  }
  label {
    display: flex;
    align-items: center;
    gap: 6px;
    height: 28px;
    padding: 0 10px 0 8px;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-control);
  }
  label:has(:checked) {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  label:has(:disabled) {
    color: var(--text-3);
  }
  label input {
    margin: 0;
  }
</style>

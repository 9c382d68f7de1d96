<!-- Selects the observed producer or the preset with which a topic is simulated, and keeps it in the address. -->
<script lang="ts">
  import { getPage } from '../../state/context.ts';
  import type { ProducerChoice } from './producer-choice.ts';

  const { choices, current }: { choices: readonly ProducerChoice[]; current: string } = $props();
  const { router } = getPage();
  const groups = $derived(
    [
      { label: 'Observed producers', options: choices.filter(({ producer }) => producer !== null) },
      { label: 'Assumed presets', options: choices.filter(({ producer }) => producer === null) },
    ].filter(({ options }) => options.length > 0),
  );

  function choose(id: string): void {
    const producer = choices.find((choice) => choice.id === id)?.producer;
    router.setQuery({ producer: producer?.key ?? null, preset: producer ? null : id });
  }
</script>

<label>
  Producer
  <select value={current} onchange={(event) => choose(event.currentTarget.value)}>
    {#each groups as group (group.label)}
      <optgroup label={group.label}>
        {#each group.options as { id, label } (id)}<option value={id}>{label}</option>{/each}
      </optgroup>
    {/each}
  </select>
</label>

<style>
  label {
    display: flex;
    align-items: center;
    gap: 6px;
    color: var(--text-2);
    white-space: nowrap;
  }
  select {
    max-width: 200px;
    text-overflow: ellipsis;
  }
</style>

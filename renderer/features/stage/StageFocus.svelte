<!-- Selects the topic that the stage shows, or with another label, the group. -->
<script lang="ts">
  type Props = { topics: readonly string[]; topic: string; label?: string; onchange: (topic: string) => void };
  const { topics, topic, label = 'Topic on the stage', onchange }: Props = $props();

  // True once the user has hovered over or focused the select. A long option list is rendered only then, because a
  // cluster can have thousands of topics.
  let hasInteracted = $state(false);
  const eagerMax = 50;
</script>

{#if topics.length > 1}
  <select
    aria-label={label}
    value={topic}
    onpointerenter={() => (hasInteracted = true)}
    onfocus={() => (hasInteracted = true)}
    onchange={(event) => onchange(event.currentTarget.value)}
  >
    {#if topic === ''}<option value="" hidden></option>{/if}
    {#each hasInteracted || topics.length <= eagerMax ? topics : [topic || topics[0]] as name (name)}
      <option value={name}>
        {name}
      </option>
    {/each}
  </select>
{/if}

<style>
  select {
    field-sizing: content;
    min-width: 120px;
    max-width: 380px;
    text-overflow: ellipsis;
    font-variant-numeric: normal;
  }
</style>

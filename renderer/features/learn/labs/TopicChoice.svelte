<!-- Copies the partition and consumer counts from a topic in the current cluster. -->
<script lang="ts">
  import { getModel, getPage } from '../../../state/context.ts';
  import Field from '../../../ui/Field.svelte';
  import { countPartitionsAndConsumers, selectableTopics } from './topic-layout.ts';

  const { router } = getPage();
  const model = getModel();
  const topics = $derived(selectableTopics(model.current));
  const chosen = $derived(router.query('topic'));

  function choose(topic: string): void {
    const { partitions, members } =
      topic === '' ? { partitions: null, members: null } : countPartitionsAndConsumers(model.current, topic);
    router.setQuery({
      topic: topic || null,
      partitions: partitions === null ? null : String(partitions),
      members: members === null ? null : String(members),
    });
  }
</script>

{#if topics.length > 0}
  <Field label="Copy from" inline>
    {#snippet control(props)}
      <select
        {...props}
        value={chosen}
        data-tip="Copies the partition count of a topic in this cluster, and the number of members that read it in its largest group"
        onchange={(event) => choose(event.currentTarget.value)}
      >
        <option value="">no topic</option>
        {#each topics as { topic, partitionCount } (topic)}
          <option value={topic}>{topic} ({partitionCount})</option>
        {/each}
      </select>
    {/snippet}
  </Field>
{/if}

<style>
  /* A topic name can be 249 characters long and would push the other fields aside. */
  select {
    max-width: 150px;
  }
</style>

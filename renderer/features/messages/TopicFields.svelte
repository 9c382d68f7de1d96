<!-- Chooses the topic and the partition whose messages are shown. -->
<script lang="ts">
  import { getModel, getPage } from '../../state/context.ts';
  import { deferRendering } from '../../ui/defer-rendering.ts';

  const { topic, partition }: { topic: string; partition: number | null } = $props();
  const { router, preferences } = getPage();
  const model = getModel();
  const topics = $derived(
    model.current.topics.filter((one) => preferences.showInternal || !one.internal || one.topic === topic),
  );
  const partitions = $derived(model.current.partitions.get(topic) ?? []);
  /** Defer rendering the topic options, of which there can be hundreds. */
  let listsAll = $state(false);
  $effect(() => deferRendering(() => (listsAll = true)));
</script>

<label class="topic"
  ><span class="visually-hidden">Topic</span>
  <select value={topic} onchange={(event) => router.go('messages', [event.currentTarget.value])}>
    {#each listsAll ? topics : topics.filter((one) => one.topic === topic) as one (one.topic)}<option value={one.topic}
        >{one.topic}</option
      >{/each}
  </select></label
>
<label class="topic"
  ><span class="visually-hidden">Partition</span>
  <select
    value={partition === null ? '' : `${partition}`}
    onchange={(event) => router.setQuery({ partition: event.currentTarget.value })}
  >
    <option value="">{partitions.length === 1 ? '1 partition' : `all ${partitions.length} partitions`}</option>
    {#each partitions as one (one.partition)}<option value={`${one.partition}`}>partition {one.partition}</option
      >{/each}
  </select></label
>

<style>
  .topic select {
    max-width: min(480px, 36vw);
    /* Size the select to its current value instead of its longest option. */
    field-sizing: content;
    font-weight: 550;
    color: var(--text-1);
  }
</style>

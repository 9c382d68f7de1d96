<!-- The Topics screen: the topic list, one topic or one partition, depending on the route. -->
<script lang="ts">
  import PartitionPage from '../features/partition/PartitionPage.svelte';
  import TopicList from '../features/topics/TopicList.svelte';
  import TopicPage from '../features/topics/TopicPage.svelte';
  import { getPage } from '../state/context.ts';

  const { router } = getPage();
  const topic = $derived(router.route.path[0]);
  const partition = $derived(router.route.path[1]);
</script>

<main>
  {#if topic === undefined}
    <TopicList />
  {:else if partition === undefined || !/^\d+$/.test(partition)}
    {#key topic}<TopicPage {topic} />{/key}
  {:else}
    {#key `${topic}/${partition}`}<PartitionPage {topic} partition={Number(partition)} />{/key}
  {/if}
</main>

<!-- The Messages screen for the topic in the URL, or for the busiest topic if the URL names none. -->
<script lang="ts">
  import MessageBrowser from '../features/messages/MessageBrowser.svelte';
  import { topicsByTraffic } from '../features/messages/topics-by-traffic.ts';
  import { getModel, getPage } from '../state/context.ts';
  import { missingTopicText } from '../text/external-words.ts';
  import Button from '../ui/Button.svelte';
  import EmptyState from '../ui/EmptyState.svelte';
  import PageHead from '../ui/PageHead.svelte';
  import StartWorkload from '../features/workload/StartWorkload.svelte';

  const { router, screen } = getPage();
  const model = getModel();
  const named = $derived(router.route.path[0]);
  const exists = $derived(named !== undefined && model.current.topics.some((one) => one.topic === named));

  // Write the busiest topic to the URL, so that the screen does not switch when another topic becomes busier.
  $effect(() => {
    if (named !== undefined || router.route.screen !== 'messages') return;
    const [busiest] = topicsByTraffic(model.current);
    if (busiest) router.replace('messages', [busiest.topic]);
  });
</script>

<main>
  {#if named !== undefined && exists}
    {#key named}<MessageBrowser topic={named} />{/key}
  {:else}
    <PageHead title="Messages" />
    <EmptyState title={named === undefined ? 'No topics yet' : `There is no topic ${named}`}>
      {named === undefined ? 'Its messages appear here once it exists.' : missingTopicText(model.current.facts)}
      {#snippet actions()}
        {#if named === undefined}<Button look="primary" onclick={() => (screen.createTopicOpen = true)}
            >Create a topic</Button
          ><StartWorkload />{:else}<Button look="primary" onclick={() => router.go('topics')}>Show all topics</Button
          >{/if}
      {/snippet}
    </EmptyState>
  {/if}
</main>

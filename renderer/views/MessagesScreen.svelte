<!-- The Messages screen for the topic in the URL, or for the last visited topic if the URL names none. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { BrowsingPreferences } from '../features/messages/browsing/browser-memory.ts';
  import MessageBrowser from '../features/messages/MessageBrowser.svelte';
  import { sortTopicsByTraffic } from '../features/messages/topics-by-traffic.ts';
  import { getModel, getPage } from '../state/context.ts';
  import { missingTopicText } from '../text/external-words.ts';
  import Button from '../ui/Button.svelte';
  import EmptyState from '../ui/EmptyState.svelte';
  import PageHead from '../ui/PageHead.svelte';
  import StartWorkload from '../features/workload/StartWorkload.svelte';

  const { router, screen, clusterPreferences } = getPage();
  const memory = new BrowsingPreferences(clusterPreferences);
  const model = getModel();
  const named = $derived(router.route.path[0]);
  const exists = $derived(named !== undefined && model.current.topics.some((one) => one.topic === named));

  // Resume the last visit, or else start with the busiest topic. The choice is written to the URL, so that the screen
  // does not switch when another topic becomes busier. Parameters that the URL already has win over remembered ones.
  $effect(() => {
    if (named !== undefined || router.route.screen !== 'messages' || !clusterPreferences.isLoaded) return;
    const last = memory.visits.find(({ topic }) => model.current.topics.some((one) => one.topic === topic));
    const topic = last?.topic ?? sortTopicsByTraffic(model.current)[0]?.topic;
    if (topic === undefined) return;
    router.replace('messages', [topic]);
    if (last !== undefined && Object.keys(router.route.query).length === 0) router.setQuery(last.query);
  });

  // Save the visit's query only if its filter expression is empty or was applied by the user. An unconfirmed expression
  // from a link would otherwise run on the next visit.
  $effect(() => {
    const { screen: shown, query } = router.route;
    if (shown !== 'messages' || named === undefined || !exists) return;
    if (clusterPreferences.isLoaded && router.isChosen('where')) untrack(() => memory.recordVisit(named, query));
  });
</script>

<main>
  {#if named !== undefined && exists}
    {#key named}<MessageBrowser topic={named} />{/key}
  {:else if named === undefined && !clusterPreferences.isLoaded}
    <PageHead title="Messages" />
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

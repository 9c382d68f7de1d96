<!-- Loads the page of a simulated drill or of a search on demand, because they include the YAML parser. -->
<script lang="ts">
  import { toDisplayableError } from '../engine/engine-link.ts';
  import { getPage } from '../state/context.ts';
  import RefusalBox from '../ui/RefusalBox.svelte';
  import { searchTabId } from '../state/topic-search.svelte.ts';

  const { hasCluster }: { hasCluster: boolean } = $props();
  const { router } = getPage();
  const isSearch = $derived(router.route.path[1] === 'search');
  const topic = $derived(isSearch ? router.query('topic') : '');

  // The search of a topic is a tab of that topic, but links can also name it by this address.
  $effect(() => {
    if (topic === '') return;
    const preset = router.query('preset');
    const producer = router.query('producer');
    const query = { tab: searchTabId, ...(preset !== '' && { preset }), ...(producer !== '' && { producer }) };
    router.reopen({ ...router.route, screen: 'topics', path: [topic], query });
  });
</script>

{#if isSearch && topic === ''}
  {#await import('../features/explore/SearchPage.svelte') then { default: SearchPage }}
    <SearchPage />
  {:catch error}
    <RefusalBox refusal={toDisplayableError(error)} />
  {/await}
{:else if !isSearch}
  {#await import('../features/what-if/WhatIfPage.svelte') then { default: WhatIfPage }}
    <WhatIfPage {hasCluster} />
  {:catch error}
    <RefusalBox refusal={toDisplayableError(error)} />
  {/await}
{/if}

<!-- Loads the page of a simulated drill or of a search on demand, because they include the YAML parser. -->
<script lang="ts">
  import { toDisplayableError } from '../engine/engine-link.ts';
  import { getPage } from '../state/context.ts';
  import RefusalBox from '../ui/RefusalBox.svelte';

  const { hasCluster }: { hasCluster: boolean } = $props();
  const { router } = getPage();
</script>

{#if router.route.path[1] === 'search'}
  {#await import('../features/explore/SearchPage.svelte') then { default: SearchPage }}
    <SearchPage />
  {:catch error}
    <RefusalBox refusal={toDisplayableError(error)} />
  {/await}
{:else}
  {#await import('../features/what-if/WhatIfPage.svelte') then { default: WhatIfPage }}
    <WhatIfPage {hasCluster} />
  {:catch error}
    <RefusalBox refusal={toDisplayableError(error)} />
  {/await}
{/if}

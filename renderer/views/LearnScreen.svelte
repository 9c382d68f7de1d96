<!-- The Learn screen: the course and the glossary. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import CoursePage from '../features/learn/CoursePage.svelte';
  import GlossaryPage from '../features/learn/GlossaryPage.svelte';
  import PageBody from '../ui/PageBody.svelte';
  import ScreenHead from '../features/shell/ScreenHead.svelte';
  import { getModel, getPage } from '../state/context.ts';
  import { RequestState } from '../state/loaded.svelte.ts';
  import RefusalBox from '../ui/RefusalBox.svelte';

  const { cluster, router } = getPage();
  const model = getModel();
  const library = new RequestState(cluster.responses.last('drill.list', {}));
  const tab = $derived(router.route.path[0] === 'glossary' ? 'glossary' : 'course');

  onMount(() => {
    // Failure drills run only on local clusters.
    if (model.current.facts.external === null) void library.load(cluster.responses.request('drill.list', {}));
  });
</script>

<main>
  <ScreenHead title="Learn" />

  <PageBody>
    {#if tab === 'glossary'}<GlossaryPage />
    {:else}
      {#if library.refusal}<RefusalBox refusal={library.refusal} />{/if}
      <CoursePage drills={library.value ?? []} />
    {/if}
  </PageBody>
</main>

<!-- The Learn screen: the course, the predictions for its drills, and the glossary. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import CoursePage from '../features/learn/CoursePage.svelte';
  import GlossaryPage from '../features/learn/GlossaryPage.svelte';
  import PageBody from '../ui/PageBody.svelte';
  import ScreenHead from '../features/shell/ScreenHead.svelte';
  import { getModel, getPage } from '../state/context.ts';
  import { RequestState } from '../state/loaded.svelte.ts';
  import RefusalBox from '../ui/RefusalBox.svelte';
  import DrillPrediction from '../features/drills/library/DrillPrediction.svelte';
  import NeedsLocal from '../features/shell/NeedsLocal.svelte';

  const { cluster, router } = getPage();
  const model = getModel();
  const library = new RequestState(cluster.responses.last('drill.list', {}));
  const tab = $derived(router.route.path[0] === 'glossary' ? 'glossary' : 'course');
  const drillName = $derived(router.route.path[0] === 'drill' ? router.route.path[1] : undefined);
  const drill = $derived(library.value?.find(({ name }) => name === drillName));

  onMount(() => {
    // Failure drills run only on local clusters.
    if (model.current.facts.external === null) void library.load(cluster.responses.request('drill.list', {}));
  });
</script>

<main>
  <ScreenHead title="Learn" />

  <PageBody>
    {#if tab === 'glossary'}<GlossaryPage />
    {:else if drill}{#key drill.name}<DrillPrediction {drill} />{/key}
    {:else if drillName !== undefined && model.current.facts.external !== null}
      <NeedsLocal title="Drills need a local cluster">A drill breaks brokers on purpose.</NeedsLocal>
    {:else}
      {#if library.refusal}<RefusalBox refusal={library.refusal} />{/if}
      <CoursePage drills={library.value ?? []} />
    {/if}
  </PageBody>
</main>

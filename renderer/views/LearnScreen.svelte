<!-- The Learn screen: the course, the predictions for its drills, and the glossary. -->
<script lang="ts">
  import { onDestroy, onMount } from 'svelte';
  import { simulatorFile } from '../../main/drills/common/what-if/playable-page.ts';
  import { findAddressedStep } from '../features/learn/course-progress.ts';
  import LessonView from '../features/learn/LessonView.svelte';
  import { WhatIfRuns } from '../features/what-if/what-if-runs.svelte.ts';
  import CoursePage from '../features/learn/CoursePage.svelte';
  import GlossaryPage from '../features/learn/GlossaryPage.svelte';
  import PageBody from '../ui/PageBody.svelte';
  import ScreenHead from '../features/navigation/ScreenHead.svelte';
  import { getPage } from '../state/context.ts';
  import { RequestState } from '../state/loaded.svelte.ts';
  import RefusalBox from '../ui/RefusalBox.svelte';
  import DrillPrediction from '../features/drills/library/DrillPrediction.svelte';
  import NeedsLocal from '../features/navigation/NeedsLocal.svelte';

  const { cluster, router } = getPage();
  const isExternal = $derived(Boolean(cluster.model?.facts.external));
  const library = new RequestState(cluster.responses.last('drill.list', {}));
  const tab = $derived(router.route.path[0] === 'glossary' ? 'glossary' : 'course');
  const drillName = $derived(router.route.path[0] === 'drill' ? router.route.path[1] : undefined);
  const drill = $derived(library.value?.find(({ name }) => name === drillName));
  const position = $derived(findAddressedStep(router.query('lesson'), router.query('step')));
  const needsLocal = $derived(drillName !== undefined && isExternal);
  /** The steps share one simulator, which is much faster after its first run. */
  const whatIfRuns = new WhatIfRuns(`./drills/${simulatorFile}`);

  onDestroy(() => whatIfRuns.close());
  onMount(() => {
    // Failure drills run only on local clusters.
    if (!isExternal) void library.load(cluster.responses.request('drill.list', {}));
  });
</script>

<main>
  {#if position}
    {#key position}<LessonView {position} {library} {whatIfRuns} />{/key}
  {:else}
    <ScreenHead title="Learn" />

    <PageBody isBare={tab === 'course' && !drill && !needsLocal}>
      {#if tab === 'glossary'}
        <GlossaryPage />
      {:else if drill}
        {#key drill.name}<DrillPrediction {drill} />{/key}
      {:else if needsLocal}
        <NeedsLocal title="Drills need a local cluster">A drill breaks brokers on purpose.</NeedsLocal>
      {:else}
        {#if library.refusal}<RefusalBox refusal={library.refusal} />{/if}
        <CoursePage />
      {/if}
    </PageBody>
  {/if}
</main>

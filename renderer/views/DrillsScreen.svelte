<!--
  The Drills screen: the drill of the user's services, scripted failure scenarios (drills) and their runs, simulated
  on-call incidents, and fault tests of the user's own program (probes).
-->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import DrillLibrary from '../features/drills/library/DrillLibrary.svelte';
  import { setDraftFolder } from '../features/drills/drafts/draft-folders.ts';
  import DrillPage from '../features/drills/preview/DrillPage.svelte';
  import LiveRun from '../features/drills/runs/LiveRun.svelte';
  import RunList from '../features/drills/runs/RunList.svelte';
  import RunPage from '../features/drills/runs/RunPage.svelte';
  import ServiceConsentDialog from '../features/cluster/services/ServiceConsentDialog.svelte';
  import ServicesActions from '../features/drills/services/ServicesActions.svelte';
  import ServicesTab from '../features/drills/services/ServicesTab.svelte';
  import { followDrill } from '../features/drills/services/shown-drill.svelte.ts';
  import ProbeReportPage from '../features/drills/probe/ProbeReportPage.svelte';
  import ProbeTab from '../features/drills/probe/ProbeTab.svelte';
  import OnCallStart from '../features/drills/on-call/OnCallStart.svelte';
  import { recordExerciseOutcomes } from '../features/drills/on-call/exercise-progress.ts';
  import OnCallRun from '../features/drills/runs/OnCallRun.svelte';
  import { getPage } from '../state/context.ts';
  import { isDrillFile } from '../../main/contract/drill-source.ts';
  import { RequestState } from '../state/loaded.svelte.ts';
  import { findStoppedWorkspace } from '../state/stopped-workspace.ts';
  import EmptyState from '../ui/EmptyState.svelte';
  import RefusalBox from '../ui/RefusalBox.svelte';
  import WhatIfScreen from './WhatIfScreen.svelte';
  import ScreenHead from '../features/navigation/ScreenHead.svelte';
  import PageBody from '../ui/PageBody.svelte';
  import PageHead from '../ui/PageHead.svelte';
  import TabList from '../ui/TabList.svelte';
  import TabPanel from '../ui/TabPanel.svelte';
  import LibraryActions from '../features/drills/library/LibraryActions.svelte';

  const page = getPage();
  const { cluster, drills: feed, router, appPreferences, userDrills } = page;
  const library = new RequestState(cluster.responses.last('drill.list', {}));
  const runs = new RequestState(cluster.responses.last('drill.runs', {})?.runs);

  const firstSegment = $derived(router.route.path[0] ?? '');
  const secondSegment = $derived(router.route.path[1] ?? '');
  const uid = $props.id();
  const tab = $derived(firstSegment === 'runs' || firstSegment === 'services' ? firstSegment : 'library');
  const bundled = $derived(library.value?.find(({ name }) => name === firstSegment));
  const serviceDrill = followDrill(() => (tab === 'services' ? secondSegment : null));
  const running = $derived(feed.isRunning);

  onMount(() => {
    void library.load(cluster.responses.request('drill.list', {}));
    void userDrills.reload();
  });
  $effect(() => {
    void userDrills.loadCount;
    // Ignore a failed request, because each drill is validated again before it runs.
    untrack(() => void feed.drafts.checkRemaining().catch(() => undefined));
  });
  // The page cannot open a file by its path, so the desktop shell passes an opened file's content in the URL.
  $effect(() => {
    const source = router.query('source');
    if (source === '') return;
    untrack(() => {
      const file = router.query('file');
      // Accept only a YAML file name as the draft's name. The name comes from the untrusted URL, and a draft named
      // after a built-in drill would override that drill.
      const name = feed.drafts.add(isDrillFile(file) ? file : 'drill.yaml', source);
      setDraftFolder(appPreferences, name, router.query('folder'));
      router.replace('drills', [name]);
      router.setQuery({ source: null, file: null, folder: null, edit: 'yes' });
    });
  });
  // While a simulated on-call incident is in progress, redirect the On call tab to the incident's live run.
  $effect(() => {
    if (firstSegment === 'on-call' && running && feed.run?.onCall) untrack(() => router.replace('drills', ['run']));
  });
  $effect(() => {
    // Reload the list when a run starts or ends.
    void running;
    void runs.load(cluster.responses.request('drill.runs', {}).then((response) => response.runs));
  });
  // Every exercise ends on this screen, which shows its report.
  $effect(() => {
    const finished = runs.value ?? [];
    if (appPreferences.isLoaded) untrack(() => recordExerciseOutcomes(appPreferences, finished));
  });
</script>

<main>
  {#if firstSegment === 'run' && feed.run !== null}
    {#if feed.run.onCall}<OnCallRun run={feed.run} onCall={feed.run.onCall} />{:else}<LiveRun run={feed.run} />{/if}
  {:else if firstSegment === 'on-call'}
    <ScreenHead title="Learn" />
    <OnCallStart busy={running} />
  {:else if bundled || userDrills.all.has(firstSegment)}
    {#key firstSegment}<DrillPage name={firstSegment} original={bundled} runs={runs.value ?? []} />{/key}
  {:else if firstSegment === 'what-if'}
    <WhatIfScreen hasCluster={findStoppedWorkspace(page) === null} />
  {:else if firstSegment === 'runs' && secondSegment !== ''}
    {#key secondSegment}<RunPage runId={secondSegment} runs={runs.value ?? []} library={library.value ?? []} />{/key}
  {:else if firstSegment === 'probe' && secondSegment !== ''}
    <ProbeReportPage probeId={secondSegment} />
  {:else if firstSegment === 'probe'}
    <PageHead
      title="Your program"
      crumbs={[
        { label: 'Drills', href: router.href('drills') },
        { label: 'Your services', href: router.href('drills', ['services']) },
      ]}
    />
    <PageBody><ProbeTab /></PageBody>
  {:else}
    <PageHead title="Drills">
      {#snippet tabs()}
        <TabList
          id={uid}
          label="Drills"
          tabs={[
            { id: 'services', label: 'Your services' },
            { id: 'library', label: 'Library', count: library.value?.length },
            { id: 'runs', label: 'Runs' },
          ]}
          current={tab}
          onchange={(id) => router.go('drills', id === 'library' ? [] : [id])}
        />
      {/snippet}
      {#snippet actions()}
        {#if tab === 'library'}
          <LibraryActions />
        {:else if tab === 'services'}
          <ServicesActions shown={serviceDrill} />
          <ServiceConsentDialog />
        {/if}
      {/snippet}
    </PageHead>
    <TabPanel id={uid} current={tab}>
      {#if library.refusal}<RefusalBox refusal={library.refusal} />{/if}
      {#if runs.refusal && tab === 'library'}<RefusalBox refusal={runs.refusal} />{/if}
      {#if tab === 'services'}
        <ServicesTab shown={serviceDrill} />
      {:else if tab === 'runs'}
        <PageBody><RunList /></PageBody>
      {:else if library.value}
        <DrillLibrary drills={library.value} runs={runs.value ?? []} />
      {:else if !library.refusal}
        <EmptyState title="Loading the library…" />
      {/if}
    </TabPanel>
  {/if}
</main>

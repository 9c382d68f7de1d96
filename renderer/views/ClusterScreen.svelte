<!--
  The Cluster screen. It shows the brokers on the stage or in a table of partitions. The Network and Events panels open
  beside them on request.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import EventsPanel from '../features/activity/events/EventsPanel.svelte';
  import Headline from '../features/activity/events/Headline.svelte';
  import { followClusterNews } from '../features/activity/events/shown-result.svelte.ts';
  import FleetProgress from '../features/cluster/brokers/FleetProgress.svelte';
  import FaultsBar from '../features/cluster/faults/FaultsBar.svelte';
  import NetworkPanel from '../features/cluster/faults/NetworkPanel.svelte';
  import { requestedView, defaultViewForClusterSize } from '../features/cluster/overview/cluster-view-choice.ts';
  import Overview from '../features/cluster/overview/Overview.svelte';
  import ReplicaTable from '../features/cluster/overview/ReplicaTable.svelte';
  import ReplicaTableToolbar from '../features/cluster/overview/ReplicaTableToolbar.svelte';
  import PanelButtons from '../features/cluster/overview/PanelButtons.svelte';
  import PollChips from '../features/shell/PollChips.svelte';
  import ScreenHead from '../features/navigation/ScreenHead.svelte';
  import { followTour } from '../features/tour/follow-tour.svelte.ts';
  import { getModel, getPage } from '../state/context.ts';

  const { router, preferences } = getPage();
  const model = getModel();
  const external = $derived(model.current.facts.external);
  const isNetworkShown = $derived(external === null && router.query('network') === 'shown');
  const areEventsShown = $derived(router.query('events') === 'shown');
  const news = followClusterNews();
  let overview = $state<Overview>();

  // The view to use if neither the URL nor the preferences select one. It depends on the cluster's size, and is
  // computed only once so that creating a topic does not switch views.
  const defaultView = untrack(() => defaultViewForClusterSize(model.current));
  // The last view that the URL selected. A filter in the URL selects the table view, so without this variable, clearing
  // the filter could switch back to the diagram.
  let requested: ReturnType<typeof requestedView> = null;
  const view = $derived.by(() => {
    requested = requestedView(router.route.query) ?? requested;
    return requested ?? preferences.clusterView ?? defaultView;
  });
  const hasBrokerButtons = $derived(view === 'stage' && router.query('stage') !== 'consumers');
  const tour = followTour({
    canOffer: () => hasBrokerButtons && news.result === null,
    dismissResult: () => news.dismiss(),
  });
</script>

<main>
  <ScreenHead title="Cluster overview" {view}>
    {#snippet actions()}
      <FaultsBar {hasBrokerButtons} />
      {#if external}<PollChips {external} />{/if}
      <PanelButtons {view} />
    {/snippet}
  </ScreenHead>
  <Headline {news} {tour} onreplay={overview?.replay} />
  <FleetProgress />
  <div class={['columns', view, { 'has-side': isNetworkShown || areEventsShown }]}>
    <section class="matrix panel-surface" aria-label="Brokers and partitions">
      {#if view === 'stage'}
        <Overview
          bind:this={overview}
          result={news.result}
          headline={news.result?.band.headline ?? news.status.sentence}
          suggestedBrokerId={tour.step?.suggestedBrokerId}
          onkill={tour.begin}
        />
      {:else}
        <ReplicaTableToolbar /><ReplicaTable />
      {/if}
    </section>
    {#if isNetworkShown || areEventsShown}
      <div class="side">
        {#if isNetworkShown}
          <div class="panel-surface network"><NetworkPanel /></div>
        {/if}
        {#if areEventsShown}
          <div class="panel-surface events"><EventsPanel /></div>
        {/if}
      </div>
    {/if}
  </div>
</main>

<style>
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    flex: 1;
    min-height: 0;
  }
  .has-side {
    grid-template-columns: minmax(0, 1fr) clamp(320px, 25vw, 420px);
  }
  .columns,
  .side {
    gap: var(--panel-gap);
  }
  .side,
  .panel-surface {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .panel-surface {
    overflow: hidden;
  }
  .matrix {
    container-type: inline-size;
  }
  .network {
    flex: 0 1 auto;
  }
  .events {
    flex: 1 0 160px;
  }
  .events > :global(.panel) {
    flex: 1;
  }
  /* In a low window, the screen scrolls, so that the stage keeps the room for three brokers above its timeline. */
  main:has(.stage) {
    overflow: hidden auto;
  }
  .stage {
    min-height: 498px;
  }
  /* At a high zoom level, the stage needs the whole width, so the panels move above it. */
  @media (max-width: 1079px) {
    .has-side {
      flex: none;
      grid-template: 420px 500px / minmax(0, 1fr);
      padding-bottom: var(--panel-gap);
    }
    .side {
      flex-direction: row;
      order: -1;
    }
    .side > div {
      flex: 1;
    }
  }
</style>

<!--
  The main region of the Cluster screen. It shows either the animated cluster diagram (the stage) or the partition
  table.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { getModel, getPage } from '../../state/context.ts';
  import { requestedView, defaultViewForClusterSize } from './cluster-view-choice.ts';
  import ClusterStage from './ClusterStage.svelte';
  import Matrix from './Matrix.svelte';
  import MatrixToolbar from './MatrixToolbar.svelte';

  const { router, preferences } = getPage();
  const model = getModel();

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
</script>

{#if view === 'stage'}
  <ClusterStage />
{:else}
  <MatrixToolbar />
  <Matrix />
{/if}

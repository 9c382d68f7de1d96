<!-- The main region of the Cluster screen: the stage or the partition table. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { getModel, getPage } from '../../state/context.ts';
  import { requestedView, defaultViewForClusterSize } from './cluster-view-choice.ts';
  import ClusterStage from './ClusterStage.svelte';
  import Matrix from './Matrix.svelte';
  import MatrixToolbar from './MatrixToolbar.svelte';

  const { router, preferences } = getPage();
  const model = getModel();

  // The default view for the cluster's size. It is computed once, so that creating a topic does not switch the view.
  const bySize = untrack(() => defaultViewForClusterSize(model.current));
  // The view that the URL last requested. It stays in effect when the URL stops requesting one, for example after the
  // table's filter is cleared.
  let requested: ReturnType<typeof requestedView> = null;
  const view = $derived.by(() => {
    requested = requestedView(router.route.query) ?? requested;
    return requested ?? preferences.clusterView ?? bySize;
  });
</script>

{#if view === 'stage'}
  <ClusterStage />
{:else}
  <MatrixToolbar />
  <Matrix />
{/if}

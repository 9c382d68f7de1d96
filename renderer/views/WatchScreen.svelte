<!-- The Watch screen, which records what a maintenance costs on a connected cluster. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { LiveWatch, WatchEndpointOutputs } from '../../main/contract/endpoints/watch.ts';
  import FinishedWatch from '../features/check/watch/FinishedWatch.svelte';
  import RunningWatch from '../features/check/watch/RunningWatch.svelte';
  import StartWatchDialog from '../features/check/watch/StartWatchDialog.svelte';
  import WatchList from '../features/check/watch/WatchList.svelte';
  import { getModel, getPage } from '../state/context.ts';
  import { RequestState } from '../state/loaded.svelte.ts';
  import Button from '../ui/Button.svelte';
  import EmptyState from '../ui/EmptyState.svelte';
  import PageBody from '../ui/PageBody.svelte';
  import PageHead from '../ui/PageHead.svelte';
  import RefusalBox from '../ui/RefusalBox.svelte';

  const { cluster, router } = getPage();
  const model = getModel();

  const isExternal = $derived(model.current.facts.external !== null);
  const runId = $derived(router.route.path[0]);
  const list = new RequestState<WatchEndpointOutputs['watch.list']>();
  let current = $state.raw<LiveWatch | null>(null);
  let isStarting = $state(false);

  async function load(): Promise<void> {
    await list.load(cluster.bridge.request('watch.list', {}));
    current = list.value?.current ?? null;
  }

  onMount(() =>
    cluster.bridge.subscribe('watch.progress', (progress) => {
      if (progress.state !== 'over') return void (current = progress);
      // A watch that failed to start has no result. The dialog shows its error.
      const wasShown = current !== null && current.state !== 'starting' && runId === undefined;
      current = null;
      if (wasShown) router.go('watch', [progress.runId]);
      void load();
    }),
  );
  // Reload after every reconnection, because the watch may have ended while the page was disconnected.
  $effect(() => {
    if (isExternal && cluster.connection.phase === 'connected') untrack(() => void load());
  });
</script>

<main>
  {#if !isExternal}
    <PageHead title="Watch" />

    <PageBody>
      <EmptyState title="A watch needs a connected cluster">
        It measures a restart that you perform with your own tools. On a local cluster, run a
        <a href={router.href('drills')}>drill</a> instead.
      </EmptyState>
    </PageBody>
  {:else if runId !== undefined}
    {#key runId}<FinishedWatch {runId} />{/key}
  {:else if current !== null}
    <RunningWatch watch={current} />
  {:else}
    <PageHead title="Watch">
      {#snippet actions()}<Button look="primary" onclick={() => (isStarting = true)}>Start a watch…</Button>{/snippet}
    </PageHead>

    <PageBody>
      {#if list.refusal}
        <RefusalBox refusal={list.refusal} onretry={load} />
      {:else if list.value}
        <WatchList runs={list.value.runs} />
      {/if}
    </PageBody>
  {/if}
</main>
{#if isStarting}<StartWatchDialog onclose={() => (isStarting = false)} onstarted={load} />{/if}

<!--
  The page of the latest rehearsal, which reproduces an outage on a temporary clone of the cluster. It shows live
  progress and then the result. The user can repeat the rehearsal with the suggested fixes applied to the clone.
-->
<script lang="ts">
  import Square from '@lucide/svelte/icons/square';
  import { onMount, untrack } from 'svelte';
  import type { RehearsalProgress, OutageRehearsalView } from '../../../../main/contract/rehearsal-views.ts';
  import { buildClusterModel } from '../../../state/cluster-model.ts';
  import { getPage } from '../../../state/context.ts';
  import { savedControllerRacks } from '../../../state/controller-racks.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import PageBody from '../../../ui/PageBody.svelte';
  import PageHead from '../../../ui/PageHead.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import Segmented from '../../../ui/Segmented.svelte';
  import { saveFile } from '../../../ui/save-file.ts';
  import { runStateLabels } from '../../drills/drill-words.ts';
  import StepList from '../../drills/run-details/StepList.svelte';
  import DrillStage from '../../stage/DrillStage.svelte';
  import FinishedRehearsal from './FinishedRehearsal.svelte';

  const { cluster, clusterPreferences, router } = getPage();
  const runChoices = [
    { value: 'original', label: 'Current setup' },
    { value: 'fixed', label: 'With the fix' },
  ] as const;

  const rehearsalRequest = new RequestState<OutageRehearsalView | null>();
  const action = new RequestState<unknown>();
  /**
   * The latest progress event of the running outage test (a rehearsal on a temporary clone of the cluster). It is
   * cleared once the final result has been loaded.
   */
  let pushedProgress = $state.raw<RehearsalProgress | null>(null);
  let selectedVariant = $state<'original' | 'fixed'>('fixed');

  const view = $derived(rehearsalRequest.value);
  const liveProgress = $derived(pushedProgress ?? (view?.progress.isOver === false ? view.progress : null));
  const shownVariant = $derived(
    view?.fixed && (selectedVariant === 'fixed' || view.original === null) ? 'fixed' : 'original',
  );
  const run = $derived(liveProgress === null ? (view?.[shownVariant] ?? null) : null);
  const fixes = $derived(view?.original?.verdict?.rehearsal?.availableFixes ?? []);
  const title = $derived((liveProgress?.drill ?? run)?.title ?? 'Rehearsal');

  async function load(): Promise<void> {
    const before = pushedProgress;
    await rehearsalRequest.load(cluster.bridge.request('rehearsal.get', {}));
    if (pushedProgress === before) pushedProgress = null;
  }

  onMount(() =>
    cluster.bridge.subscribe('rehearsal.progress', (progress) => {
      if (progress.isOver) void load();
      else pushedProgress = progress;
    }),
  );
  // Reload after every reconnection, because the run may have ended while the page was disconnected.
  $effect(() => {
    if (cluster.connection.phase === 'connected') untrack(() => void load());
  });

  function start(appliesFix: boolean): void {
    if (view === null) return;
    selectedVariant = 'fixed';
    const controllerRacks = savedControllerRacks(clusterPreferences);
    void action.load(
      cluster.bridge.request('rehearsal.start', { subject: view.progress.subject, appliesFix, controllerRacks }),
    );
  }

  async function saveReport(): Promise<void> {
    const { fileName, text } = await cluster.bridge.request('rehearsal.report', { run: shownVariant });
    saveFile(fileName, 'text/html', text);
  }
</script>

<PageHead {title} crumbs={[{ label: 'Check', href: router.href('check') }]}>
  {#snippet facts()}
    {#if liveProgress?.drill}
      <span>{runStateLabels[liveProgress.drill.state]}</span><span>
        {(liveProgress.drill.elapsedMs / 1000).toFixed(1)} s
      </span>
    {:else if run}
      <span>Rehearsed on a clone</span>
    {/if}
  {/snippet}
  {#snippet actions()}
    {#if liveProgress}
      <Button
        look="danger"
        disabled={action.loading}
        onclick={() => void action.load(cluster.bridge.request('rehearsal.cancel', {}))}
      >
        <Square size={12} /> Cancel
      </Button>
    {:else if view}
      {#if view.original && view.fixed}
        <Segmented
          label="Run"
          choices={runChoices}
          value={shownVariant}
          onchange={(value) => (selectedVariant = value)}
        />
      {/if}
      {#if run}
        <Button tip="One HTML file that opens without Highwater" onclick={() => void action.load(saveReport())}>
          Report
        </Button>
      {/if}
      <Button onclick={() => start(false)}>Run again</Button>
      {#if view.original && !view.fixed}
        <Button
          look="primary"
          disabled={fixes.length === 0}
          tip={
            fixes.length === 0
              ? 'No suggested fix for this outage can be applied automatically.'
              : `Changes only the clone. ${fixes.join(' ')}`
          }
          onclick={() => start(true)}
        >
          Rehearse with the fix
        </Button>
      {/if}
    {/if}
  {/snippet}
</PageHead>

<PageBody>
  {#if rehearsalRequest.refusal}<RefusalBox refusal={rehearsalRequest.refusal} onretry={load} />{/if}
  {#if action.refusal}<RefusalBox refusal={action.refusal} />{/if}
  {#if liveProgress === null && view?.problem && view.problem.code !== 'CANCELLED'}
    <RefusalBox refusal={view.problem} />
  {/if}
  {#if liveProgress?.drill?.ownCluster}
    <div class="live">
      <div class="steps"><StepList steps={liveProgress.drill.steps} /></div>
      <!-- A scrollable region must be focusable by keyboard. -->
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div class="stage" tabindex="0" role="region" aria-label="The clone">
        <p>This runs on a temporary clone, which is removed afterwards. Your cluster is not changed.</p>
        <DrillStage run={liveProgress.drill} cluster={buildClusterModel(liveProgress.drill.ownCluster)} ageMs={0} />
      </div>
    </div>
  {:else if liveProgress}
    <EmptyState title={liveProgress.activity}>The clone is temporary. Your cluster is not modified.</EmptyState>
  {:else if run}
    {#key run.runId}<FinishedRehearsal {run} />{/key}
  {:else if view?.problem?.code === 'CANCELLED'}
    <EmptyState title="The rehearsal was cancelled">Its clone has been removed.</EmptyState>
  {:else if view === null && !rehearsalRequest.loading && rehearsalRequest.refusal === null}
    <EmptyState title="No rehearsal yet">
      Choose Rehearse on a finding or a what-if of the <a href={router.href('check')}>Check screen</a>.
    </EmptyState>
  {/if}
</PageBody>

<style>
  .live {
    display: grid;
    grid-template-columns: clamp(240px, 21vw, 340px) minmax(0, 1fr);
    flex: 1;
    min-height: 0;
    background: var(--surface-1);
  }
  .steps {
    overflow: auto;
    border-right: 1px solid var(--line);
    padding-top: 8px;
  }
  .stage {
    overflow: auto;
  }
  p {
    padding: 8px 16px;
    font-size: var(--size-table);
    line-height: 16px;
    color: var(--text-2);
  }
</style>

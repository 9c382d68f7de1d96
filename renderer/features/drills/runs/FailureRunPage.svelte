<!-- The page of a failure that happened on a local cluster without a drill. It has the same parts as a drill's page. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { FailureRun } from '../../../../main/contract/failure-runs.ts';
  import type { ServiceDrill } from '../../../../main/contract/service-drill.ts';
  import { isRepeatable } from '../../../../main/results/episodes/repeatable-failures.ts';
  import { findRunRecipe } from '../../../../main/results/episodes/writer-cost.ts';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { formatDateTimeWithoutMillis } from '../../../text/date-time.ts';
  import Button from '../../../ui/Button.svelte';
  import Chip from '../../../ui/Chip.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import Menu from '../../../ui/Menu.svelte';
  import PageHead from '../../../ui/PageHead.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import RepeatRunDialog from '../../experiments/RepeatRunDialog.svelte';
  import ExportMenu from '../export/ExportMenu.svelte';
  import FailureView from './FailureView.svelte';
  import { createDrill, openSimulation } from '../drafts/open-drill.ts';

  const { runId }: { runId: string } = $props();
  const page = getPage();
  const { cluster, notices, router, workspaces } = page;

  const refreshIntervalMs = 2000;
  const request = new RequestState<FailureRun>();
  const run = $derived(request.value);
  const isInProgress = $derived(run?.result?.isFinal === false || run?.consumerFailure?.isRepaired === false);
  const load = (): void => void request.load(cluster.bridge.request('failure.get', { runId }));
  onMount(load);
  const drills = new RequestState<readonly ServiceDrill[]>();
  onMount(() => void drills.load(cluster.bridge.request('serviceDrill.list', {})));
  const drill = $derived(drills.value?.find(({ failures }) => failures.some(({ runIds }) => runIds.includes(runId))));
  $effect(() => {
    if (run === null || !isInProgress) return;
    const timer = setTimeout(load, refreshIntervalMs);
    return () => clearTimeout(timer);
  });

  const earlierRequest = new RequestState<FailureRun>();
  const earlierId = $derived(run?.repeats?.runId);
  $effect(() => {
    const id = earlierId;
    if (id !== undefined) untrack(() => void earlierRequest.load(cluster.bridge.request('failure.get', { runId: id })));
  });
  // A repetition has another headline without the run that it repeats.
  const isLoaded = $derived(earlierId === undefined || (earlierRequest.value ?? earlierRequest.refusal) !== null);

  const isFailing = $derived(
    isInProgress && run?.repeats !== undefined && run.recording?.episode?.failures.at(-1)?.repairedAtMs === null,
  );
  function stopRepetition(): void {
    cluster.bridge
      .request('producers.stopRepetition', {})
      .then(load, (error: unknown) => notices.refused('The repetition was not stopped', toDisplayableError(error)));
  }

  let isConfirming = $state(false);
  const canRepeat = $derived(run?.recording ? findRunRecipe(run.recording) !== null : false);
  const canSimulate = $derived(run?.recording?.episode?.failures.some(isRepeatable) === true);
  const openWhatIf = async (shown: FailureRun) => openSimulation(router, await writeDrill(shown, 'my-failure'));
  async function writeDrill(shown: FailureRun, name: string): Promise<string> {
    const { toLiveFailure, writeFailureDrill } = await import('../drafts/failure-drill.ts');
    return writeFailureDrill(cluster.bridge, toLiveFailure(shown), name);
  }

  async function saveAsDrill(shown: FailureRun): Promise<void> {
    await createDrill(page, 'my-failure', (name) => writeDrill(shown, name));
  }
</script>

<PageHead
  title={run?.title ?? 'Failure'}
  crumbs={[
    { label: 'Drills', href: router.href('drills') },
    drill
      ? { label: 'Your services', href: router.href('drills', ['services', drill.drillId]) }
      : { label: 'Runs', href: router.href('drills', ['runs']) },
  ]}
>
  {#snippet facts()}
    {#if run}
      <Chip>
        {workspaces.find(router.route.workspace)?.name ?? 'This cluster'},
        {formatDateTimeWithoutMillis(run.startedWallMs)}
      </Chip>
      {#if run.recording?.snapshot.profile === 'laptop'}
        <Chip tip="The cluster’s timeouts were shorter than Kafka’s defaults, so its failovers were faster.">
          short timeouts
        </Chip>
      {/if}
      {#if run.result?.isFinal === false}<Chip tone="degraded">In progress</Chip>{/if}
    {/if}
  {/snippet}
  {#snippet actions()}
    {#if run}<ExportMenu {runId} />{/if}
    {#if run && canRepeat}
      <Menu items={[{ kind: 'action', label: 'What if…', hint: 'simulated', run: () => void openWhatIf(run) }]}>
        {#snippet trigger({ props })}<Button {...props} look="quiet">More</Button>{/snippet}
      </Menu>
    {:else if run && canSimulate}
      <Button tip="Simulate this failure, and change its steps" onclick={() => void openWhatIf(run)}>What if…</Button>
    {/if}
    {#if run && canSimulate}
      <Button look={canRepeat ? 'quiet' : 'plain'} onclick={() => void saveAsDrill(run)}>Save as drill</Button>
    {/if}
    {#if isFailing}
      <Button onclick={stopRepetition}>Stop and repair</Button>
    {:else if canRepeat}
      <Button
        disabled={cluster.model === null}
        tip={
          cluster.model === null
            ? 'Start this cluster first'
            : 'Cause this failure again, and compare how your services fare'
        }
        onclick={() => (isConfirming = true)}
      >
        Repeat…
      </Button>
    {/if}
  {/snippet}
</PageHead>

{#if request.refusal}<RefusalBox refusal={request.refusal} onretry={load} />{/if}
{#if run && isLoaded}
  <FailureView {run} earlier={earlierRequest.value} />
{:else if request.refusal === null}
  <EmptyState title="Loading the result…" />
{/if}
<RepeatRunDialog {runId} bind:open={isConfirming} />

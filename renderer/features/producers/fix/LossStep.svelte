<!-- The first panel: a producer's real loss, or else what it loses in the simulation. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { ServiceDrill } from '../../../../main/contract/service-drill.ts';
  import { toFailureRunId } from '../../../../main/contract/failure-runs.ts';
  import { listResults } from '../../../../main/contract/stored-results.ts';
  import { capitalize } from '../../../../main/core/text/format.ts';
  import { formatInterval, isUnknown } from '../../../../main/core/interval.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { formatDateTimeWithoutMillis } from '../../../text/date-time.ts';
  import { formatCount, plural } from '../../../text/format.ts';
  import Chip from '../../../ui/Chip.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import type { SimulatedFailures } from '../simulated-failures.svelte.ts';
  import { explainCaseLoss } from './case-words.ts';
  import LossPicture from './LossPicture.svelte';
  import type { ProducerCase } from './producer-cases.ts';
  import Step from './Step.svelte';

  type Props = { shown: ProducerCase; simulation: SimulatedFailures; drill: string };
  const { shown, simulation, drill }: Props = $props();
  const { producer, loss } = $derived(shown);
  const { cluster, router } = getPage();
  const model = getModel();
  const simulated = $derived(simulation.producers?.[0]);
  const runId = $derived(loss ? toFailureRunId(loss.cost.startWallMs) : null);
  const isRecent = $derived(
    listResults(model.current.facts).some((each) => toFailureRunId(each.startWallMs) === runId),
  );
  // The view has only the latest results, whereas a drill keeps its runs.
  const drills = new RequestState<readonly ServiceDrill[]>();
  $effect(() => {
    if (runId !== null && !isRecent) untrack(() => void drills.load(cluster.bridge.request('serviceDrill.list', {})));
  });
  const drilledRunIds = $derived(
    (drills.value ?? []).flatMap(({ failures }) => failures.flatMap(({ runIds }) => runIds)),
  );
  const formatRecords = (count: number): string => plural(count, 'record');
</script>

{#if loss}
  {const { lost, failure, startWallMs } = $derived(loss.cost)}
  <Step number={1} label="Loss" title="What happened">
    {#snippet action()}
      {#if runId !== null && (isRecent || drilledRunIds.includes(runId))}
        <a href={router.href('drills', ['runs', runId])}>Replay</a>
      {/if}
    {/snippet}
    <strong class="lost">
      {isUnknown(lost.bounds)
        ? 'The loss is unknown'
        : `${capitalize(formatInterval(lost.bounds, formatRecords, formatCount))} lost`}
    </strong>
    {#if lost.cause?.kind === 'unreplicated'}
      <LossPicture replicas={producer.replicas ?? 1} lost={lost.bounds.least || Infinity} />
    {/if}
    <p>{capitalize(failure)}. {explainCaseLoss(loss)}</p>
    {#snippet footer()}<time>{formatDateTimeWithoutMillis(startWallMs)}</time>{/snippet}
  </Step>
{:else}
  <Step number={1} label="Loss" title="What can happen">
    {#snippet action()}<Chip>simulated</Chip>{/snippet}
    {#if simulation.refusal}
      <RefusalBox refusal={simulation.refusal} />
    {:else if simulated === undefined}
      <strong role="status">Simulating…</strong>
    {:else if producer.verdict.outcome === 'unknown'}
      <strong>{producer.verdict.label}</strong>
    {:else if simulated.lost > 0}
      <strong class="lost">{formatRecords(simulated.lost)} lost</strong>
    {:else if simulated.duplicated > 0 && producer.verdict.outcome !== 'loses'}
      <strong class="duplicated">{formatRecords(simulated.duplicated)} duplicated</strong>
    {:else}
      <strong>None lost in this run</strong>
    {/if}
    <LossPicture
      replicas={producer.replicas ?? 1}
      lost={simulated?.lost || (producer.verdict.outcome === 'loses' ? Infinity : 0)}
    />
    <p>{producer.verdict.reason}</p>
    {#snippet footer()}
      {#if simulated}
        <a href={router.href('drills', ['what-if'], { drill, seed: String(simulation.seed) })}>Watch the simulation</a>
      {/if}
    {/snippet}
  </Step>
{/if}

<style>
  strong {
    font-size: var(--size-figure);
    line-height: 28px;
    font-weight: 600;
    color: var(--text-2);
  }
  .lost {
    color: var(--lost-text);
  }
  .duplicated {
    color: var(--degraded-text);
  }
</style>

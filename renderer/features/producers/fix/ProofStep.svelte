<!-- The third panel: a failure's cost without and with the fix. It is simulated until the producer has had a real loss. -->
<script lang="ts">
  import type { FailureCost } from '../../../../main/contract/producer-losses.ts';
  import { isUnmeasuredStay } from '../../../../main/results/claims/stated-wait.ts';
  import { toFigure } from '../../../../main/results/words/claim-figures.ts';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { getPage } from '../../../state/context.ts';
  import { searchTabId } from '../../../state/topic-search.svelte.ts';
  import { formatTime } from '../../../text/date-time.ts';
  import { formatDuration, plural, unknownValueText } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import Chip from '../../../ui/Chip.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import Figure from '../../../ui/Figure.svelte';
  import RepeatForm from '../../experiments/RepeatForm.svelte';
  import type { SimulatedFailures } from '../simulated-failures.svelte.ts';
  import { adviseTimeoutSeconds } from './case-words.ts';
  import { canProve, selectRepetition, type ProducerCase } from './producer-cases.ts';
  import { readSimulatedFigures, simulatedNames, simulatesPowerLoss } from './simulated-fix.ts';
  import Step from './Step.svelte';

  type Props = {
    shown: ProducerCase;
    simulation: SimulatedFailures;
    rate: number;
    isProven: boolean;
    onchange: () => void;
  };
  const { shown, simulation, rate, isProven, onchange }: Props = $props();
  const { producer, loss } = $derived(shown);
  const { cluster, notices, router } = getPage();
  let isConfirming = $state(false);
  const writer = $derived({ clientId: producer.clientId, service: producer.service, topic: producer.topic });

  const rows = $derived([
    { id: 'lost', label: (loss?.producer ?? producer).acks === 0 ? 'Lost' : 'Acknowledged, then lost', tone: 'lost' },
    { id: 'duplicated', label: 'Duplicated', tone: 'degraded' },
    { id: 'failed', label: 'Failed sends', tone: 'degraded' },
    { id: 'pause', label: 'Longest pause', tone: undefined },
    { id: 'leaderUnusable', label: 'No usable leader', tone: undefined },
  ] as const);
  type Cell = { text: string; bound?: string | undefined; cause?: string | undefined };
  type Column = Partial<Record<(typeof rows)[number]['id'], Cell>> | null;
  const toColumn = ({ lost, duplicated, pause, leaderUnusable }: FailureCost): Column => ({
    lost: toFigure(lost, 'plain'),
    duplicated: toFigure(duplicated, 'plain'),
    pause: pause.bounds.most === 0 ? { text: 'none' } : toFigure(pause, 'plain'),
    leaderUnusable: leaderUnusable ? toFigure(leaderUnusable, 'plain') : { text: 'none' },
  });
  const repetition = $derived(selectRepetition(shown));
  /** The zeros of a repetition that proved nothing would look like a pass. */
  const repeated = $derived(repetition?.doubt === null || repetition?.cost?.lost.bounds.least ? repetition.cost : null);
  const hasFix = $derived(loss !== null || producer.fix !== null || producer.verdict.needsTopicFix);
  const columns = $derived.by((): Column[] => {
    if (loss) return [toColumn(loss.cost), repeated && toColumn(repeated)];
    const names = hasFix ? [simulatedNames.now, simulatedNames.fixed] : [simulatedNames.now];
    return names.map((name) => readSimulatedFigures(simulation.measures ?? {}, name));
  });
  const hasFailedSends = $derived(columns.some((each) => (each?.failed?.text ?? '0') !== '0'));
  /** The headline of a result states the time without a leader under the same condition. */
  const hasUnmeasuredStay = $derived(
    [loss?.cost, repeated].some((cost) => cost?.leaderUnusable && isUnmeasuredStay(cost.leaderUnusable, [cost.pause])),
  );
  const shownRows = $derived(
    rows.filter(({ id }) => (id !== 'failed' || hasFailedSends) && (id !== 'leaderUnusable' || hasUnmeasuredStay)),
  );

  const note = $derived.by(() => {
    if (loss === null) {
      const hasPowerLoss = simulatesPowerLoss(producer);
      const { upgrade } = producer.verdict;
      const leftOut = upgrade && producer.isIdempotent ? ` It does not have the fault that ${upgrade} fixed.` : '';
      return `A leader loses its responses and is killed, and is later cut off${hasPowerLoss ? ', and loses power' : ''}. A Java producer with these settings writes ${plural(rate, 'record')} per second.${leftOut}`;
    }
    if (loss.phase === 'failing') return 'The leader is failing. It will be repaired automatically.';
    if (loss.phase === 'recovering')
      return 'The leader has been repaired. The count follows when the clients have recovered.';
    if (repeated)
      return `Your delivery timeout must outlast the pause and the failure, so allow ${adviseTimeoutSeconds(repeated)} s or more. Brokers cannot see sends that expire in the producer.`;
    if (loss.recipe === null) return 'Only a kill, stop, freeze or cut of one leader can be repeated from here.';
    if (canProve(shown) && producer.runCount > 1)
      return 'A short run can miss the failure. Let one run write throughout it, and repeat the failure.';
    return canProve(shown)
      ? 'Keep the producer writing, and repeat the failure.'
      : 'This waits until the producer returns with the fix.';
  });

  function stop(): void {
    cluster.bridge
      .request('producers.stopRepetition', {})
      .then(onchange, (error: unknown) => notices.refused('The repetition was not stopped', toDisplayableError(error)));
  }
</script>

<Step number={3} label="Proof" title={loss ? 'Prove it' : 'Compare'}>
  {#snippet action()}
    {#if loss === null}
      <Chip>simulated</Chip>
    {:else if loss.phase !== null}
      <Button onclick={stop}>
        {loss.phase === 'failing' ? 'Stop and repair' : 'Stop waiting'}
      </Button>
    {:else if loss.recipe}
      <Button
        look={canProve(shown) && producer.fix === null && !producer.verdict.needsTopicFix ? 'primary' : 'plain'}
        disabled={!canProve(shown)}
        onclick={() => (isConfirming = true)}
      >
        Repeat that failure…
      </Button>
    {/if}
  {/snippet}
  <table class="plain-table">
    <thead>
      <tr>
        <td></td>
        <th scope="col">{loss ? 'Before' : 'Now'}</th>
        {#if hasFix}<th scope="col">With the fix</th>{/if}
      </tr>
    </thead>
    <tbody>
      {#each shownRows as { id, label, tone } (id)}
        <tr>
          <th scope="row">{label}</th>
          {#each columns as column, index (index)}
            {const cell = $derived(column?.[id])}
            <td data-tip={cell?.cause} class={{ proven: isProven && index === 1 && id === 'lost' }}>
              <Figure
                value={cell?.text ?? unknownValueText}
                bound={cell?.bound}
                tone={/[1-9]/.test(cell?.text ?? '') ? tone : undefined}
              />
            </td>
          {/each}
        </tr>
      {/each}
      {#if loss}
        <tr class="duration">
          <th scope="row">The failure lasted</th>
          {#each [loss.cost, repeated] as cost, index (index)}
            <td>{cost?.durationMs ? formatDuration(cost.durationMs) : unknownValueText}</td>
          {/each}
        </tr>
      {/if}
    </tbody>
  </table>
  <p role="status">{note}</p>
  {#if repeated && repetition !== loss?.repetition}
    <p>
      These figures are from {formatTime(repeated.startWallMs)}. A later attempt proved nothing.
      {loss?.repetition?.doubt}
    </p>
  {/if}
  {#if loss?.cost.isIdShared || repeated?.isIdShared}
    <p>The counts include other producers with this name. Give each its own client id to distinguish them.</p>
  {/if}
  {#snippet footer()}
    <span>{loss ? 'Seen by the brokers' : ''}</span>
    <a href={router.href('topics', [producer.topic], { tab: searchTabId, producer: producer.key })}>
      Find what breaks it
    </a>
  {/snippet}
</Step>
<Dialog bind:open={isConfirming} title="Repeat that failure" width={620}>
  <RepeatForm
    readPlan={() => cluster.bridge.request('producers.planRepetition', writer)}
    onrepeat={(confirmed) => cluster.bridge.request('producers.repeatFailure', { ...writer, confirmed }).then(onchange)}
    onclose={() => (isConfirming = false)}
  />
</Dialog>

<style>
  table {
    width: 100%;
    overflow-wrap: normal;
  }
  th,
  td {
    height: auto;
    padding: 5px 0 5px 8px;
    font-weight: 400;
    text-align: right;
  }
  td {
    vertical-align: bottom;
  }
  @media (max-width: 1300px) {
    table {
      --size-figure: var(--size-headline);
    }
  }
  thead th {
    white-space: nowrap;
  }
  tbody th {
    padding-left: 0;
    font-size: var(--size-body);
    text-align: left;
    white-space: normal;
  }
  td :global(small) {
    display: block;
    line-height: 14px;
  }
  .duration > * {
    border-bottom: 0;
    font-size: var(--size-table);
    color: var(--text-3);
  }
  td.proven :global(span.figure) {
    font-weight: 600;
    color: var(--ok-text);
  }
  p {
    font-size: var(--size-table);
  }
</style>

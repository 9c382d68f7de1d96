<!-- Runs a configuration and the recommended one through the same faults, and shows their results side by side. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { ProducerConfigInput } from '../../../main/contract/producer-config-views.ts';
  import type { ProducerProofSide, ProducerProofView } from '../../../main/contract/producer-views.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import { capitalize, formatCompactNumber, formatCount, formatDuration, unknownValueText } from '../../text/format.ts';
  import Button from '../../ui/Button.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import type { ConfigDraft } from './config-draft.svelte.ts';

  type Props = { draft: ConfigDraft; input: ProducerConfigInput; canRun: boolean; hasFix: boolean };
  const { draft, input, canRun, hasFix }: Props = $props();
  const { cluster, drills, router } = getPage();
  const model = getModel();
  const pollMs = 500;
  const request = new RequestState<ProducerProofView | null>();
  const stopping = new RequestState<null>();
  const proof = $derived(draft.provenInput === null ? null : request.value);
  const isRunning = $derived(request.value !== null && request.value.phase !== 'ended');
  const isCurrent = $derived(draft.provenInput === JSON.stringify(input));
  const isExternal = $derived(model.current.facts.external !== null);
  const refusal = $derived(request.refusal ?? stopping.refusal);
  const progress = $derived(
    request.value?.phase === 'speed'
      ? 'Measuring the speed without faults.'
      : drills.isRunning
        ? drills.run?.narration
        : 'Starting a temporary cluster.',
  );

  const refresh = (): void => request.poll(() => cluster.bridge.request('producers.proof', {}));
  onMount(() => {
    if (!isExternal) refresh();
  });
  $effect(() => {
    if (!isRunning) return;
    const timer = setInterval(refresh, pollMs);
    return () => clearInterval(timer);
  });

  async function prove(): Promise<void> {
    const started = JSON.stringify(input);
    await request.load(cluster.bridge.request('producers.prove', input), { forget: true });
    draft.provenInput = request.refusal === null ? started : null;
  }

  type Row = readonly [
    label: string,
    read: (side: ProducerProofSide) => number | null | undefined,
    format?: (value: number) => string,
  ];
  /** A row without a format counts harm. */
  const rows: readonly Row[] = [
    ['Acknowledged and lost', (side) => side.lost],
    ['Duplicated', (side) => side.duplicated],
    ['Out of order', (side) => side.reordered],
    ['Failed sends', (side) => side.failed],
    ['Longest wait for a write', (side) => side.longestWaitMs, formatDuration],
    ['Median latency without faults', (side) => side.speed?.latencyP50Ms, formatDuration],
    [
      'Records per second, a rough one-second sample',
      (side) => side.speed?.recordsPerSecond,
      (rate) => formatCompactNumber(Math.round(rate)),
    ],
  ];
</script>

{#if isRunning}
  <div class="row">
    <Button size="small" onclick={() => void stopping.load(cluster.bridge.request('drill.abort', {}))}>Stop</Button>
    <span class="quiet truncate">{progress}</span>
  </div>
{:else if canRun && !(isCurrent && proof?.summary)}
  <div class="row">
    <Button look="primary" size="small" disabled={isExternal || request.loading} onclick={prove}>Prove it</Button>
    <span class="quiet">
      {isExternal
        ? 'The proof kills brokers, so it needs a local cluster. Create one on the Clusters screen.'
        : `Runs it${hasFix ? ' and the fix' : ''} through a leader’s crash and a cut-off leader, on a temporary cluster. Takes about 20 s.`}
    </span>
  </div>
{/if}
{#if refusal}<RefusalBox {refusal} />{/if}
{#if proof?.problem}<p class="quiet" role="alert">{capitalize(proof.problem)}.</p>{/if}
{#if proof?.summary}
  <section aria-label="Proof">
    <p role="status">
      {#if !isCurrent}<span class="quiet">Before your last change:</span>{/if}
      <b>{proof.summary}</b>
      {#if proof.runId !== null}<a href={router.href('drills', ['runs', proof.runId])}>Watch the replay</a>{/if}
      <a href={router.href('drills', ['what-if', 'search'], { drill: proof.searchDrill, from: 'presets' })}
        >Find what breaks it</a
      >
    </p>
    <table class="plain-table">
      <thead>
        <tr>
          <th scope="col">Result</th>
          {#each proof.sides as { name, topic } (name)}
            <th
              scope="col"
              data-tip="Replication factor {topic.replicas}, min.insync.replicas={topic.minInSyncReplicas}"
              >{name === 'given' ? 'Yours' : 'Recommended'}</th
            >
          {/each}
        </tr>
      </thead>
      <tbody>
        {#each rows as [label, read, format] (label)}
          <tr>
            <th scope="row">{label}</th>
            {#each proof.sides as side (side.name)}
              {@const value = read(side) ?? null}
              <td class:harm={format === undefined && value !== 0}
                >{value === null ? unknownValueText : (format ?? formatCount)(value)}</td
              >
            {/each}
          </tr>
        {/each}
      </tbody>
    </table>
    <p class="quiet">
      Highwater’s own producer ran these settings, not your library. {proof.notImitated.join(' ')}
      To test the real program, <a href={router.href('drills', ['probe'])}>probe it</a>.
    </p>
  </section>
{/if}

<style>
  .row {
    display: flex;
    align-items: center;
    gap: 10px;
  }
  .quiet {
    color: var(--text-2);
  }
  section {
    display: grid;
    gap: 8px;
    padding-top: 10px;
    border-top: 1px solid var(--line);
  }
  a {
    color: var(--accent-text);
    text-decoration: underline;
    white-space: nowrap;
  }
  b,
  .harm {
    font-weight: 600;
  }
  .harm {
    color: var(--lost-text);
  }
  tr > :not(:first-child) {
    width: 120px;
    text-align: right;
  }
</style>

<!-- Compares how two simulated producers batch the same records, on one time axis. -->
<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import Square from '@lucide/svelte/icons/square';
  import { untrack, type Snippet } from 'svelte';
  import {
    batchLoad,
    type BatchFact,
    type BatchFigures,
    type BatchSetup,
  } from '../../../../main/contract/batch-views.ts';
  import { formatBytes, formatCount, unknownValueText } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import Chip from '../../../ui/Chip.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import { BatchSimulator } from './batch-simulator.svelte.ts';
  import { describeRun } from './batch-words.ts';
  import BatchBytes from './BatchBytes.svelte';
  import BatchLog from './BatchLog.svelte';
  import BatchTimeline from './BatchTimeline.svelte';

  type Side = { title: string; setup: BatchSetup; settings: string; controls?: Snippet };
  type Props = {
    heading?: string;
    sides: readonly Side[];
    /** Controls that apply to both sides. */
    children?: Snippet;
    /** No simulation starts while this is true. */
    isHeld?: boolean;
    /** Called with each result of the last side. */
    onfact?: ((fact: BatchFact) => void) | undefined;
  };
  const { heading, sides, children, isHeld = false, onfact }: Props = $props();
  const playbackMs = 10_000;
  const simulator = new BatchSimulator(() => (isHeld ? [] : sides.map(({ setup }) => setup)));
  const runs = $derived(sides.map(({ setup }) => simulator.runOf(setup)));
  const spanMs = $derived(Math.max(batchLoad.records + 2, ...runs.map((run) => run?.endMs ?? 0)));
  const lastRun = $derived(runs.at(-1));
  $effect(() => {
    const run = lastRun;
    if (run) untrack(() => onfact?.({ setup: run.setup, figures: run.figures }));
  });

  const losesResponse = $derived(sides.some(({ setup }) => setup.losesResponse));
  const compresses = $derived(sides.some(({ setup }) => setup.compression !== 'none'));
  const spanBytes = $derived(Math.max(...runs.map((run) => run?.figures.recordBytes ?? 0)));
  const figures = $derived<{ id: keyof BatchFigures; label: string; format: (value: number) => string }[]>([
    { id: 'requests', label: 'Requests', format: formatCount },
    losesResponse
      ? { id: 'duplicates', label: 'Duplicates', format: formatCount }
      : { id: 'sentBytes', label: 'Sent', format: formatBytes },
    { id: 'medianWaitMs', label: 'Median wait', format: (ms) => `${formatCount(ms)} ms` },
  ]);

  let isPlaying = $state(false);
  let progress = $state(0);
  $effect(() => {
    if (!isPlaying) return;
    const startMs = performance.now();
    progress = 0;
    let frame = requestAnimationFrame(function advance() {
      progress = (performance.now() - startMs) / playbackMs;
      if (progress < 1) frame = requestAnimationFrame(advance);
      else isPlaying = false;
    });
    return () => cancelAnimationFrame(frame);
  });
</script>

<section class="picture panel-surface" aria-label="Batches">
  <header>
    {#if heading}<h2>{heading}</h2>{/if}
    <span>{batchLoad.records} JSON records of 1 KB, one per millisecond</span>
    <Chip
      tip="Highwater’s own producer writes to three simulated brokers. A wait lasts from send() to the acknowledgement, and includes no time for replication or compression."
    >
      simulated
    </Chip>
    {@render children?.()}
    <span class="space"></span>
    <Button size="small" disabled={!lastRun} onclick={() => (isPlaying = !isPlaying)}>
      {#if isPlaying}<Square size={13} /> Show all{:else}<Play size={13} /> Play slowly{/if}
    </Button>
  </header>
  {#each sides as side, index (index)}
    {const run = $derived(runs[index])}
    {const refusal = $derived(simulator.refusalOf(side.setup))}
    <div class="side" role="group" aria-label="Batches: {side.title}">
      <div class="head">
        <div class="setup">
          <strong>{side.title}</strong>
          {@render side.controls?.()}
          <span class="mono settings">{side.settings}</span>
        </div>
        <dl>
          {#each figures as { id, label, format } (id)}
            {const ratio = $derived(run && runs[0] ? run.figures[id] / runs[0].figures[id] : 1)}
            <div>
              <dt>{label}</dt>
              <dd class={{ better: ratio < 0.9, worse: ratio > 1.1 }}>
                {run ? format(run.figures[id]) : unknownValueText}
              </dd>
            </div>
          {/each}
        </dl>
      </div>
      {#if refusal}
        <RefusalBox {refusal} />
      {:else}
        <BatchTimeline {run} {spanMs} nowMs={isPlaying ? progress * spanMs : Infinity} />
        {#if run?.dropped}
          <BatchLog {run} dropped={run.dropped} isHidden={isPlaying} />
        {:else if run && compresses}
          <BatchBytes {run} {spanBytes} />
        {/if}
        <p aria-live="polite">{run ? describeRun(run) : isHeld ? 'Waiting for the measurement…' : 'Simulating…'}</p>
      {/if}
    </div>
  {/each}
  <footer aria-hidden="true">
    <span><i class="record"></i>record</span>
    <span><i class="batch"></i>batch filling</span>
    <span><i class="batch held"></i>batch held back</span>
    <span><i class="flight"></i>in flight until acknowledged</span>
    {#if losesResponse}
      <span><i class="flight lost"></i>no response</span>
    {/if}
  </footer>
</section>

<style>
  .picture {
    display: flex;
    flex: 1 0 auto;
    flex-direction: column;
    min-width: 0;
  }
  header,
  footer,
  .setup {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
  }
  header,
  footer,
  .side {
    padding: 8px var(--panel-padding);
  }
  .space,
  .setup {
    flex: 1;
  }
  .side {
    display: flex;
    flex: 1;
    flex-direction: column;
    justify-content: space-evenly;
    gap: 4px;
    border-top: 1px solid var(--line);
  }
  .head,
  dl {
    display: flex;
    align-items: center;
    gap: 20px;
    margin: 0;
  }
  h2 {
    flex-basis: 100%;
  }
  h2,
  strong {
    font-size: var(--size-heading);
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  dt,
  p,
  footer,
  .settings {
    font-size: var(--size-table);
    color: var(--text-2);
  }
  dl {
    text-align: right;
    white-space: nowrap;
  }
  dd {
    margin: 0;
    font-size: var(--size-title);
    font-weight: 600;
    line-height: 26px;
  }
  .better {
    color: var(--ok-text);
  }
  .worse {
    color: var(--degraded-text);
  }
  footer {
    border-top: 1px solid var(--line);
  }
  i {
    display: inline-block;
    width: 18px;
    margin-right: 6px;
    border-radius: 4px;
    vertical-align: middle;
  }
  .record {
    width: 7px;
    height: 7px;
    background: var(--accent);
  }
  .batch {
    height: 12px;
    border: 1px solid var(--accent);
    background: var(--accent-soft);
  }
  .held {
    border-color: var(--degraded);
    background: var(--degraded-soft);
  }
  .flight {
    height: 2px;
    background: var(--ok);
  }
  .lost {
    background: var(--lost);
  }
</style>

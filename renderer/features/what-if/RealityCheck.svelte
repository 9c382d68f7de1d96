<!-- States whether real brokers had the outcome of a simulated run, if they have run it or are running it. -->
<script lang="ts">
  import type { DrillRunRecord } from '../../../main/contract/drill-views.ts';
  import { type SimulatedRun } from '../../../main/drills/common/what-if/what-ifs.ts';
  import { compareWithLiveFailure, compareWithReality } from '../../../main/drills/common/what-if/agreement.ts';
  import { getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import { untrack } from 'svelte';

  /** `runId` names the run on real brokers. */
  const { simulatedRun, runId }: { simulatedRun: SimulatedRun; runId: string | undefined } = $props();
  const { cluster, drills, router } = getPage();

  const real = new RequestState<DrillRunRecord>();
  const isRunning = $derived(drills.isRunning && drills.run?.runId === runId);
  $effect(() => {
    const id = runId;
    if (id !== undefined && !isRunning && cluster.model !== null)
      untrack(() => void real.load(cluster.bridge.request('drill.get', { runId: id }), { forget: true }));
  });
  const verdict = $derived(real.value?.runId === runId ? real.value?.verdict : null);
  const agreement = $derived(
    verdict
      ? compareWithReality(simulatedRun.run.verdict, verdict, 'the run on real brokers')
      : compareWithLiveFailure(simulatedRun.run.verdict),
  );
  const glyphs = {
    agrees: { shape: 'disc', tone: 'ok' },
    differs: { shape: 'triangle', tone: 'degraded' },
    unknown: { shape: 'square', tone: 'muted' },
  } as const;
</script>

{#if isRunning}
  <p role="status">
    <StateGlyph shape="clock" tone="accent" /> Real brokers are running this what-if on a temporary cluster.
    <a href={router.href('drills', ['run'])}>Watch it</a>
  </p>
{:else if agreement}
  <p role="status">
    <StateGlyph {...glyphs[agreement.kind]} />
    {agreement.sentence}
    {#if verdict && runId}<a href={router.href('drills', ['runs', runId])}>Open that run</a>{/if}
  </p>
{:else if runId !== undefined && real.refusal}
  <RefusalBox refusal={real.refusal} />
{/if}

<style>
  p {
    font-size: var(--size-table);
    color: var(--text-2);
  }
  p :global(svg) {
    display: inline;
    margin-right: 2px;
  }
  a {
    margin-left: 4px;
    color: var(--accent-text);
  }
</style>

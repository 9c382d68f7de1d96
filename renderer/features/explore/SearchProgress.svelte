<!-- The progress of an unfinished search, which can be canceled and continued. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { describeProgress } from '../../../main/drills/common/explore/table.ts';
  import Button from '../../ui/Button.svelte';
  import ProgressBar from '../../ui/ProgressBar.svelte';
  import type { SearchRun } from './searches.svelte.ts';
  import { failureCounts } from '../../../main/drills/common/explore/schedules.ts';

  const { run }: { run: SearchRun } = $props();

  $effect(() => {
    const shown = run;
    untrack(() => shown.state === 'waiting' && void shown.start());
  });

  const trials = $derived(run.active?.search.trials ?? []);
  const progress = $derived.by(() => {
    if (!run.active) return run.state === 'running' ? 'Preparing the simulation' : 'Nothing was simulated';
    const { search, isOfFix } = run.active;
    const stage = search.failuresMax === failureCounts.three ? 'Up to three failures' : 'Up to two failures';
    return `${stage}: ${describeProgress(search)}${isOfFix ? ' with the fix' : ''}`;
  });
</script>

<div>
  <ProgressBar
    label="Sequences of failures"
    done={trials.filter(({ outcome }) => outcome !== null).length}
    of={trials.length}
    text="{run.state === 'canceled' ? 'Canceled. ' : ''}{progress}"
  />
  {#if run.state === 'running'}
    <Button size="small" onclick={() => run.cancel()}>Cancel</Button>
  {:else}
    <Button size="small" onclick={() => void run.start()}>Continue</Button>
  {/if}
</div>

<style>
  div {
    display: flex;
    align-items: center;
    gap: 10px;
  }
</style>

<!-- The surroundings of a search's result: its progress or its time, its controls, and its error. -->
<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { describeProgress } from '../../../main/explore/table.ts';
  import { formatDateTimeWithoutMillis } from '../../text/date-time.ts';
  import Button from '../../ui/Button.svelte';
  import ProgressBar from '../../ui/ProgressBar.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import type { SearchRun } from './searches.svelte.ts';
  import { failureCounts } from '../../../main/explore/schedules.ts';

  type Props = { run: SearchRun | null; endedWallMs: number | null; controls?: Snippet; children: Snippet };
  const { run, endedWallMs, controls, children }: Props = $props();

  $effect(() => {
    const shown = run;
    untrack(() => shown?.state === 'waiting' && void shown.start());
  });

  const trials = $derived(run?.active?.search.trials ?? []);
  const progress = $derived.by(() => {
    if (!run?.active) return 'Preparing the simulation';
    const { search, isOfFix } = run.active;
    const stage = search.failuresMax === failureCounts.three ? 'Up to three failures' : 'Up to two failures';
    return `${stage}: ${describeProgress(search)}${isOfFix ? ' with the fix' : ''}`;
  });
</script>

<div class="bar">
  <div class="status">
    {#if run && run.state !== 'ended'}
      {#if run.state === 'running'}<Button size="small" onclick={() => run.cancel()}>Cancel</Button>
      {:else}<Button size="small" onclick={() => void run.start()}>Continue</Button>{/if}
      <ProgressBar
        label="Sequences of failures"
        done={trials.filter(({ outcome }) => outcome !== null).length}
        of={trials.length}
        text="{run.state === 'canceled' ? 'Canceled. ' : ''}{progress}"
      />
    {:else if endedWallMs !== null}<span role="status">Simulated at {formatDateTimeWithoutMillis(endedWallMs)}</span
      >{/if}
  </div>
  {@render controls?.()}
</div>
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section aria-label="Result" tabindex="0">
  {#if run?.refusal}<RefusalBox refusal={run.refusal} onretry={() => run.start()} />{/if}
  {@render children()}
</section>

<style>
  .bar,
  .status {
    display: flex;
    align-items: center;
    gap: 10px;
  }
  .bar {
    flex: none;
    min-height: 36px;
    padding: 0 16px;
    border-bottom: 1px solid var(--line);
    background: var(--surface-1);
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .status {
    flex: 1;
    min-width: 0;
  }
  section {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(0, 1100px);
    grid-auto-rows: max-content;
    gap: 12px;
    min-height: 0;
    padding: 12px 16px;
    overflow-y: auto;
    overflow-wrap: anywhere;
    background: var(--surface-1);
  }
</style>

<!-- Shows the results of two drill runs side by side, with their difference in one sentence. -->
<script lang="ts">
  import type { DrillStepRecord, DrillVerdict } from '../../../main/contract/drill-views.ts';
  import { describeSettingChange, findSingleChange } from '../../../main/what-if/drill-variants.ts';
  import { describeRunDifference } from '../../../main/what-if/run-difference.ts';
  import { describeSideEffects } from '../../../main/what-if/branches.ts';
  import VerdictHead from './VerdictHead.svelte';

  type Side = { readonly verdict: DrillVerdict; readonly source: string; readonly steps: readonly DrillStepRecord[] };
  const { run, other, otherHref }: { run: Side; other: Side; otherHref: string } = $props();
  const unmetWaits = $derived(describeSideEffects(other.steps, run.steps));
  const change = $derived(findSingleChange(other.source, run.source));
  const describe = (value: string | null | undefined): string => {
    if (change?.setting.kind === 'remedy') return value ? ': with the remedy' : ': without the remedy';
    return change === null ? '' : `: ${change.setting.kind} ${value ?? 'by default'}`;
  };
</script>

<section aria-label="Comparison">
  <p>
    {describeRunDifference(
      other.verdict,
      run.verdict,
      change ? describeSettingChange(change) : undefined,
    )}{#if unmetWaits}<small>{unmetWaits}</small>{/if}
  </p>
  <div>
    <h2><a href={otherHref}>Other run</a>{describe(change?.before)}</h2>
    <VerdictHead verdict={other.verdict} label="Verdict of the other run" />
  </div>
  <div>
    <h2>This run{describe(change?.setting.value)}</h2>
    <VerdictHead verdict={run.verdict} />
  </div>
</section>

<style>
  section {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
  p {
    grid-column: 1 / -1;
    padding: 10px 16px;
    border-bottom: 1px solid var(--line);
    background: var(--surface-2);
    font-size: var(--size-title);
    font-weight: 600;
  }
  small {
    display: block;
    color: var(--text-2);
    font-size: var(--size-table);
    font-weight: 400;
  }
  div {
    display: grid;
    grid-template-rows: auto 1fr;
  }
  div + div {
    border-left: 1px solid var(--line);
  }
  a {
    color: var(--accent-text);
  }
  h2 {
    padding: 8px 16px 0;
    color: var(--text-2);
    font-size: var(--size-table);
    font-weight: 500;
  }
</style>

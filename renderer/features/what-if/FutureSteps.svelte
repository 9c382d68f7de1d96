<!-- The steps of a simulated run. Each action can be skipped or delayed, which starts a branch. -->
<script lang="ts">
  import {
    failedActionDetail,
    isWaitStep,
    unmetWaitDetail,
    type DrillStepRecord,
  } from '../../../main/contract/drill-views.ts';
  import { formatFaultDuration } from '../../../main/core/fault-kinds.ts';
  import type { BranchChange } from '../../../main/what-if/branches.ts';
  import Button from '../../ui/Button.svelte';
  import Menu, { type MenuItem } from '../../ui/Menu.svelte';

  type Props = {
    steps: readonly DrillStepRecord[];
    atMs: number;
    onseek: (atMs: number) => void;
    onbranch: (change: BranchChange) => void;
  };
  const { steps, atMs, onseek, onbranch }: Props = $props();

  const current = $derived(steps.findLast(({ startMs }) => Math.floor(startMs) <= atMs));
  const delaysMs = [200, 1000, 5000];
  const listDelays = (index: number): MenuItem[] =>
    delaysMs.map((byMs) => ({
      kind: 'action',
      label: `${formatFaultDuration(byMs)} later`,
      run: () => onbranch({ kind: 'delay', index, byMs }),
    }));
  const hasFailed = ({ detail, outcome }: DrillStepRecord): boolean =>
    outcome === 'failed' || detail.startsWith(failedActionDetail);
</script>

<ol aria-label="Steps">
  {#each steps as step (step.index)}
    <li class:wait={isWaitStep(step)} aria-current={step === current ? 'step' : undefined}>
      <time>{(step.startMs / 1000).toFixed(1)} s</time>
      <span class="what">
        <button type="button" onclick={() => onseek(Math.floor(step.startMs))}>{step.text}</button>
        {#if step.detail.startsWith(unmetWaitDetail)}<small class="missed" data-tip={step.detail}
            >{unmetWaitDetail}</small
          >
        {:else if hasFailed(step) || !isWaitStep(step)}<small class:missed={hasFailed(step)}>{step.detail}</small>{/if}
      </span>
      {#if !isWaitStep(step)}
        <Button
          size="small"
          aria-label="Skip: {step.text}"
          onclick={() => onbranch({ kind: 'skip', index: step.index })}>Skip</Button
        >
        <Menu items={listDelays(step.index)}>
          {#snippet trigger({ props })}<Button size="small" {...props} aria-label="Delay: {step.text}">Delay</Button
            >{/snippet}
        </Menu>
      {/if}
    </li>
  {/each}
</ol>

<style>
  ol {
    font-size: var(--size-table);
    line-height: 16px;
  }
  li {
    display: flex;
    align-items: baseline;
    gap: 4px;
    padding: 4px 8px;
    font-weight: 550;
  }
  li[aria-current] {
    background: var(--surface-2);
    box-shadow: inset 2px 0 var(--accent);
  }
  .wait,
  small,
  time {
    color: var(--text-2);
    font-size: inherit;
    font-weight: 400;
  }
  time {
    flex: none;
    width: 36px;
    margin-right: 4px;
    text-align: right;
    white-space: nowrap;
  }
  .what {
    display: grid;
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .what button {
    text-align: left;
  }
  .what button:hover {
    text-decoration: underline;
  }
  .missed {
    color: var(--degraded-text);
  }
</style>

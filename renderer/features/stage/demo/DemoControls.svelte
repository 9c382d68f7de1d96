<!-- The controls of the demo on the stage: its rate and Stop while it runs, and otherwise a button that starts it. -->
<script lang="ts">
  import { defaultDemoPerSecond } from '../../../../main/contract/demo-limits.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { formatCount, formatDuration } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';

  const { actions } = getPage();
  const model = getModel();
  const workload = $derived(model.current.facts.workload);
  const perSecond = $derived(
    workload.running ? workload.targetPerSecond : (workload.chosenPerSecond ?? defaultDemoPerSecond),
  );
  const rates = $derived([...new Set([50, 200, 400, 1_000, 5_000, 20_000, perSecond])].sort((a, b) => a - b));

  const counts = $derived.by(() => {
    const { lastError, sent, acknowledged, failed, consumed, latencyP50Ms, latencyP99Ms } = workload;
    const lines = [
      `Sent ${formatCount(sent)}, acknowledged ${formatCount(acknowledged)}, failed ${formatCount(failed)}, consumed ${formatCount(consumed)} (exact)`,
      latencyP50Ms !== null &&
        latencyP99Ms !== null &&
        `Median latency ${formatDuration(latencyP50Ms)}, 99th percentile ${formatDuration(latencyP99Ms)} (sampled)`,
      lastError,
    ];
    return lines.filter(Boolean).join('\n');
  });
</script>

<div role="group" aria-label="Demo workload" data-tip={workload.running ? counts : undefined}>
  {#if workload.running}
    <select
      aria-label="Records per second"
      value={perSecond}
      onchange={({ currentTarget }) => void actions.startDemo(Number(currentTarget.value))}
    >
      {#each rates as rate (rate)}<option value={rate}>{formatCount(rate)}/s</option>{/each}
    </select>
  {/if}
  <Button
    size="small"
    look={workload.running ? 'quiet' : 'link'}
    onclick={() => void (workload.running ? actions.stopDemo() : actions.startDemo(perSecond))}
  >
    {workload.running ? 'Stop' : 'Start the demo'}
  </Button>
</div>

<style>
  div {
    display: flex;
    align-items: center;
  }
  div > :global(.button) {
    height: 18px;
    padding: 0 5px;
  }
  div > :global(.button:first-child) {
    margin-left: -6px;
  }
  select {
    field-sizing: content;
    min-width: 0;
    min-height: 0;
    height: 18px;
    padding-block: 0;
    font-size: var(--size-caption);
  }
</style>

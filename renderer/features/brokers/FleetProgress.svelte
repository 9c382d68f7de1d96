<!--
  A progress bar for the replica moves that rebalance the cluster when a broker is added or removed. The user can stop
  the moves. If they fail, the error replaces the bar.
-->
<script lang="ts">
  import { getModel, getPage } from '../../state/context.ts';
  import { formatCount, plural } from '../../text/format.ts';
  import Button from '../../ui/Button.svelte';
  import ProgressBar from '../../ui/ProgressBar.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';

  const { actions } = getPage();
  const model = getModel();
  const change = $derived(model.current.facts.fleet ?? null);
  const text = $derived.by(() => {
    if (change === null) return '';
    const { brokerId, isLeaving, done, of } = change;
    const label = isLeaving ? `Moving replicas off broker ${brokerId}` : `Moving replicas to broker ${brokerId}`;
    return of === 0 ? label : `${label}: ${formatCount(done)} of ${plural(of, 'partition')}`;
  });
</script>

{#if change !== null}
  <div class="fleet">
    {#if change.problem === null}
      <ProgressBar
        label="Replicas that have moved"
        done={change.done}
        of={change.of}
        {text}
        oncancel={() => void actions.cancelMoves()}
      />
    {:else}
      <StateGlyph shape="triangle" tone="lost" />
      <span role="status"
        >{change.isLeaving
          ? `Broker ${change.brokerId} was not removed`
          : `Broker ${change.brokerId} did not receive its replicas`}:
        {change.problem}</span
      >
      <Button size="small" onclick={() => void actions.cancelMoves()}>Dismiss</Button>
    {/if}
  </div>
{/if}

<style>
  .fleet {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 8px 16px;
    font-size: var(--size-table);
    border-bottom: 1px solid var(--line);
  }
</style>

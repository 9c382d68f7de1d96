<!-- States whether a drill will run on the current cluster, on a temporary one or in the simulation, and lets the user choose. -->
<script lang="ts">
  import { getPage } from '../../state/context.ts';
  import type { DrillPlace } from '../../state/drill-feed.svelte.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';

  type Props = {
    /** The text of a valid drill. */
    source: string;
    place: DrillPlace;
  };
  let { source, place = $bindable() }: Props = $props();
  const { cluster } = getPage();
  const uid = $props.id();
  const placement = new RequestState<{ readonly temporaryBecause: string | null }>();
  $effect(() => void placement.load(cluster.bridge.request('drill.placement', { source })));

  const reason = $derived(placement.value?.temporaryBecause ?? null);
  const isKnown = $derived(placement.value !== null && placement.refusal === null);
  const choice = $derived(place !== 'current' ? place : reason !== null ? 'temporary' : isKnown ? 'current' : null);
</script>

<div class="choice" role="radiogroup" aria-label="Cluster for the run">
  Run on
  <label
    ><input
      type="radio"
      name={uid}
      checked={choice === 'current'}
      disabled={reason !== null}
      onchange={() => (place = 'current')}
    /> This cluster</label
  >
  <label
    ><input type="radio" name={uid} checked={choice === 'temporary'} onchange={() => (place = 'temporary')} /> A temporary
    cluster</label
  >
  <label
    ><input type="radio" name={uid} checked={choice === 'simulation'} onchange={() => (place = 'simulation')} /> Simulated</label
  >
</div>
<p>
  {#if choice === 'current'}
    <strong>The drill runs on this cluster, so its failures affect your clients too.</strong> It uses its own topics (drill-…)
    and heals its faults afterwards.
  {:else if choice === 'temporary'}
    The drill runs on a temporary cluster, which is removed afterwards.
    {reason === null ? 'Your clients are not affected.' : `It cannot use this cluster, because ${reason}.`}
  {:else if choice === 'simulation'}
    The drill runs on simulated brokers within seconds. You can then try what-ifs from any moment.
  {:else if placement.refusal}
    The cluster for this drill could not be determined: {placement.refusal.message}
  {/if}
</p>

<style>
  .choice,
  label {
    display: flex;
    align-items: center;
    gap: 4px;
  }
  .choice {
    gap: 12px;
    margin-top: 12px;
    font-size: var(--size-table);
  }
  label:has(:disabled) {
    color: var(--text-3);
  }
  p {
    flex: none;
    min-height: 16px;
    font-size: var(--size-table);
    line-height: 16px;
    color: var(--text-2);
  }
</style>

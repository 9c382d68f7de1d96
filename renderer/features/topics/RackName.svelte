<!-- A broker's rack, to follow its id. Nothing is shown for a broker without one. -->
<script lang="ts">
  import { getModel } from '../../state/context.ts';

  const { brokerId }: { brokerId: number } = $props();
  const model = getModel();
  const rack = $derived(model.current.brokers.find(({ id }) => id === brokerId)?.rack ?? null);
  /** Zones such as eu-west-1a differ only at their end. */
  const charactersMax = 4;
</script>

{#if rack !== null}
  <small data-tip="Rack {rack}">({rack.length > charactersMax ? `…${rack.slice(1 - charactersMax)}` : rack})</small>
{/if}

<style>
  small {
    font-size: var(--size-caption);
    color: var(--text-2);
  }
</style>

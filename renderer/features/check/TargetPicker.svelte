<!--
  Shows the cluster's brokers, grouped by rack. Clicking a broker or a rack selects or deselects it for the outage
  prediction.
-->
<script lang="ts">
  import type { OutageTarget } from '../../../main/contract/outage-views.ts';
  import type { BrokerBeforeOutage } from '../../../main/cluster/common/predictions/outage-cluster.ts';
  import { formatOutageTarget } from '../../../main/cluster/common/predictions/outage-targets.ts';
  import { compareNames } from '../../text/name-order.ts';
  import StateGlyph from '../../ui/StateGlyph.svelte';

  type Props = {
    brokers: readonly BrokerBeforeOutage[];
    controllers: readonly { readonly id: number; readonly isCaughtUp: boolean }[];
    targets: readonly OutageTarget[];
    ontoggle: (target: OutageTarget) => void;
  };
  const { brokers, controllers, targets, ontoggle }: Props = $props();

  const racks = $derived(
    [...Map.groupBy(brokers, ({ rack }) => rack)].sort(([a], [b]) => compareNames(a ?? '', b ?? '')),
  );
  const chosen = $derived(new Set(targets.map(formatOutageTarget)));
  const isChosen = (target: OutageTarget): boolean => chosen.has(formatOutageTarget(target));
</script>

{#snippet node(target: OutageTarget, name: string, isUp: boolean, isRackChosen: boolean)}
  {const isPressed = $derived(isChosen(target))}
  {const isLost = $derived(isPressed || isRackChosen)}
  <button type="button" class={['broker', { lost: isLost }]} aria-pressed={isPressed} onclick={() => ontoggle(target)}>
    <StateGlyph
      shape={isLost ? 'cross' : isUp ? 'disc' : 'ring'}
      tone={isLost ? 'lost' : isUp ? 'ok' : 'muted'}
      size={10}
    />
    {name}{isUp ? '' : ' (down)'}
  </button>
{/snippet}

<div class="picker" role="group" aria-label="Brokers and racks to take down" data-no-terms>
  {#each racks as [name, members] (name)}
    {const isRackChosen = $derived(name !== null && isChosen({ kind: 'rack', name }))}
    <div class={['rack', { named: name !== null, lost: isRackChosen }]}>
      {#if name !== null}
        <button type="button" class="name" aria-pressed={isRackChosen} onclick={() => ontoggle({ kind: 'rack', name })}>
          Rack {name}
        </button>
      {/if}
      {#each members as { id, isUp } (id)}
        {@render node({ kind: 'broker', id }, `Broker ${id}`, isUp, isRackChosen)}
      {/each}
    </div>
  {/each}
  {#if controllers.length > 0}
    <div class="rack">
      {#each controllers as { id, isCaughtUp } (id)}
        {@render node({ kind: 'broker', id, isController: true }, `Controller ${id}`, isCaughtUp, false)}
      {/each}
    </div>
  {/if}
</div>

<style>
  .picker,
  .rack {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px;
  }
  .picker {
    flex: none;
    gap: 8px;
    max-height: 25vh;
    padding: 8px 16px;
    overflow-y: auto;
    background: var(--surface-1);
    border-bottom: 1px solid var(--line-strong);
  }
  .named {
    padding: 4px;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-panel);
  }
  button {
    display: flex;
    align-items: center;
    gap: 6px;
    height: 28px;
    padding: 0 8px;
    white-space: nowrap;
    border-radius: var(--radius-control);
  }
  .name {
    font-weight: 600;
  }
  .broker {
    background: var(--surface-2);
    border: 1px solid var(--line-strong);
  }
  button:hover {
    background: var(--surface-3);
  }
  .rack.lost,
  .broker.lost {
    border: 1px dashed var(--lost);
  }
  .broker.lost {
    background: var(--lost-soft);
  }
  .broker.lost,
  .name[aria-pressed='true'] {
    color: var(--lost-text);
  }
</style>

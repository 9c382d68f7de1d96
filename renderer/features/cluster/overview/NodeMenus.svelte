<!-- The menu of a broker, a rack or a link on the Overview's stage. -->
<script lang="ts">
  import { listClusterNodes } from '../../../state/cluster-model.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import Menu, { type MenuItem } from '../../../ui/Menu.svelte';
  import type { StageLink } from '../../stage/model/stage-state.ts';
  import { linkName } from '../../stage/drawing/stage-text.ts';
  import { formatBrokerLossImpact, buildBrokerMenu } from '../brokers/broker-menu.ts';
  import { buildRackMenu } from '../brokers/rack-menu.ts';
  import { buildNetworkLinkMenu } from './link-menu.ts';

  const { actions, screen } = getPage();
  const model = getModel();

  /** A broker's id, a rack's name or a link. */
  type MenuTarget = number | string | StageLink;
  let menu = $state.raw<{ target: MenuTarget; anchor: HTMLElement } | null>(null);
  let isOpen = $state(false);

  export function open(target: MenuTarget, anchor: HTMLElement): void {
    menu = { target, anchor };
    isOpen = true;
  }

  const items = $derived.by((): readonly MenuItem[] => {
    const target = menu?.target;
    if (typeof target === 'string') return buildRackMenu(target, model.current, actions);
    if (typeof target === 'object') return buildNetworkLinkMenu(target, model.current.facts.faults, actions);
    const broker = listClusterNodes(model.current).find(({ id }) => id === target);
    return broker === undefined ? [] : buildBrokerMenu(broker, actions, screen);
  });
</script>

{#if menu}
  {const { target, anchor } = $derived(menu)}
  <Menu
    heading={
      typeof target === 'object' ? linkName(target) : `${typeof target === 'number' ? 'Broker' : 'Rack'} ${target}`
    }
    notes={() => (typeof target === 'number' ? formatBrokerLossImpact(model.current, target, model.hidden) : [])}
    {items}
    {anchor}
    bind:open={isOpen}
    onclosed={() => anchor.focus()}
  />
{/if}

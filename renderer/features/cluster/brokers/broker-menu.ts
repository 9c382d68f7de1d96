// Builds a broker's menu, with actions such as stopping it or injecting a fault. It shows the five common faults, and
// the rest under More. Start and Resume appear only when they apply. Other unavailable actions show the reason.

import type { Component } from 'svelte';
import ArrowRightFromLine from '@lucide/svelte/icons/arrow-right-from-line';
import Pause from '@lucide/svelte/icons/snowflake';
import Play from '@lucide/svelte/icons/play';
import Power from '@lucide/svelte/icons/power';
import RotateCw from '@lucide/svelte/icons/rotate-cw';
import Skull from '@lucide/svelte/icons/skull';
import Sun from '@lucide/svelte/icons/sun';
import type { BrokerView } from '../../../../main/contract/views.ts';
import LogOut from '@lucide/svelte/icons/log-out';
import type { BrokerAction } from '../../../../main/core/faults/menu-faults.ts';
import {
  type NodeActions,
  brokerActionDisabledReason,
  isExternalBroker,
  brokerActionTexts,
} from '../../../state/actions.ts';
import type { ClusterUiState } from '../../../state/screen.svelte.ts';
import { predictBrokerLossImpact } from './blast-radius.ts';
import type { ClusterModel } from '../../../state/cluster-model.ts';
import { describeBrokerLossImpact } from './blast-sentences.ts';
import type { MenuItem } from '../../../ui/Menu.svelte';
import { buildFaultMenu } from './fault-menu.ts';
import type { HiddenResources } from '../../../state/hidden-topics.ts';

export const actionIcons: Readonly<Record<BrokerAction, Component<{ size?: number }>>> = {
  kill: Skull,
  pause: Pause,
  resume: Sun,
  stop: Power,
  start: Play,
  restart: RotateCw,
};

/**
 * Returns the warning that the menu shows above its actions. There is none if the cluster can do without the broker, or
 * if the broker is already down, paused or shutting down.
 */
export function formatBrokerLossImpact(
  model: ClusterModel,
  brokerId: number,
  hidden: HiddenResources,
): readonly string[] {
  const radius = predictBrokerLossImpact(model, brokerId, hidden);
  const warning = radius && describeBrokerLossImpact(radius);
  return warning === null ? [] : [warning];
}

/**
 * Without a `screen`, the items that open a dialog are left out. A menu that also has unrelated actions passes the
 * name of the `node`, which gives labels such as "Fail requests to broker 2…".
 */
export function buildBrokerMenu(
  broker: BrokerView,
  actions: NodeActions,
  screen: ClusterUiState | null,
  node?: string,
): readonly MenuItem[] {
  const object = node === undefined ? '' : ` ${node}`;
  const toItem = (verb: BrokerAction): MenuItem => ({
    kind: 'action',
    label: brokerActionTexts[verb].label + object,
    hint: brokerActionTexts[verb].hint,
    icon: actionIcons[verb],
    danger: verb === 'kill',
    blocked: brokerActionDisabledReason(verb, broker),
    run: () => void actions.broker(verb, broker.id),
  });
  const repairs = (['start', 'resume'] as const).filter((verb) => brokerActionDisabledReason(verb, broker) === null);
  const faults = buildFaultMenu(broker, actions, screen, node);
  const placement =
    broker.isDedicatedController === true || screen === null ? [] : buildPlacementItems(broker, screen, object);
  return [
    ...[...repairs, ...(['kill', 'pause', 'stop'] as const)].map(toItem),
    ...faults.common,
    { kind: 'separator' },
    { kind: 'submenu', label: 'More', items: [toItem('restart'), ...faults.others, ...placement] },
  ];
}

function buildPlacementItems(broker: BrokerView, screen: ClusterUiState, object: string): readonly MenuItem[] {
  const removal: MenuItem = {
    kind: 'action',
    label: `Remove${object}…`,
    hint: 'moves its replicas first',
    icon: LogOut,
    blocked: isExternalBroker(broker)
      ? 'external broker'
      : broker.isAdded === true
        ? null
        : 'only added brokers can be removed',
    run: () => (screen.brokerToRemove = broker.id),
  };
  const moveReplicasItem: MenuItem = {
    kind: 'action',
    label: `Move all replicas off${object}…`,
    hint: 'shows a plan first',
    icon: ArrowRightFromLine,
    blocked: broker.replicaCount === 0 ? 'no replicas' : null,
    run: () => (screen.move = { offBroker: broker.id }),
  };
  return [{ kind: 'separator' }, moveReplicasItem, removal];
}

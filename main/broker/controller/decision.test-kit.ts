// Test kit: builds the input of the controller's decision functions.

import { BrokerHeartbeats } from './broker-heartbeats.ts';
import type { ControllerView } from './decision.ts';

export function controllerView(
  fields: Pick<ControllerView, 'image' | 'settings' | 'random'> & Partial<ControllerView>,
): ControllerView {
  return {
    clusterId: 'cluster',
    heartbeats: new BrokerHeartbeats(9000),
    nowMs: 0,
    wallMs: 0,
    nextOffset: 2,
    kraftVersion: 0,
    kraftUpgradeRefusal: () => null,
    ...fields,
  };
}

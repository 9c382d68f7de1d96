// Test kit: builds the input of the controller's decision functions.

import { BrokerHeartbeats } from './broker-heartbeats.ts';
import type { ControllerDecisionContext } from './decision.ts';

export function controllerView(
  fields: Pick<ControllerDecisionContext, 'image' | 'settings' | 'random'> & Partial<ControllerDecisionContext>,
): ControllerDecisionContext {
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

// Lets an action of the user on the brokers end a drill of the services. The action waits until the drill has repaired its
// own failure, because two failures at once can cost the cluster its quorum.

import { brokerActions, isBrokerAction, type BrokerActionEndpoint } from '../../contract/broker-actions.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import type { ClusterView } from '../../contract/views.ts';
import { listNodes, nodeNamerOf } from '../../core/nodes.ts';
import { capitalize } from '../../core/text/format.ts';

type Drill = {
  readonly view: () => ClusterView;
  readonly isRunning: () => boolean;
  /** Resolves when the drill has ended. */
  readonly end: (problem: string) => Promise<unknown>;
};
type Target = { readonly brokerId?: number; readonly faultId?: string; readonly fault?: { readonly brokerId: number } };
type Handler = (input: Target) => unknown;

function hasTarget(view: ClusterView, { fault, faultId, brokerId = fault?.brokerId }: Target): boolean {
  if (brokerId !== undefined) return listNodes(view).some(({ id }) => id === brokerId);
  return faultId === undefined || view.faults.some(({ id }) => id === faultId);
}

function isRepaired(view: ClusterView, endpoint: BrokerActionEndpoint, target: Target): boolean {
  if (endpoint === 'fault.clear') return !hasTarget(view, target);
  const isRunning = listNodes(view).some(({ id, process }) => id === target.brokerId && process === 'running');
  return isRunning && (endpoint === 'broker.start' || endpoint === 'broker.resume');
}

/** The drill itself must use the original handlers. */
export function endDrillFirst<Handlers extends Partial<EndpointHandlers>>(handlers: Handlers, drill: Drill): Handlers {
  async function actAfterDrill(endpoint: BrokerActionEndpoint, handler: Handler, input: Target): Promise<unknown> {
    const subject = input.brokerId === undefined ? '' : `${capitalize(nodeNamerOf(drill.view())(input.brokerId))} `;
    await drill.end(`${subject}${brokerActions[endpoint]} by hand during the drill.`);
    return isRepaired(drill.view(), endpoint, input) ? null : handler(input);
  }
  const actions = Object.entries(handlers as unknown as Readonly<Record<string, Handler>>).flatMap(
    ([endpoint, handler]) => {
      if (!isBrokerAction(endpoint)) return [];
      // A request for an unknown broker or fault only gets its error.
      const act: Handler = (input) =>
        drill.isRunning() && hasTarget(drill.view(), input) ? actAfterDrill(endpoint, handler, input) : handler(input);
      return [[endpoint, act] as const];
    },
  );
  return { ...handlers, ...Object.fromEntries(actions) };
}

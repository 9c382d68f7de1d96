// Shuts down all nodes of a local cluster.

import type { Clock } from '../../runtime/runtime.ts';
import type { SupervisedBroker } from './supervised-broker.ts';

/** How long dedicated controllers stay up for the controlled shutdown of the brokers. */
const brokersFirstMs = 10_000;

/**
 * Stops the live nodes, and returns the settled shutdown of each. Dedicated controllers stop last, because a broker
 * needs the active controller's approval to shut down cleanly.
 */
export async function stopNodes(
  clock: Clock,
  nodes: readonly SupervisedBroker[],
  { voterIds, isDataKept }: { readonly voterIds: readonly number[]; readonly isDataKept: boolean },
): Promise<readonly Promise<void>[]> {
  const voters = nodes.filter(({ topologyEntry }) => voterIds.includes(topologyEntry.id));
  // Without a majority of the voters no controller can approve a shutdown, so the brokers must not wait for one.
  const notifyIfQuorumLost = (): void => {
    const available = voters.filter((voter) => voter.isAlive && voter.process?.state !== 'paused');
    if (available.length * 2 <= voters.length) for (const node of nodes) node.notifyQuorumLost();
  };
  const stopAll = (group: readonly SupervisedBroker[]): Promise<void>[] =>
    group
      .filter((node) => node.isAlive)
      .map((node) => node.stop(null, { isDataKept, isClusterStopping: true }).finally(notifyIfQuorumLost));
  const controllers = nodes.filter((node) => !node.isBroker);
  const stops = stopAll(nodes.filter((node) => node.isBroker));
  if (isDataKept && controllers.length > 0) {
    notifyIfQuorumLost();
    await new Promise<void>((resolve) => {
      const timer = clock.at(clock.monotonicMs() + brokersFirstMs, resolve);
      void Promise.allSettled(stops).then(() => {
        timer.cancel();
        resolve();
      });
    });
  }
  stops.push(...stopAll(controllers));
  await Promise.allSettled(stops);
  return stops;
}

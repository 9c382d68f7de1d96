// Holds the requests of one instance until the moment at which a kill shows the most. A kill at a random time finds little.

import type { Restart } from '../../contract/service-drill.ts';
import type { MessagePart } from '../../core/faults/faults.ts';
import { buildHoldFault, type BrokerFaultSet } from '../../drills/program-under-test/faults/broker-fault-set.ts';
import { pause } from '../../runtime/pause.ts';
import type { ServiceDrillEnvironment } from '../service-drill-environment.ts';
import type { WatchedService } from '../watched-service.ts';
import { isStreamsMember } from './leftover-sessions.ts';

type Shot = {
  readonly environment: ServiceDrillEnvironment;
  readonly service: WatchedService;
  readonly instance: number;
  /** The caller must end these. */
  readonly holds: BrokerFaultSet;
  readonly signal: AbortSignal;
};

const defaultCommitIntervalMs = { consumer: 5000, streams: 30_000 };
/** Rare traffic makes the commits look rarer than they are. */
const commitIntervalMsMax = 40_000;
/** The views show an interval only roughly, and a timer can be late. */
const chooseHoldMs = (commitIntervalMs: number): number => 1.2 * commitIntervalMs + 1500;
/** A service without a request for this long, beyond its commit interval, has too little traffic. */
const requestWaitMs = 20_000;
const renewalMs = 50;

function findCommitIntervalMs({ groups }: WatchedService): number {
  const intervals = [...groups.values()].map(
    ({ commitIntervalMs, view }) =>
      commitIntervalMs ?? defaultCommitIntervalMs[view.members.some(isStreamsMember) ? 'streams' : 'consumer'],
  );
  return Math.min(commitIntervalMsMax, Math.max(0, ...intervals));
}

function listCommitApis({ groups, transactionPartitions }: WatchedService): string[] {
  const ofGroups = [...groups.values()].flatMap(({ view: { protocolType, partitions } }) => {
    if (protocolType === 'share') return 'ShareAcknowledge';
    return partitions.some(({ committedOffset }) => committedOffset !== null) ? 'OffsetCommit' : [];
  });
  return [...new Set(ofGroups), ...(ofGroups.length > 0 && transactionPartitions.length > 0 ? ['EndTxn'] : [])];
}

/** Resolves at the moment for the kill. Returns false if that moment never came. */
export async function aimKill(shot: Shot, aim: Restart['aim']): Promise<boolean> {
  const { environment, service, instance, holds, signal } = shot;
  const { clock, services } = environment;
  const commitApis = listCommitApis(service);
  if (commitApis.length === 0) return true;
  const commitIntervalMs = findCommitIntervalMs(service);
  const select = (brokerId: number) => ({ sockets: services.instances.listSockets(service.name, instance, brokerId) });
  const hold = (api: string, message: MessagePart): Promise<void> =>
    holds.addToAll((brokerId) => ({ ...buildHoldFault(brokerId, api, message), ...select(brokerId) }));
  const isOver = (): boolean => signal.aborted || !services.instances.hasConnected(service.name, instance);

  if (aim === 'commit') await Promise.all(commitApis.map((api) => hold(api, 'answer')));
  else await hold('Produce', 'request');
  const deadlineMs = clock.monotonicMs() + commitIntervalMs + requestWaitMs;
  await holds.untilCaught(clock, () => isOver() || clock.monotonicMs() >= deadlineMs);
  if (holds.caught === null || signal.aborted) return false;
  if (aim === 'commit') return true;

  const endMs = clock.monotonicMs() + chooseHoldMs(commitIntervalMs);
  // The service may give up on its writes and exit, which is a crash too.
  while (clock.monotonicMs() < endMs && !isOver()) {
    await holds.renewHolds((fault) => ({ ...fault, ...select(fault.brokerId) }));
    await pause(clock, renewalMs);
  }
  return !signal.aborted;
}

// Handles the API requests that inject and clear faults, by delegating to the supervisor of the broker processes.

import type { FaultEndpointOutputs } from '../../contract/endpoints/faults.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import type { DecodedProtocolMessage } from '../../contract/request-views.ts';
import type { ClusterControlOperations } from './cluster-control.ts';
import type { Fault } from '../../core/faults/faults.ts';

type FaultOperations = Pick<
  ClusterControlOperations,
  'addFault' | 'clearFault' | 'clearFaults' | 'dropMessage' | 'powerLoss' | 'wipe'
> & {
  replaceFaults(faultIds: readonly string[], faults: readonly Fault[]): Promise<void>;
  heldMessage(faultId: string): DecodedProtocolMessage | null;
};

export function createFaultEndpointHandlers(
  control: FaultOperations,
  start: (brokerId: number) => Promise<void>,
): Pick<EndpointHandlers, keyof FaultEndpointOutputs> {
  return {
    'fault.add': ({ fault }) => control.addFault(fault),
    'fault.clear': async ({ faultId }) => {
      await control.clearFault(faultId);
      return null;
    },
    'fault.drop': async ({ faultId }) => {
      await control.dropMessage(faultId);
      return null;
    },
    'fault.message': ({ faultId }) => control.heldMessage(faultId),
    'fault.replace': async ({ clear, add }) => {
      await control.replaceFaults(clear, add);
      return null;
    },
    'fault.clearAll': async () => ({ cleared: await control.clearFaults() }),
    'broker.wipe': async ({ brokerId }) => {
      await control.wipe([brokerId]);
      await start(brokerId);
      return null;
    },
    'broker.powerLoss': async ({ brokerId, torn }) => {
      await control.powerLoss(brokerId, { torn });
      return null;
    },
  };
}

type ProcessVerb = 'stop' | 'kill' | 'pause' | 'resume';

/** Returns the endpoints that start, stop and freeze a broker's process. */
export function createProcessHandlers(
  control: Readonly<Record<ProcessVerb, (brokerId: number) => Promise<unknown>>>,
  start: (brokerId: number) => Promise<unknown>,
): Pick<EndpointHandlers, `broker.${ProcessVerb | 'start' | 'restart'}`> {
  const done = (work: Promise<unknown>) => work.then(() => null);
  return {
    'broker.start': ({ brokerId }) => done(start(brokerId)),
    'broker.stop': ({ brokerId }) => done(control.stop(brokerId)),
    'broker.kill': ({ brokerId }) => done(control.kill(brokerId)),
    'broker.pause': ({ brokerId }) => done(control.pause(brokerId)),
    'broker.resume': ({ brokerId }) => done(control.resume(brokerId)),
    'broker.restart': async ({ brokerId }) => {
      await control.stop(brokerId);
      return done(start(brokerId));
    },
  };
}

// The parts of a cluster that a drill of the user's services needs.

import type { ClusterClient } from '../cluster/client/cluster-client.ts';
import type { DeclaredServices } from '../cluster/services/declared-services.ts';
import type { GroupFetches } from '../cluster/services/group-fetches.ts';
import type { DeclaredService } from '../contract/declared-services.ts';
import type { FailureRun } from '../contract/failure-runs.ts';
import type { ObservedProducer } from '../contract/observed-producers.ts';
import type { DeliveryGuarantee } from '../contract/probe-views.ts';
import type { FaultWorld } from '../drills/program-under-test/faults/broker-fault-set.ts';
import type { CommandOutcome } from '../drills/program-under-test/helper-command-runner.ts';
import type { RecordIds } from '../drills/program-under-test/record-ids.ts';
import type { ProgramExit } from '../runtime/programs.ts';
import type { Runtime } from '../runtime/runtime.ts';
import type { FailureControl, FailureRunner } from './failure-runner.ts';

export type ClientConnections = {
  /** Whether a client id has an open connection. */
  isConnected(clientId: string): boolean;
  /** Whether a member of a group sends its heartbeats to this broker. */
  isMemberAt(memberId: string, brokerId: number): boolean;
};

export type InstanceEnding = 'stopped' | 'killed';

/** A service that Highwater runs. */
export type ServiceHandle = {
  readonly definition: {
    readonly check?: object | 'none';
    readonly verify?: object;
    readonly match?: string;
    readonly expect?: DeliveryGuarantee;
    readonly stopTimeoutMs: number;
  };
  readonly view: Pick<DeclaredService, 'crashes' | 'restartWallMs'>;
  /** False on Windows, which has no SIGTERM. */
  readonly canDeploy: boolean;
  readonly runningInstances: readonly number[];
  /** Counts the requests to stop it, which include those of a restart, but not those of a drill. */
  readonly stopCount: number;
  /** Does nothing if the instance is not running. */
  replace(
    instance: number,
    how: 'stop' | 'kill',
    whileDown: (ending: InstanceEnding, exit: ProgramExit) => Promise<void>,
  ): Promise<void>;
  check(timeoutMs: number, signal: AbortSignal): Promise<CommandOutcome>;
  /** `inputs` is the content of the file that the command gets as `{inputs}`. */
  verify(inputs: string, timeoutMs: number, signal: AbortSignal): Promise<CommandOutcome>;
};

export type ServiceControl = {
  readonly find: (name: string) => ServiceHandle | undefined;
  readonly instances: Pick<DeclaredServices, 'listSockets' | 'hasConnected' | 'findMember'>;
  readonly faults: FaultWorld['control'];
};

export type ServiceDrillEnvironment = Pick<FailureControl, 'clock' | 'view'> & {
  readonly runner: FailureRunner;
  readonly services: ServiceControl;
  readonly client: ClusterClient;
  readonly connections: ClientConnections;
  /** Whether the reports of a healthy broker are overdue, so that the view may be outdated. */
  readonly isViewBehind: () => boolean;
  /** Lists the services of the project file. */
  readonly listDeclared: () => readonly DeclaredService[];
  readonly fetches: Pick<GroupFetches, 'listen'>;
  readonly listProducers: () => Promise<readonly ObservedProducer[]>;
  readonly readRun: (runId: string) => FailureRun;
  /** Gives every topic three replicas and a minimum ISR of 2. */
  readonly raiseTopics: () => Promise<unknown>;
  readonly restoreLeaders: () => Promise<void>;
  readonly registry: ConstructorParameters<typeof RecordIds>[1];
  /** Returns a client for the copies of inputs, which the caller closes. */
  readonly connect: () => { readonly runtime: Runtime; readonly client: ClusterClient };
};

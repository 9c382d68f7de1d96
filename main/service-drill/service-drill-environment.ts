// The parts of a cluster that a drill of the user's services needs.

import type { ClusterClient } from '../cluster/client/cluster-client.ts';
import type { DeclaredServices } from '../cluster/services/declared-services.ts';
import type { DeclaredService } from '../contract/declared-services.ts';
import type { FailureRun } from '../contract/failure-runs.ts';
import type { ObservedProducer } from '../contract/observed-producers.ts';
import type { FaultWorld } from '../drills/program-under-test/faults/broker-fault-set.ts';
import type { CommandOutcome } from '../drills/program-under-test/helper-command-runner.ts';
import type { FailureControl, FailureRunner } from './failure-runner.ts';
import type { InputComparer } from './inputs/input-comparer.ts';
import type { CountReadable } from './readable-records.ts';

export type ClientConnections = {
  /** Whether a client id has an open connection. */
  isConnected(clientId: string): boolean;
  /** Whether a member of a group sends its heartbeats to this broker. */
  isMemberAt(memberId: string, brokerId: number): boolean;
};

export type InstanceEnding = 'stopped' | 'killed';

/** A service that Highwater runs. */
export type ServiceHandle = {
  readonly definition: { readonly check?: { readonly match: string } | 'none'; readonly stopTimeoutMs: number };
  readonly view: Pick<DeclaredService, 'crashes' | 'restartWallMs'>;
  /** False on Windows, which has no SIGTERM. */
  readonly canDeploy: boolean;
  readonly runningInstances: readonly number[];
  /** Counts the requests to stop it, which include those of a restart, but not those of a drill. */
  readonly stopCount: number;
  /** Does nothing if the instance is not running. */
  replace(instance: number, how: 'stop' | 'kill', whileDown: (ending: InstanceEnding) => Promise<void>): Promise<void>;
  check(timeoutMs: number, signal: AbortSignal): Promise<CommandOutcome>;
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
  readonly countReadable: CountReadable;
  readonly listProducers: () => Promise<readonly ObservedProducer[]>;
  readonly readRun: (runId: string) => FailureRun;
  /** Gives every topic three replicas and a minimum ISR of 2. */
  readonly raiseTopics: () => Promise<unknown>;
  readonly restoreLeaders: () => Promise<void>;
  readonly createComparer: () => Pick<InputComparer, 'mark' | 'compare' | 'findRepeatedResults' | 'recordCount'>;
};

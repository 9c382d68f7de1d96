// The parts of a cluster that a drill of the user's services needs.

import type { DeclaredService } from '../contract/declared-services.ts';
import type { FailureRun } from '../contract/failure-runs.ts';
import type { ObservedProducer } from '../contract/observed-producers.ts';
import type { FailureControl, FailureRunner } from './failure-runner.ts';
import type { InputComparer } from './inputs/input-comparer.ts';
import type { CountReadable } from './readable-records.ts';

export type ClientConnections = {
  /** Whether a client id has an open connection. */
  isConnected(clientId: string): boolean;
  /** Whether a member of a group sends its heartbeats to this broker. */
  isMemberAt(memberId: string, brokerId: number): boolean;
};

export type ServiceDrillEnvironment = Pick<FailureControl, 'clock' | 'view'> & {
  readonly runner: FailureRunner;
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

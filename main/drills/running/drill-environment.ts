// The interface through which a drill controls and observes its cluster. The engine implements it with real broker
// processes, and host/simulation with simulated ones.

import type { ClusterDelta, ClusterView, JournalEntry } from '../../contract/views.ts';
import type { SchemaRegistryProvider } from '../../records/io/schema-cache.ts';
import type { SchemaKind } from '../../contract/endpoints/schemas.ts';
import type { ProgramPlan } from '../program-under-test/program-plan.ts';
import type { InheritedVariables } from '../program-under-test/secret-values.ts';
import type { ClusterControlOperations } from '../../cluster/supervisor/cluster-control.ts';
import type { EventId } from '../../core/journal.ts';
import type { NodeEndpoint } from '../../wire/net/node-connections.ts';
import type { IncidentFilter } from '../on-call/incident-filter.ts';
import type { RequestDetails, RequestMonitorUpdate } from '../../contract/request-views.ts';
import type { ProgramLauncher } from '../../runtime/programs.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import type { UserImpact } from '../../contract/episode-views.ts';
import type { OwnershipRecorder } from '../../cluster/live-state/ownership-record.ts';

/**
 * A feed of the requests that clients send to the brokers. The brokers report requests only while this feed or another
 * request feed has a subscriber.
 */
export type ClientRequestFeed = {
  follow(receive: (push: RequestMonitorUpdate) => void): () => void;
  details(id: number): RequestDetails;
};

/**
 * A registered schema for encoding the test records that the application under test consumes. `message` names the
 * Protobuf message type, if any.
 */
export type InputSchema = {
  readonly subject: string;
  readonly id: number;
  readonly kind: SchemaKind;
  readonly text: string;
  readonly message: string | null;
};
export type InputSchemas = { readonly key: InputSchema | null; readonly value: InputSchema | null };

export type TemporaryFile = { readonly path: string; write(text: string): void; remove(): void };

export type ProgramSetup = {
  /**
   * Prepares the cluster for the application under test: starts a schema registry if needed, and creates the topics and
   * schemas defined in `plan.file`. The application's input and output topics get no seed records. Resolves with the
   * schemas of each input topic.
   */
  prepare(plan: ProgramPlan): Promise<ReadonlyMap<string, InputSchemas>>;
  /** Resolves with the values of `plan.variables`, and rejects if one has none. */
  readVariables(plan: ProgramPlan): Promise<ProgramPlan['env']>;
  /** Returns the variables of the shell, and those of the `.env` in the program's folder. Absent in a simulation. */
  listInherited?(plan: ProgramPlan): readonly InheritedVariables[];
  readonly registry: SchemaRegistryProvider;
  createTemporaryFile(name: string): TemporaryFile;
};

export type DrillEnvironment = {
  readonly runtime: Pick<Runtime, 'clock' | 'network'>;
  /** Set in a simulation. Computation takes no time there, so the clients' latencies are unknown. */
  readonly isSimulated?: true;
  readonly control: ClusterControlOperations;
  readonly bootstrap: readonly NodeEndpoint[];
  /** Starts the user's own client programs, which a drill can test. */
  readonly programs: ProgramLauncher;
  readonly programSetup: ProgramSetup;
  readonly requests: ClientRequestFeed;
  /** Prepended to the drill's topic names, group ids, transactional ids and schema subjects to avoid collisions. */
  readonly prefix: string;
  readonly ownership: OwnershipRecorder;
  /** Applies Kafka's rules for failed group members until `run` has settled, even if the cluster has quick rejoin. */
  withoutQuickRejoin<Result>(run: () => Promise<Result>): Promise<Result>;
  view(): ClusterView;
  /** Whether a fault is known to have matched no request or file. False if that is unknown. */
  isFaultUnmatched(faultId: string): boolean;
  /**
   * Hides the injected faults from the UI during an incident, which is an exercise in which the user must find the
   * cause.
   */
  readonly incidentFilter: Pick<IncidentFilter, 'over' | 'lift'>;
  /** Returns a snapshot of the cluster view, and passes its later changes to `receive` until `end` is called. */
  follow(receive: (delta: ClusterDelta) => void): { readonly snapshot: ClusterView; end(): void };
  /** Observes the user's topics and clients until the returned function is called. Null means that there are none. */
  observeUserImpact(): () => Promise<UserImpact | null>;
  /** Adds an entry, such as an action that the drill performed, to the cluster's event log. */
  record(entry: JournalEntry): EventId;
};

// The cluster that a drill runs against, as the runner sees it. The engine gives one of real processes; whatever can
// do the verbs and tell its view can give another.

import type { ClusterDelta, ClusterView, JournalEntry } from '../contract/views.ts';
import type { ClusterControl } from '../cluster/supervisor/cluster-control.ts';
import type { EventId } from '../core/journal.ts';
import type { NodeEndpoint } from '../wire/net/node-connections.ts';
import type { Veil } from './incidents/veil.ts';
import type { RequestDetails, RequestsPush } from '../contract/request-views.ts';
import type { Programs } from '../runtime/programs.ts';
import type { Runtime } from '../runtime/runtime.ts';

/** The requests of clients, as the brokers report them while somebody follows. */
export type RequestSource = {
  follow(receive: (push: RequestsPush) => void): () => void;
  details(id: number): RequestDetails;
};

export type DrillWorld = {
  readonly runtime: Pick<Runtime, 'clock' | 'network'>;
  readonly control: ClusterControl;
  readonly bootstrap: readonly NodeEndpoint[];
  /** Starts a person's own programs. */
  readonly programs: Programs;
  readonly requests: RequestSource;
  /** Stands before the names of the drill's topics and groups, so that they meet no others. */
  readonly prefix: string;
  view(): ClusterView;
  /** Keeps from the screens what an incident does to the cluster. */
  readonly veil: Pick<Veil, 'over' | 'lift'>;
  /** The view as of the last delta; deltas from there on come to `receive`. Returns the end of the subscription. */
  follow(receive: (delta: ClusterDelta) => void): { readonly snapshot: ClusterView; end(): void };
  /** Puts a step of the drill into the cluster's journal. */
  record(entry: JournalEntry): EventId;
};

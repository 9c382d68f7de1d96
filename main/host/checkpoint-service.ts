// Serves the checkpoint endpoints of a local cluster, whether it is running or stopped.

import { ClusterError } from '../cluster/cluster-error.ts';
import type { JobRunner } from '../cluster/job-runner.ts';
import { CheckpointStore, type RestoreDirectories } from '../cluster/supervisor/checkpoint-store.ts';
import type { Topology } from '../cluster/supervisor/topology.ts';
import type { CheckpointEndpointOutputs } from '../contract/endpoints/checkpoints.ts';
import type { EndpointHandlers } from '../contract/host.ts';
import type { RequestMonitorUpdate } from '../contract/request-views.ts';
import { isBuiltInProducerClientId } from '../core/own-clients.ts';
import type { Clock, Runtime } from '../runtime/runtime.ts';

export type CheckpointServiceOptions = {
  readonly runtime: Runtime;
  readonly jobs: JobRunner;
  readonly dataDir: string;
  readonly topology: () => Topology;
  /** Returns the ids of the connected clients, or null if they are unknown. */
  readonly listClients: () => Promise<readonly string[] | null>;
  /** Stops the brokers, runs `change`, and starts them again if they were running. Returns the stop's warning. */
  readonly whileStopped: (activity: string, change: () => Promise<void>) => Promise<string | null>;
};

export type CheckpointHandlers = Pick<EndpointHandlers, keyof CheckpointEndpointOutputs>;

export class CheckpointService {
  readonly #options: CheckpointServiceOptions;
  readonly #store: CheckpointStore;
  #onRestarting = (): void => undefined;
  readonly #restarting = new Promise<void>((resolve) => (this.#onRestarting = resolve));

  constructor(options: CheckpointServiceOptions) {
    this.#options = options;
    this.#store = new CheckpointStore(options.runtime, options.dataDir);
  }

  handlers(): CheckpointHandlers {
    const store = this.#store;
    const { topology, listClients } = this.#options;
    const prepareCopy = async (directories: RestoreDirectories): Promise<void> => {
      const { retireIdentities } = await import('./restore/retire-identities.ts');
      await retireIdentities(this.#options.runtime, topology().clusterId, directories);
    };
    return {
      'checkpoints.list': () => store.list(),
      'checkpoints.save': async ({ name, replace }) => {
        store.requireSavable(name, replace);
        const warning = await this.#run(`Saving the checkpoint "${name}"`, (throwIfCancelled) =>
          store.save(name, topology(), throwIfCancelled),
        );
        return { ...store.get(name), ...(warning !== null && { warning }) };
      },
      'checkpoints.previewRestore': async ({ name }) => {
        this.#requireIdle();
        const checkpoint = store.requireRestorable(name, topology());
        // A restart would close the caller's connection before the clients are listed.
        const clients = await Promise.race([listClients(), this.#restarting.then(() => null)]);
        this.#requireIdle();
        return { checkpoint, isUndo: name === null, clients };
      },
      'checkpoints.restore': async ({ name }) => {
        store.requireRestorable(name, topology());
        const activity = name === null ? 'Undoing the last restore' : `Restoring the checkpoint "${name}"`;
        await this.#run(activity, (throwIfCancelled) => store.restore(name, topology(), throwIfCancelled, prepareCopy));
        return null;
      },
      'checkpoints.delete': ({ name }) => {
        this.#requireIdle();
        store.delete(name);
        return null;
      },
    };
  }

  #run(activity: string, change: (throwIfCancelled: () => void) => Promise<unknown>): Promise<string | null> {
    return this.#options.jobs.run('checkpoint', (signal) =>
      this.#options.whileStopped(activity, async () => {
        this.#onRestarting();
        await change(() => {
          if (signal.aborted)
            throw new ClusterError('CLUSTER_STOPPED', 'the cluster was stopped, so nothing was changed');
        });
      }),
    );
  }

  /** Throws ClusterError only while a checkpoint is being saved or restored, because other jobs do not use the store. */
  #requireIdle(): void {
    if (this.#options.jobs.isRunning('checkpoint')) this.#options.jobs.requireFree('checkpoint');
  }
}

/** The first list of clients can precede the brokers' first reports, so an earlier list is ignored. */
const clientReportMs = 500;
const clientListTimeoutMs = 5000;

/** Lists the connected clients, without Highwater's own, by following the request monitor for about a second. */
export function listConnectedClients(
  clock: Clock,
  follow: (receive: (update: RequestMonitorUpdate) => void) => () => void,
): Promise<readonly string[] | null> {
  const startedMs = clock.monotonicMs();
  return new Promise((resolve) => {
    const finish = (names: readonly string[] | null): void => {
      timeout.cancel();
      unsubscribe();
      resolve(names);
    };
    const timeout = clock.at(startedMs + clientListTimeoutMs, () => finish(null));
    const unsubscribe = follow(({ clients }) => {
      // Highwater's own clients are always connected, so an empty list means that no broker has reported yet.
      if (clients === null || clients.length === 0 || clock.monotonicMs() < startedMs + clientReportMs) return;
      const names = clients
        .filter(({ kind, connections }) => kind === 'client' && connections.length > 0)
        .map(({ clientId }) => clientId || 'a client without an id')
        .filter((name) => !isBuiltInProducerClientId(name) && name !== 'schema-registry');
      finish([...new Set(names)].sort());
    });
  });
}

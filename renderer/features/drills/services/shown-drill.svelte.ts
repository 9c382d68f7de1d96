// Keeps a drill of the user's services current: the one with a given id, or else the cluster's newest.

import { untrack } from 'svelte';
import type { ComparedDrill } from '../../../../main/contract/service-drill.ts';
import { getPage } from '../../../state/context.ts';
import { RequestState } from '../../../state/loaded.svelte.ts';
import { findStoppedWorkspace } from '../../../state/stopped-workspace.ts';

export type ShownDrill = {
  readonly request: RequestState<{ readonly compared: ComparedDrill | null }>;
  /** Null while it is loading, and if the cluster has had no drill. */
  readonly compared: ComparedDrill | null;
  readonly isRunning: boolean;
  readonly isClusterStopped: boolean;
  readonly reload: () => Promise<void>;
};

/** Call it while a component initializes. An empty id selects the newest drill, and null selects none. */
export function followDrill(readDrillId: () => string | null): ShownDrill {
  const page = getPage();
  const { cluster } = page;
  const request: ShownDrill['request'] = new RequestState();

  async function read(): Promise<{ compared: ComparedDrill | null }> {
    const drillId = readDrillId() || (await cluster.bridge.request('serviceDrill.list', {}))[0]?.drillId;
    return { compared: drillId === undefined ? null : await cluster.bridge.request('serviceDrill.get', { drillId }) };
  }
  const reload = (): Promise<void> => request.load(read());

  // Progress is not pushed while the page is disconnected, and a stop of the cluster ends its drill.
  const isConnected = $derived(cluster.connection.phase === 'connected');
  const isClusterStopped = $derived(findStoppedWorkspace(page) !== null || cluster.model === null);
  const shownId = $derived(readDrillId());
  $effect(() => {
    if (shownId === null) return;
    const drillId = shownId;
    const unsubscribe = cluster.bridge.subscribe('serviceDrill.progress', (compared) => {
      // Passing it through `load` discards an older response that is still in flight.
      if (drillId === '' || drillId === compared.drill.drillId) void request.load(Promise.resolve({ compared }));
    });
    // The result of another drill must not appear while this one loads.
    [request.value, request.refusal] = [null, null];
    return unsubscribe;
  });
  $effect(() => {
    void isClusterStopped;
    if (isConnected && shownId !== null) untrack(() => void reload());
  });
  const compared = $derived(request.value?.compared ?? null);
  return {
    request,
    reload,
    get compared() {
      return compared;
    },
    get isRunning() {
      return compared !== null && compared.drill.phase !== 'over';
    },
    get isClusterStopped() {
      return isClusterStopped;
    },
  };
}

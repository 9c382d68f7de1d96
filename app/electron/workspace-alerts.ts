// Raises desktop alerts for all of the app's clusters, for example when a broker dies, a drill ends or a consumer group
// stalls. Subscribes and unsubscribes as clusters are created and deleted.

import type { PushChannel, PushChannelPayloads } from '../../main/contract/contract.ts';
import type { WorkspaceView } from '../../main/contract/workspace-views.ts';
import { type DesktopAlert, alertsForEvent, alertForFinishedDrill, addOutage } from './cluster-watch.ts';

export type WorkspaceAlert = DesktopAlert & { readonly workspaceId: string };

export type WorkspaceSource = {
  list(): { readonly workspaces: readonly WorkspaceView[] };
  subscribe<Name extends PushChannel>(
    channel: Name,
    workspace: string | null,
    receive: (payload: PushChannelPayloads[Name]) => void,
  ): () => void;
};

export class WorkspaceAlerts {
  readonly #source: WorkspaceSource;
  readonly #notify: (alert: WorkspaceAlert) => void;
  readonly #followed = new Map<string, { readonly end: () => void; state: WorkspaceView['state'] }>();

  constructor(source: WorkspaceSource, notify: (alert: WorkspaceAlert) => void) {
    this.#source = source;
    this.#notify = notify;
    this.#follow(source.list().workspaces);
    source.subscribe('workspaces.changed', null, ({ workspaces }) => this.#follow(workspaces));
  }

  /**
   * Subscribes to new workspaces, unsubscribes from deleted ones, and raises an alert for each cluster that has just
   * failed. A subscription survives restarts of its cluster.
   */
  #follow(workspaces: readonly WorkspaceView[]): void {
    const ids = new Set(workspaces.map(({ id }) => id));
    for (const [id, { end }] of this.#followed) {
      if (ids.has(id)) continue;
      end();
      this.#followed.delete(id);
    }
    for (const workspace of workspaces) {
      const { id, state, problem } = workspace;
      const known = this.#followed.get(id);
      if (known === undefined) {
        this.#followed.set(id, { end: this.#subscribe(workspace), state });
        continue;
      }
      if (state === 'failed' && known.state !== 'failed') {
        this.#raise(id, [
          { title: 'The cluster failed', body: problem ?? 'Open it to see the reason.', hash: '#/cluster' },
        ]);
      }
      known.state = state;
    }
  }

  #subscribe({ id, settings }: WorkspaceView): () => void {
    const endGroupAlerts = this.#source.subscribe('groups.alert', id, ({ groupId, title, body }) =>
      this.#raise(id, [{ title, body, hash: `#/groups/${encodeURIComponent(groupId)}` }]),
    );
    // For an external cluster, subscribe only to consumer group alerts. There are no local broker processes to watch,
    // and subscribing to `cluster.delta` would make the app poll the cluster more often.
    if (settings.kind === 'external') return endGroupAlerts;
    const ends = [
      endGroupAlerts,
      this.#source.subscribe('cluster.delta', id, ({ events = [] }) => {
        const alerts = events.flatMap(alertsForEvent);
        if (alerts.length === 0) return;
        const reasons = this.#source.list().workspaces.find((each) => each.id === id)?.figures?.reasons;
        this.#raise(
          id,
          alerts.map((alert) => addOutage(alert, reasons)),
        );
      }),
      this.#source.subscribe('drill.progress', id, (progress) => {
        const alert = alertForFinishedDrill(progress);
        if (alert !== null) this.#raise(id, [alert]);
      }),
    ];
    return () => {
      for (const end of ends) end();
    };
  }

  /** Prefixes each alert's title with the cluster name if there are several clusters. */
  #raise(workspaceId: string, alerts: readonly DesktopAlert[]): void {
    const { workspaces } = this.#source.list();
    const name = workspaces.length > 1 ? workspaces.find(({ id }) => id === workspaceId)?.name : undefined;
    for (const alert of alerts) {
      const title = name === undefined ? alert.title : `${name}: ${alert.title}`;
      this.#notify({ ...alert, title, workspaceId });
    }
  }
}

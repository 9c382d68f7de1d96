// Keeps the computer awake while a watch, drill, probe or job runs. Idle sleep and macOS's App Nap delay timers, which would
// show up as a gap in a watch or as an outage in a drill.

import type { PowerSaveBlocker } from 'electron';
import type { WorkspaceView } from '../../main/contract/workspace-views.ts';
import type { WorkspaceSource } from './workspace-alerts.ts';

type RunKind = 'watch' | 'drill' | 'services' | 'probe' | 'job';
type FollowedWorkspace = { readonly running: Set<RunKind>; readonly ends: readonly (() => void)[] };

export class SleepBlocker {
  readonly #source: WorkspaceSource;
  readonly #power: Pick<PowerSaveBlocker, 'start' | 'stop'>;
  readonly #followed = new Map<string, FollowedWorkspace>();
  #blockerId: number | null = null;

  constructor(source: WorkspaceSource, power: Pick<PowerSaveBlocker, 'start' | 'stop'>) {
    this.#source = source;
    this.#power = power;
    this.#follow(source.list().workspaces);
    source.subscribe('workspaces.changed', null, ({ workspaces }) => this.#follow(workspaces));
  }

  #follow(workspaces: readonly WorkspaceView[]): void {
    for (const [id, { ends }] of this.#followed) {
      if (workspaces.some((each) => each.id === id)) continue;
      for (const end of ends) end();
      this.#followed.delete(id);
    }
    for (const { id, state } of workspaces) {
      const followed = this.#followed.get(id) ?? this.#subscribe(id);
      this.#followed.set(id, followed);
      // A run ends with its cluster, possibly without a last progress event.
      if (state === 'stopped' || state === 'failed') followed.running.clear();
    }
    this.#update();
  }

  #subscribe(id: string): FollowedWorkspace {
    const running = new Set<RunKind>();
    const record = (kind: RunKind, isOver: boolean): void => {
      if (isOver) running.delete(kind);
      else running.add(kind);
      this.#update();
    };
    const ends = [
      this.#source.subscribe('watch.progress', id, ({ state }) => record('watch', state === 'over')),
      this.#source.subscribe('drill.progress', id, ({ isOver }) => record('drill', isOver)),
      this.#source.subscribe('serviceDrill.progress', id, ({ drill }) => record('services', drill.phase === 'over')),
      this.#source.subscribe('probe.progress', id, ({ isOver }) => record('probe', isOver)),
      this.#source.subscribe('jobs.changed', id, (jobs) =>
        record(
          'job',
          jobs.every(({ state }) => state !== 'running'),
        ),
      ),
    ];
    return { running, ends };
  }

  #update(): void {
    if ([...this.#followed.values()].some(({ running }) => running.size > 0)) {
      this.#blockerId ??= this.#power.start('prevent-app-suspension');
    } else if (this.#blockerId !== null) {
      this.#power.stop(this.#blockerId);
      this.#blockerId = null;
    }
  }
}

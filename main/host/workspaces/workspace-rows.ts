// Builds the list of clusters from their directories and from the state of those that this app has started.

import { ClusterError } from '../../cluster/cluster-error.ts';
import { describeStepsAfterMoves } from '../../cluster/common/move-job-words.ts';
import { readEarlierJobs } from '../../cluster/operations/saved-jobs.ts';
import type { Machine } from '../../cluster/supervisor/recover-directory.ts';
import type { OpenJob, WorkspaceList, WorkspaceView } from '../../contract/workspace-views.ts';
import { hideSecretValues } from '../../core/settings/secret-settings.ts';
import { describeLink } from '../../project/project-origin.ts';
import { readProjectLink } from '../../project/project-ownership.ts';
import { DiskError } from '../../runtime/runtime.ts';
import { summarizeJob } from '../../records/common/job-words.ts';
import type { CloneJobs } from './clone-jobs.ts';
import type { ConnectSettingsStore } from './connect-settings.ts';
import { baseName } from './workspace-folders.ts';
import type { WorkspaceLifecycle } from './workspace-lifecycle.ts';
import { findObstacle } from './workspace-obstacle.ts';
import type { StoredWorkspace, WorkspaceStore } from './workspace-store.ts';

type RowSources = {
  readonly machine: Machine;
  readonly store: WorkspaceStore;
  readonly connect: ConnectSettingsStore;
  readonly clones: CloneJobs;
  readonly lifecycles: ReadonlyMap<string, WorkspaceLifecycle>;
  isEphemeral(id: string): boolean;
};

/** The status of a saved cluster that has not been started since the app was launched. */
const neverStartedView = { state: 'stopped', problem: null, run: 0, drilling: false, figures: null } as const;

/** Represents the settings of a workspace that cannot be read. */
const placeholder = {
  settings: { kind: 'local', brokers: 0, racks: [], profile: 'laptop', port: null, configs: {} },
  secrets: [],
  ports: [],
  runBy: null,
} as const;

export function listWorkspaceRows(sources: RowSources): WorkspaceList {
  const { workspaces, damaged } = sources.store.list();
  const damageOf = (id: string) => damaged.find((each) => each.id === id)?.problem;
  const unreadable = damaged.filter(({ id }) => !workspaces.some((each) => each.id === id));
  const rows = [
    ...workspaces.map((each) => buildRow(sources, each, damageOf(each.id))),
    ...unreadable.map(({ id, path, problem }) => ({
      ...buildRow(sources, { ...placeholder, id, path, name: baseName(path) }, problem),
      isUnreadable: true,
    })),
  ];
  return { workspaces: rows, damaged, root: sources.store.root };
}

function buildRow(sources: RowSources, workspace: StoredWorkspace, damage: string | undefined): WorkspaceView {
  const { id, name, settings, secrets, path, runBy, runningAt } = workspace;
  const hosted = sources.lifecycles.get(id);
  const clone = sources.clones.stateOf(id);
  // A clone is incomplete for as long as it is being built, and its job reports any problem.
  const obstacle =
    runBy === null && clone !== 'building'
      ? findObstacle(sources.machine, sources.store.directoryOf(id), hosted ?? neverStartedView, damage)
      : undefined;
  const isHome = id === sources.store.homeId;
  const openJobs = runBy === null || clone === 'building' ? listOpenJobs(sources, id) : [];
  const linkedFile = readProjectLink(sources.store.directoryOf(id))?.file;
  return {
    id,
    name,
    settings: settings.kind === 'external' ? settings : { ...settings, configs: hideSecretValues(settings.configs) },
    secrets,
    brokerIds: workspace.brokerIds,
    connect: sources.connect.view(workspace),
    ...(hosted?.view ?? neverStartedView),
    project: hosted?.cluster?.projectLink ?? (linkedFile === undefined ? undefined : describeLink(linkedFile)),
    isHome,
    isAdopted: sources.store.isAdopted(id),
    ephemeral: sources.isEphemeral(id),
    dataDir: settings.kind === 'local' ? path : null,
    runBy,
    runningAt,
    obstacle,
    ...(openJobs.length === 0 ? {} : { openJobs }),
    ...(clone === undefined ? {} : { clone }),
  };
}

function listOpenJobs({ lifecycles, store, clones }: RowSources, id: string): readonly OpenJob[] {
  try {
    const jobs = lifecycles.get(id)?.savedJobs?.list() ?? readEarlierJobs(store.directoryOf(id).jobs);
    return jobs.concat(clones.runningJobOf(id) ?? []).flatMap((job) => {
      const { title, account } = summarizeJob(job);
      const textWithoutMoves = job.kind === 'move' ? describeStepsAfterMoves(job) : undefined;
      return job.state === 'done'
        ? []
        : {
            text: [`${title}.`, ...account].join(' '),
            isRunning: job.state === 'running',
            ...(textWithoutMoves !== undefined && { textWithoutMoves }),
          };
    });
  } catch (error) {
    if (!(error instanceof ClusterError || error instanceof DiskError)) throw error;
    return [{ text: `Its jobs could not be read: ${error.message}.`, isRunning: false }];
  }
}

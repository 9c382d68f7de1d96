// Creates Highwater's backend for the web server and the Electron app. The backend manages all of the user's clusters.

import { checkBrokerConfigs } from '../cluster/supervisor/check-broker-configs.ts';
import { ClusterError } from '../cluster/cluster-error.ts';
import { recoverIfInterrupted } from '../cluster/supervisor/recover-directory.ts';
import { DiskError } from '../runtime/runtime.ts';
import { Engine } from './local-cluster/engine.ts';
import type { EngineOptions } from './local-cluster/engine-options.ts';
import { ExternalCluster } from './connected-cluster/external-cluster.ts';
import { nodeProcesses } from '../runtime/node/node-processes.ts';
import { nodeRuntime } from '../runtime/node/node-runtime.ts';
import { WorkspaceManager } from './workspaces/workspace-manager.ts';
import { readStartSources, reloadProject, withDroppedProject } from './start/start-sources.ts';
import { SavedConnectionGuard } from './connected-cluster/saved-connection.ts';

export type AppOptions = {
  readonly engine: EngineOptions;
  /** The directory that contains the workspaces. */
  readonly root: string;
  readonly isRootEphemeral: boolean;
};

export type OpenedApp = { readonly workspaces: WorkspaceManager } & (
  | { readonly engine: Engine; readonly failure: null }
  | { readonly engine: null; readonly failure: Error }
);

/** The errors that the command line caused, and that the app therefore cannot correct. */
const optionErrorCodes = [
  'BAD_OPTION',
  'SETTING_DECIDED',
  'TOPOLOGY_DIFFERS',
  'ENGINE_UNSUPPORTED',
  'DIRECTORY_NOT_WRITABLE',
];

/**
 * Creates the workspace manager and the engine for the cluster that the app is launched with. Locks that cluster's
 * directory, but does not start its brokers. Throws ClusterError on failure.
 */
export async function prepareApp(options: AppOptions): Promise<OpenedApp & { readonly engine: Engine }> {
  const runtime = nodeRuntime();
  await recoverIfInterrupted({ runtime, processes: nodeProcesses() }, options.engine.dataDir);
  const engine = await Engine.prepare(await withDroppedProject(runtime.disk, options.engine));
  return { workspaces: createManager(options, engine), engine, failure: null };
}

/** Like `prepareApp`, but a problem of that cluster only becomes the state of its row. */
export async function openApp(options: AppOptions): Promise<OpenedApp> {
  try {
    return await prepareApp(options);
  } catch (failure) {
    if (!(failure instanceof ClusterError || failure instanceof DiskError) || optionErrorCodes.includes(failure.code))
      throw failure;
    const workspaces = createManager(options, null);
    workspaces.failHome(failure);
    return { workspaces, engine: null, failure };
  }
}

function createManager(options: AppOptions, engine: Engine | null): WorkspaceManager {
  const { engine: first, root, isRootEphemeral } = options;
  const { brokerScript, dataDir, ephemeral = false } = first;
  const { disk } = nodeRuntime();
  const reopen = async (onEngineProgress?: EngineOptions['onEngineProgress'], wasDiscarded?: boolean) =>
    Engine.prepare({ ...(await readStartSources(disk, first, wasDiscarded)), onEngineProgress });
  return new WorkspaceManager({
    runtime: nodeRuntime(),
    processes: nodeProcesses(),
    root,
    isRootEphemeral,
    brokerScript,
    home: {
      dataDir,
      ephemeral,
      cluster: engine,
      reopen,
      readProject: () => reloadProject(first),
      hasNodeOptions: first.project?.given?.brokers !== undefined || first.project?.given?.controllers !== undefined,
    },
    open: async ({ path, settings }, secrets, onEngineProgress) => {
      if (settings.kind === 'local')
        return Engine.prepare({ ...(await readStartSources(disk, { dataDir: path, brokerScript })), onEngineProgress });
      const saved = new SavedConnectionGuard(disk, path);
      return ExternalCluster.open({
        runtime: nodeRuntime(),
        settings,
        secrets,
        path,
        saved,
        expectedClusterId: saved.readClusterId(),
        keepsHistory: true,
        rehearsals: Engine.rehearsalServices(brokerScript),
      });
    },
    checkConfigs: checkBrokerConfigs,
  });
}

// Creates Highwater's backend for the web server and the Electron app. The backend manages all of the user's clusters.

import { ClusterDirectory } from '../cluster/supervisor/cluster-directory.ts';
import type { LocalClusterSettings } from '../contract/workspace-views.ts';
import { checkBrokerConfigs } from '../cluster/supervisor/check-broker-configs.ts';
import { Engine, type EngineOptions } from './engine.ts';
import { ExternalCluster } from './external-cluster.ts';
import { nodeProcesses } from '../runtime/node/node-processes.ts';
import { nodeRuntime } from '../runtime/node/node-runtime.ts';
import { WorkspaceManager } from './workspaces/workspace-manager.ts';

export type AppOptions = {
  readonly engine: EngineOptions;
  /** The directory that contains the workspaces. */
  readonly root: string;
  readonly isRootEphemeral: boolean;
};

/**
 * Creates the workspace manager and the engine for the cluster that the app is launched with. Locks that cluster's
 * directory, but does not start its brokers. Throws ClusterError on failure.
 */
export async function prepareApp(options: AppOptions): Promise<{ workspaces: WorkspaceManager; engine: Engine }> {
  const { engine: first, root, isRootEphemeral } = options;
  const { brokerScript, dataDir, ephemeral = false } = first;
  const { advertise: launchAdvertise, ...launchOptions } = first;
  const { onBrokerEnd, project } = first;
  const retainedOptions = {
    ...(onBrokerEnd === undefined ? {} : { onBrokerEnd }),
    ...(project === undefined ? {} : { project: { project: project.project, claim: project.claim } }),
  };
  const reopen = async (onEngineProgress?: EngineOptions['onEngineProgress']): Promise<Engine> => {
    // Pass the stored advertised address, because the engine does not read it from the data directory. The stored
    // address is the one given at launch, unless the user has since changed it in the cluster's settings.
    const stored = new ClusterDirectory(dataDir, nodeRuntime().disk).readTopology();
    const advertise = stored === null ? launchAdvertise : stored.advertise;
    // When restarting an ephemeral cluster, pass the original options again, because its directory has been deleted.
    // A persistent cluster reads most of its options from its directory.
    const restartOptions = ephemeral ? launchOptions : { ...retainedOptions, dataDir, brokerScript };
    return Engine.prepare({ ...restartOptions, onEngineProgress, ...(advertise === undefined ? {} : { advertise }) });
  };
  const engine = await Engine.prepare(first).catch((error: unknown) => {
    if (isRootEphemeral) nodeRuntime().disk.removeTree(root);
    throw error;
  });
  const workspaces = new WorkspaceManager({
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
    },
    open: ({ path, settings }, secrets, onEngineProgress) =>
      settings.kind === 'external'
        ? ExternalCluster.open({
            runtime: nodeRuntime(),
            settings,
            secrets,
            path,
            keepsLagHistory: true,
            rehearsals: Engine.rehearsalServices(brokerScript),
          })
        : prepareWorkspaceCluster(path, settings, { brokerScript, onEngineProgress }),
    checkConfigs: checkBrokerConfigs,
  });
  return { workspaces, engine };
}

async function prepareWorkspaceCluster(
  dataDir: string,
  { advertise }: LocalClusterSettings,
  launch: Pick<EngineOptions, 'brokerScript' | 'onEngineProgress'>,
): Promise<Engine> {
  const { readPendingProjectFile } = await import('../project/dropped-project.ts');
  const project = readPendingProjectFile(new ClusterDirectory(dataDir, nodeRuntime().disk));
  return Engine.prepare({
    dataDir,
    ...launch,
    ...(advertise === undefined ? {} : { advertise }),
    ...(project === null ? {} : { project }),
  });
}

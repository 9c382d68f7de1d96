// Runs `highwater up` as a separate process for `highwater run`. That process removes the cluster when its standard
// input closes, so nothing is left behind even if `highwater run` is killed.

import { createInterface } from 'node:readline';
import { nodeRuntime } from '../../../main/runtime/node/node-runtime.ts';
import { spawnCommand } from '../../../main/runtime/node/spawn-command.ts';
import { cliScript } from '../options.ts';
import { createForwarder } from '../output/forward-output.ts';

/** The fields of the line that `highwater up --json` prints, as far as `highwater run` needs them. */
export type ReadyCluster = Readonly<
  Record<'bootstrap' | 'dataDir', string> &
    Record<'securedBootstrap' | 'externalBootstrap' | 'schemaRegistryUrl' | 'uiUrl', string | null> & {
      engine: { readonly name: string };
      /** Set if the cluster's services have a temporary Compose project. */
      composeVariables?: Readonly<Record<string, string>>;
    }
>;

export type ClusterProcess = {
  /** Resolves with null if the cluster does not start. The reason has then been printed. */
  readonly ready: Promise<ReadyCluster | null>;
  /** Shuts the cluster down, and resolves with the exit code of its process. */
  stop(): Promise<number>;
};

/** This first argument of `up` gives the project three brokers. Only a drill passes it, so it is no public option. */
export const growProjectArgument = '--grow-project-for-drill';

/** This argument of `up` gives containers a Compose project of their own, even if the cluster's data is kept. */
export const temporaryArgument = '--temporary-containers';

/** This argument of `up` checks the services as for a drill before it starts them. */
export const drillArgument = '--for-drill';

/** A process that was killed has not deleted its temporary cluster. */
async function removeLeftCluster(): Promise<void> {
  const [{ removeAbandonedClusters }, { nodeProcesses }] = await Promise.all([
    import('../../../main/cluster/supervisor/abandoned-clusters.ts'),
    import('../../../main/runtime/node/node-processes.ts'),
  ]);
  await removeAbandonedClusters(nodeRuntime(), nodeProcesses());
}

export function startClusterProcess(upArguments: readonly string[]): ClusterProcess {
  const child = spawnCommand(
    [process.execPath, cliScript, 'up', ...upArguments, temporaryArgument, '--json', '--with-stdin'],
    {
      env: { ...process.env, HIGHWATER_DATA: undefined, ELECTRON_RUN_AS_NODE: '1' },
      // Ctrl-C must not stop the cluster while the command is still shutting down.
      detached: true,
    },
  );
  child.stdin.on('error', () => undefined);
  child.stderr.on('data', createForwarder(process.stderr));
  const closed = new Promise<number>((resolve, reject) => {
    child.on('error', reject).on('close', (code) => resolve(code ?? 1));
  });
  const started = new Promise<ReadyCluster>((resolve) => {
    createInterface({ input: child.stdout }).on('line', (line) => {
      if (line.startsWith('{"version"')) resolve(JSON.parse(line) as ReadyCluster);
    });
  });
  return {
    ready: Promise.race([started, closed.then(() => null)]),
    stop: async () => {
      child.stdin.end();
      const code = await closed;
      if (code !== 0) await removeLeftCluster();
      return code;
    },
  };
}

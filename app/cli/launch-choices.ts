// Decides whether a launch of the app starts the default cluster and its demo workload.

import type { Engine } from '../../main/host/local-cluster/engine.ts';
import type { WorkspaceManager } from '../../main/host/workspaces/workspace-manager.ts';
import type { ArgumentsOf } from './command-table.ts';

export type LaunchChoices = {
  readonly startsCluster: boolean;
  readonly startsDemo: boolean;
  /** Set if the start waits for a confirmation in the app. */
  readonly question: string | null;
};

/**
 * A cluster or demo that the user stopped stays stopped, unless an option depends on it: --file and --topic change a
 * running cluster, and a program that passes --json waits for the cluster and may expect the demo's records.
 */
export function decideLaunch(
  values: Pick<ArgumentsOf<'app'>['values'], 'json' | 'yes' | 'file' | 'topic' | 'no-cluster' | 'no-demo'>,
  workspaces: Pick<WorkspaceManager, 'wasHomeStopped'>,
  engine: Pick<Engine, 'wasDemoStopped' | 'retentionQuestion' | 'hasProject'> | null,
): LaunchChoices {
  const isScripted = values.json === true;
  const needsCluster = isScripted || values.file !== undefined || values.topic !== undefined;
  // The demo would add its own topic to a project's cluster.
  const allowsDemo = values['no-demo'] !== true && values.file === undefined && engine?.hasProject !== true;
  const wantsCluster = values['no-cluster'] !== true && (needsCluster || !workspaces.wasHomeStopped);
  const question = wantsCluster && !isScripted && values.yes !== true ? (engine?.retentionQuestion ?? null) : null;
  return {
    question,
    startsCluster: wantsCluster && question === null,
    startsDemo: allowsDemo && (isScripted || engine?.wasDemoStopped !== true),
  };
}

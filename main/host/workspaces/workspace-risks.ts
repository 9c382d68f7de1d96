// Keeps the app from starting or testing a cluster whose risks the user has yet to accept.

import { ClusterError } from '../../cluster/cluster-error.ts';
import type { ExternalSettings } from '../../contract/connection-views.ts';
import type { RiskQuestion } from '../../contract/workspace-views.ts';
import { brokerEngineNameOf } from '../../core/settings/broker-engine.ts';
import type { Project } from '../../project/project.ts';
import { reviewConnection, reviewStart } from '../../project/risk-review.ts';
import type { Disk } from '../../runtime/runtime.ts';
import { readLinkedProjectToApply } from '../start/start-sources.ts';
import type { WorkspaceStore } from './workspace-store.ts';

export class UnacceptedRisksError extends ClusterError {
  readonly question: RiskQuestion;

  constructor(name: string, { risks, token }: RiskQuestion) {
    const message = `${name} comes from a file that you have not accepted: ${risks.join('; ')}`;
    super('RISKS_NOT_ACCEPTED', message, 'remove those settings, or connect to the cluster to accept them');
    this.question = { risks, token };
  }
}

/** The cluster that the app was launched with. */
export type LaunchedCluster = {
  readonly ephemeral: boolean;
  /** True if an option of the launch overrides the project file's number of brokers or controllers. */
  readonly hasNodeOptions?: boolean;
  /** Reads the launch's project file again, or returns null if there is none. */
  readonly readProject?: () => Promise<Project | null>;
};

/** Records the acceptance if `confirmed` is the token of the current risks. Throws UnacceptedRisksError otherwise. */
export async function requireAcceptedStart(
  disk: Disk,
  store: WorkspaceStore,
  id: string,
  confirmed: string | undefined,
  launched: LaunchedCluster | null,
): Promise<void> {
  const { name, settings, brokerIds } = store.get(id);
  const directory = store.directoryOf(id);
  // An option of the launch can override the file's engine. Only the stored settings show that, if they exist yet.
  const mayUseKafka = settings.kind === 'local' && (!brokerIds || brokerEngineNameOf(settings.engine) !== 'highwater');
  const engine = mayUseKafka ? 'apache-kafka' : undefined;
  const project =
    (await launched?.readProject?.()) ?? (await readLinkedProjectToApply(disk, directory))?.project ?? null;
  const review =
    settings.kind === 'external'
      ? reviewConnection(directory, settings)
      : await reviewStart(launched?.ephemeral === true ? null : directory, project, engine);
  if (review.risks.length > 0 && confirmed !== review.token) throw new UnacceptedRisksError(name, review);
  review.save(true);
}

/**
 * A test logs in and opens the route, as a start does. Once the saved settings are accepted, any other risk of `edited`
 * was typed by the user. Throws UnacceptedRisksError.
 */
export function requireAcceptedTest(store: WorkspaceStore, id: string, edited?: ExternalSettings): void {
  const { name, settings } = store.get(id);
  const directory = store.directoryOf(id);
  if (settings.kind === 'local' || reviewConnection(directory, settings).risks.length === 0) return;
  const review = reviewConnection(directory, edited ?? settings);
  if (review.risks.length > 0) throw new UnacceptedRisksError(name, review);
}

// Asks about the risks of a cluster or a drill that the command line starts, and remembers the answer.

import { join } from 'node:path';
import { ClusterError } from '../../main/cluster/cluster-error.ts';
import { ClusterDirectory } from '../../main/cluster/supervisor/cluster-directory.ts';
import type { Project } from '../../main/project/project.ts';
import { reviewStart, reviewTemporaryStart, type RiskReview } from '../../main/project/risk-review.ts';
import { nodeRuntime } from '../../main/runtime/node/node-runtime.ts';
import { askOrWarn, type ConfirmStart } from './confirm-risks.ts';
import { resolveWorkspacesDir } from './options.ts';

/** `dataDir` is null for a temporary cluster, whose acceptances are kept in the user's home. */
export function reviewCluster(dataDir: string | null, project: Project | null, engine?: string): Promise<RiskReview> {
  const directory = new ClusterDirectory(dataDir ?? join(resolveWorkspacesDir(), '.temporary'), nodeRuntime().disk);
  return (dataDir === null ? reviewTemporaryStart : reviewStart)(directory, project, engine);
}

/** Throws ClusterError unless a review after the user's answer finds the programs that the question was about. */
export function requireSameRisks(asked: RiskReview, current: RiskReview): void {
  if (current.token === asked.token) return;
  const message = 'the cluster was not started, because a program changed while the question was open';
  throw new ClusterError('RISKS_NOT_ACCEPTED', message, 'run the command again to review it');
}

/** Asks about the risks that are not accepted yet, or warns of them if no user can be asked. */
export async function confirmReview(review: () => Promise<RiskReview>, confirm: ConfirmStart): Promise<void> {
  const asked = await review();
  if (!(await askOrWarn(asked.risks, confirm))) return;
  requireSameRisks(asked, await review());
  asked.save(true);
}

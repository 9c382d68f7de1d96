// Asks about the risks of a cluster or a drill that the command line starts, and remembers the answer.

import { join } from 'node:path';
import { ClusterError } from '../../main/cluster/cluster-error.ts';
import { ClusterDirectory } from '../../main/cluster/supervisor/cluster-directory.ts';
import type { Project } from '../../main/project/project.ts';
import { rejectLeaks, reviewStart, reviewTemporaryStart, type RiskReview } from '../../main/project/risk-review.ts';
import { nodeRuntime } from '../../main/runtime/node/node-runtime.ts';
import { warnOnce, type ConfirmStart } from './confirm-risks.ts';
import { resolveWorkspacesDir } from './options.ts';

/** `dataDir` is null for a temporary cluster, whose acceptances are kept in the user's home. */
export function reviewCluster(
  dataDir: string | null,
  project: Project | null,
  engine?: string,
  isAdvertised = false,
): Promise<RiskReview> {
  const directory = new ClusterDirectory(dataDir ?? join(resolveWorkspacesDir(), '.temporary'), nodeRuntime().disk);
  return (dataDir === null ? reviewTemporaryStart : reviewStart)(directory, project, engine, isAdvertised);
}

/** Throws ClusterError unless a review after the user's answer finds the programs that the question was about. */
export function requireSameRisks(asked: RiskReview, current: RiskReview): void {
  if (current.token === asked.token) return;
  const message = 'the cluster was not started, because a program changed while the question was open';
  throw new ClusterError('RISKS_NOT_ACCEPTED', message, 'run the command again to review it');
}

export const consentAdvice = 'add --yes to allow that, or run the command in a terminal';

/**
 * Asks about the risks that are not accepted yet. If no user can be asked, it warns of them, and throws ClusterError for
 * those that can leak a secret, unless `allowsLeaks` is true.
 */
export async function confirmReview(
  review: () => Promise<RiskReview>,
  confirm: ConfirmStart,
  allowsLeaks = false,
): Promise<void> {
  const asked = await review();
  if (asked.risks.length === 0 || !(await confirm(asked.risks))) {
    if (!allowsLeaks) rejectLeaks(asked, consentAdvice);
    return asked.risks.forEach(warnOnce);
  }
  requireSameRisks(asked, await review());
  asked.save(true);
}

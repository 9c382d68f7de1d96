// Describes the running jobs of all clusters, for the question before quitting.

import type { AppApi } from '../../main/contract/host.ts';
import type { WorkspaceView } from '../../main/contract/workspace-views.ts';
import { summarizeJob } from '../../main/wording/job-words.ts';

export async function describeRunningJobs(app: AppApi, workspaces: readonly WorkspaceView[]): Promise<string[]> {
  const results = await Promise.allSettled(
    workspaces.map(async ({ id, name }) => {
      const running = (await app.cluster(id).handlers['jobs.list']({})).filter(({ state }) => state === 'running');
      return running.map(summarizeJob).map(({ title, account }) => [`${name}: ${title}.`, ...account].join(' '));
    }),
  );
  // Only a cluster that is stopped, or whose list of jobs is damaged, refuses the request. Neither can run a job.
  return results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
}

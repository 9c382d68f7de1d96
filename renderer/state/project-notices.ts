// Announces the results of Apply and Start clean, and removes the earlier warnings that they make obsolete.

import { summarizeClean, type CleanResult } from '../../main/contract/clean-views.ts';
import type { WorkspaceView } from '../../main/contract/workspace-views.ts';
import { formatList, plural } from '../../main/core/text/format.ts';
import type { Notices } from './notices.svelte.ts';

type CountedWorkspace = Pick<WorkspaceView, 'id' | 'name' | 'cleanCount'>;

export const startSubject = (id: string): string => `start of ${id}`;
const applySubject = (id: string): string => `project of ${id}`;
/** The count keeps a result apart from the earlier one, which may be withdrawn after this one is shown. */
const cleanSubject = (id: string, count: number): string => `clean ${count} of ${id}`;

const changesShownMax = 3;

/** Warnings are not capitalized, because many begin with the name of a topic or a file. */
const listWarnings = (warnings: readonly string[]): string => warnings.join('\n');

export function announceApply(
  notices: Notices,
  id: string,
  fileName: string,
  { changes, warnings }: Pick<CleanResult, 'changes' | 'warnings'>,
): void {
  // The result has a line for each topic and seed, whereas the preview groups them, so a count would contradict it.
  const shown = changes.length > changesShownMax ? [...changes.slice(0, changesShownMax - 1), 'more'] : changes;
  const summary = changes.length === 0 ? `${fileName} changed nothing` : `Applied ${fileName}: ${formatList(shown)}`;
  if (warnings.length === 0) notices.done(`${summary}.`, null, applySubject(id));
  else notices.warn(summary, listWarnings(warnings), null, applySubject(id));
}

/** `workspace` is the cluster as it was before Start clean. */
export function announceClean(notices: Notices, workspace: CountedWorkspace, result: CleanResult): void {
  const { id, name, cleanCount = 0 } = workspace;
  const seeds = result.changes.filter((change) => change.startsWith('seeded '));
  const summary = `${summarizeClean(result)}${seeds.length === 0 ? '' : `, and seeded ${plural(seeds.length, 'topic')}`}.`;
  const subject = cleanSubject(id, cleanCount + 1);
  if (result.warnings.length === 0) notices.done(`${name} is clean. ${summary}`, null, subject);
  else notices.warn(summary, listWarnings(result.warnings), null, subject);
}

/** Call this whenever a cluster's row changes, so that a reset from the command line counts too. */
export function withdrawAfterClean(notices: Notices, before: CountedWorkspace, after: CountedWorkspace): void {
  const { id, cleanCount: earlierCount = 0 } = before;
  const { cleanCount = 0 } = after;
  if (cleanCount === earlierCount) return;
  notices.dismissSubjects([cleanSubject(id, earlierCount)]);
  if (cleanCount > earlierCount) notices.dismissSubjects([startSubject(id), applySubject(id)]);
}

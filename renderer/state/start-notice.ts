// Announces a start's report, which the cluster's details on the Clusters screen show in full.

import type { WorkspaceView } from '../../main/contract/workspace-views.ts';
import { plural } from '../text/format.ts';
import type { Notifier } from './notices.svelte.ts';
import { startSubject } from './project-notices.ts';

export function announceStart(
  notices: Notifier,
  { id, name, report, cleanCount }: WorkspaceView,
  showReport: () => void,
): void {
  if (report === undefined || cleanCount !== undefined) return;
  const { changes, warnings } = report;
  const action = { label: 'Show report', run: showReport };
  const subject = startSubject(id);
  const [firstWarning] = warnings;
  if (firstWarning !== undefined) {
    notices.warn(`${name} started with ${plural(warnings.length, 'warning')}`, firstWarning, action, subject);
  } else if (changes.length > 0) {
    notices.done(`${name} started with ${plural(changes.length, 'change')}.`, action, subject);
  }
}

// Warns the user of `app` or `up --ui`, before the process ends, about throttles that would stay on connected clusters.

import { isatty } from 'node:tty';
import type { WorkspaceManager } from '../../main/host/workspaces/workspace-manager.ts';
import { describeRemainingThrottles } from '../remaining-throttles.ts';
import { warnOnce } from './confirm-risks.ts';
import type { ShutdownSignal } from './end-signal.ts';

/** On a terminal, the first Ctrl-C only warns. A script's signal ends the process after the same warning. */
export function guardThrottles(end: ShutdownSignal, workspaces: Pick<WorkspaceManager, 'list'>): void {
  const warn = (): boolean => {
    const throttles = describeRemainingThrottles(workspaces);
    throttles.forEach(warnOnce);
    return throttles.length > 0;
  };
  end.interceptInterrupt(() => {
    if (!isatty(0) || !isatty(2) || !warn()) return false;
    console.error('highwater: still running; wait until the move has ended, or press Ctrl-C again to quit');
    return true;
  });
  void end.whenRequested.then(warn);
}

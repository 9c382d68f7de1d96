// The menu and tray actions that apply to a single cluster: starting and stopping it, copying its bootstrap address and
// opening its directories.

import { join } from 'node:path';
import { BrowserWindow, clipboard, dialog, shell } from 'electron';
import type { AppApi } from '../../main/contract/host.ts';
import { losesDataOnStop, type WorkspaceView } from '../../main/contract/workspace-views.ts';
import { errorMessage } from '../../main/core/error-message.ts';
import type { MenuActions } from './menu.ts';
import { showMessage } from './show-message.ts';

type ClusterActions = Pick<
  MenuActions,
  'copyBootstrap' | 'openDataDirectory' | 'openBrokerLogs' | 'startWorkspace' | 'stopWorkspace'
>;

/** Builds the menu and tray actions. `find` returns the cluster with an id, or else that of the focused window. */
export function createClusterMenuActions(
  { handlers }: AppApi,
  find: (id?: string) => { readonly workspace: WorkspaceView | null; readonly lastBootstrap: string | null },
): ClusterActions {
  const open = (folder: string): void => {
    const { workspace } = find();
    if (workspace === null) return showClusterNotFound();
    const { name, dataDir } = workspace;
    if (dataDir === null) return dialog.showErrorBox(`${name} has no local directory`, 'It is an external cluster.');
    // join() also converts the slashes to backslashes, which Windows Explorer requires.
    const path = join(dataDir, folder);
    void shell.openPath(path).then((problem) => {
      if (problem !== '') dialog.showErrorBox(`${path} can't be opened`, problem);
    });
  };
  const change = async (id: string, verb: 'start' | 'stop'): Promise<void> => {
    const { workspace } = find(id);
    if (workspace === null) return showClusterNotFound();
    if (verb === 'stop' && !(await confirmStop(workspace))) return;
    try {
      await handlers[`workspaces.${verb}`]({ id });
      if (verb === 'start') await announceWaitingStart(handlers, id);
    } catch (error) {
      const { advice = null } = error as { advice?: string | null };
      const detail = [errorMessage(error), advice ?? []].flat().join('\n\n');
      await showMessage({ type: 'error', message: `Highwater could not ${verb} ${workspace.name}`, detail });
    }
  };
  return {
    startWorkspace: (id) => void change(id, 'start'),
    stopWorkspace: (id) => void change(id, 'stop'),
    copyBootstrap: (id) => {
      const { workspace, lastBootstrap } = find(id);
      if (workspace === null) return showClusterNotFound();
      const { name, settings, figures } = workspace;
      const address = figures?.bootstrap ?? (settings.kind === 'external' ? settings.bootstrap : lastBootstrap);
      if (address === null)
        void showMessage({ type: 'error', message: `${name} is not running`, detail: 'Start it to copy its address.' });
      else void clipboard.writeText(address);
    },
    openDataDirectory: () => open('.'),
    openBrokerLogs: () => open('highwater/logs'),
  };
}

/** The page asks before a start shortens a retention or has risks, but a start from the tray may have no window to ask in. */
async function announceWaitingStart(handlers: AppApi['handlers'], id: string): Promise<void> {
  const { workspaces } = await handlers['workspaces.list']({});
  const workspace = workspaces.find((each) => each.id === id);
  const question = workspace?.riskQuestion?.risks.join('\n') ?? workspace?.retentionQuestion;
  if (workspace === undefined || question === undefined || BrowserWindow.getFocusedWindow() !== null) return;
  await showMessage({
    type: 'warning',
    message: `Starting ${workspace.name} ${workspace.riskQuestion ? 'needs your permission' : 'can delete records'}`,
    detail: `${question}\n\nOpen Highwater’s window to confirm the start.`,
  });
}

async function confirmStop(workspace: WorkspaceView): Promise<boolean> {
  if (!losesDataOnStop(workspace)) return true;
  const { response } = await showMessage({
    type: 'warning',
    message: `Stop ${workspace.name}?`,
    detail: 'This cluster is ephemeral, so stopping it deletes its topics and records.',
    buttons: ['Keep it running', 'Stop and delete its data'],
    defaultId: 0,
    cancelId: 0,
  });
  return response === 1;
}

function showClusterNotFound(): void {
  void showMessage({
    type: 'error',
    message: 'This cluster can’t be found',
    detail: 'Select another one on the Clusters screen.',
  });
}

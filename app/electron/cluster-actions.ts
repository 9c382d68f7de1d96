// The menu and tray actions that apply to a single cluster: copying its bootstrap address and opening its directories.

import { join } from 'node:path';
import { clipboard, dialog, shell } from 'electron';
import type { WorkspaceView } from '../../main/contract/workspace-views.ts';
import type { MenuActions } from './menu.ts';

type ClusterActions = Pick<MenuActions, 'copyBootstrap' | 'openDataDirectory' | 'openBrokerLogs'>;

/** Builds the menu and tray actions. Each action calls `shown` to get the cluster to act on. */
export function createClusterMenuActions(
  shown: () => { readonly workspace: WorkspaceView | null; readonly lastBootstrap: string | null },
): ClusterActions {
  const open = (folder: string): void => {
    const { workspace } = shown();
    if (workspace === null) return showClusterNotFound();
    const { name, dataDir } = workspace;
    if (dataDir === null) return dialog.showErrorBox(`${name} has no local directory`, 'It is an external cluster.');
    // join() also converts the slashes to backslashes, which Windows Explorer requires.
    const path = join(dataDir, folder);
    void shell.openPath(path).then((problem) => {
      if (problem !== '') dialog.showErrorBox(`${path} can't be opened`, problem);
    });
  };
  return {
    copyBootstrap: () => {
      const { workspace, lastBootstrap } = shown();
      if (workspace === null) return showClusterNotFound();
      const { name, settings, figures } = workspace;
      const address = figures?.bootstrap ?? (settings.kind === 'external' ? settings.bootstrap : lastBootstrap);
      if (address === null) dialog.showErrorBox(`${name} is not running`, 'Start it to copy its address.');
      else void clipboard.writeText(address);
    },
    openDataDirectory: () => open('.'),
    openBrokerLogs: () => open('highwater/logs'),
  };
}

function showClusterNotFound(): void {
  dialog.showErrorBox('This cluster can’t be found', 'Select another one on the Clusters screen.');
}

// Palette commands for managing clusters (workspaces), for example to switch to, start, stop or create one.

import Boxes from '@lucide/svelte/icons/boxes';
import Cable from '@lucide/svelte/icons/cable';
import CopyPlus from '@lucide/svelte/icons/copy-plus';
import FolderOpen from '@lucide/svelte/icons/folder-open';
import GitCompare from '@lucide/svelte/icons/git-compare';
import History from '@lucide/svelte/icons/history';
import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
import Play from '@lucide/svelte/icons/play';
import Plus from '@lucide/svelte/icons/plus';
import Square from '@lucide/svelte/icons/square';
import Upload from '@lucide/svelte/icons/upload';
import type { ClusterPageState } from '../../../state/context.ts';
import { workspaceStatusStyle } from '../../../state/workspace-words.ts';
import type { PaletteCommand } from './command.ts';

export function buildWorkspaceCommands({ router, workspaces, workspaceActions }: ClusterPageState): PaletteCommand[] {
  const current = workspaces.find(router.route.workspace);
  const group = 'Clusters' as const;
  const each = (workspaces.list?.workspaces ?? []).flatMap((workspace): PaletteCommand[] => {
    const { id, name, state } = workspace;
    const isElsewhere = workspace.settings.kind === 'external';
    const go: PaletteCommand = {
      id: `workspace-${id}`,
      group,
      label: `Switch to ${name}`,
      hint: workspaceStatusStyle(workspace).word.toLowerCase(),
      icon: Boxes,
      run: () => router.enter(id),
    };
    const start: PaletteCommand = {
      id: `workspace-start-${id}`,
      group,
      label: isElsewhere ? `Connect to ${name}` : `Start cluster ${name}`,
      icon: Play,
      run: () => void workspaceActions.start(workspace),
    };
    const stop: PaletteCommand = {
      id: `workspace-stop-${id}`,
      group,
      label: isElsewhere ? `Disconnect from ${name}` : `Stop cluster ${name}`,
      hint: isElsewhere ? 'the cluster itself is not affected' : 'controlled shutdown of all brokers',
      icon: Square,
      run: () => void workspaceActions.stop(workspace),
    };
    return [...(workspace === current ? [] : [go]), state === 'stopped' || workspace.figures === null ? start : stop];
  });
  const dialogs = [
    { kind: 'create', label: 'Create a new cluster…', icon: Plus },
    { kind: 'connect', label: 'Connect to a cluster…', icon: Cable },
    { kind: 'import', label: 'Import a cluster…', icon: Upload },
  ] as const;
  const creationCommands = dialogs.map(({ kind, label, icon }): PaletteCommand => ({
    id: `workspace-${kind}-dialog`,
    group,
    label,
    icon,
    run: () => {
      router.go('workspaces');
      workspaceActions.open({ kind });
    },
  }));
  const desktop = globalThis.window?.highwater;
  if (desktop !== undefined) {
    const run = (): void => void desktop.openProject(null);
    creationCommands.push({ id: 'open-project', group, label: 'Open a project folder…', icon: FolderOpen, run });
  }
  if (current?.state !== 'running') return [...each, ...creationCommands];
  const readers = [
    { kind: 'clone', label: 'Clone to a local cluster…', icon: CopyPlus },
    { kind: 'compare', label: 'Compare with another cluster…', icon: GitCompare },
    ...(current.settings.kind === 'local'
      ? ([
          { kind: 'checkpoints', label: 'Save or restore a checkpoint (snapshot)…', icon: History },
          { kind: 'reset', label: 'Start clean (reset, wipe the data)…', icon: RotateCcw },
        ] as const)
      : []),
  ] as const;
  const ofCurrent = readers.map(({ kind, label, icon }): PaletteCommand => ({
    id: `workspace-${kind}-dialog`,
    group,
    label,
    hint: current.name,
    icon,
    run: () => workspaceActions.open({ kind, workspace: current }),
  }));
  return [...each, ...creationCommands, ...ofCurrent];
}

// Builds the action menu of a workspace.

import Cable from '@lucide/svelte/icons/cable';
import Copy from '@lucide/svelte/icons/copy';
import CopyPlus from '@lucide/svelte/icons/copy-plus';
import Download from '@lucide/svelte/icons/download';
import GitCompare from '@lucide/svelte/icons/git-compare';
import History from '@lucide/svelte/icons/history';
import KeyRound from '@lucide/svelte/icons/key-round';
import Lock from '@lucide/svelte/icons/lock';
import LockOpen from '@lucide/svelte/icons/lock-open';
import Pencil from '@lucide/svelte/icons/pencil';
import Play from '@lucide/svelte/icons/play';
import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
import Square from '@lucide/svelte/icons/square';
import Trash from '@lucide/svelte/icons/trash';
import type { WorkspaceView } from '../../../../main/contract/workspace-views.ts';
import { isSecretSetting } from '../../../../main/core/settings/secret-settings.ts';
import type { WorkspaceActions } from '../../../state/workspace-actions.svelte.ts';
import { workspaceActionDisabledReason } from '../../../state/workspace-words.ts';
import type { MenuItem } from '../../../ui/Menu.svelte';

export function buildWorkspaceMenu(workspace: WorkspaceView, actions: WorkspaceActions): MenuItem[] {
  const isExternal = workspace.settings.kind === 'external';
  const blocked = (verb: Parameters<typeof workspaceActionDisabledReason>[0]) =>
    workspaceActionDisabledReason(verb, workspace);
  return [
    {
      kind: 'action',
      label: isExternal ? 'Connect' : 'Start',
      icon: Play,
      blocked: blocked('start'),
      run: () => void actions.start(workspace),
    },
    {
      kind: 'action',
      label: isExternal ? 'Disconnect' : 'Stop',
      icon: Square,
      blocked: blocked('stop'),
      run: () => void actions.stop(workspace),
    },
    { kind: 'separator' },
    {
      kind: 'action',
      label: isExternal ? 'Edit connection…' : 'Edit settings…',
      icon: Pencil,
      blocked: blocked('edit'),
      run: () => actions.open({ kind: 'edit', workspace }),
    },
    ...buildPermissionItems(workspace, actions),
    {
      kind: 'action',
      label: 'Kafka Connect…',
      icon: Cable,
      run: () => actions.open({ kind: 'kafka-connect', workspace }),
    },
    {
      kind: 'action',
      label: 'Clone to a local cluster…',
      icon: CopyPlus,
      blocked: blocked('read'),
      run: () => actions.open({ kind: 'clone', workspace }),
    },
    {
      kind: 'action',
      label: 'Compare with…',
      icon: GitCompare,
      blocked: blocked('read'),
      run: () => actions.open({ kind: 'compare', workspace }),
    },
    ...(isExternal
      ? []
      : [
          {
            kind: 'action' as const,
            label: 'Checkpoints…',
            icon: History,
            blocked: blocked('checkpoints'),
            run: () => actions.open({ kind: 'checkpoints', workspace }),
          },
        ]),
    {
      kind: 'action',
      label: 'Duplicate…',
      icon: Copy,
      blocked: blocked('duplicate'),
      run: () => actions.open({ kind: 'duplicate', workspace }),
    },
    { kind: 'action', label: 'Export as a file', icon: Download, run: () => void actions.export(workspace) },
    ...(!hasSecrets(workspace)
      ? []
      : [
          {
            kind: 'action' as const,
            label: 'Export with secrets',
            hint: workspace.settings.kind === 'local' ? 'secret settings are in it' : 'passwords and keys are in it',
            icon: KeyRound,
            run: () => void actions.export(workspace, true),
          },
        ]),
    { kind: 'separator' },
    {
      kind: 'action',
      label: 'Start clean…',
      icon: RotateCcw,
      danger: true,
      blocked: blocked('reset'),
      run: () => actions.open({ kind: 'reset', workspace }),
    },
    {
      kind: 'action',
      label: 'Delete…',
      icon: Trash,
      danger: true,
      blocked: blocked('delete'),
      run: () => actions.open({ kind: 'delete', workspace }),
    },
  ];
}

function buildPermissionItems(workspace: WorkspaceView, actions: WorkspaceActions): MenuItem[] {
  if (workspace.settings.kind !== 'external') return [];
  const allow = (): void => actions.open({ kind: 'allow-changes', workspace });
  return workspace.settings.readOnly
    ? [{ kind: 'action', label: 'Allow changes…', icon: LockOpen, run: allow }]
    : [{ kind: 'action', label: 'Make read-only', icon: Lock, run: () => void actions.makeReadOnly(workspace) }];
}

function hasSecrets({ secrets, settings, connect }: WorkspaceView): boolean {
  if (connect !== undefined && connect.secrets.length > 0) return true;
  return secrets.length > 0 || (settings.kind === 'local' && Object.keys(settings.configs).some(isSecretSetting));
}

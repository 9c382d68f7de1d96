// Finds the condition that keeps a workspace from running, for its row in the list of clusters.

import { ClusterError } from '../../cluster/cluster-error.ts';
import { isDiskFull } from '../../cluster/operations/free-space.ts';
import { describeActivity, operationKinds } from '../../cluster/operations/operation-kinds.ts';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import type { Machine } from '../../cluster/supervisor/recover-directory.ts';
import type { WorkspaceObstacle, WorkspaceState } from '../../contract/workspace-views.ts';
import { errorMessage } from '../../core/error-message.ts';
import { DiskError } from '../../runtime/runtime.ts';

const kindsByErrorCode: Readonly<Record<string, WorkspaceObstacle['kind']>> = {
  DIRECTORY_DAMAGED: 'damaged',
  PORT_TAKEN: 'port-taken',
  OPERATION_UNFINISHED: 'interrupted',
};

/** Replaces an error's advice about command-line options with advice that applies in the UI. */
export function withUiAdvice(error: unknown): unknown {
  if (!(error instanceof ClusterError)) return error;
  const advice: Readonly<Record<string, string>> = {
    PORT_TAKEN: 'stop the program that uses this port, or change the cluster’s first port',
    DIRECTORY_IN_USE: 'wait for that process, or stop it',
  };
  return new ClusterError(error.code, error.message, advice[error.code] ?? error.advice, error);
}

export function problemText(error: unknown): string {
  const shown = withUiAdvice(error);
  if (!(shown instanceof ClusterError)) return errorMessage(shown);
  return shown.advice === null ? shown.message : `${shown.message}. ${toSentence(shown.advice)}`;
}

const toSentence = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;

/** Returns the operation for which a live process holds the directory, in words, or null if there is none. */
export function readActivity({ runtime, processes }: Machine, directory: ClusterDirectory): string | null {
  const [operation] = directory.journal.listOperations();
  if (operation === undefined || runtime.disk.exists(directory.file('running.json'))) return null;
  const pid = processes.lockHolder(directory.file('lock'));
  if (pid === null) return null;
  return `${describeActivity(operation.kind)}${pid === processes.pid ? '' : ` in the Highwater process with pid ${pid}`}`;
}

/** `failure` is the error of the last start, if it failed. `damage` explains why a file cannot be read now. */
export function findObstacle(
  machine: Machine,
  directory: ClusterDirectory,
  { state, failure }: { readonly state: WorkspaceState; readonly failure?: unknown },
  damage: string | undefined,
): WorkspaceObstacle | undefined {
  const { disk } = machine.runtime;
  try {
    const activity = state === 'stopped' || state === 'failed' ? readActivity(machine, directory) : null;
    if (activity !== null) return { kind: 'busy', text: `${toSentence(activity)} Wait until it ends.` };
    if (damage !== undefined) return { kind: 'damaged', text: damage };
    const kind = failure instanceof ClusterError ? kindsByErrorCode[failure.code] : undefined;
    if (kind !== undefined) return { kind, text: `The last start failed: ${problemText(failure)}` };
    if (disk.exists(directory.file('cluster.json')) && isDiskFull(disk, directory.path)) {
      const advice = 'Free some space, for example by deleting a checkpoint, or by wiping or deleting a cluster.';
      return { kind: 'no-space', text: `The disk that holds this cluster is full. ${advice}` };
    }
    if (failure instanceof ClusterError && failure.code === 'NO_SPACE')
      return {
        kind: 'interrupted',
        text: 'The last start failed on a full disk. The disk now reports free space, so try again.',
      };
    if (state !== 'stopped') return undefined;
    const pending = directory.journal
      .listOperations()
      .map((each) => `${operationKinds[each.kind].subject} was interrupted, and the next start finishes or undoes it`);
    const notes = [...directory.journal.listNotes(), ...pending];
    if (notes.length > 0) return { kind: 'interrupted', text: notes.map(toSentence).join(' ') };
    if (!directory.isUnfinishedClone) return undefined;
    return { kind: 'interrupted', text: 'This clone is incomplete. Finish it, or delete it.' };
  } catch (error) {
    if (error instanceof DiskError) return { kind: 'damaged', text: error.message };
    throw error;
  }
}

// Finishes or undoes each kind of operation, and opens a stopped cluster's directory for an operation.

import type { Processes } from '../../runtime/processes.ts';
import { DiskError, type Runtime } from '../../runtime/runtime.ts';
import { randomUuid } from '../../wire/protocol/uuid.ts';
import { ClusterError } from '../cluster-error.ts';
import type { Operation, Outcome } from '../operations/operation-kinds.ts';
import { OperationRunner } from '../operations/operation-runner.ts';
import { CheckpointStore } from './checkpoint-store.ts';
import { ClusterDirectory } from './cluster-directory.ts';
import { readIssuedIds, writeIssuedIds } from './issued-ids-file.ts';
import { LockedDirectory } from './locked-directory.ts';

export type Machine = { readonly runtime: Runtime; readonly processes: Processes };

export function createOperationRunner(runtime: Runtime, directory: LockedDirectory): OperationRunner {
  return new OperationRunner(directory, (operation) => recover(runtime, directory, operation));
}

function recover(runtime: Runtime, directory: LockedDirectory, operation: Operation): Outcome {
  const { kind, argument = 0 } = operation;
  const brokerIds = () => directory.readTopology()?.brokers.map(({ id }) => id) ?? [];
  directory.removeTemporaryFiles();
  switch (kind) {
    case 'create':
    case 'delete':
      directory.removeCluster(kind);
      return kind === 'create' ? 'undone' : 'finished';
    case 'duplicate':
      return 'undone';
    case 'edit':
    case 'start':
      directory.restoreSettings(kind);
      return 'undone';
    case 'reset':
      finishReset(runtime, directory, argument);
      return 'finished';
    case 'saveCheckpoint':
    case 'restore':
    case 'undoRestore':
    case 'deleteCheckpoint': {
      const checkpoints = new CheckpointStore(runtime, directory);
      checkpoints.recover();
      return checkpoints.isCommitted(operation) ? 'finished' : 'undone';
    }
    case 'addBroker':
      // The argument is the earlier number of brokers.
      return brokerIds().length > argument ? 'finished' : 'undone';
    case 'removeBroker':
      if (brokerIds().includes(argument)) return 'unfinished';
      directory.removeBroker(argument);
      return 'finished';
    case 'clean':
    case 'replicate':
    case 'experiment':
      return 'unfinished';
  }
}

/** Deletes the data before it writes anything, so that it also works on a full disk. */
export function finishReset({ random }: Runtime, directory: LockedDirectory, nextProducerId: number): void {
  directory.renameDocument('applied-project.json', 'project.json');
  directory.removeData('reset');
  directory.journal.clear('recovered');
  const topology = directory.readTopology();
  if (topology === null) return;
  if (nextProducerId > 0)
    writeIssuedIds(directory, topology.clusterId, { ...readIssuedIds(directory, topology.clusterId), nextProducerId });
  directory.writeTopology({ ...topology, clusterId: randomUuid(random) });
}

/** Must follow every acquisition of the lock. Throws ClusterError if an operation stays unfinished. */
export async function recoverDirectory(runtime: Runtime, directory: LockedDirectory): Promise<void> {
  const isBeingDeleted = directory.journal.listOperations().some(({ kind }) => kind === 'delete');
  // Up to 0.8.0, only the checkpoints' own files recorded an interrupted save or restore.
  if (!isBeingDeleted) await new CheckpointStore(runtime, directory).recoverWhenUnlocked();
  createOperationRunner(runtime, directory).recoverInterrupted();
}

/**
 * Locks and recovers a directory, and calls `work`. Throws ClusterError if the directory is in use. With `onlyDeletes`,
 * a failed recovery is ignored, because deleting something may be the only way out of it.
 */
export async function withLockedDirectory<Result>(
  { runtime, processes }: Machine,
  path: string,
  work: (directory: LockedDirectory, runner: OperationRunner) => Promise<Result> | Result,
  { onlyDeletes = false } = {},
): Promise<Result> {
  const directory = await LockedDirectory.acquire(runtime, processes, path, { ephemeral: false });
  try {
    await recoverDirectory(runtime, directory).catch((error: unknown) => {
      if (!onlyDeletes || !(error instanceof ClusterError || error instanceof DiskError)) throw error;
    });
    return await work(directory, createOperationRunner(runtime, directory));
  } finally {
    directory.abandon();
  }
}

/**
 * Recovers a directory before its settings are read, if that is necessary and possible. A failure is left for the
 * operation or start that follows, which reports it.
 */
export async function recoverIfInterrupted(machine: Machine, path: string): Promise<void> {
  try {
    const directory = new ClusterDirectory(path, machine.runtime.disk);
    if (directory.journal.needsRecovery && !directory.isEphemeral) await withLockedDirectory(machine, path, () => null);
  } catch (error) {
    if (!(error instanceof ClusterError || error instanceof DiskError)) throw error;
  }
}

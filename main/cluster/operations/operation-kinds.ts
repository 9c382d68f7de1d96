// The operations on a local cluster, and the sentences that report them. An operation is a job that changes the data
// directory in several steps, so that a crash can leave it half done.

import { ClusterError } from '../cluster-error.ts';

/** The state of an operation that did not run to its end. */
export type Outcome = 'finished' | 'undone' | 'unfinished';

type OperationRule = {
  /** Decides which other jobs may run at the same time (see job-runner.ts). */
  readonly use: 'alone' | 'moves' | 'changes';
  /** The code of the error while the operation is in the way. */
  readonly code: string;
  readonly subject: string;
} & { readonly [Each in Outcome]?: string };

const onDirectory = { use: 'alone', code: 'WORKSPACE_BUSY' } as const;
const onCheckpoint = { use: 'alone', code: 'CLUSTER_BUSY' } as const;

/** The text under an outcome explains its consequence to the user. */
export const operationKinds = {
  create: { ...onDirectory, subject: 'creating the cluster', undone: 'the incomplete cluster was removed' },
  /** Holds the original. The copy has a `create` operation of its own. */
  duplicate: { ...onDirectory, subject: 'copying the cluster' },
  edit: { ...onDirectory, subject: 'saving the settings', undone: 'the earlier settings are kept' },
  reset: { ...onDirectory, subject: 'resetting the cluster', finished: 'its data was removed' },
  delete: {
    ...onDirectory,
    subject: 'deleting the cluster',
    finished: 'its data and settings were removed, so any cluster in that directory is a new one',
  },
  start: { ...onDirectory, subject: 'a start with new settings', undone: 'those settings were not kept' },
  saveCheckpoint: {
    ...onCheckpoint,
    subject: 'saving a checkpoint',
    finished: 'the checkpoint was saved',
    undone: 'no checkpoint was saved or replaced',
  },
  restore: {
    ...onCheckpoint,
    subject: 'restoring a checkpoint',
    finished: 'the checkpoint was restored, and undoing the restore brings back the earlier data',
    undone: 'the checkpoint was not restored',
  },
  undoRestore: {
    ...onCheckpoint,
    subject: 'returning to the state before a restore',
    finished: 'the cluster has its data from before the restore',
    undone: 'the restore is still in effect',
  },
  deleteCheckpoint: {
    ...onCheckpoint,
    subject: 'deleting a checkpoint',
    finished: 'the checkpoint was deleted',
    undone: 'the checkpoint still exists',
  },
  clean: {
    use: 'alone',
    code: 'CLUSTER_BUSY',
    subject: 'starting clean',
    unfinished:
      'some topics may still have old records or lack their seeds, so use Start clean or "highwater reset" again',
  },
  addBroker: {
    use: 'moves',
    code: 'BROKER_JOINING',
    subject: 'adding a broker',
    finished: 'the broker belongs to the cluster, but it may not have received its share of the replicas',
    undone: 'no broker was added',
  },
  removeBroker: {
    use: 'moves',
    code: 'REPLICAS_MOVING',
    subject: 'removing a broker',
    finished: 'the broker was removed',
    unfinished: 'the broker still belongs to the cluster, possibly with fewer replicas; remove it again to continue',
  },
  replicate: {
    use: 'moves',
    code: 'REPLICAS_MOVING',
    subject: 'replicating the cluster',
    unfinished: 'Replicate… in the app or "highwater broker replicate" does whatever is left',
  },
  /** The part of a drill, lab or trial that disturbs the user's own cluster. It runs inside that experiment's job. */
  experiment: {
    use: 'changes',
    code: 'DRILL_RUNNING',
    subject: 'a drill or other experiment on this cluster',
    unfinished:
      'its faults have ended, but they may have destroyed records; if its run is listed under Drills, that run counts them',
  },
} as const satisfies Record<string, OperationRule>;

export type OperationKind = keyof typeof operationKinds;

/** `argument` is the one number that the recovery needs, such as a broker's id (see recover-directory.ts). */
export type Operation = { readonly kind: OperationKind; readonly argument?: number };

export const isOperationKind = (name: string): name is OperationKind => Object.hasOwn(operationKinds, name);

export const describeActivity = (kind: OperationKind): string => `${operationKinds[kind].subject} is in progress`;

/** Returns the consequence of an outcome, or undefined if there is nothing to report. */
export function describeOutcome(kind: OperationKind, outcome: Outcome): string | undefined {
  const rule: OperationRule = operationKinds[kind];
  return rule[outcome];
}

export function describeInterruption(kind: OperationKind, outcome: Outcome): string {
  const state = outcome === 'unfinished' ? 'is unfinished' : `has been ${outcome}`;
  return `${operationKinds[kind].subject} was interrupted, and ${state}: ${describeOutcome(kind, outcome)}`;
}

/** Ends an operation but keeps it in the journal, so that the next open of the directory recovers and reports it. */
export class UnfinishedOperationError extends ClusterError {}

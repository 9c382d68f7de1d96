// Runs the operations of a locked data directory as jobs, and keeps each in the journal until it has an outcome.

import { errorMessage } from '../../core/error-message.ts';
import { DiskError } from '../../runtime/runtime.ts';
import { ClusterError } from '../cluster-error.ts';
import { freeSpaceAdvice } from './free-space.ts';
import { JobRunner } from './job-runner.ts';
import type { OperationJournal } from './operation-journal.ts';
import {
  describeOutcome,
  operationKinds,
  UnfinishedOperationError,
  type Operation,
  type Outcome,
} from './operation-kinds.ts';

type Directory = { readonly journal: OperationJournal; readonly isHeld: boolean; requireInPlace(): void };

export class OperationRunner extends JobRunner {
  readonly #directory: Directory;
  readonly #recover: (operation: Operation) => Outcome;

  /** `recover` finishes or undoes an operation that has stopped at any point. It may itself be interrupted. */
  constructor(directory: Directory, recover: (operation: Operation) => Outcome) {
    super();
    this.#directory = directory;
    this.#recover = recover;
  }

  /** Like `run`. If `work` fails, the operation is recovered in the same way as after a crash. */
  operate<Result>(
    operation: Operation,
    work: (signal: AbortSignal) => Promise<Result> | Result,
    use?: 'apart',
  ): Promise<Result> {
    const directory = this.#directory;
    const runRecorded = async (signal: AbortSignal): Promise<Result> => {
      directory.requireInPlace();
      directory.journal.begin(operation);
      try {
        const result = await work(signal);
        directory.journal.end(operation);
        return result;
      } catch (error) {
        if (error instanceof UnfinishedOperationError || !directory.isHeld) throw error;
        const outcome = this.#recoverOrThrow(operation);
        directory.journal.end(operation);
        if (!(error instanceof DiskError)) throw error;
        const consequence = describeOutcome(operation.kind, outcome) ?? 'nothing was changed';
        const isFull = error.code === 'no-space';
        const message = `${error.message}; ${consequence}`;
        throw new ClusterError(isFull ? 'NO_SPACE' : 'DISK_ERROR', message, isFull ? freeSpaceAdvice : null, error);
      }
    };
    return this.run(operation.kind, runRecorded, use);
  }

  /** Recovers what an earlier holder of the lock left in the journal. Call it before the first operation. */
  recoverInterrupted(): void {
    const { journal } = this.#directory;
    const operations = journal.listOperations();
    // A deletion can begin while an earlier operation cannot be recovered, and it makes that recovery unnecessary.
    const deletion = operations.find(({ kind }) => kind === 'delete');
    for (const operation of deletion === undefined ? operations : [deletion])
      journal.end(operation, this.#recoverOrThrow(operation));
    journal.clear('scratch');
  }

  #recoverOrThrow(operation: Operation): Outcome {
    try {
      return this.#recover(operation);
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      const message = `${operationKinds[operation.kind].subject} is unfinished: ${errorMessage(error)}`;
      const advice = `${error.code === 'no-space' ? freeSpaceAdvice : 'correct that'}; the next start then recovers it`;
      throw new UnfinishedOperationError('OPERATION_UNFINISHED', message, advice, error);
    }
  }
}

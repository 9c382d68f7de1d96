// Keeps the latest loss of each client id and topic in the data directory. A loss outlives its result, which is dropped
// after ten further failures.

import * as v from 'valibot';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import type { Claim } from '../../contract/claims.ts';
import {
  isSameWriter,
  storedLossSchema,
  type FailureCost,
  type StoredLoss,
  type Writer,
} from '../../contract/producer-losses.ts';
import { atLeast } from '../../core/interval.ts';
import { DiskError } from '../../runtime/runtime.ts';

export type LossDirectory = Pick<ClusterDirectory, 'readDocument' | 'writeDocument'>;

const lossesMax = 100;

/** No later launch can complete a result, so its figures become lower bounds. */
function conclude(cost: FailureCost): FailureCost {
  if (cost.isFinal) return cost;
  const widen = (claim: Claim): Claim => ({
    ...claim,
    bounds: atLeast(claim.bounds.least),
    coverage: claim.coverage === 'acksZero' ? 'acksZero' : 'notObserved',
  });
  return {
    ...cost,
    lost: widen(cost.lost),
    duplicated: widen(cost.duplicated),
    pause: widen(cost.pause),
    ...(cost.leaderUnusable && { leaderUnusable: widen(cost.leaderUnusable) }),
    isFinal: true,
  };
}

export class LossStore {
  readonly #directory: LossDirectory;
  #losses: readonly StoredLoss[] = [];
  #isSaved = true;

  constructor(directory: LossDirectory) {
    this.#directory = directory;
    try {
      this.#losses = directory.readDocument('losses.json', v.array(storedLossSchema)) ?? [];
    } catch (error) {
      // A damaged list of past losses must not prevent the cluster from starting.
      if (!(error instanceof ClusterError && error.code === 'DIRECTORY_DAMAGED')) throw error;
    }
  }

  get all(): readonly StoredLoss[] {
    return this.#losses;
  }

  find(writer: Writer): StoredLoss | undefined {
    return this.#losses.find(({ producer }) => isSameWriter(producer, writer));
  }

  set(loss: StoredLoss): void {
    this.remove(loss.producer);
    this.#losses = [...this.#losses, loss].slice(-lossesMax);
  }

  update(writer: Writer, change: Partial<StoredLoss>): void {
    const loss = this.find(writer);
    if (loss !== undefined) this.set({ ...loss, ...change });
  }

  remove(writer: Writer): void {
    this.#losses = this.#losses.filter(({ producer }) => !isSameWriter(producer, writer));
    this.#isSaved = false;
  }

  save(): void {
    if (this.#isSaved) return;
    const concluded = this.#losses.map(({ cost, repetition, ...loss }): StoredLoss => ({
      ...loss,
      cost: conclude(cost),
      repetition: repetition && { ...repetition, cost: repetition.cost && conclude(repetition.cost) },
    }));
    try {
      this.#directory.writeDocument('losses.json', concluded);
      this.#isSaved = true;
    } catch (error) {
      // The losses stay in memory, and the next save writes them all.
      if (!(error instanceof DiskError)) throw error;
    }
  }
}

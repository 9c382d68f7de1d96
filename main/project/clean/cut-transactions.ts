// Names the transactions whose first records Start clean deletes. They are not aborted, because that would fence their
// producers, so their later records can still be committed.

import { pollUntil } from '../../cluster/client/poll-until.ts';
import { isOpenTransactionState, type TransactionView } from '../../contract/endpoints/transactions.ts';
import type { Clock } from '../../runtime/runtime.ts';

const transactionEndMs = 2000;

const isSame = (first: TransactionView, second: TransactionView): boolean =>
  first.transactionalId === second.transactionalId && first.startedWallMs === second.startedWallMs;

export class CutTransactions {
  readonly #list: () => Promise<readonly TransactionView[]>;
  readonly #cut: TransactionView[] = [];

  constructor(list: () => Promise<readonly TransactionView[]>) {
    this.#list = list;
  }

  /**
   * Runs the step that decides which records of `topics` are deleted. The transactions are listed before and after it,
   * because one can begin or end in between. A transaction that has done both no longer lists its topics.
   */
  async watch<Result>(topics: readonly string[], step: () => Promise<Result>): Promise<Result> {
    const before = await this.#list();
    const result = await step();
    const after = await this.#list();
    const open = [...before, ...after].filter(
      ({ state, partitions }) =>
        isOpenTransactionState(state) && partitions.some(({ topic }) => topics.includes(topic)),
    );
    const passed = after.filter(
      (each) => each.state === 'CompleteCommit' && !before.some((other) => isSame(each, other)),
    );
    this.#cut.push(...open, ...passed);
    return result;
  }

  /** Waits briefly for their end, and returns a warning for each producer. */
  async describe(clock: Clock, signal: AbortSignal): Promise<string[]> {
    let open: readonly TransactionView[] = [];
    const haveEnded = async (): Promise<boolean> => {
      const isCut = (each: TransactionView) => this.#cut.some((cut) => isSame(each, cut));
      open = (await this.#list()).filter((each) => isOpenTransactionState(each.state) && isCut(each));
      return open.length === 0 || signal.aborted;
    };
    if (this.#cut.length > 0) await pollUntil(clock, haveEnded, transactionEndMs);
    return [...new Set(this.#cut.map(({ transactionalId }) => transactionalId))].map((id) =>
      open.some(({ transactionalId }) => transactionalId === id)
        ? `the transaction of ${id} is still open, and its earlier records were deleted; read_committed consumers wait until it ends, or until you fence its producer under Activity → Transactions`
        : `a transaction of ${id} was open during the deletion, so consumers may get its later records without its first ones; to avoid that, stop its producer and start clean again`,
    );
  }
}

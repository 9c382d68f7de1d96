// ListTransactions, versions 0 to 2 (KIP-664), with filters by duration (KIP-994) and by id pattern (KIP-1152).

import type { TransactionCoordinator } from '../coordinators/transaction/transaction-coordinator.ts';
import type { Handler } from '../../wire/net/handler.ts';
import type {
  ListTransactionsRequest,
  ListTransactionsResponse,
} from '../../wire/protocol/messages/list-transactions.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';

export function createListTransactionsHandler({
  transactions,
}: {
  readonly transactions: TransactionCoordinator;
}): Handler<ListTransactionsRequest, Encodable<ListTransactionsResponse>> {
  return (_context, request) => transactions.list(request);
}

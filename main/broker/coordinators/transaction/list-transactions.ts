// The filters of ListTransactions: state, producer id, duration and id pattern (KIP-664, KIP-994, KIP-1152).

import { ErrorCode } from '../../../wire/protocol/errors.ts';
import type {
  ListTransactionsRequest,
  ListTransactionsResponse,
} from '../../../wire/protocol/messages/list-transactions.ts';
import type { Encodable } from '../../../wire/protocol/schema.ts';
import { compileTopicRegex, InvalidRegex } from '../../../wire/protocol/topic-regex.ts';
import { transactionStates, type TransactionMetadata } from './transaction-metadata.ts';

export function listTransactions(
  request: ListTransactionsRequest,
  all: Iterable<TransactionMetadata>,
  nowMs: number,
): Encodable<ListTransactionsResponse> {
  const { stateFilters, producerIdFilters, durationFilter, transactionalIdPattern } = request;
  const states: ReadonlySet<string> = new Set(stateFilters);
  const producerIds: ReadonlySet<number> = new Set(producerIdFilters);
  const known: readonly string[] = transactionStates;
  const pattern =
    transactionalIdPattern === null || transactionalIdPattern === '' ? null : compileIdPattern(transactionalIdPattern);
  if (pattern === 'broken') return { errorCode: ErrorCode.INVALID_REGULAR_EXPRESSION };
  const isWanted = ({ transactionalId, producerId, state, startMs }: TransactionMetadata): boolean =>
    (producerIds.size === 0 || producerIds.has(producerId)) &&
    (states.size === 0 || states.has(state)) &&
    (durationFilter < 0 || nowMs - startMs > durationFilter) &&
    (pattern === null || pattern.matches(transactionalId));
  return {
    errorCode: ErrorCode.NONE,
    unknownStateFilters: stateFilters.filter((state) => !known.includes(state)),
    transactionStates: [...all].filter(isWanted).map(({ transactionalId, producerId, state }) => ({
      transactionalId,
      producerId,
      transactionState: state,
    })),
  };
}

/**
 * Compiles the transactional id pattern of a ListTransactions request. It uses RE2 syntax with linear-time matching, so
 * that a client's pattern cannot stall the broker.
 */
function compileIdPattern(pattern: string): { matches(id: string): boolean } | 'broken' {
  try {
    return compileTopicRegex(pattern);
  } catch (error) {
    if (error instanceof InvalidRegex) return 'broken';
    throw error;
  }
}

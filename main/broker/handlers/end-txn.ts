// EndTxn, versions 0 to 5 (KIP-98). Version 2 adds PRODUCER_FENCED (KIP-588). From version 5 on, ending a transaction
// bumps the producer epoch and returns the new one (KIP-890).

import type { TransactionCoordinator } from '../coordinators/transaction/transaction-coordinator.ts';
import type { Handler } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { EndTxnRequest, EndTxnResponse } from '../../wire/protocol/messages/end-txn.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';

/** The first EndTxn version that uses transaction version 2 (KIP-890). */
const epochBumpVersionMin = 5;
const producerFencedVersionMin = 2;

export function createEndTxnHandler({
  transactions,
}: {
  readonly transactions: TransactionCoordinator;
}): Handler<EndTxnRequest, Encodable<EndTxnResponse>> {
  return async ({ apiVersion }, request) => {
    const transactionVersion = apiVersion >= epochBumpVersionMin ? 2 : 0;
    const result = await transactions.endTransaction(request, transactionVersion);
    return {
      ...result,
      errorCode: fencedErrorForVersion(result.errorCode ?? ErrorCode.NONE, apiVersion, producerFencedVersionMin),
    };
  };
}

/**
 * Converts PRODUCER_FENCED to INVALID_PRODUCER_EPOCH for older clients. `knownFrom` is the first API version that
 * supports PRODUCER_FENCED.
 */
export function fencedErrorForVersion(errorCode: number, apiVersion: number, knownFrom: number): number {
  return errorCode === ErrorCode.PRODUCER_FENCED && apiVersion < knownFrom
    ? ErrorCode.INVALID_PRODUCER_EPOCH
    : errorCode;
}

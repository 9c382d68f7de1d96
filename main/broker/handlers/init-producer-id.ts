// InitProducerId, versions 0 to 5 (KIP-98, KIP-588), including epoch bumps requested by the producer (KIP-360). Without
// a transactional id, any broker responds from its block of producer ids. With one, the transaction coordinator
// responds.

import type { TransactionCoordinator } from '../coordinators/transaction/transaction-coordinator.ts';
import type { Handler } from '../../wire/net/handler.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import type { InitProducerIdRequest, InitProducerIdResponse } from '../../wire/protocol/messages/init-producer-id.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import type { ProducerIdAllocator } from '../registration/producer-ids.ts';
import { fencedErrorForVersion } from './end-txn.ts';

const producerFencedVersionMin = 4;

export function createInitProducerIdHandler({
  producerIds,
  transactions,
}: {
  readonly producerIds: ProducerIdAllocator;
  readonly transactions: TransactionCoordinator;
}): Handler<InitProducerIdRequest, Encodable<InitProducerIdResponse>> {
  return async ({ apiVersion }, request) => {
    const { transactionalId, transactionTimeoutMs: timeoutMs, producerId, producerEpoch } = request;
    const hasId = producerId !== -1;
    if (hasId !== (producerEpoch !== -1)) return { errorCode: ErrorCode.INVALID_REQUEST, producerEpoch: -1 };
    if (transactionalId !== null) {
      const expected = hasId ? { producerId, producerEpoch } : null;
      const result = await transactions.initProducerId({ transactionalId, timeoutMs, expected });
      return { ...result, errorCode: fencedErrorForVersion(result.errorCode, apiVersion, producerFencedVersionMin) };
    }
    const freshId = await producerIds.next();
    // No producer id is available. Return a retriable error, because the controller may have allocated a block of ids
    // by the client's next attempt.
    if (freshId === null) return { errorCode: ErrorCode.COORDINATOR_LOAD_IN_PROGRESS };
    return { errorCode: ErrorCode.NONE, producerId: freshId, producerEpoch: 0 };
  };
}

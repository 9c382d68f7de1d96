// AddOffsetsToTxn, versions 0 to 4 (KIP-98, KIP-588). Adds the group's partition of the offsets topic to the
// transaction.

import { offsetsTopic, type GroupCoordinator } from '../coordinators/group/group-coordinator.ts';
import type { TransactionCoordinator } from '../coordinators/transaction/transaction-coordinator.ts';
import type { Handler } from '../../wire/net/handler.ts';
import type {
  AddOffsetsToTxnRequest,
  AddOffsetsToTxnResponse,
} from '../../wire/protocol/messages/add-offsets-to-txn.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { fencedErrorForVersion } from './end-txn.ts';

const producerFencedVersionMin = 2;

export function createAddOffsetsToTxnHandler({
  transactions,
  groups,
}: {
  readonly transactions: TransactionCoordinator;
  readonly groups: GroupCoordinator;
}): Handler<AddOffsetsToTxnRequest, Encodable<AddOffsetsToTxnResponse>> {
  return async ({ apiVersion }, request) => {
    const partitions = new Map([[offsetsTopic, new Set([groups.partitionFor(request.groupId)])]]);
    return {
      errorCode: fencedErrorForVersion(
        await transactions.addPartitions(request, partitions, 0),
        apiVersion,
        producerFencedVersionMin,
      ),
    };
  };
}

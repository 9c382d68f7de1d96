// Routes for the transaction APIs, used by clients and between brokers.

import type { GroupCoordinator } from '../coordinators/group/group-coordinator.ts';
import type { TransactionCoordinator } from '../coordinators/transaction/transaction-coordinator.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import { defineRoute, type Route } from '../../wire/net/route.ts';
import { addOffsetsToTxnApi } from '../../wire/protocol/messages/add-offsets-to-txn.ts';
import { addPartitionsToTxnApi } from '../../wire/protocol/messages/add-partitions-to-txn.ts';
import { describeTransactionsApi } from '../../wire/protocol/messages/describe-transactions.ts';
import { endTxnApi } from '../../wire/protocol/messages/end-txn.ts';
import { listTransactionsApi } from '../../wire/protocol/messages/list-transactions.ts';
import { txnOffsetCommitApi } from '../../wire/protocol/messages/txn-offset-commit.ts';
import { writeTxnMarkersApi } from '../../wire/protocol/messages/write-txn-markers.ts';
import type { ReplicaManager } from '../replication/replica-manager.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { TransactionVerifier } from '../transaction-verifier.ts';
import { createAddOffsetsToTxnHandler } from './add-offsets-to-txn.ts';
import { createAddPartitionsToTxnHandler } from './add-partitions-to-txn.ts';
import { createDescribeTransactionsHandler } from './describe-transactions.ts';
import { createEndTxnHandler } from './end-txn.ts';
import { createListTransactionsHandler } from './list-transactions.ts';
import { createTxnOffsetCommitHandler } from './txn-offset-commit.ts';
import { createWriteTxnMarkersHandler } from './write-txn-markers.ts';

export type TransactionRoutesDependencies = {
  readonly transactions: TransactionCoordinator;
  readonly groups: GroupCoordinator;
  readonly replicas: ReplicaManager;
  readonly transactionVerification: TransactionVerifier;
  readonly image: () => MetadataImage;
  readonly clock: Clock;
  /** How long a marker append to a data partition may wait for replication (`request.timeout.ms`). */
  readonly requestTimeoutMs: number;
};

const clientListenerOnly = { listeners: ['client'] } as const;

export function transactionRoutes(dependencies: TransactionRoutesDependencies): Route[] {
  return [
    defineRoute(addPartitionsToTxnApi, clientListenerOnly, createAddPartitionsToTxnHandler(dependencies)),
    defineRoute(addOffsetsToTxnApi, clientListenerOnly, createAddOffsetsToTxnHandler(dependencies)),
    defineRoute(endTxnApi, clientListenerOnly, createEndTxnHandler(dependencies)),
    defineRoute(txnOffsetCommitApi, clientListenerOnly, createTxnOffsetCommitHandler(dependencies)),
    defineRoute(writeTxnMarkersApi, clientListenerOnly, createWriteTxnMarkersHandler(dependencies)),
    defineRoute(describeTransactionsApi, clientListenerOnly, createDescribeTransactionsHandler(dependencies)),
    defineRoute(listTransactionsApi, clientListenerOnly, createListTransactionsHandler(dependencies)),
  ];
}

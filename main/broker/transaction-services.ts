// The broker's transaction services: the transaction coordinator, and the verification of transactional appends. This
// file connects them to the metadata and to other brokers.

import type { BrokerId } from '../core/ids.ts';
import { readTransactionCoordinatorConfig } from './coordinators/transaction/transaction-config.ts';
import {
  TransactionCoordinator,
  transactionsTopic,
  type TransactionCoordinatorOptions,
} from './coordinators/transaction/transaction-coordinator.ts';
import type { PartitionLeaderLookupResult } from './coordinators/transaction/transaction-markers.ts';
import type { BrokerSettings } from './metadata/configs/broker-settings.ts';
import type { MetadataImage } from './metadata/metadata-image.ts';
import type { NodeConnections } from '../wire/net/node-connections.ts';
import { addPartitionsToTxnApi } from '../wire/protocol/messages/add-partitions-to-txn.ts';
import { writeTxnMarkersApi } from '../wire/protocol/messages/write-txn-markers.ts';
import type { ClusterMetadata } from './replication/contract.ts';
import { TransactionVerifier } from './transaction-verifier.ts';

export type TransactionServicesOptions = Omit<TransactionCoordinatorOptions, 'config' | 'leaderOf' | 'send'> & {
  readonly settings: BrokerSettings;
  readonly metadata: Pick<ClusterMetadata, 'endpoint'>;
  /**
   * Transaction markers and verifications use separate connections, because WriteTxnMarkers waits for replication and
   * must not block a verification.
   */
  readonly markerConnections: NodeConnections;
  readonly verificationConnections: NodeConnections;
};

export class TransactionServices {
  readonly coordinator: TransactionCoordinator;
  readonly verification: TransactionVerifier;
  readonly #options: TransactionServicesOptions;
  /** The brokers that were live at the last metadata update. */
  #reachable: ReadonlySet<number> = new Set();

  constructor(options: TransactionServicesOptions) {
    this.#options = options;
    const { settings, clock, image, markerConnections, verificationConnections } = options;
    this.coordinator = new TransactionCoordinator({
      ...options,
      config: readTransactionCoordinatorConfig(settings),
      leaderOf: (topic, partition) => this.#leaderOf(topic, partition),
      send: (brokerId, request) => markerConnections.send(brokerId, writeTxnMarkersApi, request),
    });
    this.verification = new TransactionVerifier({
      clock,
      coordinatorOf: (transactionalId) => {
        const partition = this.coordinator.partitionFor(transactionalId);
        return this.#liveBrokerIdOrNull(
          image().topics.byName.get(transactionsTopic)?.partitions.get(partition)?.leader ?? -1,
        );
      },
      retryBackoffMs: settings.number('add.partitions.to.txn.retry.backoff.ms'),
      retryMsMax: settings.number('add.partitions.to.txn.retry.backoff.max.ms'),
      send: (brokerId, request) => verificationConnections.send(brokerId, addPartitionsToTxnApi, request),
    });
  }

  /** Closes the connections to brokers that are no longer live, so that their pending requests fail immediately. */
  onBrokersChanged(image: MetadataImage): void {
    const { settings, markerConnections, verificationConnections } = this.#options;
    // Kafka lets these requests time out, which blocks a transaction for 30 s if the other broker is frozen.
    if (!settings.shortensWaits) return;
    const reachable = new Set<number>();
    for (const id of image.cluster.brokers.keys()) if (this.#liveBrokerIdOrNull(id) !== null) reachable.add(id);
    for (const id of this.#reachable) {
      if (reachable.has(id)) continue;
      markerConnections.close(id);
      verificationConnections.close(id);
    }
    this.#reachable = reachable;
  }

  #leaderOf(topic: string, partition: number): PartitionLeaderLookupResult {
    const registration = this.#options.image().topics.byName.get(topic)?.partitions.get(partition);
    return registration === undefined ? 'gone' : this.#liveBrokerIdOrNull(registration.leader);
  }

  #liveBrokerIdOrNull(brokerId: number): number | null {
    return brokerId >= 0 && this.#options.metadata.endpoint(brokerId as BrokerId) !== null ? brokerId : null;
  }
}

// The broker settings that the transaction coordinator uses.

import type { BrokerSettings } from '../../metadata/configs/broker-settings.ts';

export type TransactionCoordinatorConfig = {
  readonly transactionMaxTimeoutMs: number;
  readonly transactionalIdExpirationMs: number;
  readonly transactionStateLogNumPartitions: number;
  readonly transactionStateLogLoadBufferSize: number;
  /** How often to check for timed-out transactions. */
  readonly abortTimedOutIntervalMs: number;
  readonly removeExpiredIntervalMs: number;
  readonly requestTimeoutMs: number;
  /** The maximum size of a batch written to the transaction state topic. */
  readonly messageMaxBytes: number;
};

export function readTransactionCoordinatorConfig(settings: BrokerSettings): TransactionCoordinatorConfig {
  return {
    transactionMaxTimeoutMs: settings.number('transaction.max.timeout.ms'),
    transactionalIdExpirationMs: settings.number('transactional.id.expiration.ms'),
    transactionStateLogNumPartitions: settings.number('transaction.state.log.num.partitions'),
    transactionStateLogLoadBufferSize: settings.number('transaction.state.log.load.buffer.size'),
    abortTimedOutIntervalMs: settings.number('transaction.abort.timed.out.transaction.cleanup.interval.ms'),
    removeExpiredIntervalMs: settings.number('transaction.remove.expired.transaction.cleanup.interval.ms'),
    requestTimeoutMs: settings.number('request.timeout.ms'),
    messageMaxBytes: settings.number('message.max.bytes'),
  };
}

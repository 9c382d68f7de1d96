// Writes each record in a transaction of its own, as an application that waits for every commit does.

import type { ClusterClient } from '../../../main/cluster/client/cluster-client.ts';
import { pause } from '../../../main/runtime/pause.ts';
import type { Clock } from '../../../main/runtime/runtime.ts';
import { TransactionalProducer, type TransactionTransport } from '../../../main/wire/net/transactional-producer.ts';
import { ErrorCode, isRetriable } from '../../../main/wire/protocol/errors.ts';
import { findCoordinatorApi } from '../../../main/wire/protocol/messages/find-coordinator.ts';
import { produceApi } from '../../../main/wire/protocol/messages/produce.ts';
import type { NewRecord } from '../../../main/wire/records/batch-builder.ts';
import type { WriterPlan } from './scenario.ts';

type SenderPlan = Pick<WriterPlan, 'clientId' | 'topic' | 'requestTimeoutMs' | 'transactions'>;

class TransactionFailed extends Error {}

export class TransactionSender {
  isBusy = false;
  readonly #plan: SenderPlan;
  readonly #onAcknowledged: (partition: number) => void;
  readonly #clock: Clock;
  readonly #producer: TransactionalProducer;

  constructor(
    plan: SenderPlan,
    clock: Clock,
    client: ClusterClient,
    onRetry: (errorCode: number | null) => void,
    onAcknowledged: (partition: number) => void,
  ) {
    this.#onAcknowledged = onAcknowledged;
    this.#plan = plan;
    this.#clock = clock;
    let coordinator = -1;
    const transport: TransactionTransport = {
      sendToCoordinator: async (key, api, request, version) => {
        if (coordinator < 0) {
          const found = await client.sendToAny(findCoordinatorApi, { keyType: 1, coordinatorKeys: [key.key] });
          coordinator = found.coordinators[0]?.nodeId ?? -1;
        }
        return coordinator < 0 ? null : client.send(coordinator, api, request, { version });
      },
      sendToLeader: (topic, partition, request, version) =>
        client.send(client.leaderOf(topic, partition), produceApi, request, { version }),
      retry: async (step, attempt) => {
        for (;;) {
          const code = await attempt().catch(() => null);
          if (code === ErrorCode.NONE) return;
          if (code !== ErrorCode.CONCURRENT_TRANSACTIONS) {
            onRetry(code);
            if (code !== null && !isRetriable(code)) throw new TransactionFailed(step);
            coordinator = -1;
            await client.refreshAfterFailure([plan.topic]).catch(() => undefined);
          }
          await pause(clock, code === ErrorCode.CONCURRENT_TRANSACTIONS ? 20 : 100);
        }
      },
    };
    this.#producer = new TransactionalProducer(transport, {
      transactionalId: plan.clientId,
      version: 1,
      transactionTimeoutMs: 60_000,
      produceTimeoutMs: plan.requestTimeoutMs,
    });
  }

  start(): Promise<void> {
    return this.#producer.init();
  }

  /** Resolves to whether the record was committed, or with `isCommitted` false, to whether it was aborted as planned. */
  async send(partition: number, record: Omit<NewRecord, 'timestamp'>, isCommitted = true): Promise<boolean> {
    this.isBusy = true;
    try {
      if (this.#plan.transactions === 'abortAndCommit')
        await this.#run(partition, { key: Buffer.from('aborted'), value: record.value }, false);
      await this.#run(partition, record, isCommitted);
      return true;
    } catch (error) {
      if (!(error instanceof TransactionFailed)) throw error;
      await this.start();
      return false;
    } finally {
      this.isBusy = false;
    }
  }

  async #run(partition: number, record: Omit<NewRecord, 'timestamp'>, isCommitted: boolean): Promise<void> {
    await this.#producer.addPartitions(this.#plan.topic, [partition]);
    await this.#producer.produce(this.#plan.topic, partition, [record], this.#clock.wallMs());
    this.#onAcknowledged(partition);
    await this.#producer.end(isCommitted);
  }
}

// The state that the account keeps for one producer, and the view that it publishes of it.

import type { ProducerReport } from '../../broker/contract.ts';
import { commandShownMs } from '../../contract/service-views.ts';
import type { ProducerView } from '../../contract/views.ts';
import { pauseMsMin, recentMs } from '../../core/clients/pauses.ts';
import { isExact, type Interval } from '../../core/interval.ts';
import { serviceField, type ProcessClient } from '../services/senders.ts';
import type { CounterRates } from './counter-rates.ts';
import type { PartitionWrites } from './partition-writes.ts';
import type { ProducerInstances } from './producer-instances.ts';
import type { UnresolvedWrites } from './unresolved-writes.ts';

/** The writes of one process with one client id to one topic. The connections without a known process share an entry. */
export type KnownProducer = {
  readonly client: ProcessClient | null;
  /** Whether every one of its connections closed before its process was found. */
  isUnidentified: boolean;
  /** The time up to which its reports are complete. It does not advance while some of them are delayed. */
  nowMs: number;
  /** The longest block of its partitions at that time. */
  block: Interval | null;
  readonly partitions: Map<number, PartitionWrites>;
  /** The brokers to which the producer has an open connection. It is empty once the producer has exited. */
  readonly brokerIds: Set<number>;
  readonly rates: CounterRates;
  readonly instances: ProducerInstances;
  /** The partitions of `__transaction_state` whose leaders coordinate the producer's transactions. */
  readonly transactionPartitions: Set<number>;
  latest: Pick<ProducerReport, 'clientId' | 'topic' | 'acks' | 'timeoutMs' | 'software'>;
  isIdempotent: boolean | undefined;
  readonly firstSeenMs: number;
  seenMs: number;
  records: number;
  failedRequests: number;
  rejectedRecords: number;
  unconfirmedRecords: number;
  lastError: string | null;
};

export function buildProducerView(producer: KnownProducer, unresolved: UnresolvedWrites): ProducerView {
  const {
    client,
    block,
    nowMs,
    latest,
    rates,
    partitions,
    transactionPartitions,
    failedRequests,
    rejectedRecords,
    lastError,
  } = producer;
  const staleLeaders = [...partitions].flatMap(([partition, { staleLeader: brokerId, seenMs }]) =>
    brokerId !== null && nowMs - seenMs <= recentMs ? [{ partition, brokerId }] : [],
  );
  const blockedMs = block?.most ?? 0;
  const recordsPerSecond = rates.isKnown ? rates.perSecond('records') : null;
  const averagePerSecond = recordsPerSecond === 0 ? findAverageRate(producer, nowMs) : null;
  // The acknowledgements that would have ended the block may have gone to a connection that is unresolved.
  const mayHaveEnded =
    client !== null && blockedMs > 0 && unresolved.mayAffect(latest, { fromMs: nowMs - blockedMs, toMs: nowMs });
  return {
    clientId: latest.clientId,
    ...serviceField(client),
    ...(producer.isUnidentified && nowMs - producer.seenMs >= commandShownMs && { isFinishedCommand: true }),
    topic: latest.topic,
    acks: latest.acks,
    ...(producer.instances.hasMixedAcks && { hasMixedAcks: true }),
    ...(latest.timeoutMs === undefined ? {} : { timeoutMs: latest.timeoutMs }),
    ...(latest.software === undefined ? {} : { software: latest.software }),
    recordsPerSecond,
    ...(averagePerSecond === null ? {} : { averagePerSecond }),
    ...(producer.isIdempotent === undefined ? {} : { isIdempotent: producer.isIdempotent }),
    failedRequests,
    rejectedRecords,
    ...(producer.unconfirmedRecords > 0 && { unconfirmedRecords: producer.unconfirmedRecords }),
    lastError,
    blockedMs: blockedMs < pauseMsMin ? 0 : blockedMs,
    ...(mayHaveEnded || (block !== null && !isExact(block)) ? { isBlockAssumed: true } : {}),
    partitions: [...partitions.keys()].sort((one, other) => one - other),
    ...(transactionPartitions.size === 0 ? {} : { transactionPartitions: [...transactionPartitions] }),
    ...(staleLeaders.length === 0 ? {} : { staleLeaders }),
  };
}

/** Returns null if the producer has exited, or is not expected to write again. */
function findAverageRate(
  { brokerIds, instances, records, firstSeenMs, seenMs }: KnownProducer,
  nowMs: number,
): number | null {
  const intervalMs = brokerIds.size === 0 ? null : instances.findCurrentIntervalMs(nowMs);
  if (intervalMs === null) return null;
  const observedMs = seenMs - firstSeenMs + intervalMs;
  return (records * 1000) / observedMs;
}

// Describes why a broker rejected a producer's records, and which of a topic's configs can make it do so.

import type { ClientOutage } from '../../contract/drill-views.ts';
import { formatList } from '../../core/text/format.ts';
import type { SentRecord } from '../clients/paced-producer.ts';
import type { Findings } from './findings.ts';

type Refusal = {
  readonly configs: readonly string[];
  /** Completes the clause "because …". */
  readonly reason: string;
  /** Whether the reason applies to a record. By default, the error has no other reason. */
  readonly applies?: (record: SentRecord) => boolean;
};

const refusals: Readonly<Record<string, Refusal>> = {
  MESSAGE_TOO_LARGE: { configs: ['max.message.bytes'], reason: 'they exceeded the topic’s max.message.bytes' },
  RECORD_LIST_TOO_LARGE: { configs: ['segment.bytes'], reason: 'their batch exceeded the topic’s segment.bytes' },
  INVALID_RECORD: {
    configs: ['cleanup.policy'],
    reason: 'they had no key, which a compacted topic requires',
    applies: ({ key }) => key === null,
  },
  INVALID_TIMESTAMP: {
    configs: ['message.timestamp.before.max.ms', 'message.timestamp.after.max.ms', 'message.timestamp.type'],
    reason: 'their timestamps were too far from the broker’s clock',
  },
  NOT_ENOUGH_REPLICAS: {
    configs: [],
    reason: 'the partition had fewer in-sync replicas than min.insync.replicas requires',
  },
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: {
    configs: [],
    reason: 'the ISR fell below min.insync.replicas before they were replicated',
  },
  NOT_LEADER_OR_FOLLOWER: { configs: [], reason: 'the broker did not lead the partition at the time' },
  KAFKA_STORAGE_ERROR: { configs: [], reason: 'the leader’s log directory had failed' },
  UNKNOWN_TOPIC_OR_PARTITION: { configs: [], reason: 'the broker did not know the partition' },
  OUT_OF_ORDER_SEQUENCE_NUMBER: { configs: [], reason: 'the leader lacked the producer’s earlier batches' },
};

const isInjected = (error: string, { episodes }: Findings): boolean =>
  episodes.some(({ failures }) =>
    failures.some((each) => each.kind === 'fault' && each.fault.kind === 'error' && each.fault.code === error),
  );

/** An injected error is no evidence of the state that its name implies. */
export const findRefusingConfigs = (error: string, findings: Findings): readonly string[] =>
  isInjected(error, findings) ? [] : (refusals[error]?.configs ?? []);

export const isRefusal = (error: string): boolean => error in refusals;

/** Returns the records of a pause's partition that were acknowledged or failed during it. */
export function listRecordsEndedIn(gap: ClientOutage, { clients, originMs }: Findings): readonly SentRecord[] {
  return (clients.producers.get(gap.client)?.sentRecords ?? []).filter(({ partition, endMs }) => {
    const atMs = Math.round((endMs ?? Infinity) - originMs);
    return gap.partition.endsWith(`-${partition}`) && atMs >= gap.fromMs && atMs <= gap.toMs;
  });
}

export const listErrors = (records: readonly SentRecord[]): readonly string[] => [
  ...new Set(records.flatMap(({ error }) => error ?? [])),
];

function findReason(error: string, records: readonly SentRecord[], findings: Findings): string | null {
  if (isInjected(error, findings)) return null;
  const { reason = null, applies = () => true } = refusals[error] ?? {};
  return records.filter((record) => record.error === error).every(applies) ? reason : null;
}

/** Names the errors of some failed records, each with its reason if that is known. */
export function describeErrors(records: readonly SentRecord[], findings: Findings): string {
  return formatList(
    listErrors(records).map((error) => {
      const reason = findReason(error, records, findings);
      return reason === null ? error : `${error} (${reason})`;
    }),
  );
}

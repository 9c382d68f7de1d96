// Handles ShareFetch and ShareAcknowledge (KIP-932), including lock renewal (KIP-1222) and strict record limits
// (KIP-1206). It validates requests, applies their acknowledgements and builds the responses, as Kafka's KafkaApis
// does.

import { isValidShareMemberId } from '../coordinators/group/share/share-group-member.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import type {
  ShareAcknowledgeRequest,
  ShareAcknowledgeResponse,
} from '../../wire/protocol/messages/share-acknowledge.ts';
import type { ShareFetchRequest, ShareFetchResponse } from '../../wire/protocol/messages/share-fetch.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { pause } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { AcknowledgementBatch, AcknowledgeType } from './in-flight-records.ts';
import type { SharePartitionManager } from './share-leader.ts';
import { finalShareSessionEpoch, initialShareSessionEpoch, type ShareSessionPartition } from './share-sessions.ts';

type FetchRow = NonNullable<NonNullable<Encodable<ShareFetchResponse>['responses']>[number]['partitions']>[number];
type AcknowledgeRow = NonNullable<
  NonNullable<Encodable<ShareAcknowledgeResponse>['responses']>[number]['partitions']
>[number];

type Outcome = { readonly errorCode: number; readonly errorMessage: string | null };

type RequestedBatches = ShareAcknowledgeRequest['topics'][number]['partitions'][number]['acknowledgementBatches'];

export type ShareRequestHandlerOptions = {
  readonly clock: Clock;
  readonly image: () => MetadataImage;
  readonly leader: SharePartitionManager;
  /**
   * Returns the byte limit for one fetch response: the broker's `fetch.max.bytes`, or less if response memory is short.
   */
  readonly fetchBytesMax: () => number;
};

export type ShareRequestSource = { readonly connectionId: string; readonly apiVersion: number };

/**
 * Returns the error code for a topic's partitions if the client is not authorized or a fault injects an error.
 * Otherwise returns NONE.
 */
export type TopicAuthorizer = (topicName: string) => number;

const firstVersionWithRenew = 2;
const strictMode = 1;
const types: readonly AcknowledgeType[] = ['gap', 'accept', 'release', 'reject', 'renew'];

export class ShareRequestHandler {
  readonly #options: ShareRequestHandlerOptions;

  constructor(options: ShareRequestHandlerOptions) {
    this.#options = options;
  }

  async fetch(
    request: ShareFetchRequest,
    source: ShareRequestSource,
    access: TopicAuthorizer,
  ): Promise<Encodable<ShareFetchResponse>> {
    const { groupId, memberId, shareSessionEpoch, isRenewAck, topics } = request;
    if (groupId === null || !isValidShareMemberId(memberId) || (isRenewAck && requestsRecords(request))) {
      return { errorCode: ErrorCode.INVALID_REQUEST };
    }
    const { leader, clock } = this.#options;
    const requested = topics.flatMap(({ topicId, partitions }) =>
      partitions.map((each) => ({ topicId, partition: each.partitionIndex, batches: each.acknowledgementBatches })),
    );
    const acknowledged = requested.filter(({ batches }) => batches.length > 0);
    const session = leader.openSession({
      groupId,
      memberId,
      epoch: shareSessionEpoch,
      connectionId: source.connectionId,
      added: requested.map(({ topicId, partition }) => ({ topicId, partition })),
      forgotten: request.forgottenTopicsData.flatMap(({ topicId, partitions }) =>
        partitions.map((partition) => ({ topicId, partition })),
      ),
      hasAcknowledgements: acknowledged.length > 0,
    });
    if (typeof session === 'number') {
      // If the share session cache is full, wait for `maxWaitMs` before returning the error. Otherwise the client would
      // retry immediately.
      if (session === ErrorCode.SHARE_SESSION_LIMIT_REACHED) await pause(clock, Math.max(0, request.maxWaitMs));
      return { errorCode: session };
    }
    const acknowledgeContext = { groupId, memberId, source, isRenewAck, access };
    const outcomes = this.#acknowledgeAll(acknowledged, acknowledgeContext);
    const rows = isRenewAck
      ? new Map<string, TopicRow>()
      : await this.#read(request, groupId, memberId, session, access);
    for (const { topicId, partition, outcome } of await outcomes) {
      const key = `${topicId}:${partition}`;
      const row = rows.get(key)?.row ?? { partitionIndex: partition, records: [] };
      const { errorCode: acknowledgeErrorCode, errorMessage } = outcome;
      const acknowledgeErrorMessage = acknowledgeErrorCode === ErrorCode.NONE ? null : errorMessage;
      rows.set(key, { topicId, row: { ...row, acknowledgeErrorCode, acknowledgeErrorMessage } });
    }
    if (shareSessionEpoch === finalShareSessionEpoch) void leader.closeSession(groupId, memberId);
    const acquisitionLockTimeoutMs = leader.settings(groupId).recordLockDurationMs;
    return { acquisitionLockTimeoutMs, responses: byTopic([...rows.values()]) };
  }

  async acknowledge(
    request: ShareAcknowledgeRequest,
    source: ShareRequestSource,
    access: TopicAuthorizer,
  ): Promise<Encodable<ShareAcknowledgeResponse>> {
    const { groupId, memberId, shareSessionEpoch, isRenewAck, topics } = request;
    if (groupId === null || !isValidShareMemberId(memberId)) return { errorCode: ErrorCode.INVALID_REQUEST };
    const { leader } = this.#options;
    const errorCode = leader.sessions.acknowledge(groupId, memberId, shareSessionEpoch);
    if (errorCode !== ErrorCode.NONE) return { errorCode };
    const requested = topics.flatMap(({ topicId, partitions }) =>
      partitions.map((each) => ({ topicId, partition: each.partitionIndex, batches: each.acknowledgementBatches })),
    );
    const outcomes = await this.#acknowledgeAll(requested, { groupId, memberId, source, isRenewAck, access });
    if (shareSessionEpoch === finalShareSessionEpoch) void leader.closeSession(groupId, memberId);
    const rows = outcomes.map(({ topicId, partition, outcome }): { topicId: string; row: AcknowledgeRow } => {
      const isSuccess = outcome.errorCode === ErrorCode.NONE;
      const { errorCode: code } = outcome;
      return {
        topicId,
        row: { partitionIndex: partition, errorCode: code, errorMessage: isSuccess ? null : outcome.errorMessage },
      };
    });
    const acquisitionLockTimeoutMs = leader.settings(groupId).recordLockDurationMs;
    return { acquisitionLockTimeoutMs, responses: byTopic(rows) };
  }

  async #read(
    { shareSessionEpoch, maxWaitMs, minBytes, maxBytes, maxRecords, batchSize, shareAcquireMode }: ShareFetchRequest,
    groupId: string,
    memberId: string,
    session: readonly ShareSessionPartition[],
    access: TopicAuthorizer,
  ): Promise<Map<string, TopicRow>> {
    const rows = new Map<string, TopicRow>();
    const { sessions } = this.#options.leader;
    const put = ({ topicId, partition }: ShareSessionPartition, row: Omit<FetchRow, 'partitionIndex'>): void => {
      const records = row.records?.length === 0 ? 'nothing' : 'records';
      const outcome = row.errorCode === ErrorCode.NONE ? records : 'failure';
      const isIncluded = sessions.includesInResponse(groupId, memberId, { topicId, partition }, outcome);
      if (!isIncluded && shareSessionEpoch !== initialShareSessionEpoch) return;
      rows.set(`${topicId}:${partition}`, { topicId, row: { partitionIndex: partition, ...row } });
    };
    const readable: ShareSessionPartition[] = [];
    for (const each of session) {
      const errorCode = this.#checkPartitionAccess(each, access);
      if (errorCode === ErrorCode.NONE) readable.push(each);
      else put(each, { errorCode, errorMessage: null, records: [] });
    }
    if (readable.length === 0) return rows;
    const bytes = Math.min(maxBytes, this.#options.fetchBytesMax());
    const found = await this.#options.leader.read({
      groupId,
      memberId,
      partitions: readable,
      maxWaitMs: rows.size > 0 ? 0 : maxWaitMs,
      minBytes: Math.min(minBytes, bytes),
      maxBytes: bytes,
      recordsMax: maxRecords,
      recordsPerRange: batchSize,
      isStrict: shareAcquireMode === strictMode,
    });
    for (const { errorCode, errorMessage, ...each } of found.unreadable) {
      put(each, { errorCode, errorMessage, records: [] });
    }
    for (const { partition, errorCode, errorMessage, records, acquired } of found.rows) {
      const message = errorCode === ErrorCode.NONE ? null : (errorMessage ?? errorName(errorCode));
      put(partition, { errorCode, errorMessage: message, records: [...records], acquiredRecords: acquired });
    }
    return rows;
  }

  #acknowledgeAll(
    requested: readonly (ShareSessionPartition & { readonly batches: RequestedBatches })[],
    acknowledgeContext: {
      readonly groupId: string;
      readonly memberId: string;
      readonly source: ShareRequestSource;
      readonly isRenewAck: boolean;
      readonly access: TopicAuthorizer;
    },
  ): Promise<(ShareSessionPartition & { readonly outcome: Outcome })[]> {
    const { groupId, memberId, source, isRenewAck, access } = acknowledgeContext;
    return Promise.all(
      requested.map(async ({ topicId, partition, batches }) => {
        const each = { topicId, partition };
        const refusal = this.#checkPartitionAccess(each, access);
        if (refusal !== ErrorCode.NONE) return { ...each, outcome: errorOutcome(refusal) };
        const parsed = parseBatches(batches, source.apiVersion >= firstVersionWithRenew, isRenewAck);
        if (parsed === null) return { ...each, outcome: errorOutcome(ErrorCode.INVALID_REQUEST) };
        if (parsed.length === 0) return { ...each, outcome: errorOutcome(ErrorCode.NONE) };
        return { ...each, outcome: await this.#options.leader.acknowledge(groupId, memberId, each, parsed) };
      }),
    );
  }

  #checkPartitionAccess({ topicId, partition }: ShareSessionPartition, access: TopicAuthorizer): number {
    const topic = this.#options.image().topics.byId.get(topicId);
    if (topic === undefined) return ErrorCode.UNKNOWN_TOPIC_ID;
    const denied = access(topic.name);
    if (denied !== ErrorCode.NONE) return denied;
    return topic.partitions.has(partition) ? ErrorCode.NONE : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
  }
}

type TopicRow = { readonly topicId: string; readonly row: FetchRow };

function byTopic<Row>(
  rows: readonly { readonly topicId: string; readonly row: Row }[],
): { topicId: string; partitions: Row[] }[] {
  const topics = Map.groupBy(rows, ({ topicId }) => topicId);
  return [...topics].map(([topicId, topicRows]) => ({ topicId, partitions: topicRows.map(({ row }) => row) }));
}

/**
 * Whether a ShareFetch has a non-zero size limit or wait time. These must be 0 in a request that renews locks, because
 * the locks could expire while the request waits for records.
 */
function requestsRecords({ maxBytes, minBytes, maxRecords, maxWaitMs }: ShareFetchRequest): boolean {
  return maxBytes !== 0 || minBytes !== 0 || maxRecords !== 0 || maxWaitMs !== 0;
}

/** Parses and validates acknowledgement batches. Returns null if they are invalid. */
function parseBatches(
  batches: RequestedBatches,
  isRenewKnown: boolean,
  isRenewAck: boolean,
): AcknowledgementBatch[] | null {
  const parsed: AcknowledgementBatch[] = [];
  let before = -1;
  for (const { firstOffset, lastOffset, acknowledgeTypes } of batches) {
    const isOrdered = firstOffset <= lastOffset && firstOffset >= before;
    const count = acknowledgeTypes.length;
    if (!isOrdered || count === 0 || (count > 1 && lastOffset - firstOffset !== count - 1)) return null;
    const parsedTypes: AcknowledgeType[] = [];
    for (const code of acknowledgeTypes) {
      const type = types[code];
      if (type === undefined || (type === 'renew' && !(isRenewKnown && isRenewAck))) return null;
      parsedTypes.push(type);
    }
    parsed.push({ firstOffset, lastOffset, types: parsedTypes });
    before = lastOffset;
  }
  return parsed;
}

/**
 * Builds an acknowledgement result with a null `errorMessage`, as Kafka does when an acknowledgement fails validation
 * or authorization.
 */
function errorOutcome(errorCode: number): Outcome {
  return { errorCode, errorMessage: null };
}

// Reads and writes share partition state on the share coordinators (KIP-932), like Kafka's DefaultStatePersister. It
// finds each coordinator, which may be this broker, and retries while coordinators move. Failures are returned as error
// codes.

import type { ShareCoordinator } from './coordinators/share/share-coordinator.ts';
import { shareStateTopic } from './coordinators/share/share-coordinator.ts';
import type { ShareStateStore } from './coordinators/share/share-state-store.ts';
import type { MetadataImage } from './metadata/metadata-image.ts';
import type { NodeConnections } from '../wire/net/node-connections.ts';
import { ErrorCode, errorName } from '../wire/protocol/errors.ts';
import {
  deleteShareGroupStateApi,
  type DeleteShareGroupStateRequest,
  type DeleteShareGroupStateResponse,
} from '../wire/protocol/messages/delete-share-group-state.ts';
import {
  initializeShareGroupStateApi,
  type InitializeShareGroupStateRequest,
  type InitializeShareGroupStateResponse,
} from '../wire/protocol/messages/initialize-share-group-state.ts';
import {
  readShareGroupStateApi,
  type ReadShareGroupStateRequest,
  type ReadShareGroupStateResponse,
} from '../wire/protocol/messages/read-share-group-state.ts';
import {
  readShareGroupStateSummaryApi,
  type ReadShareGroupStateSummaryRequest,
  type ReadShareGroupStateSummaryResponse,
} from '../wire/protocol/messages/read-share-group-state-summary.ts';
import {
  writeShareGroupStateApi,
  type WriteShareGroupStateRequest,
  type WriteShareGroupStateResponse,
} from '../wire/protocol/messages/write-share-group-state.ts';
import type { Api, Encodable } from '../wire/protocol/schema.ts';
import { pause } from '../runtime/pause.ts';
import { NetworkError, type Clock } from '../runtime/runtime.ts';

export type ShareStateClientOptions = {
  readonly nodeId: number;
  readonly clock: Clock;
  readonly image: () => MetadataImage;
  readonly coordinator: ShareCoordinator;
  readonly connections: NodeConnections;
  readonly ensureInternalTopic: (name: string) => void;
};

type RequestShape<Partition> = {
  readonly groupId: string;
  readonly topics: readonly { readonly topicId: string; readonly partitions: readonly Partition[] }[];
};
type ResponseShape<Row> = {
  readonly results: readonly { readonly topicId: string; readonly partitions: readonly Row[] }[];
};
type Row = { readonly partition: number; readonly errorCode: number; readonly errorMessage: string | null };

const retryBackoffMs = 50;
const retryBackoffMsMax = 1000;
/** How long to keep retrying. This is longer than a coordinator failover takes with Kafka's default timeouts. */
const retryForMs = 15_000;

export class ShareStateClient implements ShareStateStore {
  readonly #options: ShareStateClientOptions;
  #isClosed = false;

  constructor(options: ShareStateClientOptions) {
    this.#options = options;
  }

  close(): void {
    this.#isClosed = true;
  }

  initialize(request: InitializeShareGroupStateRequest): Promise<InitializeShareGroupStateResponse> {
    const { coordinator } = this.#options;
    return this.#send(initializeShareGroupStateApi, request, (localRequest) => coordinator.initialize(localRequest));
  }

  read(request: ReadShareGroupStateRequest): Promise<ReadShareGroupStateResponse> {
    const { coordinator } = this.#options;
    return this.#send(readShareGroupStateApi, request, (localRequest) => coordinator.read(localRequest), {
      stateEpoch: 0,
      startOffset: -1,
      stateBatches: [],
    });
  }

  write(request: WriteShareGroupStateRequest): Promise<WriteShareGroupStateResponse> {
    const { coordinator } = this.#options;
    return this.#send(writeShareGroupStateApi, request, (localRequest) => coordinator.write(localRequest));
  }

  delete(request: DeleteShareGroupStateRequest): Promise<DeleteShareGroupStateResponse> {
    const { coordinator } = this.#options;
    return this.#send(deleteShareGroupStateApi, request, (localRequest) => coordinator.delete(localRequest));
  }

  readSummary(request: ReadShareGroupStateSummaryRequest): Promise<ReadShareGroupStateSummaryResponse> {
    const { coordinator } = this.#options;
    return this.#send(readShareGroupStateSummaryApi, request, (localRequest) => coordinator.readSummary(localRequest), {
      stateEpoch: 0,
      leaderEpoch: 0,
      startOffset: -1,
      deliveryCompleteCount: -1,
    });
  }

  /**
   * Sends one request per partition, because each may have a different coordinator. If a partition gets no result from
   * its coordinator, `errorDefaults` supplies the fields of its error result.
   */
  async #send<Partition extends { readonly partition: number }, R extends Row>(
    api: Api<RequestShape<Partition>, ResponseShape<R>>,
    { groupId, topics }: RequestShape<Partition>,
    local: (request: RequestShape<Partition>) => Promise<Encodable<ResponseShape<R>>>,
    errorDefaults?: Omit<R, keyof Row>,
  ): Promise<ResponseShape<R>> {
    const results = topics.map(async ({ topicId, partitions }) => ({
      topicId,
      partitions: await Promise.all(
        partitions.map(async (each) => {
          const request = { groupId, topics: [{ topicId, partitions: [each] }] };
          const { partition } = each;
          const key = { groupId, topicId, partition };
          const outcome = await this.#retry(() => this.#sendOnce(api, key, request, local));
          return typeof outcome === 'number' ? { ...errorDefaults, ...errorRow(partition, outcome) } : outcome;
        }),
      ),
    }));
    return { results: await Promise.all(results) } as ResponseShape<R>;
  }

  /** Retries with backoff while the coordinator is unavailable, has moved or is loading, for at most `retryForMs`. */
  async #retry<R extends Row>(attempt: () => Promise<R | number>): Promise<R | number> {
    const { clock } = this.#options;
    const deadlineMs = clock.monotonicMs() + retryForMs;
    for (let backoffMs = retryBackoffMs; ; backoffMs = Math.min(2 * backoffMs, retryBackoffMsMax)) {
      const outcome = await attempt();
      const code = typeof outcome === 'number' ? outcome : outcome.errorCode;
      const shouldGiveUp = this.#isClosed || clock.monotonicMs() + backoffMs > deadlineMs;
      if (!isRetriable(code) || shouldGiveUp) return outcome;
      await pause(clock, backoffMs);
    }
  }

  async #sendOnce<Partition, R extends Row>(
    api: Api<RequestShape<Partition>, ResponseShape<R>>,
    key: { readonly groupId: string; readonly topicId: string; readonly partition: number },
    request: RequestShape<Partition>,
    local: (request: RequestShape<Partition>) => Promise<Encodable<ResponseShape<R>>>,
  ): Promise<R | number> {
    const { nodeId, image, coordinator, connections, ensureInternalTopic } = this.#options;
    const topic = image().topics.byName.get(shareStateTopic);
    if (topic === undefined) {
      ensureInternalTopic(shareStateTopic);
      return ErrorCode.COORDINATOR_NOT_AVAILABLE;
    }
    const leader = topic.partitions.get(coordinator.partitionFor(key))?.leader ?? -1;
    if (leader < 0) return ErrorCode.COORDINATOR_NOT_AVAILABLE;
    try {
      const isOwn = leader === nodeId;
      const response = isOwn
        ? await local(request)
        : await connections.send(leader, api, request as Encodable<typeof request>);
      return (response.results?.[0]?.partitions?.[0] as R | undefined) ?? ErrorCode.UNKNOWN_SERVER_ERROR;
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;
      return ErrorCode.COORDINATOR_NOT_AVAILABLE;
    }
  }
}

function isRetriable(errorCode: number): boolean {
  switch (errorCode) {
    case ErrorCode.COORDINATOR_NOT_AVAILABLE:
    case ErrorCode.COORDINATOR_LOAD_IN_PROGRESS:
    case ErrorCode.NOT_COORDINATOR:
      return true;
    default:
      return false;
  }
}

function errorRow(partition: number, errorCode: number): Row {
  return { partition, errorCode, errorMessage: errorName(errorCode) };
}

// Produce, versions 3 to 13 (KIP-98, 467, 516, 951). Versions 0 to 2 are rejected, but are advertised because
// librdkafka expects them.
//
// An append is not always immediate: a transaction's first batch for each partition waits for verification by the
// coordinator (KIP-890), and a request with many partitions is written in several steps. Later Produce requests on the
// same connection then wait too, which preserves their order.

import { toTopicId, zeroTopicId } from '../../core/ids.ts';
import type { Handler, RequestContext } from '../../wire/net/handler.ts';
import { CloseConnectionSignal } from '../../wire/net/router.ts';
import { runInTimeSlices } from '../../runtime/time-slices.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import type { ProduceRequest, ProduceResponse } from '../../wire/protocol/messages/produce.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import type { AppendOutcome, PartitionAppendRequest, AppendOptions } from '../replication/appends.ts';
import type { ReplicaManager } from '../replication/replica-manager.ts';
import type { TransactionVerifier } from '../transaction-verifier.ts';
import { ProduceRequestQueue, toInFlightAppend, type InFlightProduceRequest } from './append-order.ts';
import { LeaderHints } from './leader-hints.ts';
import { splitProduceRequest, type ProduceTopicEntry } from './produce-parts.ts';
import { verifyTransaction } from './produce-transaction.ts';

export type ProduceCounters = { produceRequests: number; failedProduceRequests: number };

export type ProduceDependencies = {
  readonly clock: Clock;
  readonly replicas: ReplicaManager;
  readonly transactionVerification: TransactionVerifier;
  readonly counters: ProduceCounters;
};

/** The Produce response, or null if no response is sent (acks=0). */
type Response = Encodable<ProduceResponse> | null;

/** The first Produce version whose response can name a partition's current leader and its endpoint (KIP-951). */
const leaderHintVersionMin = 10;

/**
 * The number of partitions appended in one step. A larger request may yield to the event loop between steps. The first
 * append to a partition opens a file, so appending to a thousand partitions at once would block the broker for about
 * 200 ms.
 */
const partitionsPerStep = 16;
const stepsPerIteration = 16;

export function createProduceHandler(
  dependencies: ProduceDependencies,
): Handler<ProduceRequest, Encodable<ProduceResponse>> {
  const requests = new ProduceRequests(dependencies);
  const order = new ProduceRequestQueue<Response>();
  return (context, request) => order.enqueue(context.connectionId, () => requests.begin(context, request));
}

class ProduceRequests {
  readonly #dependencies: ProduceDependencies;

  constructor(dependencies: ProduceDependencies) {
    this.#dependencies = dependencies;
  }

  begin(context: RequestContext, request: ProduceRequest): InFlightProduceRequest<Response> {
    const { replicas, counters, transactionVerification } = this.#dependencies;
    counters.produceRequests++;
    const topics = splitProduceRequest(replicas, context, request);
    const verified = verifyTransaction(transactionVerification, context, request, topics);
    if (verified === undefined) return this.#append(context, request, topics);
    return toInFlightAppend(verified.then(() => this.#append(context, request, topics)));
  }

  #append(
    context: RequestContext,
    request: ProduceRequest,
    topics: ProduceTopicEntry[],
  ): InFlightProduceRequest<Response> {
    const targets: PartitionAppendRequest[] = [];
    for (const topic of topics) for (const part of topic.parts) if (part.target !== null) targets.push(part.target);
    const appendOptions = { acks: request.acks, timeoutMs: Math.max(0, request.timeoutMs), origin: 'client' } as const;
    if (targets.length > partitionsPerStep)
      return this.#appendInParts(context, request, topics, targets, appendOptions);
    const outcomes = this.#dependencies.replicas.appendRecords(targets, appendOptions);
    const response =
      outcomes instanceof Promise
        ? outcomes.then((settled) => this.#respond(context, request, topics, settled))
        : this.#respond(context, request, topics, outcomes);
    return { response, appended: undefined };
  }

  #appendInParts(
    context: RequestContext,
    request: ProduceRequest,
    topics: ProduceTopicEntry[],
    targets: readonly PartitionAppendRequest[],
    appendOptions: AppendOptions,
  ): InFlightProduceRequest<Response> {
    const { clock, replicas } = this.#dependencies;
    const parts: ReturnType<ReplicaManager['appendRecords']>[] = [];
    const steps = function* (): Generator {
      for (let from = 0; from < targets.length; from += partitionsPerStep) {
        yield parts.push(replicas.appendRecords(targets.slice(from, from + partitionsPerStep), appendOptions));
      }
    };
    const appended = runInTimeSlices(clock, steps(), stepsPerIteration);
    const response = Promise.resolve(appended)
      .then(() => Promise.all(parts))
      .then((outcomes) => this.#respond(context, request, topics, outcomes.flat()));
    return { response, appended };
  }

  #respond(
    context: RequestContext,
    request: ProduceRequest,
    topics: ProduceTopicEntry[],
    outcomes: readonly AppendOutcome[],
  ): Response {
    const { replicas, counters } = this.#dependencies;
    let next = 0;
    let failed: AppendOutcome | null = null;
    for (const topic of topics) {
      for (const part of topic.parts) {
        if (part.target !== null) part.outcome = outcomes[next++] ?? part.outcome;
        if (part.outcome.errorCode !== ErrorCode.NONE) failed = part.outcome;
      }
    }
    if (failed !== null) counters.failedProduceRequests++;
    if (request.acks !== 0) return toResponse(replicas, topics, context);
    if (failed === null) return null;
    // With acks=0 there is no response, so closing the connection is the only way to signal an error.
    throw new CloseConnectionSignal(
      `a produce request with acks=0 failed: ${errorName(failed.errorCode)}; the connection is closed`,
    );
  }
}

function toResponse(
  replicas: ReplicaManager,
  topics: readonly ProduceTopicEntry[],
  { apiVersion, listenerName }: RequestContext,
): Encodable<ProduceResponse> {
  let hints: LeaderHints | null = null;
  const responses = topics.map(({ name, topicId, parts }) => ({
    name,
    topicId,
    partitionResponses: parts.map(({ index, outcome }) => {
      const { errorCode, errorMessage, baseOffset, logAppendTimeMs, logStartOffset, recordErrors } = outcome;
      const row = { index, errorCode, errorMessage, baseOffset, logAppendTimeMs, logStartOffset, recordErrors };
      const { discardedRecords } = outcome;
      // The codec ignores this field. Only the observer of responses reads it.
      if (discardedRecords && errorCode === ErrorCode.NONE) return { discardedRecords, ...row };
      if (apiVersion < leaderHintVersionMin || outcome.errorCode !== ErrorCode.NOT_LEADER_OR_FOLLOWER) return row;
      hints ??= new LeaderHints(replicas, listenerName);
      const id = topicId === zeroTopicId ? zeroTopicId : toTopicId(topicId);
      return { currentLeader: hints.leaderOf(id, name, index), ...row };
    }),
  }));
  return { responses, nodeEndpoints: endpointsOf(hints) };
}

function endpointsOf(hints: LeaderHints | null): LeaderHints['nodeEndpoints'] {
  return hints === null ? [] : hints.nodeEndpoints;
}

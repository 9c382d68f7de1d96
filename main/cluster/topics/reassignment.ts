// Handles user-requested reassignments of one or more topics, with an optional throttle that is removed when they
// finish.

import type { ReassignmentEndpointOutputs } from '../../contract/endpoints/moves.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { ReassignmentThrottle, type ThrottleStore } from './move-throttle.ts';
import { alterReassignments, listReassignments, type ReassignmentTarget } from './reassignments.ts';
import { ThrottleRemover } from './throttle-release.ts';
import { planThrottle, type CurrentPlacement } from './throttle-plan.ts';
import { requireOk } from '../cluster-error.ts';
import { partitionName } from '../../core/ids.ts';
import { metadataApi } from '../../wire/protocol/messages/metadata.ts';

export class ReassignmentHandlers {
  readonly #client: ClusterClient;
  readonly #throttle: ReassignmentThrottle;
  readonly #throttleRemover: ThrottleRemover;
  #lastRequest: Promise<unknown> = Promise.resolve();

  constructor(client: ClusterClient, clock: Clock, store: ThrottleStore) {
    this.#client = client;
    this.#throttle = new ReassignmentThrottle(client, store);
    this.#throttleRemover = new ThrottleRemover({
      clock,
      remembered: this.#throttle.topics,
      listReassigningTopics: async () => new Set((await listReassignments(client, null)).map(({ name }) => name)),
      release: (topic, moving) => this.#throttle.release(topic, moving),
    });
  }

  get throttledTopics(): readonly string[] {
    return this.#throttle.topics;
  }

  reloadThrottles(): void {
    this.#throttle.reload();
    this.#throttleRemover.adopt(this.#throttle.topics);
  }

  close(): void {
    this.#throttleRemover.close();
  }

  handlers(): Pick<EndpointHandlers, keyof ReassignmentEndpointOutputs> {
    return {
      'partitions.move': ({ moves, bytesPerSecond }) => this.#serialize(() => this.#reassign(moves, bytesPerSecond)),
      'partitions.throttle': ({ topics, bytesPerSecond }) =>
        this.#serialize(() => this.#changeThrottle(new Set(topics), bytesPerSecond)),
    };
  }

  /** Requests take turns, because the throttle of each must also list the replicas of the one before it. */
  #serialize<Result>(request: () => Promise<Result>): Promise<Result> {
    const result = this.#lastRequest.then(request);
    this.#lastRequest = Promise.allSettled([result]);
    return result;
  }

  async #changeThrottle(
    topics: ReadonlySet<string>,
    bytesPerSecond: number | null,
  ): Promise<ReassignmentEndpointOutputs['partitions.throttle']> {
    const moving = (await this.#fetchPlacements(topics)).filter(({ adding }) => adding !== null);
    if (bytesPerSecond === null) {
      const others = new Set(moving.map(({ topic }) => topic).filter((topic) => !topics.has(topic)));
      for (const topic of topics) await this.#throttle.release(topic, others);
      return { limitedBefore: [] };
    }
    const ofTopics = moving.filter(({ topic }) => topics.has(topic));
    const plan = planThrottle(ofTopics, []);
    for (const topic of plan.topics.keys()) this.#throttleRemover.onThrottleSet(topic);
    const limits = await this.#throttle.set(plan, bytesPerSecond);
    for (const topic of plan.topics.keys()) this.#throttleRemover.onReassignmentRequested(topic);
    return { limitedBefore: listLimits(limits) };
  }

  /** Returns the partitions of these topics, and every partition that is being reassigned. Throws ClusterError. */
  async #fetchPlacements(topics: ReadonlySet<string>): Promise<readonly CurrentPlacement[]> {
    const moving = await listReassignments(this.#client, null);
    const metadata = await this.#client.sendToAny(metadataApi, {
      topics: [...topics].map((name) => ({ name })),
      allowAutoTopicCreation: false,
    });
    const placements = new Map<string, CurrentPlacement>();
    const add = (topic: string, partition: number, replicas: readonly number[], adding: readonly number[] | null) =>
      placements.set(partitionName(topic, partition), { topic, partition, replicas, adding });
    for (const { name, errorCode, partitions } of metadata.topics) {
      // Without its replicas, a topic would move without the throttle.
      requireOk(errorCode, `the replicas of ${name} could not be read`);
      for (const each of partitions) add(name ?? '', each.partitionIndex, each.replicaNodes, null);
    }
    for (const { name, partitions } of moving)
      for (const each of partitions) add(name, each.partitionIndex, each.replicas, each.addingReplicas);
    return [...placements.values()];
  }

  async #reassign(
    moves: readonly ReassignmentTarget[],
    bytesPerSecond: number | null,
  ): Promise<ReassignmentEndpointOutputs['partitions.move']> {
    const topics = new Set(moves.map(({ topic }) => topic));
    let limits: ReadonlyMap<number, number> = new Map();
    if (bytesPerSecond !== null) {
      const started = moves.flatMap(({ replicas, ...move }) => (replicas === null ? [] : { ...move, replicas }));
      const plan = planThrottle(await this.#fetchPlacements(topics), started);
      for (const topic of plan.topics.keys()) {
        topics.add(topic);
        this.#throttleRemover.onThrottleSet(topic);
      }
      limits = await this.#throttle.set(plan, bytesPerSecond);
    }
    const responses = await alterReassignments(this.#client, moves);
    for (const topic of topics) this.#throttleRemover.onReassignmentRequested(topic);
    return {
      refused: responses
        .filter(({ errorCode }) => errorCode !== ErrorCode.NONE)
        .map(({ topic, partition, errorCode, errorMessage: message }) => {
          return { topic, partition, code: errorName(errorCode), message };
        }),
      limitedBefore: listLimits(limits),
    };
  }
}

const listLimits = (limits: ReadonlyMap<number, number>) =>
  [...limits].map(([brokerId, bytesPerSecond]) => ({ brokerId, bytesPerSecond }));

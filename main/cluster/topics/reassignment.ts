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

export class ReassignmentHandlers {
  readonly #client: ClusterClient;
  readonly #throttle: ReassignmentThrottle;
  readonly #throttleRemover: ThrottleRemover;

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

  close(): void {
    this.#throttleRemover.close();
  }

  handlers(): Pick<EndpointHandlers, keyof ReassignmentEndpointOutputs> {
    return { 'partitions.move': ({ moves, bytesPerSecond }) => this.#reassign(moves, bytesPerSecond) };
  }

  async #reassign(
    moves: readonly ReassignmentTarget[],
    bytesPerSecond: number | null,
  ): Promise<ReassignmentEndpointOutputs['partitions.move']> {
    const topics = [...new Set(moves.map(({ topic }) => topic))];
    let limits: ReadonlyMap<number, number> = new Map();
    if (bytesPerSecond !== null) {
      for (const topic of topics) this.#throttleRemover.onThrottleSet(topic);
      limits = await this.#throttle.set(topics, bytesPerSecond);
    }
    const responses = await alterReassignments(this.#client, moves);
    for (const topic of topics) this.#throttleRemover.onReassignmentRequested(topic);
    return {
      refused: responses
        .filter(({ errorCode }) => errorCode !== ErrorCode.NONE)
        .map(({ topic, partition, errorCode, errorMessage: message }) => {
          return { topic, partition, code: errorName(errorCode), message };
        }),
      limitedBefore: [...limits].map(([brokerId, limit]) => ({ brokerId, bytesPerSecond: limit })),
    };
  }
}

// Handles the endpoints that inspect a partition's replicas. Segment data is read from the log files, and the active
// producers are requested from the partition's leader.

import { errorMessage } from '../../core/error-message.ts';
import type { ProducerView, SegmentEndpointOutputs } from '../../contract/endpoints/segments.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import type { ReplicaLocation, SegmentInspector } from '../inspection/segment-inspector.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { describeProducersApi } from '../../wire/protocol/messages/describe-producers.ts';
import type { ClusterClient } from '../client/cluster-client.ts';

export class ReplicaLogHandlers {
  readonly #client: ClusterClient;
  readonly #inspector: SegmentInspector;
  readonly #replicasOf: (topic: string, partition: number) => readonly number[];
  readonly #writeIndexes: (replica: ReplicaLocation) => Promise<boolean>;

  constructor(
    client: ClusterClient,
    inspector: SegmentInspector,
    replicasOf: (topic: string, partition: number) => readonly number[],
    writeIndexes: (replica: ReplicaLocation) => Promise<boolean>,
  ) {
    this.#client = client;
    this.#inspector = inspector;
    this.#replicasOf = replicasOf;
    this.#writeIndexes = writeIndexes;
  }

  handlers(): Pick<EndpointHandlers, keyof SegmentEndpointOutputs> {
    const inspector = this.#inspector;
    return {
      'partition.replicas': ({ topic, partition }) => this.#replicas(topic, partition),
      'partition.segments': (location) => inspector.segments(location),
      'partition.compaction': (location) => inspector.compaction(location),
      'segment.batches': (input) => inspector.batches(input, input.position, input.limit),
      'partition.picture': async (query) => {
        const read = async () => ({
          mayLackEntries: !(await this.#writeIndexes(query)),
          ...(await inspector.picture(query)),
        });
        // Retention or the cleaner may remove a file during the first attempt.
        return read().catch(read);
      },
      'segment.batch': (location) => inspector.batch(location),
      'segment.record': (input) => inspector.record(input, input.index),
    };
  }

  async #replicas(topic: string, partition: number): Promise<SegmentEndpointOutputs['partition.replicas']> {
    const replicas = this.#replicasOf(topic, partition).map((brokerId) =>
      this.#inspector.replica({ topic, partition, brokerId }),
    );
    try {
      return {
        replicas,
        producers: await fetchActiveProducers(this.#client, topic, partition),
        producersProblem: null,
      };
    } catch (error) {
      // Fetching the active producers fails if the leader is unavailable. Still return the replicas, which were read
      // from disk, and include the error in the result.
      const producersProblem = errorMessage(error);
      return { replicas, producers: [], producersProblem };
    }
  }
}

/** Fetches a partition's active producers from its leader. Throws if the leader does not report them. */
export async function fetchActiveProducers(
  client: ClusterClient,
  topic: string,
  partition: number,
): Promise<readonly ProducerView[]> {
  await client.refresh([topic]);
  const leader = client.leaderOf(topic, partition);
  if (leader < 0) throw new Error(`${topic}-${partition} has no leader`);
  const response = await client.send(leader, describeProducersApi, {
    topics: [{ name: topic, partitionIndexes: [partition] }],
  });
  const result = response.topics[0]?.partitions[0];
  if (result === undefined || result.errorCode !== ErrorCode.NONE) {
    const name = errorName(result?.errorCode ?? ErrorCode.UNKNOWN_SERVER_ERROR);
    throw new Error(result?.errorMessage ?? name);
  }
  return result.activeProducers;
}

// Tracks the reassignments of an external cluster. A poll gets the replica lists from a broker and the reassignments
// from the controller, so a reassignment can start or end between the two responses. To stay consistent, a reassignment
// is shown only while its replicas match those in the broker's metadata.

import { partitionName } from '../../core/ids.ts';
import type { TopicReport } from '../../broker/contract.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { listReassignments } from '../topics/reassignments.ts';
import type { MissingDataReasons } from './missing-poll-data.ts';
import type { ClusterObservation } from './observation.ts';

type Partition = TopicReport['partitions'][number];
type Move = NonNullable<Partition['move']> & Pick<Partition, 'replicas'>;
/** The reassignments in progress, keyed by `topic-partition`. */
type Moves = ReadonlyMap<string, Move>;

export class ReassignmentObserver {
  readonly #client: ClusterClient;
  /** The reassignments that the controller last reported. */
  #last: Moves = new Map();

  constructor(controllerClient: ClusterClient) {
    this.#client = controllerClient;
  }

  get hasActiveReassignments(): boolean {
    return this.#last.size > 0;
  }

  /** Lists the reassignments in progress. If the request fails, it records the reason in `gaps` and returns null. */
  async poll(gaps: MissingDataReasons): Promise<Moves | null> {
    try {
      const topics = await listReassignments(this.#client, null);
      return new Map(
        topics.flatMap(({ name, partitions }) =>
          partitions.map(({ partitionIndex, replicas, addingReplicas: adding, removingReplicas: removing }) => [
            partitionName(name, partitionIndex),
            { replicas, adding, removing },
          ]),
        ),
      );
    } catch (error) {
      gaps.fail('partition reassignments', error);
      return null;
    }
  }

  /**
   * Returns `topics` with the reassignments added to their partitions. `reported` holds the reassignments that the
   * controller just listed, or null if they could not be fetched.
   */
  join(topics: ClusterObservation['topics'], reported: Moves | null): ClusterObservation['topics'] {
    const earlier = this.#last;
    this.#last = reported ?? earlier;
    if (earlier.size === 0 && this.#last.size === 0) return topics;
    return new Map(
      [...topics].map(([name, topic]) => {
        const partitions = topic.partitions.map((each) => {
          const key = partitionName(name, each.partition);
          return withMove(each, reported?.get(key), earlier.get(key));
        });
        return [name, { ...topic, partitions }];
      }),
    );
  }
}

function withMove(partition: Partition, reported: Move | undefined, earlier: Move | undefined): Partition {
  // The controller may have dropped a reassignment that the broker's stale metadata still shows. So treat the previous
  // poll's reassignment as unfinished while that metadata has one of its added replicas outside the ISR.
  const unfinished = earlier?.adding.some((id) => !partition.inSyncReplicas.includes(id)) ? earlier : undefined;
  const move = [reported, unfinished].find(
    (each) => each !== undefined && haveSameIds(each.replicas, partition.replicas),
  );
  return move === undefined ? partition : { ...partition, move: { adding: move.adding, removing: move.removing } };
}

const haveSameIds = (some: readonly number[], others: readonly number[]): boolean =>
  some.length === others.length && some.every((id) => others.includes(id));

// Which partitions of an external cluster are on the move. A broker tells the replicas and the controller tells the moves,
// so a move can begin or end between the two answers. A partition is given only a move that fits its replicas.

import { partitionName } from '../../core/ids.ts';
import type { TopicReport } from '../../broker/contract.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { movesUnderWay } from '../topics/reassignments.ts';
import type { Gaps } from './gaps.ts';
import type { Observation } from './observation.ts';

type Partition = TopicReport['partitions'][number];
type Move = NonNullable<Partition['move']> & Pick<Partition, 'replicas'>;
/** By partition name. */
type Moves = ReadonlyMap<string, Move>;

export class MoveObserver {
  readonly #client: ClusterClient;
  /** What the controller last told. */
  #last: Moves = new Map();

  constructor(controllerClient: ClusterClient) {
    this.#client = controllerClient;
  }

  get isAnyUnderWay(): boolean {
    return this.#last.size > 0;
  }

  /** Null: the controller did not tell. */
  async look(gaps: Gaps): Promise<Moves | null> {
    try {
      const topics = await movesUnderWay(this.#client, null);
      return new Map(
        topics.flatMap(({ name, partitions }) =>
          partitions.map(({ partitionIndex, replicas, addingReplicas: adding, removingReplicas: removing }) => [
            partitionName(name, partitionIndex),
            { replicas, adding, removing },
          ]),
        ),
      );
    } catch (error) {
      gaps.fail('moves of replicas', error);
      return null;
    }
  }

  /** The topics with their moves. `told` is what {@link look} gave in the same round. */
  join(topics: Observation['topics'], told: Moves | null): Observation['topics'] {
    const earlier = this.#last;
    this.#last = told ?? earlier;
    if (earlier.size === 0 && this.#last.size === 0) return topics;
    return new Map(
      [...topics].map(([name, topic]) => {
        const partitions = topic.partitions.map((each) => {
          const key = partitionName(name, each.partition);
          return withMove(each, told?.get(key), earlier.get(key));
        });
        return [name, { ...topic, partitions }];
      }),
    );
  }
}

function withMove(partition: Partition, told: Move | undefined, earlier: Move | undefined): Partition {
  // The broker may still show a move that the controller has ended. It counts as under way while an added replica is not in sync.
  const unfinished = earlier?.adding.some((id) => !partition.inSyncReplicas.includes(id)) ? earlier : undefined;
  const move = [told, unfinished].find((each) => each !== undefined && areSame(each.replicas, partition.replicas));
  return move === undefined ? partition : { ...partition, move: { adding: move.adding, removing: move.removing } };
}

const areSame = (some: readonly number[], others: readonly number[]): boolean =>
  some.length === others.length && some.every((id) => others.includes(id));

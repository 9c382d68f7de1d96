// Measures which partitions and groups remain available while some nodes of a cluster are down. It uses only the Kafka
// protocol and knows nothing about replicas, settings or the predicted outcome, so its result is independent evidence.
//
// The observer first waits until the cluster has reacted to the outage. After that, one success shows that a partition
// or group works. A failure counts only if it is repeated, because a failover also causes errors for a moment.

import { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { describeQuorum } from '../../cluster/quorum/quorum-admin.ts';
import { isInternalTopic, offsetsTopic, transactionsTopic } from '../../core/partitions/internal-topics.ts';
import { pause } from '../../runtime/pause.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import type { NodeEndpoint } from '../../wire/net/node-connections.ts';
import { coordinatorPartition } from '../../core/partitions/partitioning.ts';
import {
  findCoordinatorKeyForPartition,
  probeOffsetCommit,
  probeReads,
  probeTransactionCoordinator,
  probeWrites,
  type PartitionsOfLeader,
  type ProbeErrorName,
} from './availability-probes.ts';

export type OutageObserverOptions = {
  readonly runtime: Pick<Runtime, 'clock' | 'random' | 'network'>;
  readonly bootstrap: readonly NodeEndpoint[];
  readonly topics: readonly { readonly name: string; readonly partitions: number }[];
  /**
   * The groups whose offset commits are tested. If a group has members, its coordinator would reject the test's commit.
   * The test then commits for a substitute group id that maps to the same `__consumer_offsets` partition, and therefore
   * to the same coordinator.
   */
  readonly groups: readonly { readonly groupId: string; readonly hasMembers: boolean }[];
};

export type OutageObservation = {
  readonly isQuorumLost: boolean;
  /** Maps each partition that cannot be read (`topic-partition`) to the error that the read returned. */
  readonly unreadable: ReadonlyMap<string, ProbeErrorName>;
  /** Maps each partition that is readable, but rejects acks=all writes, to the error that the write returned. */
  readonly unwritable: ReadonlyMap<string, ProbeErrorName>;
  /** Maps each group that cannot commit offsets to the error that the commit returned. */
  readonly cannotCommit: ReadonlyMap<string, ProbeErrorName>;
};

type Partition = PartitionsOfLeader['partitions'][number];
type Responses = Map<string, ProbeErrorName>;

/**
 * By default, `waitForReaction` gives up on the quorum once it has had no leader for this long. An election takes a
 * fraction of this time.
 */
const quorumTimeoutMs = 10_000;
/** The time limit for long waits, such as for brokers to be fenced or for repeated availability checks to agree. */
const settleMsMax = 90_000;
const roundPauseMs = 700;
/**
 * The number of consecutive rounds in which the same availability checks must fail before the failures count as
 * confirmed. A transient error restarts the count.
 */
const confirmingRounds = 3;
/**
 * The maximum number of availability checks that `#probeEach` runs concurrently. Each needs its own connection, because
 * a broker handles one request per connection at a time.
 */
const connectionsMax = 64;
/**
 * Errors that indicate a failover in progress. While they occur, the availability checks are repeated, because the
 * outcome may still change.
 */
const transientResponses: ReadonlySet<ProbeErrorName> = new Set([
  'COORDINATOR_LOAD_IN_PROGRESS',
  'NOT_LEADER_OR_FOLLOWER',
  'OFFSET_NOT_AVAILABLE',
]);

const nameOf = ({ topic, partition }: Partition): string => `${topic}-${partition}`;

/**
 * Whether writes to the topic can be tested. False for `__share_group_state`, because the observer has no request that
 * makes the share coordinator write a record.
 */
export function canProbeWrites(topic: string): boolean {
  return !isInternalTopic(topic) || topic === offsetsTopic || topic === transactionsTopic;
}

export class OutageObserver {
  readonly #options: OutageObserverOptions;
  readonly #clients = new Set<ClusterClient>();
  #isClosed = false;

  constructor(options: OutageObserverOptions) {
    this.#options = options;
  }

  /** Closes all connections. Any availability check that is still in progress rejects. */
  close(): void {
    this.#isClosed = true;
    for (const client of this.#clients) client.close();
  }

  /**
   * Waits until all read, write and offset commit checks succeed. Without this baseline, a later failure could have a
   * cause other than the outage. Throws ClusterError if a check still fails after `settleMsMax`.
   */
  async requireAvailable(): Promise<void> {
    const deadlineMs = this.#nowMs + settleMsMax;
    for (;;) {
      const { unreadable, unwritable, cannotCommit } = await this.#probeAll(null);
      const [failure] = [...unreadable, ...unwritable, ...cannotCommit];
      if (failure === undefined) return;
      if (this.#nowMs >= deadlineMs) {
        throw new ClusterError('CLONE_UNHEALTHY', `${failure[0]} fails with ${failure[1]} although no broker is down`);
      }
      await this.#pause();
    }
  }

  /**
   * Resolves when the controller has fenced the brokers in `down`, or when the quorum has had no leader for
   * `leaderlessTimeoutMs`. Throws ClusterError if neither happens within `settleMsMax`.
   */
  async waitForReaction(
    down: readonly number[],
    leaderlessTimeoutMs = quorumTimeoutMs,
  ): Promise<'fenced' | 'leaderless'> {
    const deadlineMs = this.#nowMs + settleMsMax;
    let leaderSeenMs = this.#nowMs;
    while (this.#nowMs < deadlineMs) {
      const state = await this.#withClient((client) => readQuorumState(client, down));
      if (state === 'fenced') return state;
      if (state === 'led') leaderSeenMs = this.#nowMs;
      else if (this.#nowMs - leaderSeenMs >= leaderlessTimeoutMs) return state;
      await this.#pause();
    }
    throw new ClusterError('OUTAGE_UNSETTLED', `the controller did not fence the brokers in ${settleMsMax / 1000} s`);
  }

  /**
   * Probes all partitions and groups, and returns those that are unavailable. Call it after `waitForReaction`. Throws
   * ClusterError if the results keep changing.
   */
  async observe(down: readonly number[]): Promise<OutageObservation> {
    const isLost = async () => (await this.waitForReaction(down, 0)) === 'leaderless';
    if (await isLost()) {
      const failures = await this.#probeUntilStable();
      // Check again, because a controller may have been elected during the probes. In that case, fall through and
      // repeat them.
      if (await isLost()) return { isQuorumLost: true, ...failures };
    }
    return { isQuorumLost: false, ...(await this.#probeUntilStable()) };
  }

  async #probeUntilStable(): Promise<Failures> {
    const deadlineMs = this.#nowMs + settleMsMax;
    let failures = await this.#probeAll(null);
    for (let equalRounds = 1; equalRounds < confirmingRounds && failedNames(failures).length > 0;) {
      if (this.#nowMs >= deadlineMs) {
        const last = [...new Set(listResponses(failures))].join(', ');
        throw new ClusterError(
          'OUTAGE_UNSETTLED',
          `no stable result after ${settleMsMax / 1000} s; last seen: ${last}`,
        );
      }
      await this.#pause();
      const next = await this.#probeAll(failures);
      const isTransient = listResponses(next).some((response) => transientResponses.has(response));
      const isSame = !isTransient && failedNames(next).join() === failedNames(failures).join();
      equalRounds = isSame ? equalRounds + 1 : 1;
      failures = next;
    }
    return failures;
  }

  /** Runs one round of probes. If `previous` is given, only the partitions and groups that failed in it are probed. */
  async #probeAll(previous: Failures | null): Promise<Failures> {
    const { topics, groups } = this.#options;
    const partitions = topics
      .flatMap(({ name, partitions: length }) => Array.from({ length }, (_, partition) => ({ topic: name, partition })))
      .filter(
        (each) => previous === null || previous.unreadable.has(nameOf(each)) || previous.unwritable.has(nameOf(each)),
      );
    const unreadable = await this.#probeLeaders(partitions, probeReads);
    const readable = partitions.filter((each) => !unreadable.has(nameOf(each)) && canProbeWrites(each.topic));
    const { clock } = this.#options.runtime;
    const [produced, coordinated, cannotCommit] = await Promise.all([
      this.#probeLeaders(
        readable.filter(({ topic }) => !isInternalTopic(topic)),
        (client, leaderPartitions) => probeWrites(client, leaderPartitions, clock.wallMs()),
      ),
      this.#probeEach(
        readable.filter(({ topic }) => isInternalTopic(topic)),
        nameOf,
        (client, each) => this.#probeCoordinator(client, each),
      ),
      this.#probeEach(
        groups.filter(({ groupId }) => previous?.cannotCommit.has(groupId) ?? true),
        ({ groupId }) => groupId,
        (client, { groupId, hasMembers }) =>
          hasMembers
            ? this.#probeCoordinator(client, this.#partitionOfGroup(groupId))
            : probeOffsetCommit(client, groupId, offsetsTopic),
      ),
    ]);
    this.#requireOpen();
    return { unreadable, unwritable: new Map([...produced, ...coordinated]), cannotCommit };
  }

  #partitionOfGroup(groupId: string): Partition {
    return { topic: offsetsTopic, partition: coordinatorPartition(groupId, this.#partitionCount(offsetsTopic)) };
  }

  #partitionCount(topic: string): number {
    return this.#options.topics.find(({ name }) => name === topic)?.partitions ?? 1;
  }

  /**
   * Tests writes to a partition of an internal topic. Clients cannot produce to it directly, so this sends a request
   * that makes the partition's coordinator write a record.
   */
  #probeCoordinator(client: ClusterClient, { topic, partition }: Partition): Promise<ProbeErrorName> {
    const id = findCoordinatorKeyForPartition(partition, this.#partitionCount(topic));
    return topic === offsetsTopic
      ? probeOffsetCommit(client, id, offsetsTopic)
      : probeTransactionCoordinator(client, id);
  }

  /** Sends one request to each leader, and returns the failures. */
  #probeLeaders(
    partitions: readonly Partition[],
    probe: (client: ClusterClient, leaderPartitions: PartitionsOfLeader) => Promise<Responses>,
  ): Promise<Responses> {
    return this.#withClient(async (client) => {
      if (!(await refreshMetadata(client))) return new Map(partitions.map((each) => [nameOf(each), 'UNREACHABLE']));
      const byLeader = Map.groupBy(partitions, ({ topic, partition }) => client.leaderOf(topic, partition));
      const responses = await Promise.all(
        [...byLeader].map(([leader, ledPartitions]) => probe(client, { leader, partitions: ledPartitions })),
      );
      return new Map(responses.flatMap((each) => [...each]).filter(([, response]) => response !== 'NONE'));
    });
  }

  /** Calls `probe` for every element of `items`, each time with a new client. Returns the errors, keyed by `keyOf`. */
  async #probeEach<Item>(
    items: readonly Item[],
    keyOf: (item: Item) => string,
    probe: (client: ClusterClient, item: Item) => Promise<ProbeErrorName>,
  ): Promise<Responses> {
    const failures: Responses = new Map();
    const queue = items.values();
    const work = async (): Promise<void> => {
      for (const item of queue) {
        const response = await this.#withClient((client) => probe(client, item));
        if (response !== 'NONE') failures.set(keyOf(item), response);
      }
    };
    await Promise.all(items.slice(0, connectionsMax).map(work));
    return failures;
  }

  /**
   * Calls `use` with a new client and closes it afterwards. A shared client could distort the result with cached
   * metadata or a blocked connection.
   */
  async #withClient<Result>(use: (client: ClusterClient) => Promise<Result>): Promise<Result> {
    this.#requireOpen();
    const { runtime, bootstrap } = this.#options;
    const client = new ClusterClient({ runtime, bootstrap, clientId: 'highwater-observer' });
    this.#clients.add(client);
    try {
      return await use(client);
    } finally {
      this.#clients.delete(client);
      client.close();
    }
  }

  #requireOpen(): void {
    if (this.#isClosed) throw new ClusterError('CANCELLED', 'the observation was cancelled');
  }

  #pause(): Promise<void> {
    return pause(this.#options.runtime.clock, roundPauseMs);
  }

  get #nowMs(): number {
    return this.#options.runtime.clock.monotonicMs();
  }
}

type Failures = Omit<OutageObservation, 'isQuorumLost'>;

function listResponses({ unreadable, unwritable, cannotCommit }: Failures): ProbeErrorName[] {
  return [...unreadable.values(), ...unwritable.values(), ...cannotCommit.values()];
}

function failedNames({ unreadable, unwritable, cannotCommit }: Failures): string[] {
  return [unreadable, unwritable, cannotCommit].flatMap((failures, kind) =>
    [...failures.keys()].sort().map((name) => `${kind} ${name}`),
  );
}

/** Returns false if no broker responds. */
async function refreshMetadata(client: ClusterClient): Promise<boolean> {
  try {
    await client.refresh(null);
    return true;
  } catch (error) {
    if (error instanceof ClusterError) return false;
    throw error;
  }
}

/**
 * Returns the state of the controller quorum after the brokers in `down` were stopped:
 * - `fenced`: Metadata lists none of those brokers. Fencing must be committed, so this proves that a majority of the
 *   voters is up.
 * - `led`: the quorum has a leader, but at least one of those brokers is not fenced yet, or half the voters are down.
 * - `leaderless`: the quorum has no running leader, or could not be queried.
 */
async function readQuorumState(
  client: ClusterClient,
  down: readonly number[],
): Promise<'fenced' | 'led' | 'leaderless'> {
  try {
    const { leaderId, replicas } = await describeQuorum(client);
    if (leaderId < 0 || down.includes(leaderId)) return 'leaderless';
    // Dedicated controllers are never fenced, so a leader that has lost its majority with them has yet to resign.
    const voters = replicas.filter(({ isVoter }) => isVoter);
    if (voters.filter(({ id }) => down.includes(id)).length * 2 >= voters.length) return 'led';
    await client.refresh([]);
    return client.nodeIds.some((id) => down.includes(id)) ? 'led' : 'fenced';
  } catch (error) {
    if (error instanceof ClusterError) return 'leaderless';
    throw error;
  }
}

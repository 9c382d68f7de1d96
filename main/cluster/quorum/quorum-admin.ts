// Describes the metadata quorum and adds or removes controllers (KIP-853), like kafka-metadata-quorum. It can also
// upgrade a static quorum to a dynamic one.

import type { ClusterShapeQuorum } from '../../contract/cluster-shape.ts';
import type { QuorumDescription, QuorumReplica } from '../../contract/quorum-views.ts';
import { metadataTopicName } from '../../core/ids.ts';
import type { NodeEndpoint } from '../../wire/net/node-connections.ts';
import { ErrorCode, errorName } from '../../wire/protocol/errors.ts';
import { addRaftVoterApi } from '../../wire/protocol/messages/add-raft-voter.ts';
import { describeQuorumApi } from '../../wire/protocol/messages/describe-quorum.ts';
import { removeRaftVoterApi } from '../../wire/protocol/messages/remove-raft-voter.ts';
import { updateFeaturesApi } from '../../wire/protocol/messages/update-features.ts';
import { zeroUuid } from '../../wire/protocol/uuid.ts';
import type { ClusterClient } from '../client/cluster-client.ts';
import { ClusterError, clusterErrorFromCode } from '../cluster-error.ts';

/**
 * The timeout for a voter change or a kraft.version upgrade. It is longer than the quorum leader's default timeout for
 * a voter change (controller.quorum.request.timeout.ms).
 */
const changeTimeoutMs = 15_000;
const upgradeType = 1;
/** The controller listener name in Highwater's clusters and in most others. */
const listenerName = 'CONTROLLER';

/** Sends DescribeQuorum. Throws ClusterError if the quorum has no leader or the leader does not respond. */
export async function describeQuorum(client: ClusterClient): Promise<QuorumDescription> {
  const topics = [{ topicName: metadataTopicName, partitions: [{ partitionIndex: 0 }] }];
  const response = await client.sendViaBrokerToController(describeQuorumApi, { topics });
  const quorum = response.topics[0]?.partitions[0];
  const errorCode = response.errorCode === ErrorCode.NONE ? (quorum?.errorCode ?? -1) : response.errorCode;
  if (errorCode !== ErrorCode.NONE || quorum === undefined) {
    throw clusterErrorFromCode(errorCode, response.errorMessage, 'an election may be in progress');
  }
  const endpoints = new Map(
    response.nodes.map(({ nodeId, listeners }) => [
      nodeId,
      listeners.map(({ name, host, port }) => `${name}://${host}:${port}`),
    ]),
  );
  const replica =
    (isVoter: boolean) =>
    (each: (typeof quorum.currentVoters)[number]): QuorumReplica => ({
      id: each.replicaId,
      isVoter,
      directoryId: each.replicaDirectoryId === zeroUuid ? null : each.replicaDirectoryId,
      endpoints: endpoints.get(each.replicaId) ?? [],
      logEndOffset: each.logEndOffset,
      lastFetchMs: each.lastFetchTimestamp < 0 ? null : each.lastFetchTimestamp,
      lastCaughtUpMs: each.lastCaughtUpTimestamp < 0 ? null : each.lastCaughtUpTimestamp,
    });
  return {
    leaderId: quorum.leaderId,
    epoch: quorum.leaderEpoch,
    highWatermark: quorum.highWatermark,
    replicas: [...quorum.currentVoters.map(replica(true)), ...quorum.observers.map(replica(false))],
  };
}

/**
 * A voter counts as caught up if it has reached the leader's log end within this time. The value is Kafka's default for
 * controller.quorum.fetch.timeout.ms. Healthy voters fetch at least twice per second.
 */
const caughtUpWithinMs = 2000;

/** Returns the voters, sorted by id. */
export function listVoters({ leaderId, highWatermark, replicas }: QuorumDescription): ClusterShapeQuorum['voters'] {
  // Use the leader's own last fetch timestamp as "now", because the leader reports its current time there. Version 0 of
  // the DescribeQuorum response has no timestamps.
  const nowMs = replicas.find(({ id }) => id === leaderId)?.lastFetchMs ?? null;
  return replicas
    .filter(({ isVoter }) => isVoter)
    .map(({ id, lastCaughtUpMs, logEndOffset }) => {
      const isRecent =
        nowMs === null ? logEndOffset >= highWatermark : nowMs - (lastCaughtUpMs ?? -Infinity) <= caughtUpWithinMs;
      return { id, isCaughtUp: id === leaderId || isRecent };
    })
    .sort((a, b) => a.id - b.id);
}

/** Detects a dynamic quorum by its voters' directory ids, which exist only from kraft.version 1. */
export function isDynamicQuorum({ replicas }: QuorumDescription): boolean {
  return replicas.some(({ isVoter, directoryId }) => isVoter && directoryId !== null);
}

/** Promotes an observer to a voter, and resolves when the change is committed. Throws ClusterError. */
export async function addController(client: ClusterClient, id: number, address: NodeEndpoint): Promise<void> {
  const quorum = await requireDynamicQuorum(client);
  // The leader keeps listing a node's earlier directory for some minutes. As a voter, that directory would never fetch,
  // which can leave the quorum without a majority permanently.
  const [observer] = quorum.replicas
    .filter((each) => each.id === id && !each.isVoter)
    .sort((a, b) => (b.lastFetchMs ?? 0) - (a.lastFetchMs ?? 0));
  if (observer === undefined || observer.directoryId === null) {
    if (quorum.replicas.some((each) => each.id === id && each.isVoter)) {
      throw new ClusterError('DUPLICATE_VOTER', `node ${id} is already a voter`);
    }
    throw new ClusterError(
      'UNKNOWN_CONTROLLER',
      `node ${id} is not an observer of the quorum`,
      `start it, then try again: highwater broker start ${id}`,
    );
  }
  const listeners = [{ name: listenerName, ...address }];
  const voter = { voterId: id, voterDirectoryId: observer.directoryId, listeners };
  const body = { clusterId: client.clusterId, timeoutMs: changeTimeoutMs, ...voter, ackWhenCommitted: true };
  requireSuccess(await client.sendToAny(addRaftVoterApi, body, changeTimeoutMs));
}

/**
 * Removes a voter, and resolves when the change is committed. The node continues as an observer. Throws ClusterError.
 */
export async function removeController(client: ClusterClient, id: number): Promise<void> {
  const quorum = await requireDynamicQuorum(client);
  const voter = quorum.replicas.find((each) => each.id === id && each.isVoter);
  if (voter === undefined) {
    const ids = quorum.replicas.filter(({ isVoter }) => isVoter).map((each) => each.id);
    throw new ClusterError('VOTER_NOT_FOUND', `node ${id} is not a voter`, `the voters are ${ids.join(', ')}`);
  }
  const body = { clusterId: client.clusterId, voterId: id, voterDirectoryId: voter.directoryId ?? zeroUuid };
  requireSuccess(await client.sendToAny(removeRaftVoterApi, body, changeTimeoutMs));
}

/** Upgrades kraft.version from 0 to 1, which allows voter changes. This cannot be undone. Throws ClusterError. */
export async function upgradeToDynamicQuorum(client: ClusterClient): Promise<void> {
  const featureUpdates = [{ feature: 'kraft.version', maxVersionLevel: 1, upgradeType }];
  const body = { timeoutMs: changeTimeoutMs, featureUpdates, validateOnly: false };
  requireSuccess(await client.sendToAny(updateFeaturesApi, body, changeTimeoutMs));
}

async function requireDynamicQuorum(client: ClusterClient): Promise<QuorumDescription> {
  // Fetch metadata first, because voter changes need the cluster id.
  await client.refresh([]);
  const quorum = await describeQuorum(client);
  if (isDynamicQuorum(quorum)) return quorum;
  throw new ClusterError(
    'UNSUPPORTED_VERSION',
    'the voters of this cluster are fixed by its configuration (kraft.version 0)',
    'make them dynamic first (this cannot be undone): highwater quorum upgrade',
  );
}

function requireSuccess({ errorCode, errorMessage }: { errorCode: number; errorMessage: string | null }): void {
  if (errorCode === ErrorCode.NONE) return;
  const name = errorName(errorCode);
  throw new ClusterError(name, errorMessage ?? name);
}

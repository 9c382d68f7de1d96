// The raft request handlers, tested with Kafka's messages: error responses, DescribeQuorum and voter changes.

import { describe, expect, it } from 'vitest';
import { metadataTopicId, metadataTopicName } from '../../core/ids.ts';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { addRaftVoterApi } from '../../wire/protocol/messages/add-raft-voter.ts';
import { describeQuorumApi } from '../../wire/protocol/messages/describe-quorum.ts';
import { fetchSnapshotApi } from '../../wire/protocol/messages/fetch-snapshot.ts';
import { fetchApi } from '../../wire/protocol/messages/fetch.ts';
import { removeRaftVoterApi } from '../../wire/protocol/messages/remove-raft-voter.ts';
import { updateRaftVoterApi } from '../../wire/protocol/messages/update-raft-voter.ts';
import { voteApi } from '../../wire/protocol/messages/vote.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import { RaftGroup, withRequestDefaults, type RaftGroupMember } from './raft-group.test-kit.ts';

async function startConvergedGroup(): Promise<{
  group: RaftGroup;
  leader: RaftGroupMember;
  follower: RaftGroupMember;
  epoch: number;
}> {
  const group = new RaftGroup({ seed: 'requests', voterCount: 3, observerCount: 1, delayMaxMs: 1 });
  group.startAll();
  await group.appendAndCommit('a');
  await group.converge();
  const leader = await group.waitForLeader();
  const follower = group.member(leader.node.nodeId === 1 ? 2 : 1);
  return { group, leader, follower, epoch: leader.node.report().epoch };
}

const voteBody = (clusterId: string | null, topicName: string, epoch: number) => ({
  clusterId,
  voterId: -1,
  topics: [{ topicName, partitions: [{ replicaEpoch: epoch, replicaId: 3 }] }],
});

const fetchBody = (topicId: string, epoch: number, fetchOffset: number) => ({
  clusterId: 'test-cluster',
  maxWaitMs: 0,
  minBytes: 0,
  topics: [
    { topicId, partitions: [{ currentLeaderEpoch: epoch, fetchOffset, lastFetchedEpoch: 0, partitionMaxBytes: 0 }] },
  ],
});

describe('raft request validation', () => {
  it('rejects a Vote request with a wrong cluster id, no partition, or a non-metadata topic', async () => {
    const { leader, epoch } = await startConvergedGroup();
    const vote = (body: Encodable<Parameters<typeof leader.node.requests.vote>[0]>) =>
      leader.node.requests.vote(withRequestDefaults(voteApi, body));
    expect(await vote(voteBody('other', metadataTopicName, epoch))).toEqual({
      errorCode: ErrorCode.INCONSISTENT_CLUSTER_ID,
    });
    expect(await vote({ clusterId: null, topics: [] })).toEqual({ errorCode: ErrorCode.INVALID_REQUEST });
    expect(await vote(voteBody(null, 'other', epoch))).toMatchObject({
      errorCode: ErrorCode.NONE,
      topics: [{ partitions: [{ errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, voteGranted: false }] }],
    });
  });

  it('rejects an older epoch, and returns the current leader and its endpoint', async () => {
    const { leader, follower } = await startConvergedGroup();
    const response = await follower.node.requests.vote(
      withRequestDefaults(voteApi, voteBody(null, metadataTopicName, 0)),
    );
    expect(response).toMatchObject({
      topics: [{ partitions: [{ errorCode: ErrorCode.FENCED_LEADER_EPOCH, leaderId: leader.node.nodeId }] }],
      nodeEndpoints: [{ nodeId: leader.node.nodeId, port: 9093 }],
    });
  });

  it('rejects a fetch sent to a follower or with an unknown topic id', async () => {
    const { leader, follower, epoch } = await startConvergedGroup();
    const atFollower = await follower.node.requests.fetch(
      withRequestDefaults(fetchApi, fetchBody(metadataTopicId, epoch, 0)),
    );
    expect(atFollower).toMatchObject({
      responses: [
        {
          topicId: metadataTopicId,
          partitions: [
            {
              errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER,
              currentLeader: { leaderId: leader.node.nodeId, leaderEpoch: epoch },
            },
          ],
        },
      ],
    });
    const unknown = await leader.node.requests.fetch(
      withRequestDefaults(fetchApi, fetchBody('9s2TR477Rue951-uql9d_g', epoch, 0)),
    );
    expect(unknown).toMatchObject({ responses: [{ partitions: [{ errorCode: ErrorCode.UNKNOWN_TOPIC_ID }] }] });
  });

  it('rejects requests after the node has shut down', async () => {
    const { group, leader, epoch } = await startConvergedGroup();
    await group.world.settle(leader.node.shutdown(1000));
    const response = await leader.node.requests.vote(
      withRequestDefaults(voteApi, voteBody(null, metadataTopicName, epoch + 5)),
    );
    expect(response).toMatchObject({ topics: [{ partitions: [{ errorCode: ErrorCode.BROKER_NOT_AVAILABLE }] }] });
  });

  it('rejects a FetchSnapshot for a snapshot that does not exist', async () => {
    const { leader, follower, epoch } = await startConvergedGroup();
    const partition = { currentLeaderEpoch: epoch, snapshotId: { endOffset: 7, epoch: 1 } };
    const body = { replicaId: follower.node.nodeId, topics: [{ name: metadataTopicName, partitions: [partition] }] };
    const response = await leader.node.requests.fetchSnapshot(withRequestDefaults(fetchSnapshotApi, body));
    expect(response).toMatchObject({ topics: [{ partitions: [{ errorCode: ErrorCode.SNAPSHOT_NOT_FOUND }] }] });
  });
});

describe('a fetcher that is not a replica', () => {
  it('a Fetch without a replica id can read the metadata log', async () => {
    const { leader, epoch } = await startConvergedGroup();
    const response = await leader.node.requests.fetch(
      withRequestDefaults(fetchApi, fetchBody(metadataTopicId, epoch, 0)),
    );
    const bytes = fetchApi.response.encodeToBuffer(18, response);
    const partition = fetchApi.response.decodeFrom(bytes, 18).responses[0]?.partitions[0];
    expect(partition?.errorCode).toBe(ErrorCode.NONE);
    expect(partition?.highWatermark).toBe(2);
    expect(partition?.records?.length).toBeGreaterThan(100);
  });
});

describe('DescribeQuorum', () => {
  const body = { topics: [{ topicName: metadataTopicName, partitions: [{ partitionIndex: 0 }] }] };

  it('returns the voters and observers with their replication progress', async () => {
    const { group, leader } = await startConvergedGroup();
    const response = leader.node.requests.describeQuorum(withRequestDefaults(describeQuorumApi, body), 2);
    const partition = response.topics?.[0]?.partitions?.[0];
    expect(partition).toMatchObject({ errorCode: ErrorCode.NONE, leaderId: leader.node.nodeId, highWatermark: 2 });
    expect(partition?.currentVoters?.map((voter) => [voter.replicaId, voter.logEndOffset])).toEqual([
      [1, 2],
      [2, 2],
      [3, 2],
    ]);
    expect(partition?.observers?.map((observer) => observer.replicaId)).toEqual([4]);
    const wallMs = group.world.runtimeFor(1).clock.wallMs();
    for (const voter of partition?.currentVoters ?? []) {
      expect(Math.abs((voter.lastCaughtUpTimestamp ?? 0) - wallMs)).toBeLessThan(1000);
    }
    expect(response.nodes?.map((node) => node.nodeId)).toEqual([1, 2, 3]);
  });

  it('returns NOT_LEADER_OR_FOLLOWER on a follower', async () => {
    const { leader, follower } = await startConvergedGroup();
    const response = follower.node.requests.describeQuorum(withRequestDefaults(describeQuorumApi, body), 2);
    expect(response.topics?.[0]?.partitions?.[0]).toMatchObject({
      errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER,
      leaderId: leader.node.nodeId,
    });
  });

  it('returns UNKNOWN_TOPIC_OR_PARTITION for a topic other than __cluster_metadata', async () => {
    const { leader } = await startConvergedGroup();
    const other = { topics: [{ topicName: 'other', partitions: [{ partitionIndex: 0 }] }] };
    const response = leader.node.requests.describeQuorum(withRequestDefaults(describeQuorumApi, other), 2);
    expect(response.topics?.[0]?.partitions?.[0]?.errorCode).toBe(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
  });
});

describe('voter changes', () => {
  const update = (epoch: number, voterId: number, name = 'CONTROLLER') =>
    withRequestDefaults(updateRaftVoterApi, {
      clusterId: 'test-cluster',
      currentLeaderEpoch: epoch,
      voterId,
      voterDirectoryId: '6PA8LtVONMDIGoxaW_Y9TQ',
      listeners: [{ name, host: 'h', port: 1 }],
      kRaftVersionFeature: { minSupportedVersion: 0, maxSupportedVersion: 1 },
    });

  it('rejects UpdateRaftVoter for an unknown voter, a wrong listener name or an old epoch, and on a follower', async () => {
    const { leader, follower, epoch } = await startConvergedGroup();
    const { requests } = leader.node;
    expect(requests.updateRaftVoter(update(epoch, 2))).toMatchObject({ errorCode: ErrorCode.NONE });
    expect(requests.updateRaftVoter(update(epoch, 4))).toMatchObject({ errorCode: ErrorCode.VOTER_NOT_FOUND });
    expect(requests.updateRaftVoter(update(epoch, 2, 'OTHER'))).toMatchObject({ errorCode: ErrorCode.INVALID_REQUEST });
    expect(requests.updateRaftVoter(update(epoch - 1, 2))).toMatchObject({ errorCode: ErrorCode.FENCED_LEADER_EPOCH });
    expect(follower.node.requests.updateRaftVoter(update(epoch, 2))).toMatchObject({
      errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER,
    });
  });

  it('AddRaftVoter and RemoveRaftVoter are unsupported at kraft.version 0', async () => {
    const { leader } = await startConvergedGroup();
    const { requests } = leader.node;
    const unsupported = (operation: string) => ({
      errorCode: ErrorCode.UNSUPPORTED_VERSION,
      errorMessage: `Cluster doesn't support ${operation} voter because the kraft.version feature is 0`,
    });
    const key = { voterId: 4, voterDirectoryId: '6PA8LtVONMDIGoxaW_Y9TQ' };
    const listeners = [{ name: 'CONTROLLER', host: 'node-4', port: 9093 }];
    const add = withRequestDefaults(addRaftVoterApi, { clusterId: null, ...key, listeners });
    expect(requests.addRaftVoter(add)).toEqual(unsupported('adding'));
    expect(requests.removeRaftVoter(withRequestDefaults(removeRaftVoterApi, { clusterId: null, ...key }))).toEqual(
      unsupported('removing'),
    );
  });
});

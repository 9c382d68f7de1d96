// Tests dynamic voters (KIP-853) on a simulated network: adding, removing, replacing and updating voters in a running
// quorum, Kafka's error messages for rejected changes, the kraft.version upgrade, and seeded runs with random faults.

import { describe, expect, it } from 'vitest';
import { ErrorCode } from '../../wire/protocol/errors.ts';
import { addRaftVoterApi, type AddRaftVoterResponse } from '../../wire/protocol/messages/add-raft-voter.ts';
import { removeRaftVoterApi } from '../../wire/protocol/messages/remove-raft-voter.ts';
import { updateRaftVoterApi } from '../../wire/protocol/messages/update-raft-voter.ts';
import type { Encodable } from '../../wire/protocol/schema.ts';
import {
  RaftGroup,
  writeRaftNodeSnapshot,
  withRequestDefaults,
  type RaftGroupOptions,
  type RaftGroupMember,
} from './raft-group.test-kit.ts';

const seedCount = Number(process.env['RAFT_SEEDS'] ?? 12);
const firstSeed = Number(process.env['RAFT_FIRST_SEED'] ?? 1);

type ChangeResponse = Encodable<AddRaftVoterResponse>;

function dynamicGroup(options: Partial<RaftGroupOptions> & { readonly seed: number | string }): RaftGroup {
  return new RaftGroup({ voterCount: 3, observerCount: 1, delayMaxMs: 2, dynamic: {}, ...options });
}

async function startConvergedGroup(
  options: Parameters<typeof dynamicGroup>[0],
): Promise<{ group: RaftGroup; leader: RaftGroupMember }> {
  const group = dynamicGroup(options);
  group.startAll();
  await group.appendAndCommit('a');
  await group.converge();
  return { group, leader: await group.waitForLeader() };
}

const listenersOf = (id: number, name = 'CONTROLLER') => [{ name, host: `node-${id}`, port: 9093 }];

function addVoter(
  group: RaftGroup,
  to: RaftGroupMember,
  voterId: number,
  overrides: object = {},
): ChangeResponse | Promise<ChangeResponse> {
  const voter = { voterId, voterDirectoryId: group.directoryIdOf(voterId), listeners: listenersOf(voterId) };
  return to.node.requests.addRaftVoter(
    withRequestDefaults(addRaftVoterApi, { clusterId: 'test-cluster', ...voter, ...overrides }),
  );
}

function removeVoter(
  group: RaftGroup,
  to: RaftGroupMember,
  voterId: number,
  overrides: object = {},
): ChangeResponse | Promise<ChangeResponse> {
  const voter = { voterId, voterDirectoryId: group.directoryIdOf(voterId) };
  return to.node.requests.removeRaftVoter(
    withRequestDefaults(removeRaftVoterApi, { clusterId: 'test-cluster', ...voter, ...overrides }),
  );
}

/** Runs the simulation until the response arrives. */
async function awaitResponse(
  group: RaftGroup,
  response: ChangeResponse | Promise<ChangeResponse>,
): Promise<ChangeResponse> {
  let result: ChangeResponse | null = null;
  void Promise.resolve(response).then((value) => (result = value));
  await group.world.runUntil(() => result !== null, 30_000);
  return result ?? {};
}

const votersOf = (member: RaftGroupMember) => member.node.voters.map(({ id }) => Number(id));
const success = { errorCode: ErrorCode.NONE };

describe('a quorum at kraft.version 1', () => {
  it('starts with the voters of its bootstrap checkpoints', async () => {
    const { group } = await startConvergedGroup({ seed: 1 });
    for (const member of group.members.values()) {
      expect(member.node.kraftVersion).toBe(1);
      expect(votersOf(member)).toEqual([1, 2, 3]);
    }
    expect(group.member(4).node.report().role).toBe('observer');
  });

  it('adds a caught-up voter, which then counts towards the majority', async () => {
    const { group, leader } = await startConvergedGroup({ seed: 2 });
    expect(await awaitResponse(group, addVoter(group, leader, 4))).toMatchObject(success);
    await group.appendAndCommit('b');
    await group.converge();
    for (const member of group.members.values()) expect(votersOf(member)).toEqual([1, 2, 3, 4]);
    // Four voters need a majority of three: commits continue with one voter down and stop with two down.
    const others = group.nodeIds.filter((id) => id !== leader.node.nodeId);
    group.kill(others[0] ?? 0);
    await group.appendAndCommit('c');
    group.kill(others[1] ?? 0);
    const offset = group.append(await group.waitForLeader(), 'd');
    await group.world.runFor(1000);
    for (const { listener } of group.members.values()) expect(listener.nextOffset).toBeLessThanOrEqual(offset);
  });

  it('removes a follower that is down', async () => {
    const { group, leader } = await startConvergedGroup({ seed: 3 });
    const [first = 0, second = 0] = [1, 2, 3].filter((id) => id !== leader.node.nodeId);
    group.kill(first);
    expect(await awaitResponse(group, removeVoter(group, leader, first))).toMatchObject(success);
    await group.appendAndCommit('b');
    await group.converge();
    expect(votersOf(leader)).not.toContain(first);
    group.kill(second);
    const offset = group.append(leader, 'c');
    await group.world.runFor(1000);
    expect(leader.listener.nextOffset).toBeLessThanOrEqual(offset);
  });

  it('a leader that removes itself from the voters resigns once the removal is committed', async () => {
    const { group, leader } = await startConvergedGroup({ seed: 4 });
    const { nodeId } = leader.node;
    expect(await awaitResponse(group, removeVoter(group, leader, nodeId))).toMatchObject(success);
    expect(leader.node.isLeader).toBe(false);
    await group.appendAndCommit('b');
    await group.converge();
    expect(group.leader?.node.nodeId).not.toBe(nodeId);
    expect(leader.node.report().role).toBe('observer');
    expect([...leader.listener.records.values()]).toEqual(['a', 'b']);
  });

  it('a leader that is removing itself from the voters does not count towards the majority', async () => {
    const { group, leader } = await startConvergedGroup({ seed: 19 });
    const { nodeId } = leader.node;
    const [, killedId = 0] = [1, 2, 3].filter((id) => id !== nodeId);
    group.kill(killedId);
    const removal = removeVoter(group, leader, nodeId);
    const offset = group.append(leader, 'b');
    // The leader stopped counting as a voter when it appended its own removal. Only one of the two remaining voters is
    // running, so record 'b' cannot be committed.
    await group.world.runFor(1000);
    for (const { listener } of group.members.values()) expect(listener.nextOffset).toBeLessThan(offset);
    group.start(killedId);
    expect(await awaitResponse(group, removal)).toMatchObject(success);
    await group.appendAndCommit('c');
    await group.converge();
    expect(votersOf(group.member(killedId))).not.toContain(nodeId);
  });

  it('elects a new leader after the old one crashes before replicating its own removal', async () => {
    const { group, leader } = await startConvergedGroup({ seed: 20, observerCount: 0 });
    const { nodeId } = leader.node;
    const [removedId = 0, remainingId = 0] = [1, 2, 3].filter((id) => id !== nodeId);
    expect(await awaitResponse(group, removeVoter(group, leader, removedId))).toMatchObject(success);
    group.kill(remainingId);
    expect((await awaitResponse(group, removeVoter(group, leader, nodeId))).errorCode).not.toBe(ErrorCode.NONE);
    group.crash(nodeId);
    group.start(nodeId);
    group.start(remainingId);
    await group.appendAndCommit('b');
    await group.converge();
    for (const member of group.members.values()) expect(votersOf(member)).toEqual([remainingId]);
    expect(group.leader?.node.nodeId).toBe(remainingId);
  });

  it('shrinks to one voter and grows again', async () => {
    const { group } = await startConvergedGroup({ seed: 5 });
    for (const id of [1, 2]) {
      const leader = await group.waitForLeader();
      expect(await awaitResponse(group, removeVoter(group, leader, id))).toMatchObject(success);
    }
    const last = await group.waitForLeader();
    expect(votersOf(last)).toEqual([3]);
    expect(await awaitResponse(group, removeVoter(group, last, 3))).toMatchObject({
      errorCode: ErrorCode.VOTER_NOT_FOUND,
    });
    await group.converge();
    expect(await awaitResponse(group, addVoter(group, last, 1))).toMatchObject(success);
    await group.appendAndCommit('b');
    await group.converge();
    for (const member of group.members.values()) expect(votersOf(member)).toEqual([1, 3]);
  });

  it('keeps its voters across a restart from snapshots', async () => {
    const { group, leader } = await startConvergedGroup({ seed: 6 });
    expect(await awaitResponse(group, addVoter(group, leader, 4))).toMatchObject(success);
    await group.converge();
    for (const { node, listener } of group.members.values()) {
      const id = { offset: listener.nextOffset, epoch: listener.lastEpoch };
      node.createSnapshot(id, 1, listener.snapshotRecords());
    }
    for (const id of group.nodeIds) group.crash(id);
    group.startAll();
    await group.appendAndCommit('b');
    await group.converge();
    for (const member of group.members.values()) expect(votersOf(member)).toEqual([1, 2, 3, 4]);
  });

  it('a node with a new disk is a new replica, which can become a voter once its old voter entry is removed', async () => {
    const { group, leader } = await startConvergedGroup({ seed: 7 });
    const lost = leader.node.nodeId === 1 ? 2 : 1;
    const oldDirectoryId = group.directoryIdOf(lost);
    group.crash(lost);
    group.replaceDisk(lost);
    group.start(lost);
    await group.appendAndCommit('b');
    await group.converge();
    expect(group.member(lost).node.report().role).toBe('observer');
    const duplicateResponse = await awaitResponse(group, addVoter(group, leader, lost));
    expect(duplicateResponse.errorCode).toBe(ErrorCode.DUPLICATE_VOTER);
    expect(await awaitResponse(group, removeVoter(group, leader, lost))).toMatchObject({
      errorCode: ErrorCode.VOTER_NOT_FOUND,
    });
    const old = { voterDirectoryId: oldDirectoryId };
    expect(await awaitResponse(group, removeVoter(group, leader, lost, old))).toMatchObject(success);
    expect(await awaitResponse(group, addVoter(group, leader, lost))).toMatchObject(success);
    await group.converge();
    expect(group.member(lost).node.report().role).toBe('follower');
  });
});

describe('nodes with auto-join enabled', () => {
  it('an auto-joining node becomes a voter once it has caught up', async () => {
    const { group } = await startConvergedGroup({ seed: 8, dynamic: { autoJoins: true } });
    await group.world.runUntil(() => votersOf(group.member(4)).length === 4, 30_000);
    await group.converge();
    for (const member of group.members.values()) expect(votersOf(member)).toEqual([1, 2, 3, 4]);
  });

  it('an auto-joining node replaces its old voter entry after losing its disk', async () => {
    const { group, leader } = await startConvergedGroup({ seed: 9, observerCount: 0, dynamic: { autoJoins: true } });
    const lost = leader.node.nodeId === 3 ? 2 : 3;
    group.crash(lost);
    group.replaceDisk(lost);
    group.start(lost);
    const isBack = () => leader.node.voters.some((voter) => voter.directoryId === group.directoryIdOf(lost));
    await group.world.runUntil(isBack, 30_000);
    await group.converge();
    expect(votersOf(leader)).toEqual([1, 2, 3]);
    expect(group.member(lost).node.report().role).toBe('follower');
  });
});

describe('voter change validation', () => {
  it('rejects a request that is sent to a follower, has the wrong cluster id, or lacks a directory id or controller listener', async () => {
    const { group, leader } = await startConvergedGroup({ seed: 10 });
    const follower = group.member(leader.node.nodeId === 1 ? 2 : 1);
    expect(addVoter(group, follower, 4)).toMatchObject({ errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER });
    expect(removeVoter(group, follower, 1)).toMatchObject({ errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER });
    expect(addVoter(group, leader, 4, { clusterId: 'other' })).toEqual({
      errorCode: ErrorCode.INCONSISTENT_CLUSTER_ID,
      errorMessage: 'The given id "other" doesn\'t match the cluster id "test-cluster"',
    });
    const noDirectory = { voterDirectoryId: 'AAAAAAAAAAAAAAAAAAAAAA' };
    expect(addVoter(group, leader, 4, noDirectory)).toEqual({
      errorCode: ErrorCode.INVALID_REQUEST,
      errorMessage: "Add voter request didn't include a valid voter",
    });
    expect(removeVoter(group, leader, 1, noDirectory)).toEqual({
      errorCode: ErrorCode.INVALID_REQUEST,
      errorMessage: "Remove voter request didn't include a valid voter",
    });
    expect(addVoter(group, leader, 4, { listeners: listenersOf(4, 'OTHER') })).toMatchObject({
      errorCode: ErrorCode.INVALID_REQUEST,
    });
  });

  it('rejects adding an existing voter and removing a non-voter', async () => {
    const { group, leader } = await startConvergedGroup({ seed: 11 });
    const key = (id: number) => `ReplicaKey(id=${id}, directoryId=${group.directoryIdOf(id)})`;
    const keys = `[${[1, 2, 3].map(key).join(', ')}]`;
    expect(addVoter(group, leader, 2)).toEqual({
      errorCode: ErrorCode.DUPLICATE_VOTER,
      errorMessage: `The voter id for ${key(2)} is already part of the set of voters ${keys}.`,
    });
    expect(removeVoter(group, leader, 4)).toEqual({
      errorCode: ErrorCode.VOTER_NOT_FOUND,
      errorMessage: `Cannot remove voter ${key(4)} from the set of voters ${keys}`,
    });
  });

  it('rejects a change while another is in progress', async () => {
    const { group, leader } = await startConvergedGroup({ seed: 12 });
    const first = addVoter(group, leader, 4);
    for (const second of [addVoter(group, leader, 4), removeVoter(group, leader, 1)]) {
      expect(second).toEqual({
        errorCode: ErrorCode.REQUEST_TIMED_OUT,
        errorMessage: 'Request timed out waiting for leader to handle previous voter change request',
      });
    }
    expect(await awaitResponse(group, first)).toMatchObject(success);
  });

  it('rejects a new voter that has never fetched or is unreachable', async () => {
    const { group, leader } = await startConvergedGroup({ seed: 13 });
    const unknownDirectory = { voterDirectoryId: 'mBqxs8cdQJCZ9Yk5Gq6f2w' };
    const behind = await awaitResponse(group, addVoter(group, leader, 4, unknownDirectory));
    expect(behind.errorCode).toBe(ErrorCode.REQUEST_TIMED_OUT);
    expect(behind.errorMessage).toContain('since it is lagging behind');
    group.kill(4);
    const unreachableResponse = await awaitResponse(group, addVoter(group, leader, 4));
    expect(unreachableResponse.errorCode).toBe(ErrorCode.REQUEST_TIMED_OUT);
    expect(unreachableResponse.errorMessage).toContain('API_VERSIONS returned an error');
    expect(votersOf(leader)).toEqual([1, 2, 3]);
  });

  it('fails a change that cannot be committed in time, and the quorum recovers afterwards', async () => {
    const { group, leader } = await startConvergedGroup({ seed: 14 });
    const others = [1, 2, 3].filter((id) => id !== leader.node.nodeId);
    for (const id of others) group.kill(id);
    const response = await awaitResponse(group, removeVoter(group, leader, others[0] ?? 0));
    expect([ErrorCode.REQUEST_TIMED_OUT, ErrorCode.NOT_LEADER_OR_FOLLOWER]).toContain(response.errorCode);
    for (const id of others) group.start(id);
    await group.appendAndCommit('b');
    await group.converge();
  });
});

describe('upgrading kraft.version from 0 to 1', () => {
  const atZero = { dynamic: { startsStatic: true } };
  const raised = async (seed: number) => {
    const { group } = await startConvergedGroup({ seed, ...atZero });
    await group.world.runUntil(() => {
      if (group.leader !== null) upgradeIfAllowed(group.leader);
      return group.leader?.node.kraftVersion === 1;
    }, 30_000);
    await group.appendAndCommit('raised');
    await group.converge();
    return group;
  };

  it('the upgrade is rejected until every voter has reported support to the leader', async () => {
    const { leader, group } = await startConvergedGroup({ seed: 16, ...atZero });
    const { epoch } = leader.node.leaderAndEpoch();
    expect(leader.node.kraftUpgradeRefusal(epoch, 1)).toBe(
      'Invalid upgrade of kraft.version to KRAFT_VERSION_1 because not all of the voters support it',
    );
    expect(leader.node.kraftUpgradeRefusal(epoch, 0)).toBeNull();
    await group.world.runUntil(() => leader.node.kraftUpgradeRefusal(epoch, 1) === null, 30_000);
    expect(leader.node.kraftVersion).toBe(0);
  });

  it('the upgrade writes the voters with their directory ids and enables voter changes', async () => {
    const group = await raised(17);
    for (const { node } of group.members.values()) {
      expect(node.kraftVersion).toBe(1);
      expect(node.voters.map(({ directoryId }) => directoryId)).toEqual([1, 2, 3].map((id) => group.directoryIdOf(id)));
    }
    const leader = await group.waitForLeader();
    expect(await awaitResponse(group, addVoter(group, leader, 4))).toMatchObject(success);
    const { nodeId } = leader.node;
    expect(await awaitResponse(group, removeVoter(group, leader, nodeId))).toMatchObject(success);
    await group.appendAndCommit('after');
    await group.converge();
    for (const member of group.members.values())
      expect(votersOf(member)).toEqual([1, 2, 3, 4].filter((id) => id !== nodeId));
  });

  it('kraft.version 1 survives a restart from snapshots and cannot be downgraded', async () => {
    const group = await raised(18);
    for (const member of group.members.values()) writeRaftNodeSnapshot(member);
    for (const id of group.nodeIds) group.crash(id);
    group.startAll();
    await group.appendAndCommit('again');
    await group.converge();
    const leader = await group.waitForLeader();
    const { epoch } = leader.node.leaderAndEpoch();
    expect(leader.node.kraftVersion).toBe(1);
    expect(leader.node.kraftUpgradeRefusal(epoch, 0)).toBe(
      'Invalid upgrade of kraft.version from version KRAFT_VERSION_1 to KRAFT_VERSION_0 because the new version is a downgrade',
    );
    expect(await awaitResponse(group, addVoter(group, leader, 4))).toMatchObject(success);
  });
});

describe('UpdateRaftVoter', () => {
  it("updates the voter's endpoints in the log and rejects an unknown directory id", async () => {
    const { group, leader } = await startConvergedGroup({ seed: 15 });
    const id = leader.node.nodeId === 1 ? 2 : 1;
    const update = (voterId: number, directoryId: string) =>
      leader.node.requests.updateRaftVoter(
        withRequestDefaults(updateRaftVoterApi, {
          clusterId: 'test-cluster',
          currentLeaderEpoch: leader.node.report().epoch,
          voterId,
          voterDirectoryId: directoryId,
          listeners: [{ name: 'CONTROLLER', host: `node-${voterId}`, port: 9099 }],
          kRaftVersionFeature: { minSupportedVersion: 0, maxSupportedVersion: 1 },
        }),
      );
    expect(update(id, 'mBqxs8cdQJCZ9Yk5Gq6f2w')).toMatchObject({ errorCode: ErrorCode.VOTER_NOT_FOUND });
    expect(update(id, group.directoryIdOf(id))).toMatchObject({ errorCode: ErrorCode.NONE });
    await group.converge();
    const follower = group.member([1, 2, 3].find((each) => each !== id && each !== leader.node.nodeId) ?? 0);
    expect(follower.node.voters.find((voter) => Number(voter.id) === id)?.port).toBe(9099);
    // The voter notices that its entry in the voter set has the wrong port, and corrects the entry with its own
    // UpdateRaftVoter request.
    const isCorrected = () => follower.node.voters.find((voter) => Number(voter.id) === id)?.port === 9093;
    await group.world.runUntil(isCorrected, 30_000);
  });
});

/** Adds and removes voters at random under message loss, network partitions and crashes. */
async function runWithFaults(seed: number, autoJoins: boolean, startsStatic = false): Promise<RaftGroup> {
  const group = dynamicGroup({ seed: `voters-${seed}`, observerCount: 2, dynamic: { autoJoins, startsStatic } });
  const { random } = group.world;
  group.startAll();
  let appended = 0;
  for (let round = 0; round < 25; round++) {
    group.lossRate = random.below(3) === 0 ? random.next() * 0.2 : 0;
    group.delayMaxMs = random.below(4) === 0 ? 50 + random.below(200) : 1 + random.below(20);
    for (const id of group.nodeIds) performRandomAction(group, id);
    for (let step = 0; step < 1 + random.below(6); step++) {
      await group.world.runFor(random.below(800));
      for (const member of group.members.values()) {
        if (member.node.isLeader) {
          if (random.below(4) === 0) upgradeIfAllowed(member);
          group.append(member, `${seed}-${appended++}`);
          const id = 1 + random.below(group.nodeIds.length);
          const key = member.node.voters.find((voter) => Number(voter.id) === id);
          // The responses are ignored: the log shows whether a change was made.
          if (key === undefined) void addVoter(group, member, id, { ackWhenCommitted: random.below(2) === 0 });
          else if (member.node.voters.length > 1) {
            void removeVoter(group, member, id, { voterDirectoryId: key.directoryId });
          }
        }
        if (random.below(12) === 0) writeRaftNodeSnapshot(member);
      }
    }
  }
  group.lossRate = 0;
  group.delayMaxMs = 5;
  group.heal();
  for (const id of group.nodeIds) if (!group.members.has(id)) group.start(id);
  await group.converge();
  await group.appendAndCommit('last');
  await group.converge();
  return group;
}

/** Upgrades kraft.version to 1 if the leader allows it. */
function upgradeIfAllowed({ node }: RaftGroupMember): void {
  const { epoch } = node.leaderAndEpoch();
  if (node.kraftUpgradeRefusal(epoch, 1) === null) node.upgradeKraftVersion(epoch, 1);
}

function performRandomAction(group: RaftGroup, id: number): void {
  const { random } = group.world;
  const isRunning = group.members.has(id);
  switch (random.below(10)) {
    case 0:
      if (isRunning) group.crash(id, random.below(2) === 0);
      return;
    case 1:
      group.isolate(id);
      return;
    case 2:
      for (const other of group.nodeIds) if (random.below(2) === 0) group.cut(id, other);
      return;
    case 3:
      group.heal();
      return;
    default:
      if (!isRunning) group.start(id);
  }
}

describe('voter changes under random faults', () => {
  const seeds = Array.from({ length: seedCount }, (_, index) => firstSeed + index);

  it.each(seeds)('no committed record is lost while voters are added and removed, seed %i', async (seed) => {
    const group = await runWithFaults(seed, false);
    // Wait until any pending voter change has finished or timed out. A new voter change must then succeed.
    await group.world.runFor(group.config.requestTimeoutMs);
    const leader = await group.waitForLeader();
    const voters = votersOf(leader);
    // Pick a voter change that is valid for the current voter set.
    const added = voters.includes(5) ? 1 : 5;
    const change = voters.length > 1 && added === 1 ? removeVoter(group, leader, 5) : addVoter(group, leader, added);
    expect(await awaitResponse(group, change)).toEqual({ ...success, errorMessage: null });
    await group.appendAndCommit('after the change');
    await group.converge();
    const [first, ...others] = [...group.members.values()].map((member) => votersOf(member));
    for (const other of others) expect(other).toEqual(first);
  });

  it.each(seeds)('no committed record is lost while kraft.version is upgraded, seed %i', async (seed) => {
    const group = await runWithFaults(seed, false, true);
    await group.world.runUntil(() => {
      const leader = group.leader;
      if (leader !== null) upgradeIfAllowed(leader);
      return leader?.node.kraftVersion === 1;
    }, 60_000);
    await group.appendAndCommit('raised');
    await group.converge();
    for (const { node } of group.members.values()) expect(node.kraftVersion).toBe(1);
  });

  it.each(seeds)('no committed record is lost with auto-join enabled, seed %i', async (seed) => {
    const group = await runWithFaults(seed, true);
    await group.world.runUntil(() => [...group.members.values()].every((each) => votersOf(each).length === 5), 60_000);
    await group.converge();
  });
});

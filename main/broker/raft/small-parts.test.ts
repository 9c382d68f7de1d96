// Unit tests of majority arithmetic, voter list parsing, the election state file and the snapshot policy.

import { describe, expect, it } from 'vitest';
import { toBrokerId } from '../../core/ids.ts';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { formatElectionState, parseElectionState, readElectionFile } from './election-state-file.ts';
import { isElectionLost, majorityEndOffset, majoritySize } from './majority.ts';
import { SnapshotPolicy } from './snapshot-policy.ts';
import { parseQuorumVoters, VoterSet } from './voter-set.ts';

describe('majority', () => {
  it('two majorities of the same voter set always overlap', () => {
    for (let voters = 1; voters <= 9; voters++) expect(2 * majoritySize(voters)).toBeGreaterThan(voters);
  });

  it('an election is lost exactly when the remaining voters cannot form a majority', () => {
    for (let voters = 1; voters <= 9; voters++) {
      for (let refusals = 0; refusals <= voters; refusals++) {
        expect(isElectionLost(voters, refusals)).toBe(voters - refusals < majoritySize(voters));
      }
    }
  });

  it('majorityEndOffset returns the largest offset that a majority has reached, for one to five voters', () => {
    const check = (ends: number[]): void => {
      const reached = majorityEndOffset(ends);
      expect(ends.filter((end) => end >= reached).length).toBeGreaterThanOrEqual(majoritySize(ends.length));
      expect(ends.filter((end) => end > reached).length).toBeLessThan(majoritySize(ends.length));
    };
    for (let code = 0; code < 4 ** 5; code++) {
      const ends = [0, 1, 2, 3, 4].map((digitIndex) => Math.floor(code / 4 ** digitIndex) % 4);
      for (let count = 1; count <= 5; count++) check(ends.slice(0, count));
    }
  });
});

describe('voters', () => {
  const toVoter = (id: number, host: string, port: number) => ({ id: toBrokerId(id), host, port });

  it('parseQuorumVoters parses controller.quorum.voters, including bracketed IPv6 addresses', () => {
    expect(parseQuorumVoters('1@localhost:9093, 2@[::1]:9094', toVoter)).toEqual([
      { id: 1, host: 'localhost', port: 9093 },
      { id: 2, host: '::1', port: 9094 },
    ]);
  });

  it('parseQuorumVoters rejects an entry that is not id@host:port and quotes it in the error', () => {
    expect(() => parseQuorumVoters('1@a:1,b:2', toVoter)).toThrow('"b:2"');
  });

  it('VoterSet rejects duplicate voter ids', () => {
    expect(() => new VoterSet([toVoter(1, 'a', 1), toVoter(1, 'b', 2)])).toThrow('twice');
  });
});

describe('the quorum-state file', () => {
  it('the directory id of the voted-for candidate is stored at data_version 1, but not at data_version 0', () => {
    const election = { epoch: 7, leader: null, votedFor: 2, votedDirectory: '6PA8LtVONMDIGoxaW_Y9TQ' };
    const text = formatElectionState(election, 1, [1, 2, 3]);
    expect(text).toBe(
      '{"leaderId":-1,"leaderEpoch":7,"votedId":2,"votedDirectoryId":"6PA8LtVONMDIGoxaW_Y9TQ","data_version":1}',
    );
    expect(parseElectionState(text)).toEqual(election);
    expect(parseElectionState(formatElectionState(election, 0, [1])).votedDirectory).toBeNull();
  });

  it.each([
    '',
    '{',
    'null',
    '[]',
    '{"data_version":2}',
    '{"data_version":0,"leaderEpoch":-1,"leaderId":-1,"votedId":-1}',
  ])('a quorum-state file that contains %j is rejected as unreadable', (text) => {
    const { disk } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
    disk.makeDirectory('/d');
    disk.writeFileAtomic('/d/quorum-state', Buffer.from(text));
    expect(() => readElectionFile(disk, '/d')).toThrow('/d/quorum-state');
  });
});

describe('SnapshotPolicy', () => {
  const limits = { recordBytesBetweenSnapshotsMax: 100, snapshotIntervalMaxMs: 1000 };

  it('requests a snapshot once the byte or time limit is reached, but only if there are new records', () => {
    const policy = new SnapshotPolicy(limits, 0);
    expect(policy.dueReason(5000)).toBeNull();
    policy.addCommittedBytes(99);
    expect(policy.dueReason(999)).toBeNull();
    expect(policy.dueReason(1000)).toContain('time');
    policy.addCommittedBytes(1);
    expect(policy.dueReason(0)).toContain('bytes');
    policy.onSnapshotCreated(1000);
    expect(policy.dueReason(9000)).toBeNull();
  });
});

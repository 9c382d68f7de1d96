// Seeded runs with continuous appends under random faults: delayed and lost messages, one-way and two-way network
// partitions, kills, paused processes, power losses with or without torn writes, and slow disks. The invariants in
// raft-group.test-kit.ts must hold throughout. Once the faults stop, the quorum must converge without losing a
// committed record.

import { describe, expect, it } from 'vitest';
import { RaftGroup, writeRaftNodeSnapshot, type RaftGroupOptions } from './raft-group.test-kit.ts';

const seedCount = Number(process.env['RAFT_SEEDS'] ?? 12);
const firstSeed = Number(process.env['RAFT_FIRST_SEED'] ?? 1);

async function runWithFaults(options: RaftGroupOptions, rounds: number): Promise<RaftGroup> {
  const group = new RaftGroup(options);
  const { random } = group.world;
  group.startAll();
  let appended = 0;
  let crashOnSendRate = 0;
  // Occasionally crash the sender or receiver just after a request is sent, and restart it at once. This checks that
  // votes and acknowledgements are durable.
  group.beforeSend = (from, to) => {
    if (random.next() >= crashOnSendRate) return;
    const victim = random.below(2) === 0 ? from : to;
    group.world.at(group.world.nowMs + random.next() * 3 * group.delayMaxMs, () => {
      if (!group.members.has(victim)) return;
      group.crash(victim, random.below(2) === 0);
      group.world.at(group.world.nowMs + random.next() * 20, () => {
        if (!group.members.has(victim)) group.start(victim);
      });
    });
  };
  for (let round = 0; round < rounds; round++) {
    group.lossRate = random.below(3) === 0 ? random.next() * 0.3 : 0;
    group.delayMaxMs = random.below(4) === 0 ? 50 + random.below(400) : 1 + random.below(20);
    crashOnSendRate = random.below(3) === 0 ? 0.02 + random.next() * 0.1 : 0;
    for (const id of group.nodeIds) performRandomAction(group, id, random);
    const steps = 1 + random.below(8);
    for (let step = 0; step < steps; step++) {
      await group.world.runFor(random.below(600));
      for (const member of group.members.values()) {
        if (member.node.isLeader) group.append(member, `${options.seed}-${appended++}`, `second of ${appended}`);
        if (random.below(10) === 0) writeRaftNodeSnapshot(member);
      }
    }
  }
  group.beforeSend = null;
  group.lossRate = 0;
  group.delayMaxMs = 5;
  group.heal();
  for (const id of group.nodeIds) {
    group.world.resume(id);
    group.world.disk(id).syncDelayMs = 0;
    if (!group.members.has(id)) group.start(id);
  }
  await group.converge();
  return group;
}

function performRandomAction(group: RaftGroup, id: number, random: RaftGroup['world']['random']): void {
  const isRunning = group.members.has(id);
  switch (random.below(12)) {
    case 0:
      if (isRunning) group.crash(id, random.below(2) === 0);
      return;
    case 1:
      if (isRunning) group.kill(id);
      return;
    case 2:
      group.isolate(id);
      return;
    case 3:
      for (const other of group.nodeIds) if (random.below(2) === 0) group.cut(id, other);
      return;
    case 4:
      group.heal();
      return;
    case 5:
      group.world.disk(id).syncDelayMs = random.below(100);
      return;
    case 6:
      group.world.pause(id);
      group.world.at(group.world.nowMs + random.below(6000), () => group.world.resume(id));
      return;
    default:
      if (!isRunning) {
        group.world.resume(id);
        group.start(id);
      }
  }
}

const seeds = Array.from({ length: seedCount }, (_, index) => firstSeed + index);

describe('raft under random faults', () => {
  it.each(seeds)('no committed record is lost with three nodes, seed %i', async (seed) => {
    const group = await runWithFaults({ seed: `three-${seed}`, voterCount: 3 }, 30);
    expect(group.committed.size).toBeGreaterThan(0);
  });

  it.each(seeds)(
    'no committed record is lost with five nodes, an observer and short log retention, seed %i',
    async (seed) => {
      const config = { retentionBytes: 2000, fetchSnapshotBytesMax: 300, fetchBytesMax: 500 };
      const group = await runWithFaults({ seed: `five-${seed}`, voterCount: 5, observerCount: 1, config }, 20);
      expect(group.committed.size).toBeGreaterThan(0);
    },
  );

  // Timeouts close to the message delay cause constant elections, with several candidates in the same epoch.
  it.each(seeds)('no committed record is lost with very short timeouts, seed %i', async (seed) => {
    const config = { electionTimeoutMs: 30, fetchTimeoutMs: 90, electionBackoffMaxMs: 20, requestTimeoutMs: 200 };
    const group = await runWithFaults({ seed: `hasty-${seed}`, voterCount: seed % 2 === 0 ? 3 : 5, config }, 30);
    expect(group.committed.size).toBeGreaterThan(0);
  });

  it.each(seeds)('no committed record is lost with two nodes, seed %i', async (seed) => {
    const group = await runWithFaults({ seed: `two-${seed}`, voterCount: 2 }, 20);
    expect(group.committed.size).toBeGreaterThan(0);
  });
});

import { describe, expect, it } from 'vitest';
import { toBrokerId } from '../../main/core/ids.ts';
import { buildVotersBatch } from '../../main/broker/raft/control-batches.ts';
import { toVotersRecord, VoterSet } from '../../main/broker/raft/voter-set.ts';
import { buildBatch } from '../../main/wire/records/batch-builder.ts';
import { SimulatedWorld } from '../../main/runtime/simulated/simulated-world.ts';
import type { SimulatedDisk } from '../../main/runtime/simulated/simulated-disk.ts';
import { CommittedMetadata } from './committed-metadata.ts';
import { primaryLogDirectory } from './log-directories.ts';

const directory = `${primaryLogDirectory}/__cluster_metadata-0`;
const name = '00000000000000000000.log';

function diskWith(...batches: readonly Buffer[]): SimulatedDisk {
  const world = new SimulatedWorld({ seed: 1 });
  const { disk } = world.runtimeFor(1);
  disk.makeDirectory(directory);
  disk.writeFileAtomic(`${directory}/${name}`, Buffer.concat(batches));
  return world.disk(1);
}

function batch(baseOffset: number, value: string, epoch = 1): Buffer {
  const rows = [{ key: null, value: Buffer.from(value), timestamp: 0 }];
  return buildBatch({ baseOffset, partitionLeaderEpoch: epoch }, rows);
}

function voters(baseOffset: number, ...ids: readonly number[]): Buffer {
  const all = ids.map((id) => ({ id: toBrokerId(id), host: 'h', port: 1, directoryId: 'mBqxs8cdQJCZ9Yk5Gq6f2w' }));
  return buildVotersBatch({ baseOffset, epoch: 1, timestampMs: 0 }, toVotersRecord(new VoterSet(all)));
}

function violationsOf(act: (committed: CommittedMetadata) => void): string[] {
  const found: string[] = [];
  const committed = new CommittedMetadata((rule) => found.push(rule));
  act(committed);
  committed.check();
  return found;
}

describe('CommittedMetadata', () => {
  it('allows logs to grow, and to differ above their high watermarks', () => {
    const found = violationsOf((committed) => {
      committed.collect(1, diskWith(batch(0, 'a'), batch(1, 'b')), 1);
      committed.collect(2, diskWith(batch(0, 'a'), batch(1, 'c')), 2);
    });
    expect(found).toEqual([]);
  });

  it.each([
    ['other records', batch(1, 'c')],
    ['the same records of another epoch', batch(1, 'b', 2)],
  ])('reports a committed batch that is replaced by %s', (_what, other) => {
    const found = violationsOf((committed) => {
      committed.collect(1, diskWith(batch(0, 'a'), batch(1, 'b')), 2);
      committed.collect(2, diskWith(batch(0, 'a'), other), 2);
    });
    expect(found).toEqual(['committed-metadata-changed']);
  });
});

it('CommittedMetadata reports consecutive voter sets that differ by more than one voter', () => {
  const disk = diskWith(voters(0, 1, 2, 3), voters(1, 1, 2), batch(2, 'a'), voters(3, 1, 2, 4));
  expect(violationsOf((committed) => committed.collect(1, disk, 4))).toEqual([]);
  const jumped = diskWith(voters(0, 1, 2, 3), voters(1, 1, 2, 4));
  expect(violationsOf((committed) => committed.collect(1, jumped, 2))).toEqual(['voters-jumped']);
});

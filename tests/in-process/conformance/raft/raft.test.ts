// Runs Highwater's Raft implementation on metadata logs, snapshots and quorum-state files written by Apache Kafka
// 4.3.1. Highwater must be able to continue from these files, and must write them in the same format.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  buildLeaderChangeBatch,
  readControlBatch,
  buildSnapshotFooterBatch,
  buildSnapshotHeaderBatch,
} from '../../../../main/broker/raft/control-batches.ts';
import { formatElectionState, parseElectionState } from '../../../../main/broker/raft/election-state-file.ts';
import { latin1StringCodec, RaftGroup } from '../../../../main/broker/raft/raft-group.test-kit.ts';
import { encodeSnapshot } from '../../../../main/broker/raft/snapshots.ts';
import { iterateBatches, type RecordBatch } from '../../../../main/wire/records/record-batch.ts';
import { readBatchRecords } from '../../../../main/wire/records/record.ts';
import { readTarGz, type TarEntry } from '../log/tar.ts';

const datadir = new URL('../vectors/datadir/', import.meta.url);
const nodeIds = [1, 2, 3];

function metadataFiles(name: string): Map<string, Buffer> {
  const entries: TarEntry[] = readTarGz(readFileSync(new URL(`${name}.tar.gz`, datadir)));
  const files = new Map<string, Buffer>();
  for (const entry of entries) {
    const match = /__cluster_metadata-0\/([^/]+)$/.exec(entry.name);
    if (match?.[1] !== undefined) files.set(match[1], Buffer.from(entry.bytes));
  }
  return files;
}

function first(batches: Iterable<RecordBatch>): RecordBatch {
  for (const batch of batches) return batch;
  throw new Error('no batch');
}

describe.each(['crashed', 'clean'])('Highwater’s Raft implementation on Kafka’s “%s” data directories', (kind) => {
  const files = new Map(nodeIds.map((id) => [id, metadataFiles(`${kind}-node-${id}`)]));
  const elections = nodeIds.map((id) => parseElectionState(String(files.get(id)?.get('quorum-state'))));

  it('continues Kafka’s metadata log at a later epoch without losing a record', async () => {
    const group = new RaftGroup({
      seed: kind,
      voterCount: 3,
      isContinued: true,
      prepareDisk: (disk, nodeId) => {
        disk.makeDirectory('/data/__cluster_metadata-0');
        for (const [name, bytes] of files.get(nodeId) ?? []) {
          disk.writeFileAtomic(`/data/__cluster_metadata-0/${name}`, bytes);
        }
      },
    });
    group.startAll();
    const ends = nodeIds.map((id) => group.member(id).node.logEndOffset);
    const offset = await group.appendAndCommit('one of ours');
    await group.converge();
    // The new record must follow Kafka's last record. A few leader-change records may lie between them.
    expect(offset).toBeGreaterThan(Math.max(...ends));
    expect(offset).toBeLessThan(Math.max(...ends) + 5);
    const { epoch } = (await group.waitForLeader()).node.report();
    expect(epoch).toBeGreaterThan(Math.max(...elections.map((election) => election.epoch)));
    for (const id of nodeIds) expect(group.member(id).listener.snapshotsSeen).toBe(1);
    group.crash(1);
    group.start(1);
    await group.converge();
  });

  it('writes quorum-state files with the same bytes as Kafka', () => {
    for (const id of nodeIds) {
      const text = String(files.get(id)?.get('quorum-state'));
      expect(formatElectionState(parseElectionState(text), 0, nodeIds)).toBe(text);
    }
  });

  it('writes leader-change batches with the same bytes as Kafka', () => {
    const log = files.get(1)?.get('00000000000000000000.log') ?? Buffer.alloc(0);
    const batch = first(iterateBatches(log));
    const batchOptions = { baseOffset: 0, epoch: batch.partitionLeaderEpoch, timestampMs: batch.baseTimestamp };
    expect(
      buildLeaderChangeBatch(batchOptions, { leader: 3, voters: [1, 2, 3], grantingVoters: [3, 1] }, null).equals(
        batch.bytes,
      ),
    ).toBe(true);
  });

  it('writes snapshots with the same header, footer and batch layout as Kafka', () => {
    for (const id of nodeIds) {
      for (const [name, bytes] of files.get(id) ?? []) {
        if (!name.endsWith('.checkpoint')) continue;
        const batches = [...iterateBatches(bytes)];
        const [header, ...rest] = batches;
        const footer = rest.pop();
        if (header === undefined || footer === undefined) throw new Error(`${name} is no snapshot`);
        const epoch = header.partitionLeaderEpoch;
        const lastContainedMs = readControlBatch(header).lastContainedLogTimestampMs ?? -1;
        const at = (batch: RecordBatch): { baseOffset: number; epoch: number; timestampMs: number } => ({
          baseOffset: batch.baseOffset,
          epoch,
          timestampMs: batch.baseTimestamp,
        });
        expect(buildSnapshotHeaderBatch(at(header), lastContainedMs, null).equals(header.bytes)).toBe(true);
        expect(buildSnapshotFooterBatch(at(footer)).equals(footer.bytes)).toBe(true);
        const records = rest.flatMap((batch) =>
          [...readBatchRecords(batch)].map(({ value }) => value?.toString('latin1') ?? ''),
        );
        const contents = {
          timestampMs: 1,
          lastContainedLogTimestampMs: lastContainedMs,
          records,
          dynamicVoters: null,
          batchBytesMax: 8 * 1024 * 1024,
        };
        const encoded = encodeSnapshot(epoch, contents, latin1StringCodec);
        const shape = (each: Buffer): unknown =>
          [...iterateBatches(each)].map((batch) => [
            batch.baseOffset,
            batch.lastOffset,
            batch.isControl,
            batch.sizeInBytes,
          ]);
        expect(shape(encoded)).toEqual(shape(bytes));
      }
    }
  });
});

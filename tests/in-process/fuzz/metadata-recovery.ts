// Fuzzes metadata recovery: it corrupts a node's metadata log, snapshots or election state, and restarts the node. The
// node must either replay a gapless prefix of the committed records, or fail with an error that names the path.

import { LogDirectoryError, LogError } from '../../../main/broker/log/log-error.ts';
import { RaftGroup, type RaftGroupMember } from '../../../main/broker/raft/raft-group.test-kit.ts';
import { RecordsError } from '../../../main/wire/records/errors.ts';
import type { Disk, Random } from '../../../main/runtime/runtime.ts';
import { FuzzFinding, isProgrammingError, pickRandom, type FuzzTarget } from './fuzz-target.ts';
import { corruptFile, listFilesRecursively, overwriteFile, type FileCorruption } from './log-recovery.ts';

const root = '/data';
const nodeId = 1;
const waitMs = 20_000;

/** The committed records by offset. */
type Committed = ReadonlyMap<number, string>;
type RecordedQuorum = { readonly files: ReadonlyMap<string, Buffer>; readonly committed: Committed };

function createSnapshot({ node, listener }: RaftGroupMember): void {
  node.createSnapshot({ offset: listener.nextOffset, epoch: listener.lastEpoch }, 1, listener.snapshotRecords());
}

/**
 * Runs a single-voter quorum through appends, snapshots and restarts, and returns its final files and committed
 * records.
 */
async function runQuorum(random: Random, config: Readonly<Record<string, number>>): Promise<RecordedQuorum> {
  const group = new RaftGroup({ seed: random.below(1e9), voterCount: 1, config });
  group.startAll();
  for (let step = 5 + random.below(30); step > 0; step--) {
    const leader = await group.waitForLeader();
    const records = Array.from(
      { length: 1 + random.below(4) },
      () => `r${random.below(1e9)}${'x'.repeat(random.below(60))}`,
    );
    const last = group.append(leader, ...records);
    await group.world.runUntil(() => leader.listener.nextOffset > last, waitMs);
    if (random.below(6) === 0) createSnapshot(leader);
    if (random.below(10) === 0) {
      group.kill(nodeId);
      group.start(nodeId);
    }
  }
  const { listener, node } = await group.waitForLeader();
  await group.world.runUntil(() => listener.nextOffset === node.logEndOffset, waitMs);
  const committed = new Map(listener.records);
  if (random.below(2) === 0) await node.shutdown(0);
  group.kill(nodeId);
  const { disk } = group.world.runtimeFor(nodeId);
  return {
    files: new Map(listFilesRecursively(disk, root).map((path) => [path, Buffer.from(disk.readFile(path))])),
    committed,
  };
}

function writeFiles(disk: Disk, files: RecordedQuorum['files']): void {
  disk.makeDirectory(`${root}/__cluster_metadata-0`);
  for (const [path, bytes] of files) overwriteFile(disk, path, bytes);
}

function rethrowUnlessNamesPath(error: unknown): void {
  const isTyped = error instanceof LogDirectoryError || error instanceof LogError || error instanceof RecordsError;
  const isOwn = isTyped || (error instanceof Error && !isProgrammingError(error));
  if (isOwn && error.message.includes(root)) return;
  throw error;
}

async function runOnce(random: Random): Promise<number> {
  const config = {
    segmentBytes: pickRandom(random, [600, 1500, 8000]),
    retentionBytes: pickRandom(random, [400, 2000, -1]),
  };
  const { files, committed } = await runQuorum(random, config);
  let corruption: FileCorruption | null = null;
  const errors: unknown[] = [];
  const group = new RaftGroup({
    seed: random.below(1e9),
    voterCount: 1,
    config,
    isContinued: true,
    prepareDisk: (disk) => {
      writeFiles(disk, files);
      corruption = corruptFile(disk, root, random);
    },
    onFailure: (_, error) => errors.push(error),
  });
  try {
    await startAndExamine(group, committed, errors);
  } catch (error) {
    const { path, mutation } = corruption ?? { path: '', mutation: '' };
    if (error instanceof Error) error.message += ` [${path} ${mutation}]`;
    throw error;
  }
  return 1;
}

async function startAndExamine(group: RaftGroup, committed: Committed, errors: readonly unknown[]): Promise<void> {
  try {
    group.startAll();
  } catch (error) {
    return rethrowUnlessNamesPath(error);
  }
  const { node, listener } = group.member(nodeId);
  const isReady = (): boolean => node.isLeader && listener.leader?.leaderId === nodeId;
  await group.world.runUntil(() => errors.length > 0 || isReady(), waitMs);
  const [error] = errors;
  if (error !== undefined) return rethrowUnlessNamesPath(error);
  const end = listener.nextOffset;
  for (const [offset, record] of listener.records) {
    if (committed.get(offset) === record) continue;
    throw new FuzzFinding(`offset ${offset} is served as ${record}, was ${committed.get(offset) ?? 'nothing'}`);
  }
  // The replay must have no gaps. Skip offset `end - 1`, which holds the leader-change record that the node wrote when
  // it restarted.
  for (const [offset, record] of committed) {
    if (offset < end - 1 && !listener.records.has(offset)) {
      throw new FuzzFinding(`${record} at offset ${offset} is missing below ${end}`);
    }
  }
  const last = group.append(group.member(nodeId), 'after');
  await group.world.runUntil(() => errors.length > 0 || listener.nextOffset > last, waitMs);
  if (errors.length > 0) throw errors[0];
  if (listener.records.get(last) !== 'after') throw new FuzzFinding(`what was appended at ${last} is not there`);
}

export const metadataRecoveryFuzzTarget: FuzzTarget = { name: 'recovery:metadata', run: runOnce };

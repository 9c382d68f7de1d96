// Reads and formats the offset checkpoints, leader-epoch-checkpoint and partition.metadata in Kafka's text formats.
// Parsing is strict. The readers distinguish a missing file (null) from a damaged one (DamagedCheckpointError), so that
// callers can handle the two differently.

import { toLeaderEpoch, toOffset, toTopicId, type TopicId } from '../../core/ids.ts';
import { DiskError, type Disk } from '../../runtime/runtime.ts';
import type { EpochEntry } from './log-types.ts';

const version = '0';

export class DamagedCheckpointError extends Error {
  override readonly name = 'DamagedCheckpointError';
}

/**
 * Parses the `topic partition offset` lines into a map keyed by `topic-partition`. Returns null if the file is missing.
 */
export function readOffsetCheckpoint(disk: Disk, path: string): Map<string, number> | null {
  const lines = readLines(disk, path);
  if (lines === null) return null;
  const offsets = new Map<string, number>();
  for (const line of lines) {
    const [topic, partition, offset, ...rest] = line.split(' ');
    if (topic === undefined || partition === undefined || rest.length > 0) throw damagedCheckpointError(path, line);
    offsets.set(`${topic}-${wholeNumber(partition, path, line)}`, wholeNumber(offset, path, line));
  }
  return offsets;
}

type OffsetCheckpointLine = { readonly topic: string; readonly partition: number; readonly offset: number };

export function formatOffsetCheckpoint(lines: readonly OffsetCheckpointLine[]): string {
  const rows = lines.map((line) => `${line.topic} ${line.partition} ${line.offset}\n`);
  return `${version}\n${lines.length}\n${rows.join('')}`;
}

/**
 * Reads a leader-epoch-checkpoint file, or returns null if it is missing. An empty file is valid, because Kafka creates
 * one before the first epoch.
 */
export function readEpochCheckpoint(disk: Disk, path: string): EpochEntry[] | null {
  const lines = readLines(disk, path);
  if (lines === null) return null;
  return lines.map((line) => {
    const [epoch, startOffset, ...rest] = line.split(' ');
    if (rest.length > 0) throw damagedCheckpointError(path, line);
    return {
      epoch: toLeaderEpoch(wholeNumber(epoch, path, line)),
      startOffset: toOffset(wholeNumber(startOffset, path, line)),
    };
  });
}

export function formatEpochCheckpoint(entries: readonly EpochEntry[]): string {
  const rows = entries.map((entry) => `${entry.epoch} ${entry.startOffset}\n`);
  return `${version}\n${entries.length}\n${rows.join('')}`;
}

/**
 * Reads the topic id from partition.metadata, or returns null if the file is missing. A malformed file throws
 * DamagedCheckpointError, unless `mayBePartiallyWritten` is set, which treats it as missing.
 */
export function readPartitionMetadata(
  disk: Disk,
  path: string,
  options: { readonly mayBePartiallyWritten: boolean },
): TopicId | null {
  const text = readText(disk, path);
  if (text === null) return null;
  const found = /^version: 0\s+topic_id: ([A-Za-z0-9_-]{22})\s*$/.exec(text)?.[1];
  if (found !== undefined) return toTopicId(found);
  if (options.mayBePartiallyWritten) return null;
  throw new DamagedCheckpointError(
    `${path} is not a partition.metadata of version 0. Restore it, or remove the partition's directory so that it is copied from the other replicas.`,
  );
}

export function formatPartitionMetadata(topicId: TopicId): string {
  return `version: 0\ntopic_id: ${topicId}`;
}

/**
 * Replaces a small file by renaming a temporary file over it, without a sync. Other processes see either the old or the
 * new contents, but a power loss may leave the file partially written. Use this function only for files that recovery
 * can rebuild, and `writeFileAtomic` for all others.
 */
export function replaceFile(disk: Disk, path: string, text: string): void {
  const temporary = `${path}.tmp`;
  const file = disk.open(temporary, 'create');
  try {
    file.truncate(0);
    file.write(Buffer.from(text), 0);
  } finally {
    file.close();
  }
  disk.rename(temporary, path);
}

/**
 * Writes `text` directly to `path`, without a temporary file or a sync. An existing file is not truncated, so it must
 * not be longer than `text`.
 */
export function writeNewFile(disk: Disk, path: string, text: string): void {
  const file = disk.open(path, 'create');
  try {
    if (text !== '') file.write(Buffer.from(text), 0);
  } finally {
    file.close();
  }
}

/**
 * Reads a file as text, or returns null if the file is missing. Catching the not-found error instead of checking for
 * existence first saves one system call for each of thousands of files.
 */
function readText(disk: Disk, path: string): string | null {
  try {
    return Buffer.from(disk.readFile(path)).toString('utf8');
  } catch (error) {
    if (error instanceof DiskError && error.code === 'not-found') return null;
    throw error;
  }
}

function readLines(disk: Disk, path: string): string[] | null {
  const text = readText(disk, path);
  if (text === null) return null;
  if (text.length === 0) return [];
  // A missing final newline means that the file is truncated, possibly inside a number: "73" would read as "7".
  if (!text.endsWith('\n')) throw new DamagedCheckpointError(`${path} ends inside a line`);
  const [first, count, ...lines] = text.slice(0, -1).split('\n');
  if (first !== version) throw new DamagedCheckpointError(`${path} has version ${first ?? ''}, not ${version}`);
  if (wholeNumber(count, path, count) !== lines.length) {
    throw new DamagedCheckpointError(`${path} declares ${count ?? ''} lines and has ${lines.length}`);
  }
  return lines;
}

function wholeNumber(text: string | undefined, path: string, line: string | undefined): number {
  if (text === undefined || !/^\d{1,19}$/.test(text) || !Number.isSafeInteger(Number(text)))
    throw damagedCheckpointError(path, line);
  return Number(text);
}

function damagedCheckpointError(path: string, line: string | undefined): DamagedCheckpointError {
  return new DamagedCheckpointError(`${path} has an invalid line: ${line ?? ''}`);
}

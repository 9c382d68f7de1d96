// Keeps a copy of the batches that a truncation or a power loss discards, so that the run of a failure can list them.
//
// The copy must never change what the broker does. It therefore uses the disk and the clock without injected faults,
// opens the segments itself, syncs nothing, sets no timer and ignores every disk error. The broker never serves it.

import { int32At } from '../../core/encoding/big-endian.ts';
import {
  discardedMax,
  nameDiscardedFile,
  namePurgeMark,
  parseDiscardedFiles,
  parsePurgeMarks,
} from '../../core/partitions/discarded-files.ts';
import { isInternalTopic } from '../../core/partitions/internal-topics.ts';
import { DiskError, type File, type OpenMode, type Runtime } from '../../runtime/runtime.ts';
import { logOverheadBytes, RecordBatch, recordBatchOverheadBytes } from '../../wire/records/record-batch.ts';
import { parsePartitionDirectory } from './directory-names.ts';
import type { LogConfig } from './log-config.ts';

/** Receives a file whose bytes from `position` on are about to be discarded. */
export type DiscardListener = (path: string, position: number) => void;

export type RetainedPartition = {
  readonly topicId: string;
  readonly partition: number;
  readonly log: {
    readonly logStartOffset: number;
    readonly config: Pick<LogConfig, 'hasDeletePolicy' | 'retentionMs'>;
  };
};

/** The copy is not written if it would leave less than this to the logs. */
const reserveBytes = 64 * 1024 * 1024;
/** Only older files make room for new ones, which limits the work that one failure can cause. */
const replaceableAfterMs = 60_000;
/** A failover can truncate thousands of logs, which share one listing of the folder for this long. */
const listingMs = 1000;

export class DiscardedCopy {
  /** Set by the broker once it has metadata. */
  findTopicId: (topic: string) => string | undefined = () => undefined;
  readonly #runtime: Pick<Runtime, 'disk' | 'clock'>;
  readonly #folder: string;
  readonly #brokerId: number;
  /** This broker's files, oldest first. */
  #files: ReturnType<typeof parseDiscardedFiles> = [];
  #listedMs = -Infinity;
  #expiredMs = -Infinity;
  /** The largest timestamp of each file that `expire` has had to read, by its name. */
  readonly #timestamps = new Map<string, number>();

  constructor(runtime: Pick<Runtime, 'disk' | 'clock'>, folder: string, brokerId: number) {
    [this.#runtime, this.#folder, this.#brokerId] = [runtime, folder, brokerId];
  }

  /** Ignores every file but the segments of the user's topics. */
  readonly keep: DiscardListener = (path, position) => {
    const log = parsePartitionDirectory(/([^/\\]+)[/\\]\d+\.log$/.exec(path)?.[1] ?? '');
    const topicId = log?.state === 'live' && !isInternalTopic(log.topic) ? this.findTopicId(log.topic) : undefined;
    if (log === null || topicId === undefined) return;
    ignoreDiskError(() => {
      const tail = this.#withFile(path, 'read', (file) => {
        const size = file.size();
        const bytes = Buffer.allocUnsafe(this.#makeRoom(Math.min(size - position, discardedMax.segmentBytes)));
        return bytes.subarray(0, file.read(bytes, 0, bytes.length, size - bytes.length));
      });
      this.#write(topicId, log.partition, tail);
    });
  };

  /**
   * Deletes a partition's records before `offset` from the copies of all brokers, including those that are down. Like a
   * segment, a file stays while it has later records, and the mark then hides the others.
   */
  forgetBefore(topicId: string, partition: number, offset: number): void {
    const { disk, clock } = this.#runtime;
    const mark = `${this.#folder}/${namePurgeMark(topicId, partition, offset)}`;
    ignoreDiskError(() => {
      const names = this.#list();
      const remove = (files: readonly { readonly name: string; readonly partition: number }[]): void => {
        for (const file of files) if (file.partition === partition) disk.remove(`${this.#folder}/${file.name}`);
      };
      remove(parseDiscardedFiles(names).filter((file) => file.topicId === topicId && file.to <= offset));
      disk.makeDirectory(this.#folder);
      disk.open(mark, 'create').close();
      disk.setModifiedMs(mark, clock.wallMs());
      remove(parsePurgeMarks(names, topicId).filter((each) => each.offset < offset));
    });
  }

  /** Applies the partitions' retention to the copies of all brokers. Like segments, files expire whole and in order. */
  expire(partitions: Iterable<RetainedPartition>): void {
    const { clock } = this.#runtime;
    if (clock.monotonicMs() < this.#expiredMs + listingMs) return;
    this.#expiredMs = clock.monotonicMs();
    ignoreDiskError(() => {
      const names = this.#list();
      for (const name of this.#timestamps.keys()) if (!names.includes(name)) this.#timestamps.delete(name);
      const files = parseDiscardedFiles(names).sort((one, other) => one.to - other.to);
      const filesByPartition = Map.groupBy(files, ({ topicId, partition }) => `${topicId} ${partition}`);
      for (const { topicId, partition, log } of files.length === 0 ? [] : partitions) {
        const { hasDeletePolicy, retentionMs } = log.config;
        let endOffset = 0;
        for (const file of filesByPartition.get(`${topicId} ${partition}`) ?? []) {
          const isOld = hasDeletePolicy && retentionMs >= 0 && clock.wallMs() - this.#timestampOf(file) > retentionMs;
          if (!isOld && file.to > log.logStartOffset) break;
          endOffset = file.to;
        }
        if (endOffset > 0) this.forgetBefore(topicId, partition, endOffset);
      }
    });
  }

  /** As with a segment, the time of the file counts if its records have no timestamps. */
  #timestampOf({ name, wallMs, bytes: sizeBytes }: ReturnType<typeof parseDiscardedFiles>[number]): number {
    const known = this.#timestamps.get(name);
    if (known !== undefined) return known;
    const bytes = Buffer.from(this.#runtime.disk.readFile(`${this.#folder}/${name}`));
    // Another broker may still be writing the file, or a crash has cut it short.
    if (bytes.length < sizeBytes) return wallMs;
    let largest = -1;
    for (let position = 0; position + recordBatchOverheadBytes <= bytes.length;) {
      largest = Math.max(largest, new RecordBatch(bytes, position).maxTimestamp);
      position += Math.max(
        recordBatchOverheadBytes,
        int32At(bytes, position + logOverheadBytes - 4) + logOverheadBytes,
      );
    }
    const timestamp = largest < 0 ? wallMs : largest;
    this.#timestamps.set(name, timestamp);
    return timestamp;
  }

  #list(): readonly string[] {
    const { disk } = this.#runtime;
    return disk.isDirectory(this.#folder) ? disk.list(this.#folder) : [];
  }

  /** Returns how many of the wanted bytes fit. */
  #makeRoom(wantedBytes: number): number {
    const { disk, clock } = this.#runtime;
    if (wantedBytes <= 0) return 0;
    if (clock.monotonicMs() > this.#listedMs + listingMs) {
      this.#files = parseDiscardedFiles(this.#list())
        .filter(({ brokerId }) => brokerId === this.#brokerId)
        .sort((one, other) => one.wallMs - other.wallMs);
      this.#listedMs = clock.monotonicMs();
    }
    for (;;) {
      const [oldest] = this.#files;
      const freeBytes = this.#files.reduce((free, { bytes }) => free - bytes, discardedMax.bytes);
      const room = this.#files.length < discardedMax.files ? Math.max(0, Math.min(wantedBytes, freeBytes)) : 0;
      if (room === wantedBytes || oldest === undefined || clock.wallMs() < oldest.wallMs + replaceableAfterMs)
        return room;
      disk.remove(`${this.#folder}/${oldest.name}`);
      this.#files.shift();
    }
  }

  #write(topicId: string, partition: number, tail: Buffer): void {
    const { disk, clock } = this.#runtime;
    const whole = findWholeBatches(tail);
    if (whole === null) return;
    const batches = tail.subarray(whole.first);
    disk.makeDirectory(this.#folder);
    if (disk.volume(this.#folder).usableBytes < batches.length + reserveBytes) return;
    const file = {
      topicId,
      partition,
      from: new RecordBatch(tail, whole.first).baseOffset,
      to: new RecordBatch(tail, whole.last).nextOffset,
      brokerId: this.#brokerId,
      wallMs: Math.floor(clock.wallMs()),
      bytes: batches.length,
    };
    const name = nameDiscardedFile(file);
    this.#files.push({ ...file, name });
    this.#withFile(`${this.#folder}/${name}`, 'create', (opened) => opened.write(batches, 0));
  }

  #withFile<Result>(path: string, mode: OpenMode, use: (file: File) => Result): Result {
    const file = this.#runtime.disk.open(path, mode);
    try {
      return use(file);
    } finally {
      file.close();
    }
  }
}

/** The end of a segment can begin within a batch. Returns the positions of the first and the last whole one. */
function findWholeBatches(tail: Buffer): { readonly first: number; readonly last: number } | null {
  const magicAt = 16;
  // The steps are limited, because record values can be made to look like the beginnings of batches.
  for (let first = 0, steps = 0; first + recordBatchOverheadBytes <= tail.length && steps < tail.length; first++) {
    for (let last = first; tail[last + magicAt] === 2; steps++) {
      const size = int32At(tail, last + logOverheadBytes - 4) + logOverheadBytes;
      if (size < recordBatchOverheadBytes) break;
      if (last + size === tail.length) return { first, last };
      last += size;
    }
  }
  return null;
}

function ignoreDiskError(act: () => void): void {
  try {
    act();
  } catch (error) {
    if (!(error instanceof DiskError)) throw error;
  }
}

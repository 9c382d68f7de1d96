// Writes a topic's seed records exactly once, even if the process is killed in the middle.
//
// Before each batch is sent, a checkpoint saves the number of records written so far and the topic's end offsets. After
// a crash, only that one batch is in doubt: any subset of its partitions may have received it. The next run reads the
// topic from the saved offsets, and resends only the records that are missing. It compares contents instead of counting
// offsets, so another client's record is mistaken for a seed record only if it has the same key and value.

import { encodeBase64 } from '../core/encoding/bytes.ts';
import { crc32c } from '../wire/records/crc32c.ts';
import type { SeedProgressStore } from './seed-progress.ts';
import type { SeedRecord, SeedRecordSource } from './seed-records.ts';
import type { TopicSeedingTarget, StoredRecord } from './seed-target.ts';

export type WriteSeedRecordsOptions = {
  readonly target: Omit<TopicSeedingTarget, 'hasRecords'>;
  readonly store: SeedProgressStore;
  readonly records: SeedRecordSource;
  readonly schemaIds: string;
  /**
   * A fingerprint of the file or generator settings that the records come from. It is saved once all records are
   * written, so that a later run can detect a change.
   */
  readonly source: string;
  readonly batchRecordsMax: number;
  /** Called before each batch. It can delay the batch, or return false to stop. */
  readonly beforeBatch: (recordCount: number) => Promise<boolean>;
};

export type TopicSeedingOutcome =
  | { readonly kind: 'complete'; readonly total: number; readonly wasResumed: boolean }
  | { readonly kind: 'stopped' }
  /**
   * Seeding was interrupted earlier and cannot be resumed. Either the seed records or their schemas have changed, or
   * the log no longer contains the last records that were written.
   */
  | { readonly kind: 'abandoned'; readonly reason: string }
  | { readonly kind: 'rejected'; readonly reason: string };

const batchBytesMax = 512 * 1024;
const changedSeed = { kind: 'abandoned', reason: 'its records or its schema have since changed' } as const;

export async function writeSeedRecords(write: WriteSeedRecordsOptions): Promise<TopicSeedingOutcome> {
  const { target, store, schemaIds } = write;
  const saved = store.get(target.topicId);
  const endOffsets = await target.endOffsets();
  const isEmpty = endOffsets.every((offset) => offset === 0);
  const resumed = saved?.state === 'writing' && !isEmpty ? saved : null;
  if (resumed !== null && resumed.schemaIds !== schemaIds) return changedSeed;
  const found = resumed === null ? [] : await target.readBetween(resumed.endOffsets, endOffsets);
  if (found === null) return { kind: 'abandoned', reason: 'its last records are no longer in the log' };
  const present = new PresentRecords(found);
  const [written, inDoubt] = [resumed?.written ?? 0, resumed?.sent ?? 0];
  let [total, checksum] = [0, 0];
  /** The count and checksum of the input records that precede the current batch. */
  let start = { written: 0, checksum: 0 };
  let batch: SeedRecord[] = [];
  let batchBytes = 0;

  const flush = async (): Promise<TopicSeedingOutcome | null> => {
    const isInDoubt = total <= inDoubt;
    const missing = isInDoubt ? batch.filter((record) => !present.take(record)) : batch;
    if (!(await write.beforeBatch(missing.length))) return { kind: 'stopped' };
    if (missing.length > 0) {
      // Save the end offsets only before a batch's first send. After a crash, recovery searches for the batch's records
      // starting at these offsets. If a resend saved newer offsets, recovery would miss the records already written and
      // duplicate them.
      if (!isInDoubt) {
        const before = await target.endOffsets();
        store.set(target.topicId, { state: 'writing', ...start, sent: total, schemaIds, endOffsets: before });
      }
      const failure = await target.write(missing);
      if (failure !== null) return { kind: 'rejected', reason: `${missing[failure.index]?.origin}: ${failure.reason}` };
    }
    [batch, batchBytes, start] = [[], 0, { written: total, checksum }];
    return null;
  };

  for await (const record of write.records()) {
    total += 1;
    checksum = addToChecksum(checksum, record);
    if (total <= written) {
      if (total === written && checksum !== resumed?.checksum) return changedSeed;
      start = { written: total, checksum };
      continue;
    }
    // Assign records without a key to the partitions round-robin. Otherwise the producer would send the whole batch to
    // one partition.
    batch.push(record.key === null ? { ...record, partition: (total - 1) % endOffsets.length } : record);
    batchBytes += (record.key?.length ?? 0) + (record.value?.length ?? 0);
    const isFull = total === inDoubt || batch.length >= write.batchRecordsMax || batchBytes >= batchBytesMax;
    const outcome = isFull ? await flush() : null;
    if (outcome !== null) return outcome;
  }
  if (total < written) return changedSeed;
  const outcome = await flush();
  if (outcome !== null) return outcome;
  store.set(target.topicId, { state: 'complete', source: write.source });
  return { kind: 'complete', total, wasResumed: resumed !== null };
}

/**
 * The records that reached the topic since the seeding progress was last saved. Records with the same key and value are
 * counted together.
 */
class PresentRecords {
  readonly #counts = new Map<string, number>();

  constructor(records: readonly StoredRecord[]) {
    for (const { key, value } of records) {
      const content = JSON.stringify([key, value]);
      this.#counts.set(content, (this.#counts.get(content) ?? 0) + 1);
    }
  }

  /**
   * Returns whether this multiset holds a record with the same key and value. If so, its count is decremented, so that
   * each record matches only once.
   */
  take({ key, value }: SeedRecord): boolean {
    const content = JSON.stringify([key && encodeBase64(key), value && encodeBase64(value)]);
    const count = this.#counts.get(content) ?? 0;
    if (count === 0) return false;
    this.#counts.set(content, count - 1);
    return true;
  }
}

function addToChecksum(checksum: number, { key, value }: SeedRecord): number {
  return [key, value].reduce((sum, part) => (part === null ? sum : crc32c(part, 0, part.length, sum)), checksum);
}

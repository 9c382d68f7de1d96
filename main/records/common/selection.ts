// Converts selected messages to the form in which a job saves them, and splits them into requests.

import { copiedRecordsMax, type RecordView, type PartitionOffset } from '../../contract/endpoints/records.ts';
import type { Previewed } from '../../contract/previewed.ts';
import type { RecordSelection } from '../../contract/record-job-views.ts';
import { selectPending, type WriteAccount } from '../../contract/write-account.ts';

type SelectionChunk = { readonly indexes: number[]; readonly places: PartitionOffset[] };

const chunkBytesMax = 4 * 1024 * 1024;

export function toSelection(messages: readonly RecordView[]): RecordSelection {
  return messages.map(({ partition, offset, keyBytes, valueBytes }) => [
    partition,
    offset,
    Math.max(0, keyBytes) + Math.max(0, valueBytes),
  ]);
}

/** Returns the records that remain to be sent. Small chunks keep progress visible, and let the user stop promptly. */
export function splitPending(selection: RecordSelection, account: WriteAccount): SelectionChunk[] {
  const isPending = selectPending(account);
  const chunks: SelectionChunk[] = [];
  let bytes = 0;
  for (const [index, [partition, offset, size]] of selection.entries()) {
    if (!isPending(index)) continue;
    let chunk = chunks.at(-1);
    if (chunk === undefined || bytes >= chunkBytesMax || chunk.places.length === copiedRecordsMax) {
      chunks.push((chunk = { indexes: [], places: [] }));
      bytes = 0;
    }
    chunk.indexes.push(index);
    chunk.places.push({ partition, offset });
    bytes += size;
  }
  return chunks;
}

/**
 * Returns the first and the last message of each partition and leader epoch. A truncation removes the end of a log, so
 * if the last one is unchanged, so are those before it. The first one reveals a log that has not grown back that far.
 */
export function identifyRecords(topic: string, messages: readonly RecordView[]): NonNullable<Previewed['records']> {
  const records = messages.map(({ partition, offset, batch }) => ({
    topic,
    partition,
    offset,
    leaderEpoch: batch.leaderEpoch,
  }));
  records.sort((a, b) => a.offset - b.offset);
  const runs = Map.groupBy(records, ({ partition, leaderEpoch }) => `${partition} ${leaderEpoch}`);
  return [...runs.values()].flatMap((run) => run.filter((_, index) => index === 0 || index === run.length - 1));
}

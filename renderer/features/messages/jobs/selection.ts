// Converts selected messages to the form in which a job saves them, and splits them into requests.

import {
  copiedRecordsMax,
  type MessageView,
  type PartitionOffset,
} from '../../../../main/contract/endpoints/messages.ts';
import type { RecordSelection } from '../../../../main/contract/record-job-views.ts';
import { selectPending, type WriteAccount } from '../../../../main/contract/write-account.ts';

type SelectionChunk = { readonly indexes: number[]; readonly places: PartitionOffset[] };

const chunkBytesMax = 4 * 1024 * 1024;

export function toSelection(messages: readonly MessageView[]): RecordSelection {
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

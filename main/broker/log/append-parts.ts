// Splits the records that a follower fetched into several appends, at batch boundaries. A fetch response can be larger
// than the follower's segment size, and each append must fit into a single segment.

import { sizeOfCompleteBatch } from '../../wire/records/record-batch.ts';
import type { AppendResult } from './log-types.ts';

/**
 * Splits the records at batch boundaries into parts of at most `bytesMax`, and appends each part. A batch larger than
 * `bytesMax` forms its own part. Stops at the first part for which `append` returns null.
 */
export function appendInSizeLimitedParts(
  records: Buffer,
  bytesMax: number,
  append: (part: Buffer) => AppendResult | null,
): AppendResult | null {
  if (records.length <= bytesMax) return append(records);
  let combined: AppendResult | null = null;
  for (let start = 0; start < records.length;) {
    const end = endOfPart(records, start, bytesMax);
    const result = append(records.subarray(start, end));
    if (result === null) break;
    combined = combined === null ? result : mergeAppendResults(combined, result);
    start = end;
  }
  return combined;
}

/**
 * Returns the end position of the part that begins at `start`. A part holds as many batches as fit into `bytesMax`, and
 * at least one. An incomplete trailing batch is included regardless of its size. Throws RecordsError on malformed
 * bytes.
 */
function endOfPart(records: Buffer, start: number, bytesMax: number): number {
  let end = start;
  for (;;) {
    const size = sizeOfCompleteBatch(records, end);
    if (size === 0) return records.length;
    if (end > start && end + size - start > bytesMax) return end;
    end += size;
    if (end === records.length) return end;
  }
}

function mergeAppendResults(first: AppendResult, second: AppendResult): AppendResult {
  return {
    ...second,
    firstOffset: first.firstOffset,
    maxTimestamp: Math.max(first.maxTimestamp, second.maxTimestamp),
    recordCount: first.recordCount + second.recordCount,
    validBytes: first.validBytes + second.validBytes,
  };
}

// Matches records against a search text and filter expression, in order, until a time budget runs out. Runs in the
// worker thread (judge-thread.ts) or on the main thread.

import type { DecoderChoices } from '../../contract/endpoints/records.ts';
import type { FilterPathPresence } from '../common/search/read-obstacles.ts';
import { iterateBatches, type RecordBatch } from '../../wire/records/record-batch.ts';
import { openBatchCursor, readBatchRecords, RecordCursor, type StoredRecord } from '../../wire/records/record.ts';
import { compileFilterPaths, type RecordFilter } from './filter-expression.ts';
import { compileRecordMatcher, type RecordSearchQuery, type MatchVerdict } from './match.ts';
import { type MissingSchemas, RecordDecoder, type SchemaLookupTable } from './record-decoder.ts';
import { SearchableRecord } from './record-scope.ts';
import { TextScreen } from './text-screen.ts';
import { foldText } from './text-search.ts';

/** Whole batches of one partition. Records before `fromOffset` are skipped. */
export type PartitionBatches = {
  readonly partition: number;
  readonly fromOffset: number;
  readonly records: Uint8Array;
};

export type MatchRequest = RecordSearchQuery & {
  readonly id: number;
  readonly topic: string;
  readonly decoders: DecoderChoices | undefined;
  readonly schemas: SchemaLookupTable;
  readonly pieces: readonly PartitionBatches[];
  /** Stop searching a partition after this many matches. */
  readonly wantedMax: number;
  readonly budgetMs: number;
};

type PartitionVerdicts = {
  /**
   * The offset at which matching stopped. The records from `fromOffset` up to this offset (exclusive) were examined.
   */
  endOffset: number;
  /**
   * The outcome of each examined record, by offset. To keep the worker's response small, records that did not match and
   * caused no error are omitted.
   */
  readonly outcomes: Map<
    number,
    { readonly verdict: MatchVerdict; readonly failure: string | null; readonly hasFailedLookup: boolean }
  >;
  /**
   * The batches that were examined in full and have no outcome, so that the reader need not open them. The map goes from
   * a batch's last offset to the size of its records after decompression.
   */
  readonly unmatchedBatches: Map<number, number>;
};

export type MatchVerdictsByPartition = ReadonlyMap<number, PartitionVerdicts>;

export type MatchResult = {
  readonly verdicts: MatchVerdictsByPartition;
  readonly examined: number;
  /** For each path in the expression, whether an examined record has it. Empty if no record was examined. */
  readonly filterPaths: FilterPathPresence;
  /**
   * The schemas that must be looked up before the search can continue, or null if the search did not stop at a missing
   * schema.
   */
  readonly missing: MissingSchemas | null;
};

/** A response with neither a result nor an error reports that the worker thread has begun the request. */
export type MatchResponse = { readonly id: number; readonly result: MatchResult | null; readonly error: string | null };

/** The time budget is checked after this many records that the screen has ruled out. */
const screenedPerTimeCheck = 256;

/** Throws FilterError if the expression is invalid. */
export async function matchRecords(request: MatchRequest, nowMs: () => number): Promise<MatchResult> {
  const { topic, decoders, schemas, pieces, wantedMax, budgetMs } = request;
  const match = compileRecordMatcher(request);
  const decoder = new RecordDecoder(topic, decoders, schemas);
  const endMs = nowMs() + budgetMs;
  const verdicts = new Map<number, PartitionVerdicts>();
  let examined = 0;
  const unseenPaths =
    request.expression.trim() === '' ? new Map<string, RecordFilter>() : compileFilterPaths(request.expression);
  const filterPaths: Record<string, boolean> = {};
  const wanted = foldText(request.text);
  const screen = wanted !== '' && decoder.keepsText ? new TextScreen(wanted, decoder) : null;
  const toResult = (missing: MissingSchemas | null): MatchResult => ({ verdicts, examined, filterPaths, missing });
  for (const piece of pieces) {
    const { partition, fromOffset } = piece;
    const result: PartitionVerdicts = { endOffset: fromOffset, outcomes: new Map(), unmatchedBatches: new Map() };
    verdicts.set(partition, result);
    let found = 0;
    for (const batch of dataBatches(piece)) {
      const cursor = openBatchCursor(batch);
      const inPlace = cursor instanceof RecordCursor ? cursor : null;
      const outcomesBefore = result.outcomes.size;
      while (found < wantedMax && cursor.next()) {
        const { offset } = cursor;
        if (offset < fromOffset) continue;
        const isRuledOut = inPlace !== null && unseenPaths.size === 0 && screen !== null && screen.rulesOut(inPlace);
        const checksTime = examined > 0 && (!isRuledOut || examined % screenedPerTimeCheck === 0);
        if (checksTime && nowMs() >= endMs) return toResult(null);
        if (!isRuledOut) {
          const searchable = new SearchableRecord(partition, inPlace ?? cursor.toRecord(), decoder);
          if (!searchable.isReady) return toResult(decoder.missingSchemas(dataRecords(pieces)));
          const verdict = match(searchable);
          const { failure, hasFailedLookup } = searchable;
          if (verdict !== 'no' || failure !== null) result.outcomes.set(offset, { verdict, failure, hasFailedLookup });
          if (unseenPaths.size > 0) lookForPaths(searchable, unseenPaths, filterPaths);
          if (verdict === 'yes') found++;
        }
        result.endOffset = offset + 1;
        examined++;
      }
      if (found >= wantedMax) break;
      if (inPlace !== null && batch.baseOffset >= fromOffset && result.outcomes.size === outcomesBefore)
        result.unmatchedBatches.set(batch.lastOffset, inPlace.recordsSizeInBytes);
    }
  }
  return toResult(null);
}

/** Notes in `presence` whether the record has each of the `unseen` paths, and removes those that it has. */
function lookForPaths(
  record: SearchableRecord,
  unseen: Map<string, RecordFilter>,
  presence: Record<string, boolean>,
): void {
  for (const [path, isIn] of unseen) {
    try {
      presence[path] = isIn(record);
    } catch {
      // An index such as [timestamp > "x"] can fail. The filter reports that, so the path is not reported as well.
      presence[path] = true;
    }
    if (presence[path]) unseen.delete(path);
  }
}

function* dataBatches({ fromOffset, records }: PartitionBatches): Generator<RecordBatch> {
  for (const batch of iterateBatches(Buffer.from(records.buffer, records.byteOffset, records.byteLength))) {
    if (batch.lastOffset >= fromOffset && !batch.isControl) yield batch;
  }
}

function* dataRecords(pieces: readonly PartitionBatches[]): Generator<StoredRecord> {
  for (const piece of pieces) {
    for (const batch of dataBatches(piece)) yield* readBatchRecords(batch, { fromOffset: piece.fromOffset });
  }
}

// Reads, decodes and filters records. It looks up the schemas that the records refer to, and counts the records that
// cannot be decoded.

import type { InputOf } from '../../contract/contract.ts';
import {
  type RecordEndpointOutputs,
  type RecordView,
  type RawRecordView,
  previewBytesForWholeRecord,
} from '../../contract/endpoints/records.ts';
import { mergeFilterPaths, type FilterPathPresence } from '../common/search/read-obstacles.ts';
import { mergeDecodeFailureCounts, type DecodeFailureCount } from '../../contract/undecoded.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { RecordBatch } from '../../wire/records/record-batch.ts';
import type { StoredRecord } from '../../wire/records/record.ts';
import { compileRecordMatcher } from './match.ts';
import type { RecordReader, RecordReadOptions, RecordSelector, StoredRecordWithPartition } from './record-reader.ts';
import { buildRecordView } from './record-view.ts';
import { emptyDecodedKeyAndValue, RecordDecoder, type SchemaLookupTable } from './record-decoder.ts';
import { RecordMatcher } from './record-matcher.ts';
import { LineBuffer } from './line-buffer.ts';
import { RecordLines } from './record-lines.ts';
import { SchemaCache, type SchemaRegistryProvider } from './schema-cache.ts';
import type { PartitionBatches, MatchVerdictsByPartition } from './verdicts.ts';

type Query = Pick<InputOf<'messages.read'>, 'topic' | 'text' | 'expression' | 'timeZone' | 'decoders' | 'previewBytes'>;

const linesPerRead = 10_000;
const linesScanMax = 100_000;

export class RecordSearch {
  readonly #reader: RecordReader;
  readonly #matcher: RecordMatcher;
  readonly #schemas: SchemaCache;
  /** The buffer of the last read of lines. Reusing it saves the page faults of a new one. */
  #spareLineBuffer: WeakRef<LineBuffer> | null = null;

  constructor(reader: RecordReader, clock: Clock, registry: SchemaRegistryProvider) {
    this.#reader = reader;
    this.#matcher = new RecordMatcher(clock);
    this.#schemas = new SchemaCache(registry, clock);
  }

  /**
   * Reads, filters and decodes messages. If `isCandidate` is given, only the records that it accepts are considered.
   * Throws FilterError, before anything is fetched, if the expression is invalid.
   */
  async read(
    input: InputOf<'messages.read'>,
    isCandidate?: (partition: number, offset: number) => boolean,
  ): Promise<RecordEndpointOutputs['messages.read']> {
    compileRecordMatcher(input);
    const search = new Search(input, this.#matcher, this.#schemas);
    const result = await this.#reader.read(
      input,
      isCandidate === undefined
        ? search
        : {
            isFiltering: true,
            // Let the filter find up to `scanMax` matches instead of the usual limit, because `isCandidate` may reject
            // many of them afterwards.
            evaluateFilter: (pieces) => search.evaluateFilter(pieces, input.scanMax),
            selects: (partition, offset) => isCandidate(partition, offset) && search.selects(partition, offset),
            onCollected: (view, record) => search.onCollected(view, record),
          },
    );
    const messages = await search.withDecodedValues(result.messages);
    return {
      ...result,
      messages,
      failed: search.failed,
      failedReason: search.failedReason,
      filterPaths: search.filterPaths,
      undecoded: search.undecoded,
    };
  }

  /**
   * Reads matching records and formats them as lines of output. Throws FilterError, before anything is fetched, if the
   * expression is invalid.
   */
  async readLines(input: InputOf<'messages.lines'>): Promise<RecordEndpointOutputs['messages.lines']> {
    const { text = '', control = false, countMax } = input;
    const query = { ...input, text, control, previewBytes: previewBytesForWholeRecord };
    compileRecordMatcher(query);
    const search = new Search(query, this.#matcher, this.#schemas);
    const buffer = this.#spareLineBuffer?.deref() ?? new LineBuffer();
    this.#spareLineBuffer = null;
    const lines = new RecordLines(input, search.decoder, buffer);
    const limits = { limit: Math.min(countMax ?? Infinity, linesPerRead), scanMax: linesScanMax };
    const result = await this.#reader.visitRecords({ ...query, ...limits }, search, (context, batch, cursor) =>
      lines.add(context, batch, cursor),
    );
    await search.decoderFor(lines.waitingRecords);
    const { excess, ...formatted } = lines.finish();
    this.#spareLineBuffer = new WeakRef(buffer);
    // The reader can return more than `countMax` records, because it divides the limit among the partitions and rounds
    // up. Leave the excess records for the next read.
    const positions = result.positions.map(({ partition, offset }) => ({
      partition,
      offset: excess.find((each) => each.partition === partition)?.offset ?? offset,
    }));
    return {
      ...result,
      ...formatted,
      positions,
      atEnd: result.atEnd && excess.length === 0,
      failed: search.failed,
      failedReason: search.failedReason,
      filterPaths: search.filterPaths,
      failedLookups: formatted.failedLookups + search.failedLookups.excluded,
      undecoded: mergeDecodeFailureCounts(search.undecoded, formatted.undecoded),
    };
  }

  /**
   * Returns the matching records at the read_committed isolation level, undecoded. The result also counts the records
   * that were skipped because the filter could not be evaluated on them. Throws FilterError if the expression is
   * invalid.
   */
  async readCommittedRecords(
    input: Pick<RecordReadOptions, 'topic' | 'positions' | 'until' | 'limit'> & { readonly expression: string },
  ) {
    const query = { ...input, text: '', previewBytes: previewBytesForWholeRecord };
    compileRecordMatcher(query);
    const search = new Search(query, this.#matcher, this.#schemas);
    // Limit the records scanned, not just the records returned. Otherwise a filter that rarely matches would read far
    // more than the caller's rate limit allows.
    const limits = { isolation: 'read_committed', scanMax: input.limit, waitMs: 0, control: false } as const;
    const records: StoredRecordWithPartition[] = [];
    const result = await this.#reader.visitRecords({ ...query, ...limits }, search, ({ partition }, batch, cursor) => {
      const record = cursor.toRecord();
      records.push({ partition, timestamp: record.timestamp, timestampType: batch.timestampType, record });
    });
    const { included, excluded } = search.failedLookups;
    return { ...result, records, unfiltered: search.unfiltered, failedLookups: included + excluded };
  }

  /** Looks up the registry schemas that the records refer to, and returns a decoder that can decode the records. */
  decoderFor(topic: string, records: readonly StoredRecord[]): Promise<RecordDecoder> {
    const query = { topic, text: '', expression: '', previewBytes: previewBytesForWholeRecord };
    return new Search(query, this.#matcher, this.#schemas).decoderFor(records);
  }

  /** Returns one untruncated record, or null if it no longer exists. */
  async readOne({ topic, partition, offset, decoders }: InputOf<'messages.one'>): Promise<RecordView | null> {
    const found = await this.#reader.lookup(topic, [{ partition, offset }]).find({ partition, offset });
    if (found === null) return null;
    const query = { topic, text: '', expression: '', decoders, previewBytes: Infinity };
    const search = new Search(query, this.#matcher, this.#schemas);
    const view = buildRecordView(
      { topic, partition, transaction: found.transaction },
      found.batch,
      found.record,
      Infinity,
    );
    search.onCollected(view, found.record);
    const [message = null] = await search.withDecodedValues([view]);
    return message;
  }
}

/** The filtering and decoding state of one read request. */
class Search implements RecordSelector {
  readonly isFiltering: boolean;
  /** The number of records on which the expression threw. */
  failed = 0;
  failedReason: string | undefined;
  filterPaths: FilterPathPresence | undefined;
  /**
   * The number of records that were excluded because the filter threw an error or could not decode the key or value.
   */
  unfiltered = 0;
  /**
   * Counts the records for which a failed schema lookup kept the filter from decoding a key or value that it needed.
   * These records may have been wrongly included or excluded.
   */
  readonly failedLookups = { included: 0, excluded: 0 };
  undecoded: readonly DecodeFailureCount[] = [];
  readonly decoder: RecordDecoder;
  readonly #query: Query;
  readonly #matcher: RecordMatcher;
  readonly #cache: SchemaCache;
  readonly #table: SchemaLookupTable;
  #verdicts: MatchVerdictsByPartition = new Map();
  /**
   * Selected records that have not been decoded yet. Each may keep its whole fetch response in memory, so they are
   * decoded and released as soon as the next batches arrive.
   */
  readonly #pending = new Map<RawRecordView, StoredRecord>();
  readonly #decoded = new Map<RawRecordView, RecordView['decoded']>();

  constructor(query: Query, matcher: RecordMatcher, cache: SchemaCache) {
    this.isFiltering = query.text !== '' || query.expression.trim() !== '';
    this.#query = query;
    this.#matcher = matcher;
    this.#cache = cache;
    this.#table = cache.tableFor(query.topic);
    this.decoder = new RecordDecoder(query.topic, query.decoders, this.#table);
  }

  async evaluateFilter(pieces: readonly PartitionBatches[], wantedMax: number): Promise<void> {
    await this.#decodePending();
    if (!this.isFiltering) return;
    const { topic, text, expression, timeZone, decoders } = this.#query;
    const request = { topic, text, expression, timeZone, decoders, schemas: this.#table, pieces, wantedMax };
    for (;;) {
      const { verdicts, missing, examined, filterPaths } = await this.#matcher.match(request);
      this.filterPaths = mergeFilterPaths(this.filterPaths ?? {}, filterPaths);
      this.#verdicts = verdicts;
      if (missing !== null) await this.#cache.resolve(topic, this.#table, missing);
      // Matching stops at a record whose schema is not cached. If it stopped at the very first record, retry so that
      // this call makes progress. The missing schema has just been looked up.
      if (missing === null || examined > 0) return;
    }
  }

  selects(partition: number, offset: number): boolean | null {
    if (!this.isFiltering) return true;
    const verdicts = this.#verdicts.get(partition);
    if (verdicts === undefined || offset >= verdicts.endOffset) return null;
    const outcome = verdicts.outcomes.get(offset);
    if (outcome === undefined) return false;
    if (typeof outcome.verdict === 'object') {
      this.failed += 1;
      this.failedReason ??= outcome.verdict.error;
    }
    // If the record does not match, count its decoding failure here. For a matching record, the failure is counted
    // later, when the record is decoded for display.
    if (outcome.verdict !== 'yes') this.#countUndecoded(outcome.failure);
    if (outcome.verdict !== 'yes' && (outcome.verdict !== 'no' || outcome.failure !== null)) this.unfiltered += 1;
    if (outcome.hasFailedLookup) this.failedLookups[outcome.verdict === 'yes' ? 'included' : 'excluded'] += 1;
    return outcome.verdict === 'yes';
  }

  sizeOfUnmatchedBatch(partition: number, batch: RecordBatch): number | undefined {
    return this.#verdicts.get(partition)?.unmatchedBatches.get(batch.lastOffset);
  }

  onCollected(view: RawRecordView, record: StoredRecord): void {
    if (view.control === null) this.#pending.set(view, record);
  }

  /** Adds the decoded key and value to collected messages. Control records have neither. */
  async withDecodedValues(views: readonly RawRecordView[]): Promise<readonly RecordView[]> {
    await this.#decodePending();
    return views.map((view) => ({ ...view, decoded: this.#decoded.get(view) ?? emptyDecodedKeyAndValue }));
  }

  /** Looks up the registry schemas that the records refer to, and returns a decoder that can decode the records. */
  async decoderFor(records: readonly StoredRecord[]): Promise<RecordDecoder> {
    for (let missing; (missing = this.decoder.missingSchemas(records)) !== null;) {
      await this.#cache.resolve(this.#query.topic, this.#table, missing);
    }
    return this.decoder;
  }

  async #decodePending(): Promise<void> {
    const decoder = await this.decoderFor([...this.#pending.values()]);
    for (const [view, record] of this.#pending) {
      const decoded = decoder.view(record, this.#query.previewBytes);
      this.#decoded.set(view, decoded);
      this.#countUndecoded(decoded.failure);
    }
    this.#pending.clear();
  }

  #countUndecoded(reason: string | null): void {
    if (reason !== null) this.undecoded = mergeDecodeFailureCounts(this.undecoded, [{ reason, count: 1 }]);
  }
}

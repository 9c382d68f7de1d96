// Reads the records behind a count of a failure's run. Lost records come from the brokers' copy of discarded batches, and
// duplicates from the logs. It reads only files, so it also serves a stopped cluster.

import { createWholeBatchReader } from '../../cluster/inspection/stored-batches.ts';
import type { ClusterDirectory } from '../../cluster/supervisor/cluster-directory.ts';
import type { InputOf } from '../../contract/contract.ts';
import {
  listedRecordsMax,
  type CountedRecordPage,
  type CountedRecordView,
  type RecordPlace,
} from '../../contract/counted-records.ts';
import { RecordDecoder } from '../../records/io/record-decoder.ts';
import { buildRecordView } from '../../records/io/record-view.ts';
import { SchemaCache, type SchemaRegistryProvider } from '../../records/io/schema-cache.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import { RecordsError } from '../../wire/records/errors.ts';
import { iterateBatches, type RecordBatch } from '../../wire/records/record-batch.ts';
import { readBatchRecords, type StoredRecord } from '../../wire/records/record.ts';
import { DiscardedFolder, type RunPlaces } from './discarded-folder.ts';

/** A response has each record twice, as bytes and as text, and must fit through the page's connection. */
const pageMax = { bytes: 1024 * 1024, records: 2000 };
const logReadBytes = 256 * 1024;

const holds = (batch: RecordBatch, { offset, leaderEpoch, isOlder }: RecordPlace): boolean =>
  batch.baseOffset <= offset &&
  offset < batch.nextOffset &&
  (isOlder ? batch.partitionLeaderEpoch < leaderEpoch : batch.partitionLeaderEpoch === leaderEpoch);

export class CountedRecordReader {
  readonly folder: DiscardedFolder;
  readonly #disk: Runtime['disk'];
  readonly #directory: ClusterDirectory;
  readonly #schemas: SchemaCache;

  constructor(
    { disk, clock }: Pick<Runtime, 'disk' | 'clock'>,
    directory: ClusterDirectory,
    registry: SchemaRegistryProvider = () => null,
  ) {
    [this.#disk, this.#directory] = [disk, directory];
    this.folder = new DiscardedFolder(disk, directory);
    this.#schemas = new SchemaCache(registry, clock);
  }

  /** `unfinished` has the places of a failure that is still in progress. */
  async read(input: InputOf<'failure.records'>, unfinished: RunPlaces | null = null): Promise<CountedRecordPage> {
    const { runId, client, measure, decoders, skip = 0 } = input;
    const places = unfinished ?? this.folder.readPlaces(runId);
    const own = places?.lists.filter((each) => each.client === client) ?? [];
    const deletedTopics: string[] = [];
    const records: CountedRecordView[] = [];
    const awaited = new Set<number>();
    let [position, bytes, isFull] = [0, 0, false];
    for (const list of own) {
      const { topic, topicId } = list;
      const saved = list.records.filter((each) => each.measure === measure);
      const all = measure === 'lost' && places?.isPartial === true ? this.#addLaterRecords(topicId, saved) : saved;
      const counted = this.folder.listUndeleted({ ...list, records: all }, places?.startWallMs ?? 0);
      if (counted.length < all.length) deletedTopics.push(topic);
      counted.sort((one, other) => one.offset - other.offset);
      const table = this.#schemas.tableFor(topic);
      const decoder = new RecordDecoder(topic, decoders, table);
      for (const [partition, wanted] of Map.groupBy(counted, (each) => each.partition)) {
        const { findCopy, findInLogs } = this.#openPartition(topic, topicId, partition);
        let opened: { batch: RecordBatch; records: ReadonlyMap<number, StoredRecord> } | undefined;
        for (const place of wanted) {
          isFull ||= bytes >= pageMax.bytes || position - skip >= pageMax.records;
          if (isFull || position++ < skip) continue;
          const copy = findCopy(place);
          const stored = copy === undefined ? findInLogs(place) : undefined;
          if (stored !== undefined && measure === 'lost') awaited.add(stored.brokerId);
          const batch = measure === 'lost' ? copy : (copy ?? stored?.batch);
          if (batch === undefined) continue;
          if (opened?.batch !== batch) opened = { batch, records: await readRecords(batch) };
          const record = opened.records.get(place.offset);
          if (record === undefined) continue;
          for (let missing; (missing = decoder.missingSchemas([record])) !== null;)
            await this.#schemas.resolve(topic, table, missing);
          const { isCertain, receivedBy } = place;
          // Only the record of a committed transaction counts as certainly lost. The outcome of the others is unknown.
          const outcome = measure === 'lost' && isCertain ? 'committed' : 'open';
          const transaction = batch.isTransactional ? outcome : 'none';
          const view = buildRecordView({ topic, partition, transaction }, batch, record, Infinity);
          records.push({ ...view, decoded: decoder.view(record, Infinity, true), topic, isCertain, receivedBy });
          bytes += view.headers.reduce((sum, { value }) => sum + (value?.length ?? 0), view.keyBytes + view.valueBytes);
        }
      }
    }
    return {
      records,
      next: isFull ? position : null,
      unavailable: places === null ? 'notKept' : places.isKafka ? 'kafka' : null,
      awaitedBrokerIds: [...awaited],
      deletedTopics,
    };
  }

  /**
   * Adds the copied records that follow the last saved one of each partition in its leader epoch. A kill of Highwater has
   * kept them from being counted, so it is unknown whether they were acknowledged, and to which client.
   */
  #addLaterRecords(topicId: string, saved: RunPlaces['lists'][number]['records']) {
    const all = [...saved];
    const files = this.folder.listBatchFiles().filter((each) => each.topicId === topicId);
    for (const [partition, places] of Map.groupBy(saved, (each) => each.partition)) {
      const last = places.reduce((one, other) => (other.offset > one.offset ? other : one));
      let next = last.offset + 1;
      for (const file of files
        .filter((each) => each.partition === partition)
        .sort((one, other) => one.from - other.from)) {
        for (const batch of file.to > next ? parseBatches(this.folder.read(file.name)) : []) {
          if (batch.isControl || !holds(batch, { ...last, offset: batch.baseOffset })) continue;
          for (
            next = Math.max(next, batch.baseOffset);
            next < batch.nextOffset && all.length < listedRecordsMax;
            next++
          )
            all.push({ ...last, offset: next, isCertain: false, receivedBy: null });
        }
      }
    }
    return all;
  }

  /** Both functions must be called with ascending offsets. They read a file only when they need it. */
  #openPartition(topic: string, topicId: string, partition: number) {
    const copies = this.folder
      .listBatchFiles()
      .filter((each) => each.topicId === topicId && each.partition === partition)
      .map((file) => ({ file, batches: null as RecordBatch[] | null }));
    const readLog = createWholeBatchReader(this.#disk, (id) => this.#directory.existingLogDirs(id));
    const logs = (this.#directory.readTopology()?.brokers ?? []).map(({ id }) => ({
      brokerId: id,
      batches: [] as readonly RecordBatch[],
      end: 0,
    }));
    const findCopy = (place: RecordPlace): RecordBatch | undefined => {
      for (const copy of copies) {
        if (place.offset < copy.file.from || place.offset >= copy.file.to) continue;
        const batches = (copy.batches ??= parseBatches(this.folder.read(copy.file.name)).reverse());
        while ((batches.at(-1)?.nextOffset ?? Infinity) <= place.offset) batches.pop();
        const batch = batches.at(-1);
        if (batch !== undefined && holds(batch, place)) return batch;
      }
      return undefined;
    };
    const findInLogs = (place: RecordPlace) => {
      for (const log of logs) {
        const { brokerId } = log;
        if (place.offset >= log.end) {
          log.batches = readLog({ brokerId, topic, partition }, place.offset, logReadBytes) ?? [];
          log.end = log.batches.at(-1)?.nextOffset ?? Infinity;
        }
        const batch = log.batches.find((each) => holds(each, place));
        if (batch !== undefined) return { brokerId, batch };
      }
      return undefined;
    };
    return { findCopy, findInLogs };
  }
}

/** The copy is never synced, so it can be damaged. */
function parseBatches(bytes: Buffer): RecordBatch[] {
  const batches: RecordBatch[] = [];
  try {
    for (const batch of iterateBatches(bytes)) batches.push(batch);
  } catch (error) {
    if (!(error instanceof RecordsError)) throw error;
  }
  return batches;
}

/** Returns the records by offset. A damaged batch has none. */
async function readRecords(batch: RecordBatch): Promise<ReadonlyMap<number, StoredRecord>> {
  try {
    if (batch.isControl || !batch.isValid) return new Map();
    return new Map(Array.from(readBatchRecords(batch), (record) => [record.offset, record]));
  } catch (error) {
    if (error instanceof RecordsError) return new Map();
    throw error;
  }
}

// Sends a random series of requests to one partition: plain, idempotent and transactional writes, topic config changes,
// DeleteRecords, and reads from random offsets. The log is compacted at the end.

import { ErrorCode } from '../../../../../main/wire/protocol/errors.ts';
import { addPartitionsToTxnApi } from '../../../../../main/wire/protocol/messages/add-partitions-to-txn.ts';
import { deleteRecordsApi } from '../../../../../main/wire/protocol/messages/delete-records.ts';
import { describeConfigsApi } from '../../../../../main/wire/protocol/messages/describe-configs.ts';
import { endTxnApi } from '../../../../../main/wire/protocol/messages/end-txn.ts';
import { fetchApi } from '../../../../../main/wire/protocol/messages/fetch.ts';
import { incrementalAlterConfigsApi } from '../../../../../main/wire/protocol/messages/incremental-alter-configs.ts';
import { initProducerIdApi } from '../../../../../main/wire/protocol/messages/init-producer-id.ts';
import { listOffsetsApi } from '../../../../../main/wire/protocol/messages/list-offsets.ts';
import { offsetForLeaderEpochApi } from '../../../../../main/wire/protocol/messages/offset-for-leader-epoch.ts';
import { produceApi } from '../../../../../main/wire/protocol/messages/produce.ts';
import { buildBatch, type BatchOptions } from '../../../../../main/wire/records/batch-builder.ts';
import { iterateBatches } from '../../../../../main/wire/records/record-batch.ts';
import { pause } from '../../../benchmarks/clusters/cluster.ts';
import { pastTimestampMs } from '../scenarios/records.ts';
import { initProducer, untilMarkersWritten, type TransactionalProducerIdentity } from '../scenarios/transactions.ts';
import type { ScenarioClient } from '../side.ts';
import {
  readLogAsLines,
  describeBatch,
  saveLogContentsForComparison,
  saveActiveProducersForComparison,
  type PartitionRef,
} from './reading.ts';
import { defineRandomRequestSequence, type RandomRequestSequence } from './walk.ts';

const hourMs = 3_600_000;

/** The values to try for each topic config. A config is reset to the first value in its list. */
const settings: Readonly<Record<string, readonly string[]>> = {
  'max.message.bytes': ['1048588', '200', '100'],
  'message.timestamp.type': ['CreateTime', 'LogAppendTime'],
  'message.timestamp.before.max.ms': ['9223372036854775807', '1000'],
  'compression.type': ['producer', 'gzip', 'uncompressed', 'lz4'],
  'min.insync.replicas': ['1', '2'],
  'cleanup.policy': ['delete', 'compact', 'compact,delete'],
  'segment.ms': ['604800000', '1000'],
  'segment.bytes': ['1073741824', '1048576'],
};

/**
 * Whether this config limits writes by size, age or number of in-sync replicas. `alterRandomConfig` resets such a
 * config after one write.
 */
const canRejectWrites = (name: string): boolean => /^(max|min|message\.timestamp\.before)/.test(name);

class Log {
  readonly #walk: RandomRequestSequence;
  readonly #partitionRef: PartitionRef;
  readonly #transactional: TransactionalProducerIdentity;
  #sequence = 0;
  readonly #idempotent: { readonly producerId: number; readonly producerEpoch: number };
  #idempotentSequence = 0;
  #end = 0;
  /** The simulated clock for record timestamps. */
  #clockMs = pastTimestampMs;

  constructor(
    walk: RandomRequestSequence,
    partitionRef: PartitionRef,
    transactional: TransactionalProducerIdentity,
    idempotent: { producerId: number; producerEpoch: number },
  ) {
    this.#walk = walk;
    this.#partitionRef = partitionRef;
    this.#transactional = transactional;
    this.#idempotent = idempotent;
  }

  async write(options: BatchOptions = {}, transactionalId: string | null = null): Promise<number> {
    const { random } = this.#walk;
    this.#clockMs += this.#walk.pick([1, 1, 500, hourMs, -hourMs]);
    const compression = this.#walk.pick(['none', 'none', 'none', 'gzip', 'lz4', 'snappy', 'zstd'] as const);
    const count = 1 + random.below(4);
    const records = Array.from({ length: count }, (_, index) => ({
      key: this.#walk.chance(1, 15) ? null : Buffer.from(`k${random.below(5)}`),
      value: this.#walk.chance(1, 6)
        ? null
        : Buffer.from(`v${random.below(100)}`.padEnd(this.#walk.pick([3, 3, 3, 90]), '.')),
      timestamp: this.#clockMs + index,
    }));
    const kind = transactionalId !== null ? 'in a transaction' : options.producerId === undefined ? '' : 'once';
    const response = await this.#walk.side.request(
      this.#walk.stepName(`${count} written ${kind} (${compression})`),
      produceApi,
      11,
      {
        transactionalId,
        acks: -1,
        timeoutMs: 2000,
        topicData: [
          {
            name: this.#partitionRef.name,
            partitionData: [{ index: 0, records: buildBatch({ ...options, compression }, records) }],
          },
        ],
      },
    );
    const row = response?.responses[0]?.partitionResponses[0];
    if (row?.errorCode !== 0) return 0;
    this.#end = Math.max(this.#end, row.baseOffset + count);
    return count;
  }

  async writeIdempotent(): Promise<void> {
    const baseSequence = Math.max(
      0,
      this.#idempotentSequence + (this.#walk.chance(1, 8) ? this.#walk.pick([-1, 2]) : 0),
    );
    const isNext = baseSequence === this.#idempotentSequence;
    const written = await this.write({ ...this.#idempotent, baseSequence });
    if (isNext) this.#idempotentSequence += written;
  }

  async transact(): Promise<void> {
    const { side } = this.#walk;
    const { transactionalId, producerId, producerEpoch } = this.#transactional;
    await side.requestUnrecorded(addPartitionsToTxnApi, 3, {
      v3AndBelowTransactionalId: transactionalId,
      v3AndBelowProducerId: producerId,
      v3AndBelowProducerEpoch: producerEpoch,
      v3AndBelowTopics: [{ name: this.#partitionRef.name, partitions: [0] }],
    });
    for (let count = this.#walk.random.below(3); count >= 0; count--) {
      const identity = { producerId, producerEpoch, isTransactional: true };
      this.#sequence += await this.write({ ...identity, baseSequence: this.#sequence }, transactionalId);
    }
    if (this.#walk.chance(1, 3)) await this.read();
    const committed = this.#walk.chance(1, 2);
    await side.request(this.#walk.stepName(committed ? 'committed' : 'aborted'), endTxnApi, 3, {
      ...this.#transactional,
      committed,
    });
    await untilMarkersWritten(side, this.#transactional);
  }

  async alterRandomConfig(): Promise<void> {
    const name = this.#walk.pick(Object.keys(settings));
    const [usual = ''] = settings[name] ?? [];
    const value = this.#walk.pick(settings[name] ?? []);
    await this.#alter({ [name]: value });
    await this.write();
    if (canRejectWrites(name) || this.#walk.chance(1, 2)) await this.#alter({ [name]: usual });
  }

  async #alter(values: Readonly<Record<string, string>>): Promise<void> {
    const configs = Object.entries(values).map(([name, value]) => ({ name, value }));
    const resources = [{ resourceType: 2, resourceName: this.#partitionRef.name, configs }];
    const step = this.#walk.stepName(Object.entries(values).join(' and ').replaceAll(',', ' is '));
    await this.#walk.side.request(step, incrementalAlterConfigsApi, 1, { resources });
    await untilConfigsApplied(this.#walk.side, this.#partitionRef.name, values);
  }

  async deleteRecords(): Promise<void> {
    const offset = this.#walk.pick([-1, 0, this.#walk.random.below(this.#end + 1), this.#end + 5]);
    // An offset of -1 deletes all records up to the high watermark.
    const body = {
      topics: [{ name: this.#partitionRef.name, partitions: [{ partitionIndex: 0, offset }] }],
      timeoutMs: 5000,
    };
    await this.#walk.side.request(this.#walk.stepName(`deleted up to ${offset}`), deleteRecordsApi, 2, body);
    await this.read();
  }

  async read(): Promise<void> {
    const { side, random } = this.#walk;
    const fetchOffset = random.below(this.#end + 3);
    const isolationLevel = random.below(2);
    const partitionMaxBytes = this.#walk.pick([1, 150, 400, 100_000]);
    const step = `read from ${fetchOffset}, ${partitionMaxBytes} bytes${isolationLevel === 1 ? ', committed ones' : ''}`;
    const { responses } = await side.requestUnrecorded(fetchApi, 17, {
      maxWaitMs: 0,
      isolationLevel,
      topics: [{ topicId: this.#partitionRef.topicId, partitions: [{ partition: 0, fetchOffset, partitionMaxBytes }] }],
    });
    const { errorCode, highWatermark, lastStableOffset, logStartOffset, records } = responses[0]?.partitions[0] ?? {};
    // Compare only the first fetched batch, because the number of batches in a response depends on segment boundaries.
    const [first] = iterateBatches(records ?? Buffer.alloc(0));
    const summary = { errorCode, highWatermark, lastStableOffset, logStartOffset };
    side.record(this.#walk.stepName(step), { ...summary, first: first === undefined ? null : describeBatch(first) });
  }

  async listOffsets(): Promise<void> {
    const { side, random } = this.#walk;
    const timestamp = this.#walk.pick([
      -1,
      -2,
      -3,
      pastTimestampMs,
      this.#clockMs,
      this.#clockMs + random.below(5) * hourMs,
    ]);
    const partitions = [{ partitionIndex: 0, timestamp }];
    const label = timestamp < 0 ? String(timestamp) : `the time ${timestamp - pastTimestampMs}`;
    await side.request(this.#walk.stepName(`where ${label} is`), listOffsetsApi, 7, {
      replicaId: -1,
      isolationLevel: random.below(2),
      topics: [{ name: this.#partitionRef.name, partitions }],
    });
    const leaderEpoch = random.below(2);
    await side.request(this.#walk.stepName(`where epoch ${leaderEpoch} ends`), offsetForLeaderEpochApi, 4, {
      topics: [{ topic: this.#partitionRef.name, partitions: [{ partition: 0, leaderEpoch }] }],
    });
  }

  async recordState(): Promise<void> {
    await saveLogContentsForComparison(this.#walk.side, this.#walk.stepName('what it holds'), this.#partitionRef);
    const request = { topics: [{ name: this.#partitionRef.name, partitionIndexes: [0] }] };
    await saveActiveProducersForComparison(this.#walk.side, this.#walk.stepName('who writes'), request);
  }

  /** Compacts every segment except the active one, which holds only the last record. */
  async compact(): Promise<void> {
    await this.#alter({
      'min.compaction.lag.ms': '0',
      'cleanup.policy': 'compact',
      'min.cleanable.dirty.ratio': '0.0',
      'segment.ms': '1000',
      'max.message.bytes': '1048588',
      'min.insync.replicas': '1',
      'message.timestamp.type': 'CreateTime',
      'compression.type': 'producer',
      'message.timestamp.before.max.ms': '9223372036854775807',
    });
    const { side } = this.#walk;
    // Each record written by `last` must roll a new segment. Its timestamp must therefore be more than `segment.ms`
    // after the active segment's first timestamp. Use future timestamps, because the segment may start with a
    // transaction marker that has the current time.
    let timestamp = Date.now();
    const last = async (key: string): Promise<void> => {
      timestamp += hourMs / 5;
      const records = buildBatch({}, [{ key: Buffer.from(key), value: Buffer.from('end'), timestamp }]);
      const topicData = [{ name: this.#partitionRef.name, partitionData: [{ index: 0, records }] }];
      await side.requestUnrecorded(produceApi, 11, { acks: -1, timeoutMs: 5000, topicData });
    };
    // Write the same key twice. When the first copy has disappeared, the cleaner has run.
    await last('last');
    await last('last');
    await last('behind');
    await side.until('the log to be cleaned', async () => {
      const contents = (await readLogAsLines(side, this.#partitionRef)).join('\n');
      return contents.split(' last=end').length === 2 ? true : null;
    });
    await this.recordState();
  }
}

/**
 * Waits until DescribeConfigs shows the new config values, and then a little longer, because a broker applies config
 * changes shortly after it starts reporting them.
 */
async function untilConfigsApplied(
  side: ScenarioClient,
  topic: string,
  values: Readonly<Record<string, string>>,
): Promise<void> {
  await side.until('the settings', async () => {
    const resources = [{ resourceType: 2, resourceName: topic, configurationKeys: Object.keys(values) }];
    const { results } = await side.requestUnrecorded(describeConfigsApi, 4, { resources });
    return results[0]?.configs.every(({ name, value }) => value === values[name]) === true ? true : null;
  });
  await pause(100);
}

export const randomLogRequestsScenario = defineRandomRequestSequence('Logs', async (walk) => {
  const { side } = walk;
  // Prevent compaction until `log.compact()` is called at the end of the test.
  const topicId = await side.createTopic(walk.mark, 1, { 'min.compaction.lag.ms': String(2n ** 63n - 1n) });
  const transactional = await initProducer(side, walk.mark);
  const idempotent = await side.until('an id', async () => {
    const response = await side.requestUnrecorded(initProducerIdApi, 4, {
      transactionalId: null,
      transactionTimeoutMs: 1000,
    });
    return response.errorCode === ErrorCode.NONE ? response : null;
  });
  const { producerId, producerEpoch } = idempotent;
  const log = new Log(walk, { name: walk.mark, topicId }, transactional, { producerId, producerEpoch });
  await walk.runActions(60, [
    [8, async () => void (await log.write())],
    [5, () => log.writeIdempotent()],
    [6, () => log.transact()],
    [4, () => log.alterRandomConfig()],
    [2, () => log.deleteRecords()],
    [6, () => log.read()],
    [3, () => log.listOffsets()],
    [2, () => log.recordState()],
  ]);
  await log.recordState();
  await log.compact();
});

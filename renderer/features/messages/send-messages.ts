// Sends the messages selected on the Messages screen to a topic of the same or another cluster.

import type { EngineTransport } from '../../../main/contract/contract.ts';
import type { RecordsReadForCopy } from '../../../main/contract/endpoints/copy.ts';
import {
  copiedRecordsMax,
  type MessageView,
  type PartitionOffset,
  type PerRecordProduceResult,
} from '../../../main/contract/endpoints/messages.ts';
import { MaskingSurvey } from '../../../main/records/masking-survey.ts';
import { SchemaIdTranslator } from '../../../main/records/schema-id-translator.ts';
import { encodeBase64, decodeBase64, encodeUtf8 } from '../../../main/core/bytes.ts';
import type { MaskPlan } from '../../../main/serde/masking/mask-plan.ts';
import type { MaskingSettings } from '../../../main/serde/masking/mask-rules.ts';
import { RecordPacker, unpackRecords, type RecordToProduce } from '../../../main/serde/records/packed-records.ts';
import { RequestRefused } from '../../engine/engine-link.ts';
import type { Previewed } from '../../../main/contract/previewed.ts';
import { groupBy } from '../../../main/core/group-by.ts';

export type SendOptions = {
  readonly source: EngineTransport['request'];
  readonly topic: string;
  /** Sends requests to the target cluster. Null if the target topic is in the source cluster. */
  readonly otherCluster: EngineTransport['request'] | null;
  readonly target: string;
  /** The topic and the records that the user selected. */
  readonly previewedSource?: Previewed;
  readonly previewedTarget?: Previewed;
  readonly samePartition: boolean;
  readonly sameTimestamp: boolean;
  /** Whether to add `original-*` headers with each message's source topic, partition, offset and timestamp. */
  readonly origin: boolean;
  readonly masking: MaskingSettings | null;
  readonly registersSchemas: boolean;
  /** Called before the first write with sentences about masks that differ from the rules. */
  readonly onMaskingNotes?: (notes: readonly string[]) => void;
};

type SizedMessagePosition = PartitionOffset & Pick<MessageView, 'keyBytes' | 'valueBytes'>;

const batchBytesMax = 4 * 1024 * 1024;

/**
 * Sends the messages in small batches and yields the results of each batch. Small batches keep progress visible and let
 * the user cancel promptly.
 */
export async function* sendMessages(
  messages: readonly SizedMessagePosition[],
  options: SendOptions,
): AsyncGenerator<readonly PerRecordProduceResult[]> {
  const { source, topic, otherCluster, target, samePartition, sameTimestamp, origin, masking } = options;
  const { previewedSource, previewedTarget } = options;
  const batches = splitIntoBatches(messages);
  if (otherCluster === null && masking === null) {
    const topics = [...(previewedSource?.topics ?? []), ...(previewedTarget?.topics ?? [])];
    const previewed = previewedSource && { ...previewedSource, topics };
    const sendOptions = { topic, target, samePartition, sameTimestamp, origin, previewed };
    for (const positions of batches)
      yield (await source('messages.copy', { ...sendOptions, places: positions })).results;
    return;
  }
  const plan = masking === null ? undefined : await planMasks(batches, masking, options);
  const translator =
    otherCluster &&
    new SchemaIdTranslator({
      source: { request: source, topic },
      target: { request: otherCluster, topic: target },
      registers: options.registersSchemas,
    });
  for (const positions of batches) {
    yield await writeBatch(
      await source('copy.readSelected', { topic, places: positions, masking, plan, previewed: previewedSource }),
      translator,
      options,
    );
  }
}

/**
 * Returns the first and the last message of each partition and leader epoch. A truncation removes the end of a log, so
 * if the last one is unchanged, so are those before it. The first one reveals a log that has not grown back that far.
 */
export function identifyRecords(topic: string, messages: readonly MessageView[]): NonNullable<Previewed['records']> {
  const records = messages.map(({ partition, offset, batch }) => ({
    topic,
    partition,
    offset,
    leaderEpoch: batch.leaderEpoch,
  }));
  records.sort((a, b) => a.offset - b.offset);
  const runs = groupBy(records, ({ partition, leaderEpoch }) => `${partition} ${leaderEpoch}`);
  return [...runs.values()].flatMap((run) => run.filter((_, index) => index === 0 || index === run.length - 1));
}

export function splitIntoBatches(messages: readonly SizedMessagePosition[]): PartitionOffset[][] {
  const batches: PartitionOffset[][] = [];
  let bytes = Infinity;
  for (const { partition, offset, keyBytes, valueBytes } of messages) {
    if (bytes >= batchBytesMax || batches.at(-1)?.length === copiedRecordsMax) {
      batches.push([]);
      bytes = 0;
    }
    batches.at(-1)?.push({ partition, offset });
    bytes += keyBytes + valueBytes;
  }
  return batches;
}

/**
 * Surveys the messages to plan their masks. The topic's newest records are surveyed too, because a few messages may not
 * show the format of the keys, or which fields are copies.
 *
 * Throws if a path to mask matches no field in any of the messages. Without this check, a misspelled path would send
 * the intended field unmasked.
 */
async function planMasks(
  batches: PartitionOffset[][],
  { rules, shown }: MaskingSettings,
  { source, topic, onMaskingNotes }: SendOptions,
): Promise<MaskPlan> {
  const survey = new MaskingSurvey(rules, shown);
  for (const places of batches) survey.add(topic, await source('copy.surveySelected', { topic, places, rules }));
  survey.addContext(topic, await source('copy.surveySelected', { topic, places: null, rules }));
  const unmatched = survey.misspelledPaths();
  if (unmatched.length === 0) {
    const { plan, notes } = survey.conclude(topic);
    onMaskingNotes?.(notes);
    return plan;
  }
  throw new RequestRefused({
    code: 'MASK_MATCHES_NOTHING',
    message: `Nothing was sent, because no field of the selected records matches ${unmatched.join(', ')}.`,
    advice: 'Check the spelling of each name, or remove the path.',
  });
}

async function writeBatch(
  { records, offsets, skipped }: RecordsReadForCopy,
  translator: SchemaIdTranslator | null,
  options: SendOptions,
): Promise<readonly PerRecordProduceResult[]> {
  const results = skipped.map(({ partition, reason }): PerRecordProduceResult => ({
    partition,
    code: 'SKIPPED',
    message: reason,
  }));
  const packer = new RecordPacker();
  for (const [index, read] of unpackRecords(decodeBase64(records)).entries()) {
    const record = (await translator?.translate(read)) ?? read;
    if (typeof record === 'string') results.push({ partition: read.partition, code: 'SKIPPED', message: record });
    else packer.add(toOutgoingRecord(record, offsets[index] ?? 0, options));
  }
  const recordCount = packer.count;
  if (recordCount === 0) return results;
  const write = options.otherCluster ?? options.source;
  const { told } = await write('messages.import', {
    topic: options.target,
    records: encodeBase64(packer.take()),
    firstTold: recordCount,
    previewed: options.previewedTarget,
  });
  return [...results, ...told.map(({ result }) => result)];
}

function toOutgoingRecord(record: RecordToProduce, offset: number, options: SendOptions): RecordToProduce {
  const { partition, timestamp } = record;
  const facts = options.origin ? Object.entries({ topic: options.topic, partition, offset, timestamp }) : [];
  const origin = facts.map(([name, value]) => ({ key: `original-${name}`, value: encodeUtf8(String(value)) }));
  return {
    ...record,
    partition: options.samePartition ? partition : null,
    timestamp: options.sameTimestamp ? timestamp : null,
    headers: [...record.headers, ...origin],
  };
}

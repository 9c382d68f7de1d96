// The job that sends the messages selected on the Messages screen to a topic of the same or another cluster.

import type { PageTransport } from '../../engine/page-transport.ts';
import {
  type MessageView,
  type PartitionOffset,
  type PerRecordProduceResult,
} from '../../../main/contract/endpoints/messages.ts';
import { MaskingSurvey } from '../../../main/records/masking-survey.ts';
import { SchemaIdTranslator } from '../../../main/records/schema-id-translator.ts';
import { encodeBase64, decodeBase64, encodeUtf8 } from '../../../main/core/bytes.ts';
import type { MaskPlan } from '../../../main/serde/masking/mask-plan.ts';
import { RecordPacker, unpackRecords, type RecordToProduce } from '../../../main/serde/records/packed-records.ts';
import { RequestRefused } from '../../engine/engine-link.ts';
import type { Previewed } from '../../../main/contract/previewed.ts';
import { groupBy } from '../../../main/core/group-by.ts';
import type { PlanOf } from '../../../main/contract/record-job-views.ts';
import { emptyAccount, summarizeResults } from '../../../main/contract/write-account.ts';
import type { Deliver } from '../../../main/records/bulk-writer.ts';
import { createJobWriter, requireWritable } from './jobs/job-writer.ts';
import { type JobContext, type JobStart, RecordJob, type RecordJobView } from './jobs/record-job.ts';
import { splitPending } from './jobs/selection.ts';
import { assertDefined } from '../../../main/core/assert.ts';

type SendInput = {
  /** Sends requests to the target cluster. Null if the target topic is in the source cluster. */
  readonly otherCluster: PageTransport['request'] | null;
  /** The secret for the plan's masks, if it has any. */
  readonly secret: string;
  /** Called before the first write with sentences about masks that differ from the rules. */
  readonly onMaskingNotes?: (notes: readonly string[]) => void;
};
type SendOptions = PlanOf<'send-to'> & SendInput & { readonly source: PageTransport['request'] };
/** Copies one chunk, and returns a result for each of its places. */
type Copy = (places: PartitionOffset[], deliver: Deliver) => Promise<readonly PerRecordProduceResult[]>;

export async function sendMessages(
  context: JobContext,
  start: JobStart<PlanOf<'send-to'>>,
  input: SendInput,
): Promise<RecordJobView> {
  const options = { ...start.plan, ...input, source: context.request };
  const { source, otherCluster, target, previewedTarget, masking, selection, partitioner } = options;
  const request = otherCluster ?? source;
  const topics = await requireWritable(request, [target], previewedTarget);
  const copy = otherCluster === null && masking === null ? copyInEngine(options) : await copyThroughPage(options);
  return RecordJob.run(context, start, async (job) => {
    const write = createJobWriter(job, { request, topics, partitioner });
    for (const { indexes, places } of splitPending(selection, job.record.account))
      await write(indexes, async (deliver) => summarizeResults(await copy(places, deliver), 0));
  });
}

function copyInEngine(options: SendOptions): Copy {
  const { source, topic, target, samePartition, sameTimestamp, origin, includesUncommitted } = options;
  const topics = [...(options.previewed.topics ?? []), ...(options.previewedTarget.topics ?? [])];
  const previewed = { topics, records: options.previewed.records ?? [] };
  const input = { topic, target, samePartition, sameTimestamp, origin, includesUncommitted, previewed };
  return async (places, deliver) =>
    (await deliver((delivery) => source('messages.copy', { ...input, places, delivery }))).results;
}

async function copyThroughPage(options: SendOptions): Promise<Copy> {
  const { source, topic, otherCluster, target, includesUncommitted } = options;
  const previewed = { topics: options.previewed.topics ?? [], records: options.previewed.records ?? [] };
  const previewedTarget = { ...options.previewedTarget, topics: options.previewedTarget.topics ?? [], schemas: [] };
  const masking = options.masking && { ...options.masking, secret: options.secret };
  const plan = masking === null ? undefined : await planMasks(masking, options);
  const translator =
    otherCluster &&
    new SchemaIdTranslator({
      source: { request: source, topic },
      target: { request: otherCluster, topic: target },
      registers: options.registersSchemas,
    });
  return async (places, deliver) => {
    const chunk = await source('copy.readSelected', { topic, places, masking, plan, includesUncommitted, previewed });
    const skipReasons = new Map(
      chunk.skipped.map(({ partition, offset, reason }) => [`${partition} ${offset}`, reason]),
    );
    const packer = new RecordPacker();
    for (const [index, read] of unpackRecords(decodeBase64(chunk.records)).entries()) {
      const offset = assertDefined(chunk.offsets[index], 'the offset of a record');
      const record = (await translator?.translate(read)) ?? read;
      if (typeof record === 'string') skipReasons.set(`${read.partition} ${offset}`, record);
      else packer.add(toOutgoingRecord(record, offset, options));
    }
    const firstTold = packer.count;
    const input = { topic: target, firstTold, records: encodeBase64(packer.take()), previewed: previewedTarget };
    const write = otherCluster ?? source;
    const outcome =
      firstTold === 0 ? null : await deliver((delivery) => write('messages.import', { ...input, delivery }));
    let sent = 0;
    return places.map(({ partition, offset }) => {
      const message = skipReasons.get(`${partition} ${offset}`);
      if (message !== undefined) return { partition, code: 'SKIPPED', message };
      return assertDefined(outcome?.told[sent++], 'the result of a record').result;
    });
  };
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

/**
 * Surveys the messages to plan their masks. The topic's newest records are surveyed too, because a few messages may not
 * show the format of the keys, or which fields are copies.
 *
 * Throws if a path to mask matches no field in any of the messages. Without this check, a misspelled path would send
 * the intended field unmasked.
 */
async function planMasks(
  { rules, shown }: NonNullable<SendOptions['masking']>,
  { source, topic, selection, onMaskingNotes }: SendOptions,
): Promise<MaskPlan> {
  const survey = new MaskingSurvey(rules, shown);
  for (const { places } of splitPending(selection, emptyAccount))
    survey.add(topic, await source('copy.surveySelected', { topic, places, rules }));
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

// Returns dead letters to their original topics. A send plans again, so it writes nothing with a risk that arose after
// the preview, unless the caller has accepted that kind of risk.

import type { InputOf } from '../../contract/contract.ts';
import { deadLetterHeaderPrefixes } from '../common/dead-letter-origin.ts';
import {
  type RecordEndpointOutputs,
  type PartitionOffset,
  type PerRecordProduceResult,
  unknownOutcomeCodes,
} from '../../contract/endpoints/records.ts';
import type { Clock } from '../../runtime/runtime.ts';
import type { ClusterClient } from '../../cluster/client/cluster-client.ts';
import { type DeadLetter, mergeDeadLetters, type MergedLetters, readDeadLetters } from './dead-letters.ts';
import { copyRecordsToTopic } from './record-copy.ts';
import type { RecordProducer } from './record-producer.ts';
import type { PlannedReturn, SendBackRisk } from '../../contract/planned-return.ts';
import type { RecordReader } from './record-reader.ts';
import { findNewerValues } from './newer-values.ts';
import type { SentLetters } from '../../cluster/client/sent-letters.ts';
import type { Delivery } from './deliveries.ts';
import type { Partitioner } from '../../serde/records/key-placement.ts';
import { assertDefined } from '../../core/assert.ts';

type Dependencies = {
  readonly client: ClusterClient;
  readonly clock: Clock;
  readonly reader: RecordReader;
  readonly producer: RecordProducer;
  readonly sent: SentLetters;
  readonly detectPartitioner: (topic: string) => Promise<Partitioner | undefined>;
};
type PlannedLetter = MergedLetters & { readonly risks: readonly SendBackRisk[]; readonly sentAtMs: number | null };
type SendInput = InputOf<'messages.sendBack'>;
type SendOutput = RecordEndpointOutputs['messages.sendBack'];

/** The time for reading compacted topics. A whole request must stay below the page's timeout of 30 s. */
const newerValuesTimeoutMs = 8000;

const reasonsByRisk: Readonly<Record<SendBackRisk, string>> = {
  sent: 'the record has already been sent back',
  'newer-value': 'the copy would replace a newer value of its key',
  unchecked: 'the original topic could not be checked for a newer value',
  base64: 'the dead letter holds Base64 text instead of the original bytes',
};

export class DeadLetterSender {
  readonly #dependencies: Dependencies;
  /** Sends run one at a time. Otherwise two of them could both find that a letter has not been sent yet. */
  #previousSend: Promise<unknown> = Promise.resolve();

  constructor(dependencies: Dependencies) {
    this.#dependencies = dependencies;
  }

  async preview(
    input: InputOf<'messages.previewSendBack'>,
  ): Promise<RecordEndpointOutputs['messages.previewSendBack']> {
    const { destinations, skipped } = await this.#plan(input.topic, input.places);
    return { returns: destinations.flat().map(toPlannedReturn), skipped };
  }

  send(input: SendInput, delivery: Delivery | undefined): Promise<SendOutput> {
    const result = this.#previousSend.then(() => this.#send(input, delivery));
    // The caller receives the error through `result`.
    this.#previousSend = result.catch(() => undefined);
    return result;
  }

  async #send(input: SendInput, delivery: Delivery | undefined): Promise<SendOutput> {
    const { destinations, skipped } = await this.#plan(input.topic, input.places);
    const skip = (message: string): PerRecordProduceResult => ({ partition: null, code: 'SKIPPED', message });
    const keyOf = ({ partition, offset }: PartitionOffset): string => `${partition} ${offset}`;
    const results = new Map(skipped.map((each) => [keyOf(each), skip(each.reason)]));
    const unconfirmed = new Set(input.unconfirmed?.map(keyOf));
    for (const planned of destinations) {
      const accepted: PlannedLetter[] = [];
      for (const each of planned) {
        const key = keyOf(each.letter);
        const risk = each.risks.find(
          (kind) => !input.acceptedRisks.includes(kind) && !(kind === 'sent' && unconfirmed.has(key)),
        );
        if (risk === undefined) accepted.push(each);
        else results.set(key, skip(reasonsByRisk[risk]));
      }
      const copied = await this.#copy(input, accepted, delivery);
      accepted.forEach(({ letter }, at) =>
        results.set(keyOf(letter), assertDefined(copied[at], 'the result of a copy')),
      );
    }
    const merged = skip('another selected letter stems from the same record');
    return { results: input.places.map((place) => results.get(keyOf(place)) ?? merged) };
  }

  /** Copies letters that share one destination. */
  async #copy({ topic, removesHeaders }: SendInput, planned: readonly PlannedLetter[], delivery: Delivery | undefined) {
    const { client, clock, reader, producer, sent } = this.#dependencies;
    const first = planned[0]?.letter;
    if (first === undefined) return [];
    const copy = {
      topic,
      places: planned.map(({ letter: { partition, offset } }) => ({ partition, offset })),
      target: first.origin.topic,
      targetPartition: first.targetPartition,
      partitioner: first.detected,
      omittedHeaderPrefixes: removesHeaders ? deadLetterHeaderPrefixes : [],
      samePartition: false,
      sameTimestamp: false,
      origin: false,
    };
    const partitions = [...(client.topic(copy.target)?.partitions.keys() ?? [])];
    // Remember the letters before the write, because it may take effect even if the app ends before the response.
    sent.update(planned.map(({ letter }) => [letter.id, clock.wallMs()]));
    const { results } = await copyRecordsToTopic(copy, reader, producer, partitions, delivery);
    const unwritten = planned.filter((_, index) => {
      const result = results[index];
      return (
        result !== undefined && 'code' in result && (result.isLeft === true || !unknownOutcomeCodes.has(result.code))
      );
    });
    sent.update(unwritten.map(({ letter, sentAtMs }) => [letter.id, sentAtMs]));
    return results;
  }

  async #plan(topic: string, places: readonly PartitionOffset[]) {
    const { clock, sent } = this.#dependencies;
    const { letters, skipped } = await readDeadLetters(this.#dependencies, topic, places);
    const deadlineMs = clock.monotonicMs() + newerValuesTimeoutMs;
    const compactionRisks = new Map<DeadLetter, SendBackRisk>();
    for (const [target, each] of Map.groupBy(letters, ({ origin }) => origin.topic)) {
      for (const [letter, risk] of await findNewerValues(this.#dependencies, target, each, deadlineMs))
        compactionRisks.set(letter, risk);
    }
    const assess = ({ letter, all }: MergedLetters): PlannedLetter => {
      const sentAtMs = sent.sentAtMs(letter.id);
      const risks: (SendBackRisk | undefined)[] = [
        sentAtMs === null ? undefined : 'sent',
        compactionRisks.get(letter),
        letter.isBase64 ? 'base64' : undefined,
      ];
      return { letter, all, sentAtMs, risks: risks.filter((risk) => risk !== undefined) };
    };
    return { destinations: mergeDeadLetters(letters).map((merged) => merged.map(assess)), skipped };
  }
}

function toPlannedReturn({ letter, all, risks, sentAtMs }: PlannedLetter): PlannedReturn {
  const { partition, offset, origin, targetPartition, sizeBytes } = letter;
  return {
    partition,
    offset,
    sizeBytes,
    target: origin.topic,
    targetPartition,
    ...(letter.detected && { detected: letter.detected }),
    originalOffset: origin.offset,
    letterCount: all.length,
    groups: [...new Set(all.flatMap((each) => each.origin.group ?? []))],
    error: origin.error,
    risks,
    sentAtMs,
  };
}

// Produces generated test messages to a topic. A job or the CLI sends repeated requests, each for a given number of
// messages, so generation stops when they end.

import type { InputOf } from '../../contract/contract.ts';
import type { RecordEndpointOutputs } from '../../contract/endpoints/records.ts';
import { createRecordGenerator, type GeneratedRecord } from '../../serde/generator/record-generator.ts';
import { InvalidSchema } from '../../serde/schemas/invalid-schema.ts';
import { SchemaValueError } from '../../serde/schemas/value-problem.ts';
import { pause } from '../../runtime/pause.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import type { RecordProducer } from './record-producer.ts';

type GenerateInput = InputOf<'messages.generate'>;

/** The number of records that are generated at a time. The engine can serve other requests between these chunks. */
const recordsPerChunk = 250;

export class GeneratedRecordProducer {
  readonly #producer: RecordProducer;
  readonly #clock: Clock;
  /**
   * The most recently used message generator, with its settings (`plan`) as JSON. It is cached because consecutive
   * requests usually have the same settings.
   */
  #last: { readonly plan: string; readonly make: (index: number) => GeneratedRecord } | null = null;

  constructor(producer: RecordProducer, clock: Clock) {
    this.#producer = producer;
    this.#clock = clock;
  }

  async write(
    input: GenerateInput,
    partitions: readonly number[],
  ): Promise<RecordEndpointOutputs['messages.generate']> {
    const { topic, partitioner, from, count, atLeastMs } = input;
    const startedMs = this.#clock.monotonicMs();
    const make = this.#generator(input);
    let [written, failed, bytes] = [0, 0, 0];
    let problem: string | null = null;
    for (let done = 0; done < count; done += recordsPerChunk) {
      let generated: readonly GeneratedRecord[];
      try {
        generated = Array.from({ length: Math.min(recordsPerChunk, count - done) }, (_, index) =>
          make(from + done + index),
        );
      } catch (error) {
        // If a schema error occurs after the first chunk, report the counts of the earlier chunks instead of throwing.
        if (done === 0 || !(error instanceof ClusterError)) throw error;
        failed += count - done;
        problem ??= error.message;
        break;
      }
      const records = generated.map(({ key, value }) => ({
        partition: null,
        headers: [],
        timestamp: null,
        key: key && Buffer.from(key),
        value: Buffer.from(value),
      }));
      const options = { topic, partitioner, acks: -1, compression: 'auto' } as const;
      const results = await this.#producer.produceMany(options, records, partitions);
      for (const [index, result] of results.entries()) {
        if ('offset' in result) {
          written += 1;
          bytes += (generated[index]?.key?.length ?? 0) + (generated[index]?.value.length ?? 0);
        } else {
          failed += 1;
          problem ??= result.message;
        }
      }
    }
    const leftMs = startedMs + atLeastMs - this.#clock.monotonicMs();
    if (leftMs > 0) await pause(this.#clock, leftMs);
    return { written, failed, bytes, problem };
  }

  #generator({ plan }: GenerateInput): (index: number) => GeneratedRecord {
    const key = JSON.stringify(plan);
    if (this.#last?.plan === key) return this.#last.make;
    const make = withSchemaErrors(() => createRecordGenerator(plan, seededRandom));
    this.#last = { plan: key, make: (index) => withSchemaErrors(() => make(index)) };
    return this.#last.make;
  }
}

function withSchemaErrors<Result>(make: () => Result): Result {
  try {
    return make();
  } catch (error) {
    if (!(error instanceof InvalidSchema || error instanceof SchemaValueError)) throw error;
    throw new ClusterError('INVALID_SCHEMA', `no message can be generated: ${error.message}`, null, error);
  }
}

// Chooses the partitioner of a command, and warns before it writes keys to other partitions than they are in.

import type { EngineTransport } from '../../../main/contract/contract.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import {
  describeDetectedPartitioner,
  findPartitionerConflict,
  measureKeyPlacement,
  type Partitioner,
  type PlacedKey,
  type TopicKeyPlacement,
} from '../../../main/serde/records/key-placement.ts';

/** Samples the topic's keys at most once. */
export class PartitionerCheck {
  readonly #request: EngineTransport['request'];
  readonly #topic: string;
  #placement: Promise<TopicKeyPlacement> | null = null;

  constructor(request: EngineTransport['request'], topic: string) {
    this.#request = request;
    this.#topic = topic;
  }

  #sample(): Promise<TopicKeyPlacement> {
    return (this.#placement ??= this.#request('messages.keyPlacement', { topic: this.#topic }));
  }

  /** Returns the default for this topic. `note` is null for murmur2, which a user expects anyway. */
  async chooseDefault(): Promise<{ readonly partitioner: Partitioner; readonly note: string | null }> {
    // `findWarning` reports a failed sample, if the command writes any key.
    const partitioner = (await this.#sample().catch(() => null))?.detected ?? 'murmur2';
    const note = `${describeDetectedPartitioner(this.#topic, partitioner)}. Use --partitioner to choose another.`;
    return { partitioner, note: partitioner === 'murmur2' ? null : note };
  }

  /** `sourceKeys` has the partitions that the keys had in an exported topic. */
  async findWarning(chosen: Partitioner, sourceKeys: readonly PlacedKey[]): Promise<string | null> {
    try {
      const conflict = findPartitionerConflict(chosen, await this.#sample(), measureKeyPlacement(sourceKeys, null));
      if (conflict === null) return null;
      const explicit = sourceKeys.length > 0 ? '--keep-partitions' : '--partition';
      return `${conflict.text}. Use ${conflict.matching === null ? explicit : `--partitioner ${conflict.matching}`} to keep each key in its partition.`;
    } catch (error) {
      return `the partitioner could not be compared with the keys of ${this.#topic}: ${errorMessage(error)}`;
    }
  }
}

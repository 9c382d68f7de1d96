// Warns before `produce` writes keys to other partitions than the topic, or the source of a copy, has them in.

import type { EngineTransport } from '../../../main/contract/contract.ts';
import { errorMessage } from '../../../main/core/error-message.ts';
import {
  findPartitionerConflict,
  measureKeyPlacement,
  type Partitioner,
  type PlacedKey,
} from '../../../main/serde/records/key-placement.ts';

export async function findPartitionerWarning(
  { request }: Pick<EngineTransport, 'request'>,
  topic: string,
  chosen: Partitioner,
  sourceKeys: readonly PlacedKey[],
): Promise<string | null> {
  try {
    const target = await request('messages.keyPlacement', { topic });
    const conflict = findPartitionerConflict(chosen, target, measureKeyPlacement(sourceKeys, null));
    if (conflict === null) return null;
    const explicit = sourceKeys.length > 0 ? '--keep-partitions' : '--partition';
    return `${conflict.text}. Use ${conflict.matching === null ? explicit : `--partitioner ${conflict.matching}`} to keep each key in its partition.`;
  } catch (error) {
    return `the partitioner could not be compared with the keys of ${topic}: ${errorMessage(error)}`;
  }
}

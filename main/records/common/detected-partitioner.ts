// Finds the partitioner that a writer must use so that each key stays in the partition that it already has.

import type { OutputOf } from '../../contract/contract.ts';
import type { Partitioner } from '../../serde/records/key-placement.ts';

type RequestPlacement = (
  endpoint: 'messages.keyPlacement',
  input: { readonly topic: string },
) => Promise<OutputOf<'messages.keyPlacement'>>;

/** Returns undefined if the keys prove none, or cannot be read. A login that may only write must still be able to. */
export function fetchDetectedPartitioner(request: RequestPlacement, topic: string): Promise<Partitioner | undefined> {
  return request('messages.keyPlacement', { topic }).then(
    ({ detected }) => detected,
    () => undefined,
  );
}

// Explains why a topic has no records. The module does no I/O.

import type { PartitionBounds } from '../../../main/contract/endpoints/records.ts';
import type { JournalEvent } from '../../../main/contract/views.ts';
import { plural } from '../../text/format.ts';

const byTimestamp = 'Retention goes by the records’ own timestamps, so old ones can expire as soon as they arrive.';

/** Only Highwater's own brokers report the cause of a deletion, and only their recent events are kept. */
export function explainEmptyTopic(
  topic: string,
  bounds: readonly Pick<PartitionBounds, 'partition' | 'logStartOffset'>[],
  events: readonly Pick<JournalEvent, 'entry'>[],
): string {
  const emptied = bounds.filter(({ logStartOffset }) => logStartOffset > 0);
  if (emptied.length === 0) return 'Nothing has been written yet.';
  const deletions = events.flatMap(({ entry }) =>
    entry.kind === 'log.recordsDeleted' && entry.topic === topic ? entry : [],
  );
  const reasons = new Set(
    emptied.map(
      ({ partition, logStartOffset }) =>
        deletions.findLast((each) => each.partition === partition && each.beforeOffset === logStartOffset)?.reason,
    ),
  );
  const total = emptied.reduce((sum, { logStartOffset }) => sum + logStartOffset, 0);
  const earlier = `${plural(total, 'record')} ${total === 1 ? 'was' : 'were'} written earlier`;
  if (reasons.size > 1 || reasons.has(undefined))
    return `${earlier}, and deleted by retention or on request. ${byTimestamp}`;
  return reasons.has('retention')
    ? `${earlier}, and retention has emptied the topic. ${byTimestamp}`
    : `${earlier}. The topic was emptied on request, for example by Start clean, and not by retention.`;
}

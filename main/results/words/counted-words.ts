// Words the list of the records behind a count, and names each list in the page's address.

import {
  countedMeasures,
  listedRecordsMax,
  type CountedMeasure,
  type CountedRecordPage,
} from '../../contract/counted-records.ts';
import type { ClientResult } from '../../contract/episode-views.ts';
import { unknown, type Interval } from '../../core/interval.ts';
import { formatCount, formatList, plural } from '../../core/text/format.ts';

export type Count = { readonly client: string | null; readonly measure: CountedMeasure; readonly bounds: Interval };

export const toListKey = ({ role, name }: Pick<ClientResult, 'role' | 'name'>, measure: CountedMeasure): string =>
  role === 'workload' ? measure : `${measure}.${name}`;

export function findCount(clients: readonly ClientResult[], listKey: string): Count | null {
  for (const row of clients.filter(({ role }) => role !== 'group'))
    for (const measure of countedMeasures)
      if (toListKey(row, measure) === listKey)
        return { client: row.role === 'workload' ? null : row.name, measure, bounds: row[measure] ?? unknown };
  return null;
}

export function describeCountedRecords(
  { measure, bounds }: Count,
  { records, unavailable, awaitedBrokerIds, deletedTopics }: Omit<CountedRecordPage, 'next'>,
): { readonly title: string; readonly notes: readonly string[] } {
  const total = Math.max(bounds.most ?? bounds.least, records.length);
  const noun = `${bounds.least === 0 ? 'possibly ' : ''}${measure} record`;
  const isWhole = records.length === total;
  const counted = `${bounds.least > 0 && bounds.least < total ? `${formatCount(bounds.least)} to ` : ''}${plural(total, noun)}`;
  const title = `${isWhole ? 'The' : `${formatCount(records.length)} of`} ${counted}`;
  if (unavailable !== null) {
    const reason =
      unavailable === 'kafka'
        ? 'The list is not available on Apache Kafka, because only Highwater’s brokers keep what they discard.'
        : 'The records of this run were not kept. A reset or a restore deletes them, and earlier versions kept none.';
    return { title: counted, notes: [reason] };
  }
  const possible = records.filter(({ isCertain }) => !isCertain).length;
  const hasReason = awaitedBrokerIds.length + deletedTopics.length > 0;
  const notes = [
    awaitedBrokerIds.length > 0 &&
      `The list awaits the return of broker${awaitedBrokerIds.length > 1 ? 's' : ''} ${formatList(awaitedBrokerIds)}.`,
    deletedTopics.length > 0 &&
      `${records.length > 0 ? 'Some' : 'The'} records of ${formatList(deletedTopics)} have been deleted or have expired, also from this list.`,
    !isWhole && !hasReason && explainMissing(measure, total),
    bounds.most === null && `More records may have been ${measure} than could be counted.`,
    possible > 0 &&
      bounds.least > 0 &&
      `${formatCount(possible)} of them ${possible === 1 ? 'is' : 'are'} only possibly ${measure}.`,
    measure === 'duplicated' && records.length > 0 && 'Each row is an additional copy in the log.',
    measure === 'lost' && records.length > 0 && describeReceivers(records),
  ];
  return { title, notes: notes.filter((each) => each !== false) };
}

function explainMissing(measure: CountedMeasure, total: number): string {
  if (total > listedRecordsMax) return `A run lists at most ${formatCount(listedRecordsMax)} records of a topic.`;
  return measure === 'lost'
    ? 'No broker has a copy of the missing ones. The copy has a size limit, is not written if the disk has less than 64 MB of free space, and does not cover a wiped disk or a removed replica.'
    : 'The missing ones were not found in the logs.';
}

function describeReceivers(records: CountedRecordPage['records']): string {
  const groups = [...new Set(records.flatMap(({ receivedBy }) => receivedBy ?? []))];
  if (groups.length === 0)
    return records.some(({ receivedBy }) => receivedBy === null)
      ? 'It is unknown whether a group received them.'
      : 'No group received them.';
  const sentences = groups.map((groupId) => {
    const count = records.filter(({ receivedBy }) => receivedBy?.includes(groupId)).length;
    return `Group ${groupId} had received ${count === records.length ? 'all' : `at least ${formatCount(count)}`} of them.`;
  });
  return sentences.join(' ');
}

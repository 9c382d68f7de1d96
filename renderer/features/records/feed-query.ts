// The query of a message list, and the requests that it turns into. The module does no I/O.

import type { InputOf } from '../../../main/contract/contract.ts';
import {
  type DecoderChoices,
  type PartitionBounds,
  type PartitionOffset,
  recordsPerReadMax,
} from '../../../main/contract/endpoints/records.ts';

export type RecordFeedStartPosition =
  | { readonly kind: 'oldest' }
  /**
   * Reads backwards from the log end to find the newest `count` matching messages. If `back` is set, the scan stops
   * after about that many offsets, summed over all partitions.
   */
  | { readonly kind: 'last'; readonly count: number; readonly back?: number }
  | { readonly kind: 'offset'; readonly offset: number }
  | { readonly kind: 'time'; readonly wallMs: number }
  | { readonly kind: 'newest' }
  /** The latest value of each key. */
  | { readonly kind: 'latest' };

export type RecordFeedQuery = {
  readonly topic: string;
  readonly partitions: number[] | null;
  readonly from: RecordFeedStartPosition;
  readonly live: boolean;
  readonly isolation: 'read_uncommitted' | 'read_committed';
  readonly text: string;
  readonly expression: string;
  readonly control: boolean;
  /** The time zone in which dates in the filter expression are interpreted. */
  readonly timeZone?: string | undefined;
  readonly decoders: DecoderChoices;
};

export const pageSize = 200;
export const scanMax = 20_000;
export const previewBytes = 4_096;

/** Whether `now` is the same search as `before`, extended further back. */
export function extendsSearch(before: RecordFeedQuery, now: RecordFeedQuery): boolean {
  if (before.from.kind !== 'last' || now.from.kind !== 'last' || before.from.count !== now.from.count) return false;
  const isFurther = (now.from.back ?? Infinity) > (before.from.back ?? Infinity);
  return isFurther && JSON.stringify({ ...before, from: now.from }) === JSON.stringify({ ...now, from: now.from });
}

/** Whether `now` differs from `before` only in its search text or its filter. */
export function changesOnlySearch(before: RecordFeedQuery, now: RecordFeedQuery): boolean {
  const withoutSearch = (query: RecordFeedQuery) =>
    JSON.stringify({ ...query, text: '', expression: '', timeZone: '' });
  return JSON.stringify(before) !== JSON.stringify(now) && withoutSearch(before) === withoutSearch(now);
}

export const isCacheable = ({ live, from, text, expression }: RecordFeedQuery): boolean =>
  !live && from.kind !== 'latest' && text === '' && expression === '';

/** The partitions of a search respond in any order. A single partition keeps the order of its offsets. */
export const isSortedByTime = ({ live, text, expression }: RecordFeedQuery, partitionCount: number): boolean =>
  !live && partitionCount > 1 && (text !== '' || expression !== '');

/**
 * Returns the maximum number of records per request. A query for the newest messages (`last`) has to read its whole
 * offset range, so it requests more than one page at a time.
 */
export const limitOf = ({ from }: RecordFeedQuery): number => (from.kind === 'last' ? recordsPerReadMax : pageSize);

export function buildPositionsRequest({
  topic,
  partitions,
  from,
  isolation,
}: RecordFeedQuery): InputOf<'messages.positions'> {
  if (from.kind === 'latest') return { topic, partitions, from: { kind: 'oldest' }, isolation };
  return { topic, partitions, from: from.kind === 'last' ? { kind: 'last', count: from.count } : from, isolation };
}

/**
 * Returns the offsets at which a query stops: the partitions' end offsets when the query started. A live query does not
 * stop, so its list is empty.
 */
export function endOf(query: RecordFeedQuery, bounds: readonly PartitionBounds[]): readonly PartitionOffset[] {
  return query.live ? [] : bounds.map(({ partition, endOffset }) => ({ partition, offset: endOffset }));
}

export function buildReadRequest(
  { topic, isolation, text, expression, timeZone, control, decoders }: RecordFeedQuery,
  positions: readonly PartitionOffset[],
  until: readonly PartitionOffset[],
): Omit<InputOf<'messages.read'>, 'limit' | 'waitMs'> {
  const range = { positions: [...positions], until: [...until] };
  return { topic, ...range, isolation, text, expression, timeZone, decoders, control, scanMax, previewBytes };
}

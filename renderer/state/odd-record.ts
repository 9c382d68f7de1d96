// Finds an uncommitted record that cannot be decoded as the records around it can. The module does no I/O.
//
// Kafka does not show which record a consumer fails on, so the result is an observation and never a cause.

import type { RecordView } from '../../main/contract/endpoints/records.ts';
import type { GroupPartitionView } from '../../main/contract/views.ts';
import { partitionName } from '../../main/core/ids.ts';
import { isJson } from '../../main/serde/json/exact-json.ts';
import type { RouteQuery } from './route.ts';
import type { RecordPosition } from './skip-record.ts';

export type SampledRecord = Pick<RecordView, 'offset' | 'timestamp' | 'isWhole' | 'decoded'>;

/** The records around a group's position in one partition, in the order of their offsets. */
export type PartitionSample = {
  readonly topic: string;
  readonly partition: number;
  /** The first offset that the group has not committed. */
  readonly position: number;
  readonly records: readonly SampledRecord[];
};

export type OddRecord = RecordPosition & {
  /** How it differs, such as "is not JSON". */
  readonly predicate: string;
  /** True if the record is like its neighbors, and stands out only because it keeps being fetched. */
  readonly isRefetched?: true;
};

export const neighborsPerSide = 10;
const neighborsMin = 2;
/** The share of the neighbors that must have one format. It allows for a few more odd records among them. */
const agreementMin = 0.8;
const [absent, undecodable] = ['absent', 'undecodable'];
const missingValue = 'has no value';

type Formats = Readonly<Record<'key' | 'value', string | null>>;

/** Returns null if the format is unknown. */
function findFormat({ decoded, isWhole }: SampledRecord, part: 'key' | 'value'): string | null {
  const content = decoded[part];
  if (content === null) return absent;
  if (decoded.hasFailedLookup) return null;
  const { kind, format, text, problem } = content;
  if (problem !== null || (kind !== 'json' && kind !== 'text')) return undecodable;
  if (kind === 'json') return format === 'json' ? 'JSON' : format;
  // The start of a long JSON value is not valid by itself.
  return !isWhole && /^\s*[[{]/.test(text) ? null : 'text';
}

function findCommonFormat(formats: readonly (string | null)[]): string | null {
  const known = formats.filter((format) => format !== null && format !== absent);
  const isCommon = (format: string | null) =>
    known.filter((each) => each === format).length >= agreementMin * known.length;
  const common = known.length < neighborsMin ? null : [...new Set(known)].find(isCommon);
  return common === undecodable ? null : (common ?? null);
}

function describeDifference(record: SampledRecord, own: Formats, neighbors: readonly Formats[]): string | null {
  for (const part of ['value', 'key'] as const) {
    const common = findCommonFormat(neighbors.map((each) => each[part]));
    const format = own[part];
    if (common === null || format === null || format === common || format === absent) continue;
    // JSON is also text, and a bare number or string is also JSON.
    if (common === 'text' && format === 'JSON') continue;
    if (common === 'JSON' && format === 'text' && isJson(record.decoded[part]?.text ?? '')) continue;
    return part === 'value' ? `is not ${common}` : `has a key that is not ${common}`;
  }
  const isOnlyTombstone = own.value === absent && neighbors.every(({ value }) => value !== absent);
  return isOnlyTombstone && neighbors.length >= neighborsMin ? missingValue : null;
}

/** Returns the oldest such record. A tombstone can be intended, so any other kind of odd record comes first. */
export function findOddRecord(samples: readonly PartitionSample[]): OddRecord | null {
  const classified = samples.map((sample) => ({
    ...sample,
    formats: sample.records.map((record) => ({ key: findFormat(record, 'key'), value: findFormat(record, 'value') })),
  }));
  const found = classified.flatMap(({ topic, partition, position, records, formats }) =>
    records.flatMap((record, index) => {
      const own = formats[index];
      if (own === undefined || record.offset < position) return [];
      // A partition with hardly any records is compared with the topic's others.
      const around =
        formats.length > neighborsMin
          ? formats.slice(Math.max(0, index - neighborsPerSide), index + neighborsPerSide + 1)
          : classified.flatMap((each) => (each.topic === topic ? each.formats : []));
      const predicate = describeDifference(
        record,
        own,
        around.filter((each) => each !== own),
      );
      const odd = predicate === null ? null : { topic, partition, offset: record.offset, predicate };
      return odd === null ? [] : { odd, isTombstone: predicate === missingValue, wallMs: Number(record.timestamp) };
    }),
  );
  found.sort((one, other) => Number(one.isTombstone) - Number(other.isTombstone) || one.wallMs - other.wallMs);
  return found[0]?.odd ?? null;
}

/** Returns the start of the records that were fetched most often, or null if no partition stands out. */
export function findRefetchedRecord(partitions: readonly GroupPartitionView[]): OddRecord | null {
  const [most, next] = partitions
    .flatMap(({ topic, partition, repeatedFetch }) => (repeatedFetch ? { topic, partition, ...repeatedFetch } : []))
    .sort((one, other) => other.count - one.count);
  if (most === undefined || most.count === next?.count) return null;
  const { count, ...position } = most;
  return { ...position, predicate: `is the first of the records that were fetched ${count} times`, isRefetched: true };
}

/** `reader` is the subject of the second sentence, such as "The service". */
export function describeOddRecord(
  { topic, partition, offset, predicate, isRefetched }: OddRecord,
  reader: string,
): string {
  const record = `${partitionName(topic, partition)} at offset ${offset}`;
  return `${record} ${predicate}${isRefetched ? '' : ', unlike the records around it'}. ${reader} has not committed it.`;
}

/** The query of the topic's records that selects the record, and offers to skip it for the group. */
export function queryForOddRecord(groupId: string, { topic, partition, offset }: RecordPosition): RouteQuery {
  return {
    partition: `${partition}`,
    from: 'offset',
    offset: `${offset}`,
    message: `${partition}-${offset}`,
    group: groupId,
    stalled: partitionName(topic, partition),
  };
}

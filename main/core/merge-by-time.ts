// Interleaves the records of several partitions. The module does no I/O.

type TimedRecord = { readonly partition: number; readonly timestamp: number };

/**
 * Orders records by timestamp while keeping the offset order within each partition. The input must list each
 * partition's records in offset order. Timestamps can decrease within a partition, so each record is sorted by the
 * highest timestamp seen so far in its partition.
 */
export function mergeRecordsByTimestamp<Item extends TimedRecord>(records: readonly Item[]): readonly Item[] {
  const highest = new Map<number, number>();
  const placed = records.map((record) => {
    const sortTimestamp = Math.max(record.timestamp, highest.get(record.partition) ?? -Infinity);
    highest.set(record.partition, sortTimestamp);
    return { sortTimestamp, record };
  });
  return highest.size <= 1
    ? records
    : placed.sort((a, b) => a.sortTimestamp - b.sortTimestamp).map(({ record }) => record);
}

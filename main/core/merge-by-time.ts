// Interleaves the records of several partitions. Pure.

type TimedRecord = { readonly partition: number; readonly timestamp: number };

/**
 * Orders records by timestamp without reordering any partition. Each partition's records must be given in offset order.
 * Timestamps can decrease within a partition, so a record is placed at the highest timestamp of its partition so far.
 */
export function mergeRecordsByTimestamp<Item extends TimedRecord>(records: readonly Item[]): readonly Item[] {
  const highest = new Map<number, number>();
  const placed = records.map((record) => {
    const sortTimestamp = Math.max(record.timestamp, highest.get(record.partition) ?? -Infinity);
    highest.set(record.partition, sortTimestamp);
    return { place: sortTimestamp, record };
  });
  return highest.size <= 1 ? records : placed.sort((a, b) => a.place - b.place).map(({ record }) => record);
}

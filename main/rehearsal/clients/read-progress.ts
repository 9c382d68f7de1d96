// Recognizes the records that a group reads a second time.

export class ReadProgress {
  /** For each partition, the highest offset read plus one, and the highest leader epoch among the records read. */
  readonly #ends = new Map<number, { offset: number; leaderEpoch: number }>();

  /**
   * Takes a record that was read, and returns whether it had been read before. After a log has lost records, their offsets
   * are used again, but in a later leader epoch.
   */
  add(partition: number, offset: number, leaderEpoch: number | null): boolean {
    const end = this.#ends.get(partition) ?? { offset: 0, leaderEpoch: -1 };
    this.#ends.set(partition, end);
    if (offset < end.offset && (leaderEpoch ?? -1) <= end.leaderEpoch) return true;
    end.offset = offset + 1;
    end.leaderEpoch = Math.max(end.leaderEpoch, leaderEpoch ?? -1);
    return false;
  }
}

// Deduplicates immutable lists to save memory. Ten thousand partitions typically have only a few distinct replica and
// directory lists, and each of those is stored once.

/** The cache is cleared when it holds this many lists. Lists that were already returned stay valid. */
const listsMax = 4096;

export function createListInterner<T extends number | string>(): (list: readonly T[]) => readonly T[] {
  const lists = new Map<string, readonly T[]>();
  return (list) => {
    const key = list.join();
    const known = lists.get(key);
    if (known !== undefined) return known;
    if (lists.size >= listsMax) lists.clear();
    lists.set(key, list);
    return list;
  };
}

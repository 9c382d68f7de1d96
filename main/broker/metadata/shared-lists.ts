// Interns immutable lists. Ten thousand partitions use the same few replica and directory lists, so each is stored
// once.

/** The number of distinct lists at which the cache is cleared. Lists that were already returned stay valid. */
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

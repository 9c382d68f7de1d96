// Pairs the alternatives of two schemas. Pure.

/** Returns the size of a maximum bipartite matching (Kuhn's algorithm). */
export function matchCount<Item>(
  was: readonly Item[],
  is: readonly Item[],
  fits: (a: Item, b: Item) => boolean,
): number {
  const partners = was.map((one) => is.flatMap((other, index) => (fits(one, other) ? [index] : [])));
  const takenBy = new Map<number, number>();
  const place = (one: number, tried: Set<number>): boolean =>
    (partners[one] ?? []).some((other) => {
      if (tried.has(other)) return false;
      tried.add(other);
      const holder = takenBy.get(other);
      if (holder !== undefined && !place(holder, tried)) return false;
      takenBy.set(other, one);
      return true;
    });
  return was.filter((_, index) => place(index, new Set())).length;
}

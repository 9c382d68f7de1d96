// Groups a producer's Metadata requests into searches for a leader. A search is the only sign of a write that waits for an
// unreachable leader.

export type Search = { readonly fromMs: number; readonly toMs: number };

/** The longest pause after the first request of a search. */
const gapMsMin = 700;
/** A client's backoff doubles, and its jitter adds to that. */
const growthMax = 3;
const gapMsMax = 10_000;
/** With its default retries, KafkaJS makes its last attempt after a pause of at least this length. */
const lastGapMsMin = 3000;

/**
 * Returns the searches that ended before `toMs`, and the start of the one that was still in progress, or Infinity. A pause
 * that the client's backoff does not explain ends a search, because the client may have given up on its records.
 */
export function findSearches(
  lookupsMs: readonly number[],
  toMs: number,
): { readonly ended: readonly Search[]; readonly openSinceMs: number } {
  const ended: Search[] = [];
  let [firstMs, lastMs, allowedMs] = [Infinity, -Infinity, 0];
  for (const atMs of [...lookupsMs, toMs]) {
    const gapMs = atMs - lastMs;
    if (gapMs > allowedMs) {
      if (lastMs > firstMs) ended.push({ fromMs: firstMs, toMs: lastMs });
      [firstMs, allowedMs] = [atMs, gapMsMin];
    } else allowedMs = gapMs >= lastGapMsMin ? gapMsMin : Math.min(gapMsMax, Math.max(allowedMs, growthMax * gapMs));
    lastMs = atMs;
  }
  return { ended, openSinceMs: firstMs < toMs ? firstMs : Infinity };
}

// The sentence and the age of a result in the Cluster screen's band.

const fadesAfterMs = 60_000;

export const isFaded = (endMs: number, nowMs: number): boolean => nowMs - endMs >= fadesAfterMs;

/** Adds the writes that are still blocked to a result's sentence. Without them, a result could read as harmless. */
export function joinResultSentence(summary: string, ongoing: string, isUneventful = false): string {
  if (ongoing === '') return summary;
  // The worse news leads, because the band's color describes it.
  const [first, second] = isUneventful ? [ongoing, summary] : [summary, ongoing];
  return `${first.replace(/\.$/, '')}; ${second.charAt(0).toLowerCase()}${second.slice(1)}`;
}

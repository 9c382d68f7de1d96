// Parses ISO 8601 durations in days, hours, minutes and seconds, such as `P1DT2H` or `PT30S`. As in Java's
// `Duration.parse`, a day is 24 hours.

const pattern = /^P(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d+)?)S)?)?$/i;
const unitsMs = [86_400_000, 3_600_000, 60_000, 1000];

/** Returns the duration in milliseconds, or null if the text is not a valid duration. */
export function parseIsoDurationMs(text: string): number | null {
  const match = pattern.exec(text);
  if (match === null) return null;
  const parts = match.slice(1);
  if (parts.every((part) => part === undefined)) return null;
  return Math.round(parts.reduce((sum, part, index) => sum + Number(part ?? 0) * (unitsMs[index] ?? 0), 0));
}

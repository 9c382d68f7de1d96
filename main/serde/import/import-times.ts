// Parses times in imported files: epoch numbers in seconds or finer units, and dates. The parser is stricter than
// `Date.parse`, which reads "order-5" as a day in May. The module does no I/O.

export type DateOrder = 'day-first' | 'month-first';

/**
 * A time in epoch milliseconds, or null if the text is not a time. `unclear` means that a date such as 02.01.2026 could
 * be day-first or month-first.
 */
export type ParsedTime = number | 'unclear' | null;

const zone = String.raw`\s*(?<zone>Z|UTC|GMT|[+-]\d{2}(?::?\d{2})?)?`;
const clock = String.raw`(?:,?(?:T|\s+)(?<hour>\d{1,2}):(?<minute>\d{2})(?::(?<second>\d{2})(?:[.,](?<part>\d{1,9}))?)?\s*(?<half>[ap]m)?${zone})?`;
const yearFirst = new RegExp(String.raw`^(?<year>\d{4})[-/.](?<month>\d{1,2})[-/.](?<day>\d{1,2})${clock}$`, 'i');
const yearLast = new RegExp(
  String.raw`^(?<one>\d{1,2})(?<mark>[-/.])(?<two>\d{1,2})\k<mark>(?<year>\d{4})${clock}$`,
  'i',
);
const monthNameDatePattern =
  /^(?=.*\b\d{4}\b)(?=.*\b\d{1,2}\b).*\b(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*\b/i;

/** Numbers below this (1973 in epoch seconds) are more likely counts than times. */
const epochSecondsMin = 1e8;

export function parseImportedTimestamp(text: string, order: DateOrder | null): ParsedTime {
  const trimmed = text.trim();
  if (/^\d+(?:\.\d+)?$/.test(trimmed)) return millisecondsOf(Number(trimmed));
  const iso = yearFirst.exec(trimmed)?.groups;
  if (iso !== undefined) return dateOf(iso, Number(iso['month']), Number(iso['day']));
  const other = yearLast.exec(trimmed)?.groups;
  if (other !== undefined) {
    const [one, two] = [Number(other['one']), Number(other['two'])];
    const known = impliedDateOrder(trimmed) ?? order;
    if (known === null && one !== two) return 'unclear';
    return known === 'month-first' ? dateOf(other, one, two) : dateOf(other, two, one);
  }
  const parsed = monthNameDatePattern.test(trimmed) ? Date.parse(trimmed) : Number.NaN;
  return Number.isNaN(parsed) ? null : parsed;
}

/**
 * Returns the order of day and month when a number above 12 reveals it: 13.01.2026 is day-first. Returns null if the
 * date is ambiguous or does not end with the year.
 */
export function impliedDateOrder(text: string): DateOrder | null {
  const { one, two } = yearLast.exec(text.trim())?.groups ?? {};
  if (one === undefined || two === undefined) return null;
  if (Number(one) > 12) return 'day-first';
  return Number(two) > 12 ? 'month-first' : null;
}

/**
 * Converts an epoch time to milliseconds. Its unit, from seconds to nanoseconds, is inferred from its magnitude.
 * Returns null if the number is too small to be a time.
 */
function millisecondsOf(number: number): number | null {
  if (number < epochSecondsMin) return null;
  if (number < 1e11) return Math.floor(number * 1000);
  if (number < 1e14) return Math.floor(number);
  return Math.floor(number / (number < 1e17 ? 1e3 : 1e6));
}

/**
 * Converts the parts of a date to epoch milliseconds, or returns null if there is no such date. A date without a zone
 * is in the local time zone.
 */
function dateOf(parts: Readonly<Record<string, string | undefined>>, month: number, day: number): number | null {
  const part = (name: string): number => Number(parts[name] ?? 0);
  const isAfternoon = parts['half']?.toLowerCase() === 'pm';
  const hour = parts['half'] === undefined ? part('hour') : (part('hour') % 12) + (isAfternoon ? 12 : 0);
  const milliseconds = Math.floor(Number(`0.${parts['part'] ?? 0}`) * 1000);
  const wall = [part('year'), month - 1, day, hour, part('minute'), part('second'), milliseconds] as const;
  const utc = new Date(Date.UTC(...wall));
  const midnight = new Date(Date.UTC(part('year'), month - 1, day));
  const isRealDate = midnight.getUTCMonth() === month - 1 && midnight.getUTCDate() === day;
  // Second 60 is a leap second, which becomes the start of the next minute.
  const isRealTime = hour < 24 && part('minute') < 60 && part('second') <= 60;
  if (!isRealDate || !isRealTime) return null;
  const offset = parts['zone'];
  if (offset === undefined) return new Date(...wall).getTime();
  const [, sign = '+', hours = '0', minutes = '0'] = /^([+-])(\d{2}):?(\d{2})?$/.exec(offset) ?? [];
  return utc.getTime() - Number(`${sign}1`) * (Number(hours) * 60 + Number(minutes)) * 60_000;
}

// Parses date literals in filter expressions, as in `timestamp >= "2026-01-01"`. A date without a zone uses the local
// time zone, like the timestamps in the message list. Pure, apart from that time zone.

/** A half-open interval [from, to) in epoch milliseconds. */
export type TimeSpan = { readonly from: number; readonly to: number };

const pattern = /^(\d{4})-(\d\d)-(\d\d)(?:[T ](\d\d):(\d\d)(?::(\d\d)(?:\.(\d{1,3}))?)?)?\s?(Z|[+-]\d\d:?\d\d)?$/i;

/**
 * Returns the interval that a date covers at its precision (day, minute, second or millisecond), or null if the text is
 * not a date.
 */
export function parseTimeSpan(text: string): TimeSpan | null {
  const match = pattern.exec(text.trim());
  if (match === null) return null;
  const [, year, month, day, hour, minute, second, fraction, zone] = match;
  const local = new Date(Number(year), Number(month) - 1, Number(day), Number(hour ?? 0), Number(minute ?? 0));
  if (local.getDate() !== Number(day) || local.getMonth() !== Number(month) - 1) return null;
  const inMinute = Number(second ?? 0) * 1000 + Number((fraction ?? '').padEnd(3, '0'));
  const whole = `${year}-${month}-${day}T${hour ?? '00'}:${minute ?? '00'}`;
  const from =
    (zone === undefined
      ? local.getTime()
      : Date.parse(`${whole}${zone.toUpperCase().replace(/^(.\d\d)(\d\d)$/, '$1:$2')}`)) + inMinute;
  if (Number.isNaN(from)) return null;
  // A day with a daylight saving change has 23 or 25 hours.
  if (hour === undefined && zone === undefined) {
    return { from, to: new Date(Number(year), Number(month) - 1, Number(day) + 1).getTime() };
  }
  const lasts = hour === undefined ? 86_400_000 : second === undefined ? 60_000 : fraction === undefined ? 1000 : 1;
  return { from, to: from + lasts };
}

/** Compares a timestamp with an interval. `==` means that the timestamp is inside the interval. */
export function compareWithSpan(operator: string, timestamp: number, { from, to }: TimeSpan): boolean {
  const isWithin = timestamp >= from && timestamp < to;
  switch (operator) {
    case '==':
      return isWithin;
    case '!=':
      return !isWithin;
    case '<':
      return timestamp < from;
    case '<=':
      return timestamp < to;
    case '>':
      return timestamp >= to;
    default:
      return timestamp >= from;
  }
}

// The time zone in which the page displays and accepts times: the user's local zone, or UTC to match server logs.

export type TimeZone = 'local' | 'utc';

let getTimeZone: () => TimeZone = () => 'local';

/**
 * Registers the getter for the selected time zone. The getter is called whenever a time is formatted, so displayed
 * times update when the selection changes.
 */
export function setTimeZoneSource(choice: () => TimeZone): void {
  getTimeZone = choice;
}

export function timeZoneLabel(): string {
  return getTimeZone() === 'utc' ? 'UTC' : 'your time zone';
}

/**
 * Returns the IANA name of the selected time zone. It is sent with a message filter expression, because the engine may
 * run on a machine in another zone.
 */
export function selectedTimeZoneName(): string {
  return getTimeZone() === 'utc' ? 'UTC' : Intl.DateTimeFormat().resolvedOptions().timeZone;
}

/** Returns a shifted Date whose UTC fields give the time in the selected zone. */
export function shiftToSelectedZone(wallMs: number): Date {
  const at = new Date(wallMs);
  return getTimeZone() === 'utc' ? at : new Date(wallMs - at.getTimezoneOffset() * 60_000);
}

/** Parses the value of a `datetime-local` input in the selected zone. Returns NaN for an empty value. */
export function parseDateTimeInput(text: string): number {
  return new Date(getTimeZone() === 'utc' && text !== '' ? `${text}Z` : text).getTime();
}

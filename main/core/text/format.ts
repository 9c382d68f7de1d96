// Formats numbers, sizes and times for display. `—` means "not reported", never zero.

export const unknownValueText = '—';

/** Created only for a number that must be rounded, because loading the locale data slows the start of every command. */
let countFormat: Intl.NumberFormat | undefined;

export function formatCount(value: number | null): string {
  if (value === null) return unknownValueText;
  if (Number.isSafeInteger(value) && !Object.is(value, -0)) return String(value).replace(/\B(?=(?:\d{3})+$)/g, ',');
  countFormat ??= new Intl.NumberFormat('en-US', { maximumFractionDigits: 0 });
  return countFormat.format(value);
}

/**
 * Formats a record count that was computed from offsets, as in `≈ 1,234`. The count is approximate because compaction
 * and transaction markers leave gaps. Zero is shown as exact.
 */
export function formatEstimate(value: number | null): string {
  return value === null || value === 0 ? formatCount(value) : `≈ ${formatCount(value)}`;
}

/** Formats a per-second rate, as in `3.3`, `400` or `123 k`. A tiny rate is shown as `< 0.1`, not 0. */
export function formatRate(value: number | null): string {
  if (value === null) return unknownValueText;
  if (value === 0) return '0';
  if (value < 0.05) return '< 0.1';
  if (value < 9.95) return value.toFixed(1);
  return formatCompactNumber(value);
}

/** Abbreviates numbers from 100,000 up, as in `123 k` or `1.2 M`. */
export function formatCompactNumber(value: number): string {
  if (value < 100_000) return formatCount(value);
  if (value < 999_500) return `${Math.round(value / 1000)} k`;
  return `${(value / 1_000_000).toFixed(1)} M`;
}

const byteUnits = ['B', 'KB', 'MB', 'GB', 'TB'];

/** Formats a size in decimal units (1 KB = 1,000 bytes), as in `58 MB`. */
export function formatBytes(value: number | null): string {
  if (value === null) return unknownValueText;
  let scaled = value;
  let unit = 0;
  while (scaled >= 999.5 && unit < byteUnits.length - 1) {
    scaled /= 1000;
    unit += 1;
  }
  const digits = unit <= 1 || scaled >= 10 ? 0 : 1;
  return `${scaled.toFixed(digits)} ${byteUnits[unit] ?? ''}`;
}

export function formatByteRate(value: number | null): string {
  return value === null ? unknownValueText : `${formatBytes(value)}/s`;
}

/** Formats a fraction as a percentage. It never rounds up to 100 %, or a non-zero value down to 0. */
export function formatPercent(share: number | null): string {
  if (share === null) return unknownValueText;
  const percent = share * 100;
  if (percent > 0 && percent < 0.05) return '< 0.1 %';
  if (percent < 9.95) return `${percent.toFixed(1)} %`;
  // Shares that add up to the whole can miss it by a floating-point error.
  const isBelowWhole = percent < 100 - 1e-9;
  return `${isBelowWhole ? Math.min(99, Math.round(percent)) : Math.round(percent)} %`;
}

/** Formats a duration, for example as `612 ms`, `1.2 s`, `2 m 04 s`, `3 h 12 m` or `6 d 23 h`. */
export function formatDuration(ms: number): string {
  if (ms < 0) return formatDuration(0);
  if (ms < 1 && ms > 0) return `${ms.toFixed(1)} ms`;
  if (ms < 999.5) return `${Math.round(ms)} ms`;
  if (ms < 59_950) return `${(ms / 1000).toFixed(1)} s`;
  const seconds = Math.round(ms / 1000);
  if (seconds < 3600) return `${Math.floor(seconds / 60)} m ${String(seconds % 60).padStart(2, '0')} s`;
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  if (hours < 48) return `${hours} h ${String(minutes % 60).padStart(2, '0')} m`;
  return `${Math.floor(hours / 24)} d ${String(hours % 24).padStart(2, '0')} h`;
}

const periods = [
  [86_400_000, 'd'],
  [3_600_000, 'h'],
  [60_000, 'min'],
  [1_000, 's'],
] as const;

/**
 * Formats a round period in a single unit, such as `7 d`, `15 min` or `30 s`. The period must be a whole number of
 * days, hours, minutes or seconds, and seconds are used only below one minute. Other values are formatted by
 * `formatDuration`.
 */
export function formatPeriod(ms: number): string {
  const unit = periods.find(([length]) => ms >= length && ms % length === 0 && (length > 1_000 || ms < 60_000));
  return unit === undefined ? formatDuration(ms) : `${formatCount(ms / unit[0])} ${unit[1]}`;
}

/** Formats an age in whole units, for displays that update every second. */
export function formatAge(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  if (seconds < 1) return 'now';
  if (seconds < 60) return `${seconds} s ago`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes} m ago`;
  const hours = Math.floor(minutes / 60);
  return hours < 48 ? `${hours} h ago` : `${Math.floor(hours / 24)} d ago`;
}

export function plural(count: number, one: string, many = `${one}s`): string {
  return `${formatCount(count)} ${count === 1 ? one : many}`;
}

/** Formats an approximate count, such as `≈ 1 record` or `≈ 12 records`. */
export function formatEstimatedCount(count: number | null, one: string): string {
  return `${formatEstimate(count)} ${one}${count === 1 ? '' : 's'}`;
}

/** Joins items in English, as in `1 and 2` or `1, 2 and 3`. */
export function formatList(items: readonly (number | string)[]): string {
  if (items.length <= 1) return String(items[0] ?? 'none');
  return `${items.slice(0, -1).join(', ')} and ${items.at(-1) ?? ''}`;
}

export function isrText(inSyncReplicas: readonly number[]): string {
  return `[${inSyncReplicas.join(', ')}]`;
}

export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

// The Protobuf message types that Confluent's Kafka Connect converter uses for decimals, dates and times of day.
// Highwater displays and accepts their values as text, such as "19.99". The module does no I/O.

import { JsonNumber, type Json, type JsonObject } from '../../json/json-tree.ts';
import { formatPrefixedHex } from '../byte-reader.ts';
import { parseHexText } from '../byte-text.ts';
import { formatEpochNanoseconds, parseDateTime, parseTimeOfDay, nanosecondsPerSecond } from '../date-times.ts';
import { encodeTwosComplement, parseDecimal, decodeTwosComplement } from '../decimals.ts';
import { DecimalValue, TimeValue } from '../typed-values.ts';
import type { DecodedObject } from '../value-json.ts';
import type { MessageType } from './message-types.ts';

export type ProtoMessageTextConverter = {
  readonly kind: 'decimal' | 'date' | 'time';
  readonly fields: readonly string[];
  /** A description of the text format in which a value is entered. */
  readonly words: string;
  /**
   * Converts the message's fields to a decimal, date or time. Returns null if the fields are not a complete, valid
   * value, such as a date without a year.
   */
  readonly read: (fields: DecodedObject) => DecimalValue | TimeValue | null;
  /** Converts text to the message's fields. Returns null if the text is invalid. */
  readonly write: (text: string) => JsonObject | null;
};

const padded = (fields: DecodedObject, name: string, digits = 2): string =>
  String(fields.get(name) ?? 0).padStart(digits, '0');

function numberFields(fields: Readonly<Record<string, number | bigint>>): Map<string, Json> {
  return new Map(Object.entries(fields).map(([name, value]) => [name, new JsonNumber(String(value))]));
}

const decimal: ProtoMessageTextConverter = {
  kind: 'decimal',
  fields: ['value', 'precision', 'scale'],
  words: 'decimal, like 19.99',
  read: (fields) => {
    const bytes = parseHexText(String(fields.get('value') ?? '0x'));
    return bytes && DecimalValue.of(decodeTwosComplement(bytes), Number(fields.get('scale') ?? 0));
  },
  write: (text) => {
    const parsed = parseDecimal(text);
    if (parsed === null) return null;
    const precision = String(parsed.unscaled).replace('-', '').length;
    return numberFields({ precision, scale: parsed.scale }).set(
      'value',
      formatPrefixedHex(encodeTwosComplement(parsed.unscaled)),
    );
  },
};

const date: ProtoMessageTextConverter = {
  kind: 'date',
  fields: ['year', 'month', 'day'],
  words: 'date, like 2026-01-31',
  read: (fields) => {
    const text = `${padded(fields, 'year', 4)}-${padded(fields, 'month')}-${padded(fields, 'day')}`;
    return text.startsWith('0000') || parseDateTime(text) === null ? null : new TimeValue(text);
  },
  write: (text) => {
    if (!/^\d{4}-\d\d-\d\d$/.test(text) || parseDateTime(text) === null) return null;
    const [year = 0, month = 0, day = 0] = text.split('-').map(Number);
    return numberFields({ year, month, day });
  },
};

const time: ProtoMessageTextConverter = {
  kind: 'time',
  fields: ['hours', 'minutes', 'seconds', 'nanos'],
  words: 'time of day, like 12:30:00',
  read: (fields) => {
    const clock = ['hours', 'minutes', 'seconds'].map((name) => padded(fields, name)).join(':');
    const nanoseconds = parseTimeOfDay(`${clock}.${padded(fields, 'nanos', 9)}`);
    const text = nanoseconds === null ? null : formatEpochNanoseconds(nanoseconds, true);
    return text === null ? null : new TimeValue(text.slice(text.indexOf('T') + 1));
  },
  write: (text) => {
    const nanoseconds = parseTimeOfDay(text);
    if (nanoseconds === null) return null;
    const [all, nanos] = [nanoseconds / nanosecondsPerSecond, nanoseconds % nanosecondsPerSecond];
    return numberFields({ hours: all / 3600n, minutes: (all / 60n) % 60n, seconds: all % 60n, nanos });
  },
};

const byName: ReadonlyMap<string, ProtoMessageTextConverter> = new Map([
  ['confluent.type.Decimal', decimal],
  ['google.type.Date', date],
  ['google.type.TimeOfDay', time],
]);

/**
 * Returns the text converter for a decimal, date or time message type, or null for any other type. Both the type's name
 * and its field names must match.
 */
export function findTextConverterForMessageType({ fullName, fields }: MessageType): ProtoMessageTextConverter | null {
  const found = byName.get(fullName);
  if (found === undefined) return null;
  return Array.from(fields.values(), ({ name }) => name).join() === found.fields.join() ? found : null;
}

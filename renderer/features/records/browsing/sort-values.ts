// Returns the values by which the table of records sorts its loaded rows. The module does no I/O.

import type { RecordView } from '../../../../main/contract/endpoints/records.ts';
import { cellText } from '../record-parts.ts';
import { fieldValue, parseFieldPath } from './field-columns.ts';

/** `id` is `key`, `value` or the path of a field. Returns null if the record lacks that part. */
export function sortValueOf(record: RecordView, id: string): number | string | null {
  if (id === 'key' || id === 'value') {
    const decoded = record.decoded[id];
    return decoded && toComparable(cellText(decoded));
  }
  const path = parseFieldPath(id);
  const value = path && fieldValue(record, path);
  return value?.kind === 'text' && value.text !== 'null' ? toComparable(value.text) : null;
}

/** A longer integer stays text, which is compared digit by digit without losing precision. */
const toComparable = (text: string): number | string =>
  /^-?\d{1,15}(\.\d+)?(e[-+]?\d+)?$/i.test(text) ? Number(text) : text;

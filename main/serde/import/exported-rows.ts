// Reads the facts that an export states about a record's source: its partition and the state of its transaction.

import type { PlacedKey } from '../records/key-placement.ts';
import { type ImportRecord, isPseudoColumn, type RowToRecordOptions } from './import-records.ts';
import type { ImportRow } from './rows.ts';

/** Whether the rows supply the parts of records. If a whole row is the value, its fields are the user's own data. */
export function readsRecordParts({ mapping }: RowToRecordOptions): boolean {
  return mapping.value !== null && !isPseudoColumn(mapping.value);
}

/** Returns the row as a skipped one if its export marked it as aborted or uncommitted. */
export function skipIfUncommitted(row: ImportRow): ImportRow {
  const { cells } = row;
  const state = cells.get('transaction')?.replaceAll('"', '');
  if ((state !== 'aborted' && state !== 'open') || !cells.has('partition') || !cells.has('offset')) return row;
  return { ...row, problem: `its transaction was ${state}`, isSkipped: true, isUncommitted: true };
}

export function readSourcePlacement(row: ImportRow, { key }: ImportRecord, plan: RowToRecordOptions): PlacedKey | null {
  if (key === null || !readsRecordParts(plan) || !row.cells.has('offset')) return null;
  const partition = row.cells.get('partition') ?? '';
  return /^\d{1,9}$/.test(partition) ? { key, partition: Number(partition) } : null;
}

// What the beginning of a file says of all of it: its form, its columns, and what only a person can tell. Every choice of
// a person takes the place of a guess. Pure.

import { formOfKind, guessForm, layoutOf, readerOf, type FormKind, type ImportForm } from './import-form.ts';
import { columnsOf, guessDateOrder, guessMapping, type Mapping, type RecordPlan } from './import-records.ts';
import { momentOf, type DateOrder } from './import-times.ts';
import type { Row } from './rows.ts';

export type Choices = {
  readonly kind?: FormKind;
  readonly head?: boolean;
  readonly dateOrder?: DateOrder;
  readonly mapping?: Partial<Mapping>;
};

/** `head`: does the first line name the columns? `dates`: does the day or the month come first? */
export type Question = 'head' | 'dates';

export type Understanding = RecordPlan & {
  readonly columns: readonly string[];
  /** To be answered before anything is written. */
  readonly questions: readonly Question[];
  /** The first line, where it may be the head. */
  readonly firstLine: string;
  /** One that could begin with the day or with the month. */
  readonly unclearDate: string | null;
  /** False: not even the first row ends within the beginning. */
  readonly hasRows: boolean;
};

const sampleRowsMax = 1000;

/** `beginning`: all of the text, or its first part. */
export function understand(
  beginning: string,
  isWhole: boolean,
  fileName: string | null,
  choices: Choices = {},
): Understanding {
  // The last line may be cut; one that is longer than the beginning is all there is to judge by.
  const lastEnd = Math.max(beginning.lastIndexOf('\n'), beginning.lastIndexOf('\r'));
  const sample = isWhole || lastEnd < beginning.length / 2 ? beginning : beginning.slice(0, lastEnd + 1);
  const guessed =
    choices.kind === undefined ? guessForm(sample, isWhole, fileName) : formOfKind(choices.kind, sample, isWhole);
  const form: ImportForm =
    guessed.kind === 'table' && choices.head !== undefined ? { ...guessed, head: choices.head } : guessed;
  const layout = layoutOf(form, sample);
  const rows = sampleRows(form, layout, sample, isWhole);
  const mapping = { ...guessMapping(rows, form, layout), ...choices.mapping };
  const dateOrder = choices.dateOrder ?? guessDateOrder(rows, mapping.timestamp);
  const plan = { form, layout, mapping, dateOrder };
  const chosen = Object.values(mapping).filter((column) => column !== null);
  const asksHead = form.kind === 'table' && form.head === null;
  const unclearDate = dateOrder === null ? unclearDateOf(rows, plan) : null;
  return {
    ...plan,
    columns: [...new Set([...columnsOf(rows, form, layout), ...chosen])],
    questions: [...(asksHead ? (['head'] as const) : []), ...(unclearDate === null ? [] : (['dates'] as const))],
    unclearDate,
    hasRows: rows.length > 0,
    firstLine: /\S.*/.exec(sample)?.[0].slice(0, 200) ?? '',
  };
}

function sampleRows(form: ImportForm, layout: RecordPlan['layout'], sample: string, isWhole: boolean): readonly Row[] {
  const rows = readerOf(form, layout).take(sample, isWhole);
  return rows.slice(0, sampleRowsMax);
}

function unclearDateOf(rows: readonly Row[], { mapping }: RecordPlan): string | null {
  if (mapping.timestamp === null) return null;
  for (const { cells } of rows) {
    const text = (cells.get(mapping.timestamp) ?? '').replace(/^"(.*)"$/, '$1');
    if (momentOf(text, null) === 'unclear') return text;
  }
  return null;
}

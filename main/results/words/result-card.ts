// The model of the result card: a headline, one cause, and a row of figures for each client. Drills, what-ifs, proofs
// and live failures each build one, and both the app and the HTML report draw it.

import type { ClaimMeasure } from '../../contract/claims.ts';
import { formatCount } from '../../core/text/format.ts';
import type { StatusColor } from '../timeline/lane-types.ts';

export type CardFigure = {
  readonly text: string;
  /** The sign before an uncertain value, such as `≥`. */
  readonly bound?: string | undefined;
  /** Zeros and unknown values are `muted`. A figure is `ok` only if a change brought it down to zero. */
  readonly tone: StatusColor | 'plain';
  readonly cause?: string | undefined;
  /** The figure of the run that this one is compared with, in words. Absent if it is the same. */
  readonly before?: string;
  /** The key in a verdict's `measures`, such as `lost.checkout`. */
  readonly key?: string;
  /** Names the list of the records that a failure's figure counts. */
  readonly listKey?: string;
};

export type CardBar = {
  readonly total: string;
  readonly parts: readonly { readonly count: number; readonly tone: StatusColor; readonly text: string }[];
};

export type CardRow = {
  readonly client: string;
  /** The group of a service, if its name differs. */
  readonly groupId?: string;
  /** A setting or an observation, such as `acks=1`. */
  readonly detail: string;
  readonly bar: CardBar | null;
  readonly figures: readonly CardFigure[];
  /** True only if the figures prove that nothing happened to the client, so that its row can be folded. */
  readonly isUnaffected: boolean;
};

export type CardColumn = {
  readonly label: string;
  /** Set on the columns of a failure's result. */
  readonly measure?: ClaimMeasure;
  readonly isLoss?: boolean;
  readonly tip?: string | undefined;
};

export type CardTable = {
  /** The kind of client, such as `Producer`. */
  readonly title: string;
  /** Empty if the rows have no bars. */
  readonly barTitle: string;
  readonly columns: readonly CardColumn[];
  readonly rows: readonly CardRow[];
};

/** The first cell of a row is its heading. */
export type MethodTable = { readonly columns: readonly string[]; readonly rows: readonly (readonly string[])[] };

export type CardRemark = { readonly sentence: string; readonly tone: StatusColor };

export type CardAnswer = {
  readonly question: string;
  readonly figures: readonly (CardFigure & { readonly label: string })[];
};

export type ResultCard = {
  /** Set if the headline answers a question. Its figures are then shown, and the tables are among the details. */
  readonly answer?: CardAnswer;
  readonly headline: string;
  readonly tone: StatusColor;
  readonly cause: string | null;
  readonly tables: readonly CardTable[];
  readonly status?: { readonly text: string; readonly hasFailed: boolean } | undefined;
  /** The failed expectations. */
  readonly unmet?: readonly string[];
  /** Preformatted text that explains why the run did not finish. */
  readonly output?: string | null;
  /** The outcomes that belong to no client's row. */
  readonly remarks?: readonly CardRemark[];
  /** The evidence behind each client's wait. It is shown on request, above the caveats. */
  readonly method?: MethodTable | undefined;
  /** The caveats are shown on request. The label of a prominent one, which affects every figure, stays in view. */
  readonly caveats?: readonly { readonly label: string; readonly text: string; readonly isProminent?: true }[];
};

const unknownText = 'unknown';

export const unknownFigure = (cause?: string): CardFigure => ({ text: unknownText, tone: 'muted', cause });

export const countFigure = (count: number, tone: CardFigure['tone']): CardFigure => ({
  text: formatCount(count),
  tone: count === 0 ? 'muted' : tone,
});

export const formatFigure = ({ bound, text }: CardFigure): string => (bound === undefined ? text : `${bound} ${text}`);

const boundWords: Readonly<Record<string, string>> = { '≥': 'at least', '≤': 'up to', '≈': 'about' };

/** Replaces the sign of a figure with words, so that two figures can be read as one phrase. */
export const spellFigure = (figure: CardFigure): CardFigure =>
  figure.bound === undefined ? figure : { ...figure, bound: boundWords[figure.bound] ?? figure.bound };

/** Returns the table without the columns in which no figure is known, and one sentence about each of them. */
export function dropUnknownColumns(table: CardTable): { readonly table: CardTable; readonly reasons: string[] } {
  const reasons = table.columns.map(({ label }, index) => {
    const figures = table.rows.flatMap((row) => row.figures[index] ?? []).filter(({ text }) => text !== '');
    const isUnknown = figures.length > 0 && figures.every(({ text, before }) => text === unknownText && !before);
    const causes = new Set(figures.flatMap(({ cause }) => cause ?? []));
    return isUnknown ? [`“${label}” is unknown for every service.`, ...causes].join(' ') : null;
  });
  const isKept = (_: unknown, index: number): boolean => reasons[index] === null;
  const rows = table.rows.map((row) => ({ ...row, figures: row.figures.filter(isKept) }));
  return {
    table: { ...table, columns: table.columns.filter(isKept), rows },
    reasons: reasons.filter((each) => each !== null),
  };
}

type BarCounts = {
  readonly total: number;
  /** Null if losses were not counted. The bar is then gray, because nothing shows that the records are safe. */
  readonly lost: number | null;
  readonly repeated: number;
  /** Whether `total` counts the repeated records and leaves out the lost ones, as a reader's total does. */
  readonly isReader?: boolean;
};

export function buildCardBar({ total, lost, repeated, isReader = false }: BarCounts): CardBar {
  const rest = Math.max(0, total - (isReader ? repeated : (lost ?? 0)));
  const parts = [
    {
      count: rest,
      tone: lost === null ? 'muted' : 'ok',
      words: lost === null ? 'not verified' : isReader ? 'regular' : 'kept',
    },
    { count: repeated, tone: 'degraded', words: 'repeated' },
    { count: lost ?? 0, tone: 'lost', words: isReader ? 'missed' : 'lost' },
  ] as const;
  return {
    total: formatCount(total),
    parts: parts
      .filter(({ count }) => count > 0)
      .map(({ count, tone, words }) => ({ count, tone, text: `${formatCount(count)} ${words}` })),
  };
}

const unfoldedRowsMax = 4;

/** Returns the rows that a card with many clients hides at first. If no client was affected, the first rows stay. */
export function listFoldedRows(tables: readonly CardTable[]): readonly CardRow[] {
  const rows = tables.flatMap((table) => table.rows);
  if (rows.length <= unfoldedRowsMax) return [];
  const unaffected = rows.filter(({ isUnaffected }) => isUnaffected);
  return unaffected.length === rows.length ? rows.slice(unfoldedRowsMax - 1) : unaffected;
}
